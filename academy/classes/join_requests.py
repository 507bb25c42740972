"""Lists and approves the requests to join a class."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from allauth.socialaccount.models import SocialLogin
from django.db import transaction
from django.db.models import Q, QuerySet

from academy.accounts.models import User
from academy.classes import door, matching, members, vacancies
from academy.classes.matching import Guess, Guesses
from academy.classes.models import Invitation, JoinMethod, JoinRequest, SchoolClass
from academy.site.refusals import Refused
from labs import clock
from labs.users import AnyUser

DOOR_OPEN_FOR = timedelta(hours=1)
GUESSES_MAX = 3  # shown for one request


@dataclass(frozen=True, slots=True, kw_only=True)
class Applicant:
    """`likely` is the guess that letting everybody in confirms. Somebody who `is_returning` has
    come for the place of a deleted account.
    """

    request: JoinRequest
    guesses: Sequence[Guess]  # about lines that nobody else claims
    disputed: Sequence[Invitation]
    likely: Guess | None
    is_returning: bool
    has_roster: bool

    @property
    def is_ordinary(self) -> bool:
        """Whether "Let in all" covers them."""
        is_expected = self.likely is not None or not self.has_roster
        return is_expected and not (self.is_returning or self.request.declined_at)

    @property
    def pair(self) -> str:
        return f"{self.request.pk}:{self.likely.invitation.pk if self.likely else 0}"


def select_own(user: AnyUser) -> QuerySet[JoinRequest]:
    own = JoinRequest.objects.filter(user=user.pk, school_class__archived_at=None)
    return own.select_related("school_class")


def select_declined(user: User) -> QuerySet[JoinRequest]:
    own = JoinRequest.with_declined.filter(user=user.pk, is_waiting=False)
    return own.select_related("school_class")


def list_applicants(school_class: SchoolClass, guesses: Guesses) -> list[Applicant]:
    waiting = school_class.join_requests.filter(user__is_active=True)
    requests = list(waiting.select_related("user").prefetch_related("vacancies"))
    has_roster = bool(requests) and door.has_roster(school_class)

    def describe(request: JoinRequest) -> Applicant:
        own = guesses.by_person.get(request, [])
        return Applicant(
            request=request,
            guesses=[one for one in own if one.invitation not in guesses.conflicts][:GUESSES_MAX],
            disputed=[one.invitation for one in own if one.invitation in guesses.conflicts],
            likely=guesses.find_likely(request),
            is_returning=bool(request.vacancies.all()) or any(one.is_vacated for one in own),
            has_roster=has_roster,
        )

    return list(map(describe, requests))


@transaction.atomic
def let_in(school_class: SchoolClass, pairs: Mapping[int, int], holder: int | None = None) -> int:
    """An instructor approves these requests, each as the person of an invitation or of none (0).
    The invitation must be free, or be that of the `holder` whom the instructor has seen. Returns
    how many were still waiting. Raises Refused.
    """
    held = members.lock_open(school_class.pk)
    lines = matching.select_unproven(held).filter(used_by=holder).in_bulk(pairs.values())
    requests = list(held.join_requests.filter(pk__in=pairs).select_related("user"))
    for request in requests:
        vacancies.give(request.vacancies.all(), request.user)
        enrol_applicant(held, request, lines.pop(pairs[request.pk], None))
    return len(requests)


@transaction.atomic
def decline(school_class: SchoolClass, request_id: int) -> None:
    for request in members.lock(school_class.pk).join_requests.filter(pk=request_id):
        request.is_waiting, request.declined_at = False, clock.now()
        request.save()


def withdraw(user: User, school_class_id: int) -> None:
    """A request that was declined before stays, or withdrawing would make the class forget that."""
    own = select_own(user).filter(school_class=school_class_id)
    own.filter(declined_at=None).delete()
    own.update(is_waiting=False)


def enrol_applicant(
    held: SchoolClass, request: JoinRequest, line: Invitation | None = None
) -> None:
    enrolment, _ = members.enrol(held, request.user, JoinMethod(request.how))
    door.select_request(held, request.user).delete()
    if request.how != JoinMethod.PLATFORM:  # the other ways show `classes/sees.html`
        members.note_progress_notice(enrolment)
    for unchanged in held.invitations.filter(pk=line.pk, used_at=line.used_at) if line else ():
        matching.confirm(unchanged, enrolment)
    if request.invitation_id:
        for linked in held.invitations.filter(pk=request.invitation_id, is_guessed=True):
            matching.accept_proof(linked, enrolment)


def select_ordinary(school_class: SchoolClass) -> QuerySet[JoinRequest]:
    """The requests that need no approval of their own."""
    ordinary = school_class.join_requests.filter(vacancies=None, declined_at=None)
    return ordinary.filter(user__is_active=True).select_related("user")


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
def let_in_from_room(school_class: SchoolClass, user: User) -> bool:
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
