"""A student's classes and requests, as pages show them. Each is read once for a page."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, QuerySet

from academy.classes.access import is_somebody
from academy.classes.models import Membership, Role
from academy.help_requests.models import HelpRequest
from labs.queries import compile_once


@compile_once
def _list_enrolments(user: int) -> QuerySet[Membership]:
    return (
        Membership.objects.agreed()
        .filter(user=user, role=Role.STUDENT, school_class__archived_at=None)
        .annotate(
            has_asked=Exists(HelpRequest.objects.filter(user=OuterRef("user"))),
            plan_id=F("school_class__plan"),
        )
        .select_related("school_class")
        .order_by("school_class")
    )


@compile_once
def _list_requests(user: int) -> QuerySet[HelpRequest]:
    return HelpRequest.objects.filter(user=user).only("place", "title", "closed_at", "is_unread")


def load_enrolments(request: Any) -> list[Any]:
    """As a student of open classes. The notice about progress shares this query, so a lesson's
    page needs another one only for a student who has asked something.
    """
    if not hasattr(request, "enrolments"):
        request.enrolments = _list_enrolments(request.user.pk) if is_somebody(request.user) else []
    return list(request.enrolments)


def reports_to_authors(request: Any) -> bool:
    """Whether this is a student or a guest without an open class."""
    user = request.user
    return bool(user.is_authenticated and not user.is_staff and not load_enrolments(request))


def load_requests(request: Any) -> list[HelpRequest]:
    if not hasattr(request, "help_requests"):
        has_asked = any(enrolment.has_asked for enrolment in load_enrolments(request))
        may_have_any = has_asked or reports_to_authors(request)
        request.help_requests = _list_requests(request.user.pk) if may_have_any else []
    return list(request.help_requests)


def describe_thread(thread: Sequence[HelpRequest]) -> str:
    """The words beside the link of a place with these requests."""
    if any(asked.is_unread for asked in thread):
        return "new reply"
    if any(asked.closed_at is None for asked in thread):
        return "sent"
    return "answered" if thread else ""


def summarise_attempt(request: Any, attempt_id: UUID) -> dict[str, Any]:
    prefix = f"attempt:{attempt_id}:"
    own = [asked for asked in load_requests(request) if asked.place.startswith(prefix)]
    return {"replies": list_unread(own), "has_asked": bool(own)}


def list_unread(requests: Sequence[HelpRequest]) -> list[HelpRequest]:
    """One for each place."""
    return list({asked.place: asked for asked in requests if asked.is_unread}.values())
