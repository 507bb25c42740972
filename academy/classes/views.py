"""Pages of classes for everybody in them. Those for staff are in `staff_views`, `roster_views` and
`invitation_views`.
"""

from collections.abc import Iterable
from typing import Any

from allauth.core.exceptions import ImmediateHttpResponse
from allauth.core.ratelimit import consume_or_429
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.db.models import Count, F, Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from academy.classes import join_requests, matching, member_names, members, names
from academy.classes.access import may_open_classes
from academy.classes.codes import spelled
from academy.classes.gates import require_member_or_admin
from academy.classes.models import JoinRequest, Membership, Role, SchoolClass
from academy.formats import collation
from academy.site.refusals import Refused
from labs.users import LoggedInRequest, require_user
from lessons.access.snapshots import use_snapshot

STAFF_FIRST: list[str] = [Role.INSTRUCTOR, Role.ASSISTANT, Role.STUDENT]
CLASSES_PER_PAGE = 50


@login_required
@require_GET
def class_list(request: LoggedInRequest) -> HttpResponse:
    """The asker's classes, archived ones last. An administrator also finds all the others."""
    user = request.user
    held = Membership.with_dropped.filter(user=user).select_related("school_class", "user")
    asked = [
        enrolment
        for enrolment in held
        if enrolment.agreed_at is None and not enrolment.school_class.archived
        if enrolment.is_asked_back or not enrolment.dropped_at
    ]
    enrolments = [enrolment for enrolment in held if enrolment.agreed_at is not None]
    rows = sorted(
        enrolments,
        key=lambda enrolment: (
            enrolment.school_class.archived,
            collation.key(enrolment.school_class.name),
            enrolment.pk,
        ),
    )
    page = {
        "rows": rows,
        "asked": asked,
        "former": [enrolment for enrolment in held if enrolment.dropped_at],
        "declined": join_requests.select_declined(user),
        "is_waiting": not rows and join_requests.select_own(user).exists(),
        "may_open": may_open_classes(user),
        "renamed": member_names.take_news(enrolments),
    }
    if user.is_superuser:
        page |= list_other_classes(request, [enrolment.school_class_id for enrolment in rows])
    return render(request, "classes/classes.html", page)


def list_other_classes(request: HttpRequest, own: list[int]) -> dict[str, Any]:
    wanted = request.GET.get("q", "").strip()[:120]
    others = (
        SchoolClass.objects.exclude(pk__in=own)
        .filter(name__icontains=wanted)
        .select_related("created_by")
        .annotate(members=Count("memberships", filter=Q(memberships__agreed_at__isnull=False)))
        .order_by(F("archived_at").desc(nulls_first=True), "name", "pk")
    )
    shown = Paginator(others, CLASSES_PER_PAGE).get_page(request.GET.get("page"))
    return {"q": wanted, "others": shown}


@login_required
@require_GET
def school_class(request: LoggedInRequest, pk: int) -> HttpResponse:
    """The overview: what needs attention for the staff, and what is due for a student."""
    found, may = require_member_or_admin(request, pk)
    user = request.user
    people = found.memberships.agreed().select_related("user", "section")
    own = people.filter(user=user).first()
    page: dict[str, Any] = {"class": found, "may": may, "own": own}
    if own is not None:
        page |= {"renamed": member_names.take_news([own]), "named": member_names.last_change(own)}
    if not may.roster:
        staff = people.exclude(role=Role.STUDENT).prefetch_related("assists__section")
        return render(request, "classes/student_overview.html", page | {"staff": in_order(staff)})
    if may.manage and not found.archived:
        page |= {
            "guesses": matching.guess_lines(found),
            "steps": None if found.is_sample else find_next_steps(found),
            "code": spelled(found.join_code) if found.join_code else "",
        }
    with use_snapshot():
        return render(request, "classes/overview.html", page)


def find_next_steps(school_class: SchoolClass) -> dict[str, bool] | None:
    """Which steps of setting up are done, or None once the class has students and work for them."""
    steps = {
        "has_plan": hasattr(school_class, "plan"),
        "has_students": school_class.memberships.agreed().filter(role=Role.STUDENT).exists(),
        "has_quiz": school_class.quiz_schedules.exists(),
    }
    return None if steps["has_students"] and (steps["has_plan"] or steps["has_quiz"]) else steps


