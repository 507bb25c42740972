"""When the plans of a user's classes open the lessons that are limited to them.

Nearly every page lists or links lessons, so this reads the few items that matter in one query and
does not build a whole `Term`. A test compares the two.
"""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, time
from operator import attrgetter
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

from academy.accounts.models import User
from academy.classes.access import STAFF, is_somebody
from academy.classes.models import Membership, Role, SchoolClass
from academy.planning.models import Item, ItemDates, Week
from academy.planning.terms import WEEK
from labs.queries import compile_once
from lessons.access.readers import Opening, find_earliest
from lessons.models import Audience, Lesson, Quiz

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


def count_other_planners(lesson: Lesson, user: User) -> int:
    """The open classes that plan it, apart from the user's own."""
    taught = Membership.objects.agreed().filter(user=user, role=Role.INSTRUCTOR)
    others = SchoolClass.objects.filter(archived_at=None, is_sample=False)
    others = others.exclude(pk__in=taught.values("school_class"))
    return others.filter(pk__in=select_planning(lesson.number).values("plan__school_class")).count()


def select_planning(number: str) -> QuerySet[Item]:
    """The items that are this lesson, one of its pages or one of its quizzes."""
    quizzes = Quiz.objects.filter(lesson__number=number).values("name")
    pages = select_items().filter(number=number).values("pk")
    return Item.objects.filter(Q(pk__in=pages) | Q(kind="quiz", name__in=quizzes))


def list_withdrawn(school_class: SchoolClass) -> list[Lesson]:
    """The withdrawn lessons that the class's plan still has."""
    return [
        lesson
        for lesson in Lesson.objects.exclude(withdrawn=None)
        if select_planning(lesson.number).filter(plan__school_class=school_class).exists()
    ]


def list_openings(user: User) -> dict[str, Opening]:
    """An archived class counts, so that its students keep what they read."""
    if not is_somebody(user):
        return {}
    return group_openings((item, find_opening(item)) for item in _list_own_items(user.pk))


@compile_once
def _list_own_items(user: int) -> QuerySet[Item]:
    enrolments = Membership.objects.agreed().filter(user=user)
    own = enrolments.filter(school_class=OuterRef("plan__school_class"))
    items = select_limited(enrolments.values("school_class"), enrolments.values("section"))
    return items.annotate(is_staff=Exists(own.filter(role__in=STAFF)))


def list_class_openings(school_class: SchoolClass) -> dict[str, Opening]:
    """Like `list_openings`, for all students of a class: an item opens with its last section."""
    students = school_class.memberships.agreed().filter(role=Role.STUDENT)
    by_item = defaultdict(list)
    sections: set[int | None] = set(students.values_list("section", flat=True))
    for section in sections or {None}:
        for item in select_limited([school_class.pk], [section]).annotate(is_staff=Value(False)):
            by_item[item].append(find_opening(item))
    return group_openings(
        (item, max(openings, key=attrgetter("at")))
        for item, openings in by_item.items()
        if all(openings)
    )


def select_limited(class_ids: Iterable[Any], section_ids: Iterable[Any]) -> Any:
    """The items of limited lessons in these classes, with the dates of one section of each."""
    dates = ItemDates.objects.filter(item=OuterRef("pk"), section__in=section_ids)
    earlier = Week.objects.filter(plan=OuterRef("plan"), position__lt=OuterRef("week__position"))
    items = select_items().filter(
        plan__school_class__in=class_ids,
        number__in=Lesson.objects.filter(~Q(audience=Audience.EVERYONE)).values("number"),
    )
    return items.select_related("plan__school_class").annotate(
        section_opens_at=Subquery(dates.values("opens_at")),
        section_due_at=Subquery(dates.values("due_at")),
        weeks_before=Coalesce(
            Subquery(earlier.order_by().values("plan").annotate(n=Count("pk")).values("n")), 0
        ),
    )


def group_openings(openings: Iterable[tuple[Any, Opening | None]]) -> dict[str, Opening]:
    """Turns the openings of items into those of their lessons."""
    by_lesson = defaultdict(list)
    for item, opening in openings:
        if opening:
            by_lesson[item.number].append(replace(opening, anchor=item.name.partition("/")[2]))
    return {
        number: replace(find_earliest(parts), parts=tuple(parts))
        for number, parts in by_lesson.items()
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
    places = (name.partition("/") for name in item.plan.withheld_pages)
    return Opening(
        at=choose_opening(at, opens_at, due_at),
        school_class=school_class,
        withheld=tuple(anchor for number, _, anchor in places if number == item.number),
    )


def choose_opening(
    week_starts_at: datetime, opens_at: datetime | None, due_at: datetime | None
) -> datetime:
    """An item without an opening opens with its week, and at least a week before it is due."""
    return opens_at or (min(week_starts_at, due_at - WEEK) if due_at else week_starts_at)
