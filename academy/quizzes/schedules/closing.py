"""Finds the schedules that somebody can still take, in SQL. `policy` has one student's dates."""

from __future__ import annotations

from datetime import datetime
from decimal import Decimal
from typing import Any

from django.db.models import DateTimeField, Exists, F, Func, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce, Greatest

from academy.classes.models import Membership
from academy.quizzes.models import (
    Attempt,
    PolicyOverride,
    QuizSchedule,
    SectionDates,
    State,
)


def select_open(
    rows: QuerySet[QuizSchedule], at: datetime, also: Q | None = None
) -> QuerySet[QuizSchedule]:
    """Those that have not closed for everybody, also if only one student or section has time.
    Those that match `also` are kept in any case.
    """
    own = PolicyOverride.objects.filter(schedule=OuterRef("schedule"), user=OuterRef("user"))
    newest = PolicyOverride.objects.filter(pk=Subquery(own.order_by("-pk").values("pk")[:1]))
    longer = newest.filter(schedule=OuterRef("pk"), closes_at__gt=at)
    reopened = Attempt.objects.filter(
        quiz=OuterRef("quiz"),
        school_class=OuterRef("school_class"),
        state=State.IN_PROGRESS,
        reopened_until__gt=at,
    )
    is_open = Q(closes_at=None) | Q(closes_at__gt=at)
    sections = SectionDates.objects.filter(is_open, schedule=OuterRef("pk"))
    not_over = is_open | Exists(longer) | Exists(reopened) | Exists(sections) | (also or Q())
    # Last, because PostgreSQL keeps this order, and the extra time reads every member of a class.
    extended = Q(extends_dates=True, time_limit_s__isnull=False) & Q(extra_time_ends_at__gt=at)
    last = Subquery(sections.order_by("-closes_at").values("closes_at")[:1])
    rows = rows.annotate(section_closes_at=last)
    return rows.alias(extra_time_ends_at=express_last_closing(newest)).filter(not_over | extended)


def express_last_closing(overrides: QuerySet[PolicyOverride]) -> Func:
    """When a schedule's last section closes, plus the longest extra time that anybody has."""

    def find_largest(rows: QuerySet[Any], value: Any) -> Subquery:
        ordered = rows.annotate(value=value).order_by(F("value").desc(nulls_last=True))
        return Subquery(ordered.values("value")[:1])

    members = Membership.objects.filter(school_class=OuterRef("school_class"))
    own_s = Coalesce("time_limit_s", "schedule__time_limit_s") * Coalesce("time_factor", Decimal(1))
    longest_s = Greatest(
        find_largest(members, F("time_factor")) * F("time_limit_s"),
        find_largest(overrides.filter(schedule=OuterRef("pk")), own_s),
    )
    sections = SectionDates.objects.filter(schedule=OuterRef("pk"))
    return Func(
        Greatest("closes_at", find_largest(sections, F("closes_at"))),
        longest_s - F("time_limit_s"),
        template="(%(expressions)s * interval '1 second')",
        arg_joiner=" + ",
        output_field=DateTimeField(),
    )
