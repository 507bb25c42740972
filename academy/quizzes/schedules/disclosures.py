"""When each student could first see the solutions of an assessment.

Solutions also appear by date, when no code runs. So the present rules tell what has been shown
since they last changed, and that is written down before they change again. Hiding the results or
moving a date therefore erases nothing, and a new rule never claims the past.

A graded exercise or brief has no key. Its solutions are other pages, which report their readers.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import datetime
from typing import Any

from django.db.models import Min

from academy.classes.models import Role, SchoolClass
from academy.quizzes.models import Attempt, Disclosure, QuizSchedule
from academy.quizzes.models.schedules import When
from academy.quizzes.schedules import policy


def load_times(schedule: QuizSchedule, now: datetime) -> dict[int, datetime]:
    """By user."""
    return dict(derive_times(schedule, now)) | dict(schedule.disclosures.values_list("user", "at"))


def name_solutions(schedule: QuizSchedule) -> str:
    """Where the key is never shown, the feedback is what gives the answers away."""
    return "feedback" if schedule.key_when == When.NEVER else "key"


def is_immediate(schedule: QuizSchedule) -> bool:
    return not schedule.quiz.task and schedule.get_when(name_solutions(schedule)) == When.AT_ONCE


def derive_times(schedule: QuizSchedule, now: datetime) -> Iterator[tuple[int, datetime]]:
    """By the present rules. Only a student who has submitted has a page with solutions."""
    if schedule.is_sealed or schedule.quiz.task:
        return
    attempts = Attempt.objects.filter(
        quiz=schedule.quiz_id, school_class=schedule.school_class_id, submitted_at__isnull=False
    )
    submitted = dict(attempts.order_by().values_list("user").annotate(Min("submitted_at")))
    find_rules, part = policy.of_students(schedule), name_solutions(schedule)
    for user, submitted_at in submitted.items():
        rules = policy.within(schedule.school_class, find_rules(user))
        shown_at = submitted_at if is_immediate(schedule) else rules.find_shown_at(part)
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


def record_reading(user: Any, tasks: Collection[str]) -> None:
    """The user has opened a solution of these tasks, such as "brief chat"."""
    schedules = QuizSchedule.objects.filter(
        quiz__task__in=tasks,
        school_class__memberships__user=user.pk,
        school_class__memberships__role=Role.STUDENT,
    )
    rows = [Disclosure(schedule=schedule, user=user, at=policy.now()) for schedule in schedules]
    Disclosure.objects.bulk_create(rows, ignore_conflicts=True)
