"""Finds missing work: a quiz that has closed for a student who has no attempt at it.

Missing work follows from the student's dates and is never stored. It therefore appears at the
moment of closing, and an extension or a later deadline removes it without any bookkeeping.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import datetime
from decimal import Decimal

from django.db import transaction
from django.db.models import Q

from academy.classes import members
from academy.classes.models import Membership, SchoolClass
from academy.gradebook.cell_values import MISSING, Cell
from academy.gradebook.models import Column, MissingWorkPolicy
from academy.quizzes.models import Attempt, PolicyOverride, QuizSchedule, SectionDates, State
from academy.quizzes.schedules import placements, policy


def is_counted(school_class: SchoolClass) -> bool:
    """Checks whether the class counts missing work as zero."""
    policies = MissingWorkPolicy.objects.filter(school_class=school_class)
    return not policies.filter(counts_as_zero=False).exists()


@transaction.atomic
def set_policy(school_class: SchoolClass, *, counts_as_zero: bool) -> None:
    """Raises Refused if the class is archived."""
    MissingWorkPolicy.objects.update_or_create(
        school_class=members.lock_open(school_class.pk), defaults={"counts_as_zero": counts_as_zero}
    )


def find_zeros(
    school_class: SchoolClass, *, user_id: int | None = None, column_id: int | None = None
) -> dict[tuple[int, int], Cell]:
    """Returns a zero for each piece of missing work, by user and column. It applies only to a cell
    that is empty. Work that closes after a student has left, or after the class was archived, is
    not missing.
    """
    now = school_class.archived_at or policy.now()
    columns = find_closed_columns(school_class, now, column_id)
    if not columns:
        return {}
    enrolments = Membership.with_dropped.in_gradebook().filter(school_class=school_class)
    attempts = Attempt.objects.filter(
        school_class=school_class, quiz__in=[schedule.quiz_id for schedule in columns]
    ).exclude(state__in=(State.VOIDED, State.ABANDONED))
    if user_id is not None:
        enrolments, attempts = enrolments.filter(user=user_id), attempts.filter(user=user_id)
    dropped_at = dict(enrolments.order_by().values_list("user_id", "dropped_at"))
    attempted = set(attempts.order_by().values_list("user_id", "quiz_id"))
    unattempted = [
        (schedule, user)
        for schedule in columns
        for user in dropped_at
        if (user, schedule.quiz_id) not in attempted
    ]
    return {
        (user, columns[schedule].pk): Cell(
            points=Decimal(0), max=columns[schedule].points, state=MISSING
        )
        for (schedule, user), closes_at in zip(unattempted, list_closings(unattempted), strict=True)
        if closes_at is not None and closes_at <= min(now, dropped_at[user] or now)
    }


def find_closed_columns(
    school_class: SchoolClass, now: datetime, column_id: int | None
) -> dict[QuizSchedule, Column]:
    """Finds the columns whose quiz has closed for the class, a section or a single student."""
    has_closed = Q(schedule__school_class=school_class, closes_at__lte=now)
    columns = school_class.columns.filter(
        Q(schedule__closes_at__lte=now)
        | Q(schedule__in=SectionDates.objects.filter(has_closed).values("schedule"))
        | Q(schedule__in=PolicyOverride.objects.filter(has_closed).values("schedule")),
        removed_at=None,
        schedule__ungraded_at=None,
    ).select_related("schedule")
    if column_id is not None:
        columns = columns.filter(pk=column_id)
    return {column.schedule: column for column in columns if column.schedule}


def list_closings(pairs: Collection[tuple[QuizSchedule, int]]) -> Iterable[datetime | None]:
    """Yields the closing time for each pair of a schedule and a user, from two queries."""
    schedules, users = {schedule for schedule, _ in pairs}, {user for _, user in pairs}
    overrides = PolicyOverride.objects.filter(schedule__in=schedules, user__in=users).order_by("pk")
    newest = {(override.schedule_id, override.user_id): override for override in overrides}
    placed = placements.of(schedules, users)
    for schedule, user in pairs:
        placement = placed.get((schedule.pk, user), placements.USUAL)
        yield policy.of_schedule(schedule, newest.get((schedule.pk, user)), placement).closes_at
