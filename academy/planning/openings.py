"""When the plans of a user's classes open the lessons that are limited to them.

Nearly every page lists or links lessons, so this reads the few items that matter in one query and
does not build a whole `Term`. A test compares the two.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import datetime, time
from typing import Any

from django.db.models import (
    CharField,
    Count,
    Exists,
    F,
    Func,
    OuterRef,
    Q,
    QuerySet,
    Subquery,
    Value,
)
from django.db.models.functions import Coalesce

from academy.classes.access import STAFF, is_somebody
from academy.classes.models import Membership
from academy.planning.models import Item, ItemDates, Week
from academy.planning.terms import WEEK
from lessons.access.readers import Opening, find_earliest
from lessons.models import Audience, Lesson

LESSON_NUMBER = Func(
    F("name"), Value("/"), Value(1), function="split_part", output_field=CharField()
)


def select_items() -> Any:
    """Those that are a lesson or one of its pages, each with the lesson's `number`."""
    return Item.objects.filter(kind__in=("lesson", "page")).annotate(number=LESSON_NUMBER)


def select_lessons(school_class_id: int | None) -> QuerySet[Lesson]:
    """The published lessons that a class's students can read now or later, without their texts."""
    planned = select_items().filter(plan__school_class=school_class_id).values("number")
    lessons = Lesson.objects.filter(Q(audience=Audience.EVERYONE) | Q(number__in=planned))
    return lessons.exclude(published=None).select_related("published").defer("published__source")


def list_openings(user: Any) -> dict[str, Opening]:
    """For LESSONS_OPENINGS. An archived class counts, so that its students keep what they read."""
    if not is_somebody(user):
        return {}
    enrolments = Membership.objects.agreed().filter(user=user.pk)
    own = enrolments.filter(school_class=OuterRef("plan__school_class"))
    dates = ItemDates.objects.filter(item=OuterRef("pk"), section__in=enrolments.values("section"))
    earlier = Week.objects.filter(plan=OuterRef("plan"), position__lt=OuterRef("week__position"))
    items = select_items().filter(
        plan__school_class__in=enrolments.values("school_class"),
        number__in=Lesson.objects.filter(~Q(audience=Audience.EVERYONE)).values("number"),
    )
    items = items.select_related("plan__school_class").annotate(
        is_staff=Exists(own.filter(role__in=STAFF)),
        section_opens_at=Subquery(dates.values("opens_at")),
        section_due_at=Subquery(dates.values("due_at")),
        weeks_before=Coalesce(
            Subquery(earlier.order_by().values("plan").annotate(n=Count("pk")).values("n")), 0
        ),
    )
    found = defaultdict(list)
    for item in items:
        if opening := find_opening(item):
            found[item.number].append(replace(opening, anchor=item.name.partition("/")[2]))
    return {
        number: replace(find_earliest(parts), parts=tuple(parts)) for number, parts in found.items()
    }


def find_opening(item: Any) -> Opening | None:
    """None if only other sections have the item."""
    school_class = item.plan.school_class
    if item.is_staff:
        return Opening(at=None, school_class=school_class)
    day = item.plan.first_day + item.weeks_before * WEEK
    at = datetime.combine(day, time.min, school_class.zone)
    opens_at, due_at = item.section_opens_at, item.section_due_at
    if not (opens_at or due_at) and item.has_own_dates:
        opens_at, due_at = item.opens_at, item.due_at
        if not (opens_at or due_at):
            return None
    return Opening(at=choose_opening(at, opens_at, due_at), school_class=school_class)


def choose_opening(
    week_starts_at: datetime, opens_at: datetime | None, due_at: datetime | None
) -> datetime:
    """An item without an opening opens with its week, and at least a week before it is due."""
    return opens_at or (min(week_starts_at, due_at - WEEK) if due_at else week_starts_at)
