"""Lists and approves the requests to join a class."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from allauth.socialaccount.models import SocialLogin
from django.db import transaction
from django.db.models import Q, QuerySet

from academy.classes import matching, members, vacancies
from academy.classes.matching import Guess
from academy.classes.models import Invitation, JoinMethod, JoinRequest, SchoolClass
from academy.site.refusals import Refused
from labs import clock

DOOR_OPEN_FOR = timedelta(hours=1)
GUESSES_MAX = 3  # shown for one request


@dataclass(frozen=True, slots=True, kw_only=True)
class Applicant:
    """`likely` is the guess that letting everybody in confirms. Somebody who `is_returning` has
    come for the place of a deleted account, and is only let in singly.
    """

    request: JoinRequest
    guesses: Sequence[Guess]
    likely: Guess | None
    is_returning: bool

    @property
    def pair(self) -> str:
        return f"{self.request.pk}:{self.likely.invitation.pk if self.likely else 0}"


def select_own(user: Any) -> QuerySet[JoinRequest]:
    own = JoinRequest.objects.filter(user=user.pk, school_class__archived_at=None)
    return own.select_related("school_class")


def list_applicants(school_class: SchoolClass) -> list[Applicant]:
    waiting = school_class.join_requests.filter(user__is_active=True)
    requests = list(waiting.select_related("user", "invitation").prefetch_related("vacancies"))
    guesses = matching.guess_lines(school_class, requests) if requests else []
    likely = {guess.enrolment: guess for guess in matching.likely(guesses)}
    by_request: dict[object, list[Guess]] = {}
    for guess in sorted(guesses, key=lambda guess: not guess.is_likely):
        by_request.setdefault(guess.enrolment, []).append(guess)
    return [
        Applicant(
            request=request,
            guesses=by_request.get(request, [])[:GUESSES_MAX],
            likely=likely.get(request),
            is_returning=bool(request.vacancies.all())
            or any(guess.is_vacated for guess in by_request.get(request, [])),
        )
        for request in requests
    ]


@transaction.atomic
def let_in(school_class: SchoolClass, pairs: Mapping[int, int]) -> int:
    """An instructor approves these requests, each as the person of an invitation or of none (0).
    Returns how many were still waiting. Raises Refused.
    """
    held = members.lock_open(school_class.pk)
    lines = matching.waiting(held).in_bulk(pairs.values())
    requests = list(held.join_requests.filter(pk__in=pairs).select_related("user"))
    for request in requests:
        vacancies.give(request.vacancies.all(), request.user)
        enrol_applicant(held, request, lines.pop(pairs[request.pk], None))
    return len(requests)


def enrol_applicant(
    held: SchoolClass, request: JoinRequest, line: Invitation | None = None
) -> None:
    enrolment, _ = members.enrol(held, request.user, JoinMethod(request.how))
    held.join_requests.filter(user=request.user).delete()
    if request.how != JoinMethod.PLATFORM:  # the other ways show `classes/sees.html`
        members.note_progress_notice(enrolment)
    if line is not None and matching.waiting(held).filter(pk=line.pk).exists():
        matching.confirm(line, enrolment)
    if request.invitation_id:
        for linked in held.invitations.filter(pk=request.invitation_id, is_guessed=True):
            matching.accept_proof(linked, enrolment)


def select_ordinary(school_class: SchoolClass) -> QuerySet[JoinRequest]:
    """The requests that need no approval of their own."""
    ordinary = school_class.join_requests.filter(vacancies=None, user__is_active=True)
    return ordinary.select_related("user")


@transaction.atomic
def open_door(school_class: SchoolClass) -> int:
    """Opens the door, lets in the people who are waiting, and returns how many. Raises Refused."""
    held = members.lock_open(school_class.pk)
    members.check_joinable(held)
    held.door_open_until = clock.now() + DOOR_OPEN_FOR
    held.save(update_fields=["door_open_until"])
    requests = list(select_ordinary(held))
    for request in requests:
        enrol_applicant(held, request)
    return len(requests)


@transaction.atomic
def close_door(school_class: SchoolClass) -> None:
    held = members.lock(school_class.pk)
    held.door_open_until = None
    held.save(update_fields=["door_open_until"])


@transaction.atomic
def let_in_from_room(school_class: SchoolClass, user: Any) -> bool:
    """Approves the request of a user who has typed an exam room's code. Raises Refused."""
    held = members.lock_open(school_class.pk)
    request = select_ordinary(held).filter(user=user).first()
    if request is not None:
        enrol_applicant(held, request)
    return request is not None


def recognise_login(sociallogin: SocialLogin, **signal: Any) -> None:
    """Receives allauth's signals for a login and a new connection. Somebody who joined or asked
    before single sign-on vouched for them gets their lines now.
    """
    user = sociallogin.user
    if not (user.is_active and (lines := matching.select_named_lines(user)).exists()):
        return
    is_theirs = Q(pk__in=user.memberships.agreed().values("school_class")) | Q(
        pk__in=select_own(user).values("school_class")
    )
    classes = SchoolClass.objects.filter(is_theirs, archived_at=None)
    for school_class in classes.filter(pk__in=lines.values("school_class")):
        with suppress(Refused), transaction.atomic():
            held = members.lock_open(school_class.pk)
            if matching.list_vouched_lines(held, user):
                for request in select_ordinary(held).filter(user=user):
                    enrol_applicant(held, request)
                for enrolment in held.memberships.agreed().filter(user=user):
                    matching.arrived(enrolment)