def in_order(enrolments: Iterable[Membership]) -> list[Membership]:
    """Staff first, and within each role by last name."""
    return sorted(names.by_last_name(enrolments), key=lambda one: STAFF_FIRST.index(one.role))


def slowed(request: HttpRequest) -> None:
    """Guessing codes and links costs time. Raises what allauth's middleware answers with 429."""
    refusal = consume_or_429(request, action="join_class", user=request.user)
    if refusal:
        raise ImmediateHttpResponse(refusal)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join(request: HttpRequest) -> HttpResponse:
    """By the code. Without an account one is asked to sign up: a guest's account goes when it is
    idle, and results with it.
    """
    typed = request.POST.get("code", request.GET.get("code", ""))[:40]
    if not request.user.is_authenticated or request.user.is_guest:
        return render(request, "classes/join.html", {"typed": typed, "needs_account": True})
    if request.method != "POST":
        return render(request, "classes/join.html", {"typed": typed})
    slowed(request)
    try:
        enrolment, is_new = members.join_by_code(request.user, typed)
    except Refused as refused:
        return render(request, "classes/join.html", {"typed": typed, "refused": str(refused)})
    return welcome(request, enrolment, is_new)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def invited(request: HttpRequest, token: str) -> HttpResponse:
    """By an invitation's link. A look changes nothing; the button uses it up."""
    slowed_by_address(request)
    found = members.invitation(token)
    user = request.user
    needs_account = not user.is_authenticated or user.is_guest
    enrolment = None
    if found is not None and not needs_account:
        enrolment = (
            Membership.objects.agreed()
            .filter(school_class=found.school_class, user=user.pk)
            .select_related("user")
            .first()
        )
    if (
        request.method != "POST"
        or found is None
        or needs_account
        or (enrolment and enrolment.role != Role.STUDENT)
    ):
        page = {
            "found": found,
            "needs_account": needs_account,
            "enrolment": enrolment,
            "refused": members.NO_SUCH_LINK,
        }
        return render(request, "classes/invited.html", page, status=200 if found else 410)
    try:
        joined, is_new = members.join_by_link(require_user(user), token)
    except Refused as refused:
        return render(
            request, "classes/invited.html", {"found": None, "refused": str(refused)}, status=410
        )
    return welcome(request, joined, is_new)


def slowed_by_address(request: HttpRequest) -> None:
    refusal = consume_or_429(request, action="class_link")
    if refusal:
        raise ImmediateHttpResponse(refusal)


def welcome(request: HttpRequest, enrolment: Membership | JoinRequest, is_in: bool) -> HttpResponse:
    """`is_in`: whether they are in by what they did just now."""
    if isinstance(enrolment, JoinRequest):
        return redirect("classes:classes")  # which says what they are waiting for
    is_told = enrolment.role == Role.STUDENT and not enrolment.guessed_line
    known = f" Its staff see you as {enrolment.name}." if is_told else ""
    if is_in:
        members.note_progress_notice(enrolment)  # every way here has `classes/sees.html`
        messages.success(request, f"You are in {enrolment.school_class}.{known}")
    else:
        messages.info(
            request,
            f"You were in {enrolment.school_class} already, "
            f"as {enrolment.get_role_display()}.{known}",
        )
    return redirect("classes:class", enrolment.school_class_id)


@login_required
@require_POST
def answer(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Whoever was asked into a class takes the enrolment or declines it."""
    enrolment = get_object_or_404(
        Membership.objects.select_related("school_class"),
        school_class=pk,
        user=request.user,
        agreed_at=None,
    )
    if request.POST.get("do") != "agree":
        members.leave(enrolment)
        messages.success(request, f"You declined, so you are not in {enrolment.school_class}.")
        return redirect("classes:classes")
    try:
        return welcome(request, members.agree(enrolment), True)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("classes:classes")


@login_required
@require_POST
def leave(request: LoggedInRequest, pk: int) -> HttpResponse:
    found, _ = require_member_or_admin(request, pk)
    enrolment = get_object_or_404(Membership, school_class=found, user=request.user)
    try:
        members.leave(enrolment)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("classes:class", pk)
    kept = "Its gradebook keeps your name and your marks, which you can still read here."
    messages.success(request, f"You left {found}. Its staff no longer see your runs. {kept}")
    return redirect("classes:classes")
