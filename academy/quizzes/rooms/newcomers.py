"""A room's code lets in somebody who is waiting for a place in the class, because it shows that
they are in the room. It matches them with nobody on the roster.
"""

from datetime import datetime, timedelta
from typing import Any

from academy.classes import join_requests
from academy.classes.models import SchoolClass
from academy.quizzes.models import Mode, QuizSchedule
from academy.quizzes.rooms import codes, entry, networks
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

EARLY = timedelta(hours=1)  # how long before a sitting its code works
NEEDS_INSTRUCTOR = "You cannot join with the code of the room. Ask the invigilator to let you in."
WRONG = "That is not the code of an exam that is open now. Check the one that is shown in the room."


def list_sittings(school_class: SchoolClass) -> list[tuple[QuizSchedule, datetime | None]]:
    """The present sittings of the class and its sections, each with the time at which it opens."""
    at = policy.now()
    rooms = QuizSchedule.objects.filter(school_class=school_class, mode=Mode.ROOM, ungraded_at=None)
    sittings = []
    for schedule in rooms.prefetch_related("section_dates"):
        windows: list[Any] = [schedule, *schedule.section_dates.all()]
        sittings += [
            (schedule, window.opens_at)
            for window in windows
            if (window.opens_at or at) <= at + EARLY and not (window.closes_at or at) < at
        ]
    return sittings


def let_in(request: LoggedInRequest, school_class: SchoolClass) -> QuizSchedule:
    """Returns the exam whose code was typed. Raises Refused."""
    usage = entry.count_try(request)
    if usage is None:
        raise Refused(NEEDS_INSTRUCTOR)
    typed, address = request.POST.get("code", ""), networks.read_address(request)
    sittings = list_sittings(school_class)
    inside = [sitting for sitting in sittings if networks.is_inside(address, sitting[0].networks)]
    if sittings and not inside:
        raise Refused(entry.REFUSALS[entry.Kind.OUTSIDE])
    for schedule, opens_at in inside:
        valid = codes.list_valid(schedule, opens_at, None, policy.now())
        if any(codes.is_right(typed, code) for code in valid):
            usage.rollback()
            if has_lost_writer(schedule) or not join_requests.let_in_from_room(
                school_class, request.user
            ):
                raise Refused(NEEDS_INSTRUCTOR)
            return schedule
    raise Refused(WRONG)


def has_lost_writer(schedule: QuizSchedule) -> bool:
    """Whether somebody who began this exam, and so knows its code, has deleted their account."""
    unclaimed = schedule.school_class.vacancies.filter(taken_by=None).values("pseudonym")
    attempts = schedule.school_class.attempts.filter(quiz=schedule.quiz_id)
    return attempts.filter(user__username__in=unclaimed).exists()
