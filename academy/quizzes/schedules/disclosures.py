"""When each student could first see the solutions of an exam.

Solutions also appear by date, when no code runs. So the present rules tell what has been shown
since they last changed, and that is written down before they change again. Hiding the results or
moving a date therefore erases nothing, and a new rule never claims the past.

The solutions count as shown when a student who has submitted an exam can open them. Without a fixed
key, and unless it is on paper, only a reopened attempt is reported. Homework is open, so it has no
such moment.
"""

from collections.abc import Callable, Iterator, Mapping
from datetime import datetime
from typing import Any, NamedTuple

from django.db.models import Min

from academy.classes.models import SchoolClass
from academy.quizzes.models import Attempt, Disclosure, QuizSchedule
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.policy import Policy


class Submitters(NamedTuple):
    """Everybody who has submitted an assessment."""

    first_at: Mapping[int, datetime]  # by user
    find_rules: Callable[[int], Policy]


def load_submitters(schedule: QuizSchedule) -> Submitters:
    attempts = Attempt.objects.filter(
        quiz=schedule.quiz_id, school_class=schedule.school_class_id, submitted_at__isnull=False
    )
    first_at = dict(attempts.order_by().values_list("user").annotate(Min("submitted_at")))
    return Submitters(first_at, policy.of_students(schedule))


def load_times(
    schedule: QuizSchedule, now: datetime, submitters: Submitters | None = None
) -> dict[int, datetime]:
    """By user. A caller who has read the whole class already can pass its `submitters`."""
    derived = dict(derive_times(schedule, now, submitters))
    return derived | dict(schedule.disclosures.values_list("user", "at"))


def derive_times(
    schedule: QuizSchedule, now: datetime, submitters: Submitters | None = None
) -> Iterator[tuple[int, datetime]]:
    """By the present rules. Only a student who has submitted has a page with solutions."""
    if schedule.awaits_release or schedule.is_homework or schedule.quiz.task:
        return
    submitted, find_rules = submitters or load_submitters(schedule)
    for user, submitted_at in submitted.items():
        shown_at = policy.within(schedule.school_class, find_rules(user)).solutions_at
        if shown_at and shown_at <= now:
            yield user, max(shown_at, submitted_at, schedule.disclosures_until or shown_at)


def record_times(schedule: QuizSchedule) -> None:
    """Call it with the schedule locked, before its rules or those of a student change."""
    now = policy.now()
    rows = [
        Disclosure(schedule=schedule, user_id=user, at=at)
        for user, at in derive_times(schedule, now)
    ]
    Disclosure.objects.bulk_create(rows, ignore_conflicts=True)
    QuizSchedule.objects.filter(pk=schedule.pk).update(disclosures_until=now)
    schedule.disclosures_until = now


def record_before_unarchiving(instance: SchoolClass, **signal: Any) -> None:
    """Receives `pre_save`. Archiving closed the class's quizzes, which may have shown keys."""
    if instance.pk and not instance.archived:
        closed = QuizSchedule.objects.filter(
            school_class=instance.pk, school_class__archived_at__isnull=False
        )
        for schedule in closed.select_related("quiz", "school_class").order_by("pk"):
            record_times(schedule)
