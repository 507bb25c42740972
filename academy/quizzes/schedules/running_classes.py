"""The classes for which periodic tasks still work. Few instructors archive a class that is over."""

from datetime import timedelta

from django.db.models import Q, QuerySet

from academy.classes.models import EXTRA_DAYS_MAX, SchoolClass
from academy.quizzes.models import PolicyOverride, QuizSchedule, SectionDates
from labs import clock

AFTERMATH = timedelta(days=EXTRA_DAYS_MAX + 10)  # an accommodation moves due dates that far


def match_in_term(prefix: str = "") -> Q:
    """The class at `prefix` has no last day, or that is less than `AFTERMATH` ago."""
    since = (clock.now() - AFTERMATH).date()
    return Q((f"{prefix}closes_on", None), (f"{prefix}closes_on__gte", since), _connector=Q.OR)


def select_running() -> QuerySet[SchoolClass]:
    """A later date, such as that of a make-up, keeps a class running after its term."""
    since = clock.now() - AFTERMATH
    is_recent = Q(opens_at__gte=since) | Q(due_at__gte=since) | Q(closes_at__gte=since)
    is_released = Q(released_at__gte=since) | Q(marks_released_at__gte=since)
    dated = [
        QuizSchedule.objects.filter(is_recent | is_released).values("school_class"),
        SectionDates.objects.filter(is_recent).values("schedule__school_class"),
        PolicyOverride.objects.filter(is_recent).values("schedule__school_class"),
    ]
    is_running = match_in_term()
    for classes in dated:
        is_running |= Q(pk__in=classes)
    return SchoolClass.objects.filter(is_running, archived_at=None)
