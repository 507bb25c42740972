"""Keeps a change of section from reopening work, making it missed or late, or ending an attempt.

In each of these cases the student gets the dates that they had as an override, which an instructor
can take back.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from academy.classes.models import Membership, SchoolClass, Section
from academy.quizzes.models import PolicyOverride, QuizSchedule, State
from academy.quizzes.schedules import placements, policy
from academy.quizzes.schedules.moved_dates import read_dates
from academy.quizzes.schedules.placements import DATES, Placement
from academy.quizzes.schedules.policy import Policy

CARRIED = ("time_limit_s", "attempts_max", "time_factor", "exact")  # from an earlier override
REASON = "These are the dates from before the change of section."


def keep_dates(
    school_class: SchoolClass,
    moves: Sequence[tuple[Membership, Section | None]],
    is_late_news: bool = False,
    **signal: Any,
) -> None:
    """Receives `sections_changing`. With `is_late_news`, the students were in those sections all
    along, so a closing that was never theirs is not kept.
    """
    now, schedules = policy.now(), school_class.quiz_schedules.exclude(section_dates=None)
    users = [enrolment.user_id for enrolment, _ in moves]
    running = school_class.attempts.filter(user__in=users, state=State.IN_PROGRESS)
    writing = set(running.values_list("quiz", "user"))
    for schedule in schedules.prefetch_related("section_dates"):
        rows = schedule.overrides.filter(user__in=users).order_by("pk")
        overrides, placed = {row.user_id: row for row in rows}, placements.of([schedule], users)
        for enrolment, section in moves:
            user = enrolment.user_id
            override, placement = overrides.get(user), placed[schedule.pk, user]
            before = policy.of_schedule(schedule, override, placement)
            after = policy.of_schedule(schedule, override, move(placement, schedule, section))
            if is_late_news and not before.goes_on(now):
                continue
            is_writing = (schedule.quiz_id, user) in writing
            if must_keep(before, after, enrolment.joined_at, now, is_writing=is_writing):
                pin_dates(schedule, user, before, after, override)


def move(placement: Placement, schedule: QuizSchedule, section: Section | None) -> Placement:
    for own in schedule.section_dates.all():
        if section and own.section_id == section.pk:
            return replace(placement, has_dates=True, **read_dates(own))
    return replace(placement, has_dates=False)


def must_keep(
    before: Policy, after: Policy, joined_at: datetime, now: datetime, *, is_writing: bool
) -> bool:
    """A date from before the student joined is not held against them, so it needs no keeping."""

    def has_passed(at: datetime | None) -> bool:
        return at is not None and joined_at < at <= now

    if not before.goes_on(now):
        return has_passed(before.closes_at) and after.goes_on(now)
    return any(
        policy.gives_less(name, getattr(after, name), getattr(before, name))
        and (is_writing or has_passed(getattr(after, name)))
        for name in ("due_at", "closes_at")
    )


def pin_dates(
    schedule: QuizSchedule,
    user_id: int,
    before: Policy,
    after: Policy,
    earlier: PolicyOverride | None,
) -> None:
    dates = {name: getattr(before, name) for name in DATES}
    stricter = {
        name for name in DATES if policy.gives_less(name, dates[name], getattr(after, name))
    }
    schedule.overrides.create(
        user_id=user_id,
        reason=REASON,
        stricter=sorted({*stricter, *(earlier.stricter if earlier else ())}),
        **dates,
        **{name: getattr(earlier, name) for name in (CARRIED if earlier else ())},
    )
