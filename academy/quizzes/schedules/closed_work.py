"""Keeps a quiz closed for a student who moves to a section that takes it later.

The student gets the dates that they had as an override, which an instructor can lift.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from academy.classes.member_details import KEPT_CLOSED
from academy.classes.models import Membership, SchoolClass, Section
from academy.quizzes.models import PolicyOverride, QuizSchedule
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.moved_dates import read_dates
from academy.quizzes.schedules.placements import DATES, Placement

CARRIED = ("time_limit_s", "attempts_max", "time_factor", "exact")  # from an earlier override


def keep_closed(
    school_class: SchoolClass, moves: Sequence[tuple[Membership, Section | None]], **signal: Any
) -> None:
    """Receives `sections_changing`. Whoever joined after a quiz closed has not had it yet."""
    now, schedules = policy.now(), school_class.quiz_schedules.exclude(section_dates=None)
    for schedule in schedules.prefetch_related("section_dates"):
        rows = schedule.overrides.filter(user__in=[one.user_id for one, _ in moves]).order_by("pk")
        overrides = {row.user_id: row for row in rows}
        for enrolment, section in moves:
            override = overrides.get(enrolment.user_id)
            before, after = (
                policy.of_schedule(schedule, override, place_in_section(schedule, enrolment, pk))
                for pk in (enrolment.section_id, section.pk if section else None)
            )
            had_closed = before.closes_at and enrolment.joined_at < before.closes_at <= now
            if had_closed and after.goes_on(now):
                pin_dates(schedule, enrolment.user_id, before, override)


def place_in_section(
    schedule: QuizSchedule, enrolment: Membership, section_id: int | None
) -> Placement:
    placement = Placement(time_factor=enrolment.time_factor)
    for own in schedule.section_dates.all():
        if own.section_id == section_id:
            return replace(placement, has_dates=True, **read_dates(own))
    return placement


def pin_dates(
    schedule: QuizSchedule, user_id: int, rules: policy.Policy, earlier: PolicyOverride | None
) -> None:
    schedule.overrides.create(
        user_id=user_id,
        reason=KEPT_CLOSED,
        stricter=sorted({*DATES, *(earlier.stricter if earlier else ())}),
        **{name: getattr(rules, name) for name in DATES},
        **{name: getattr(earlier, name) for name in (CARRIED if earlier else ())},
    )
