"""Recognises exams, which a backup must not slow down. Homework stays open for days, so an attempt
in progress is not enough.
"""

from datetime import datetime, timedelta

from django.db.models import F, Q

from academy.quizzes.models import Attempt, QuizSchedule

EXAM_LENGTH_MAX = timedelta(hours=6)
MARGIN = timedelta(minutes=15)
# An exam without a deadline shows as many attempts that began recently.
CROWD_SIZE, CROWD_WINDOW = 10, timedelta(hours=3)


def is_exam_time(now: datetime) -> bool:
    attempts = Attempt.objects.filter(state="in_progress", school_class__isnull=False)
    timed = attempts.filter(
        deadline_at__gt=now - MARGIN,
        deadline_at__lte=F("started_at") + F("closed_for") + EXAM_LENGTH_MAX,
    )
    opening = QuizSchedule.objects.filter(
        Q(time_limit_s__isnull=False) | Q(closes_at__lte=F("opens_at") + EXAM_LENGTH_MAX),
        opens_at__range=(now - MARGIN, now + MARGIN),
        school_class__is_sample=False,
    )
    recent = attempts.filter(started_at__gt=now - CROWD_WINDOW)
    return timed.exists() or opening.exists() or recent.count() >= CROWD_SIZE
