"""Finds missing work: a quiz that has closed for a student who has no attempt at it.

Missing work follows from the student's dates and is never stored. It therefore appears at the
moment of closing, and an extension or a later deadline removes it without any bookkeeping.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime

from django.db import transaction
from django.db.models import Q

from academy.classes import members
from academy.classes.models import SchoolClass
from academy.gradebook.models import Column, MissingWorkPolicy
from academy.gradebook.standings import Stay, encode_keys, match_users, read_stay, select_stays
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


def load_stays(school_class: SchoolClass, user_id: int | None = None) -> dict[int, Stay]:
    """Loads when each student joined and left, by user."""
    rows = select_stays(school_class.pk)
    if user_id is not None:
        rows = rows.filter(user=user_id)
    return {user: read_stay(*times) for user, *times in rows}


def find_closings(
    school_class: SchoolClass, stays: Mapping[int, Stay], column_id: int | None = None
) -> dict[tuple[int, int], datetime]:
    """Finds the work that closed for a student without an attempt, and returns its closing time by
    user and column. Work that closes after they left, or after archiving, is not missing.
    """
    now = school_class.archived_at or policy.now()
    columns = find_closed_columns(school_class, now, column_id)
    if not columns:
        return {}
    attempts = Attempt.objects.filter(
        match_users(encode_keys(stays)),
        school_class=school_class,
        quiz__in=[schedule.quiz_id for schedule in columns],
    ).exclude(state__in=(State.VOIDED, State.ABANDONED))
    attempted = set(attempts.order_by().values_list("user_id", "quiz_id"))
    unattempted = [
        (schedule, user)
        for schedule in columns
        for user in stays
        if (user, schedule.quiz_id) not in attempted
    ]
    return {
        (user, columns[schedule].pk): closes_at
        for (schedule, user), closes_at in zip(unattempted, list_closings(unattempted), strict=True)
        if closes_at is not None and closes_at <= min(now, stays[user].left_at or now)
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
