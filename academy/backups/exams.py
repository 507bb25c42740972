"""Recognises exams, which a backup must not slow down and an upgrade must not interrupt. Homework
stays open for days, so an attempt in progress is not enough.
"""

import math
from datetime import datetime, timedelta

from django.db.models import Count, F, Max, Q, QuerySet
from django.template.defaultfilters import pluralize

from academy.quizzes.models import Attempt, QuizSchedule

EXAM_LENGTH_MAX = timedelta(hours=6)
MARGIN = timedelta(minutes=15)
# An exam without a deadline shows as many attempts that began recently.
CROWD_SIZE, CROWD_WINDOW = 10, timedelta(hours=3)
NAMES = ("school_class", "school_class__name", "quiz__name", "quiz__title")


def is_exam_time(now: datetime) -> bool:
    return bool(describe_exams(now))


def describe_exams(now: datetime) -> list[str]:
    """One line for each. It loads no whole model, so it also works before an upgrade migrates."""
    exams = {}
    for *names, opens_at in find_openings(now).values_list(*NAMES, "opens_at"):
        is_open = opens_at <= now
        exams[tuple(names)] = (
            "has just opened" if is_open else f"opens in {format_wait(opens_at - now)}"
        )
    sittings = find_attempts(now).values_list(*NAMES).annotate(Count("pk"), Max("deadline_at"))
    for *names, count, ends_at in sittings.order_by():
        left = f", with up to {format_wait(ends_at - now)} left" if ends_at else ""
        exams[tuple(names)] = f"has {count} attempt{pluralize(count)} in progress{left}"
    # With `!r`, a name cannot bring control characters into the operator's terminal.
    return sorted(
        f"{title or name!r} in the class {class_name!r} {state}."
        for (_, class_name, name, title), state in exams.items()
    )


def format_wait(wait: timedelta) -> str:
    return f"{max(0, math.ceil(wait.total_seconds() / 60))} min"


def find_attempts(now: datetime) -> QuerySet[Attempt]:
    attempts = Attempt.objects.filter(state="in_progress", school_class__isnull=False)
    timed = attempts.filter(
        deadline_at__gt=now - MARGIN,
        deadline_at__lte=F("started_at") + F("closed_for") + EXAM_LENGTH_MAX,
    )
    recent = attempts.filter(started_at__gt=now - CROWD_WINDOW)
    return timed | recent if recent.count() >= CROWD_SIZE else timed


def find_openings(now: datetime) -> QuerySet[QuizSchedule]:
    return QuizSchedule.objects.filter(
        Q(time_limit_s__isnull=False) | Q(closes_at__lte=F("opens_at") + EXAM_LENGTH_MAX),
        opens_at__range=(now - MARGIN, now + MARGIN),
        school_class__is_sample=False,
    )
