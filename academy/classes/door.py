"""Decides whether the join code enrols somebody or makes a join request.

The caller holds the class's row.
"""

from collections.abc import Sequence

from django.db.models import QuerySet

from academy.accounts.models import User
from academy.classes import matching, signals
from academy.classes.models import Invitation, JoinMethod, JoinRequest, SchoolClass, Vacancy
from academy.site.refusals import Refused
from labs.ids import UserId

REQUESTS_MAX = 2_500  # of a class


def has_roster(school_class: SchoolClass) -> bool:
    """From a file or from the LMS."""
    listed = school_class.memberships.filter(how__in=[JoinMethod.ROSTER, JoinMethod.PLATFORM])
    return school_class.invitations.exists() or listed.exists()


def is_guarded(school_class: SchoolClass) -> bool:
    """Whether newcomers need approval, as they do once there is a roster or an exam's attempt."""
    begun = school_class.attempts.exclude(finalize_reason="copied")  # which homework is not
    return has_roster(school_class) or begun.exists() or school_class.vacancies.exists()


def lets_in(school_class: SchoolClass, user: User) -> bool:
    """Whether a newcomer joins at once, as does anybody whom single sign-on finds on the roster."""
    return (
        school_class.door_is_open
        or not is_guarded(school_class)
        or bool(matching.list_vouched_lines(school_class, user))
    )


def select_request(school_class: SchoolClass, user: User | UserId) -> QuerySet[JoinRequest]:
    """Also one that was declined."""
    return JoinRequest.with_declined.filter(school_class=school_class, user=user)


def ask_for_place(
    school_class: SchoolClass,
    user: User,
    how: JoinMethod,
    places: Sequence[Vacancy] = (),
    line: Invitation | None = None,
) -> JoinRequest:
    """Creates the user's join request, or adds to the one that they have. Raises Refused."""
    request = select_request(school_class, user).first()
    if request is None:
        if school_class.join_requests.count() >= REQUESTS_MAX:
            raise Refused("Too many people are waiting for this class. Tell its instructor.")
        request = JoinRequest(school_class=school_class, user=user, how=how)
    if line is not None:
        request.how, request.invitation = how, line
    request.is_waiting = True
    request.save()
    request.vacancies.add(*places)
    signals.place_requested.send(JoinRequest, school_class=school_class)
    return request
