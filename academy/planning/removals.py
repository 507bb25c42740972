"""Removing items from a plan, and undoing that.

A `Removal` holds copies of the items. A graded item's schedule stays in the class without counting,
so its rules, marks and column come back as they were.
"""

from collections.abc import Collection
from datetime import date, datetime

import msgspec
from django.db import transaction
from django.db.models import F

from academy.classes import holds
from academy.classes.models import SchoolClass
from academy.planning import editing
from academy.planning.catalogue import find_material, load_course
from academy.planning.class_reader import ClassReader
from academy.planning.models import Item, Plan
from academy.planning.postponing import Postponement
from academy.planning.terms import Entry, Term, TermWeek, read_plan
from academy.quiz_management import graded_items
from academy.site.refusals import Refused
from lessons.course.addresses import resolve_page
from lessons.models import Audience, Lesson

REMOVALS_MAX = 20


class RemovedItem(msgspec.Struct, kw_only=True):
    kind: str
    name: str
    position: int
    week_count: int
    is_optional: bool
    has_own_dates: bool
    opens_at: datetime | None
    due_at: datetime | None
    week: int
    first_day: date  # of that week, which may move or go in the meantime
    sections: list[tuple[int, datetime | None, datetime | None]]
    schedule: int | None
    had_column: bool


ITEM_FIELDS = RemovedItem.__struct_fields__[: RemovedItem.__struct_fields__.index("week")]


@transaction.atomic
def remove(school_class: SchoolClass, keys: Collection[str]) -> list[Entry]:
    """A graded item leaves the gradebook too. Raises Refused."""
    term = editing.lock_term(school_class)
    removed = editing.add_quizzes(term, editing.get_entries(term, keys))
    columns = set(school_class.columns.filter(removed_at=None).values_list("schedule", flat=True))
    copies = [copy_entry(term, entry, columns) for entry in removed]
    term.plan.removals.create(label=removed[0].label, items=msgspec.to_builtins(copies))
    term.plan.removals.filter(pk__in=term.plan.removals.all()[REMOVALS_MAX:]).delete()
    withhold_closed_pages(term.plan, removed)
    for entry in removed:
        if entry.schedule:
            graded_items.suspend(entry.schedule)
        entry.item.delete()
    return removed


def withhold_closed_pages(plan: Plan, removed: Collection[Entry]) -> None:
    """Without its item, a page that is still held back would open with the page before it."""
    steps = [step for entry in removed for step in entry.steps if step.kind == "page"]
    dated = Lesson.objects.filter(audience=Audience.DATED, number__in={s.lesson for s in steps})
    reader = ClassReader(plan.school_class)
    opened = {lesson.number: reader.list_open_pages(lesson) for lesson in dated}
    closed = {s.name for s in steps if s.lesson in opened and s.page not in opened[s.lesson]}
    plan.withheld_pages = sorted(set(plan.withheld_pages) - {step.name for step in steps} | closed)
    plan.save(update_fields=["withheld_pages"])


def copy_entry(term: Term, entry: Entry, counted_schedules: Collection[int | None]) -> RemovedItem:
    item, schedule = entry.item, entry.schedule
    sections = {} if schedule else entry.sections
    return RemovedItem(
        **{name: getattr(item, name) for name in ITEM_FIELDS},
        week=item.week_id,
        first_day=editing.get_week(term, item.week_id).first_day,
        sections=[(pk, own.opens_at, own.due_at) for pk, own in sections.items()],
        schedule=schedule.pk if schedule else None,
        had_column=schedule is not None and schedule.pk in counted_schedules,
    )


@transaction.atomic
def undo(school_class: SchoolClass, pk: int) -> tuple[list[Entry], Postponement]:
    """Returns the entries that are back. Their dates follow weeks that have moved, unless they have
    passed. Raises Refused.
    """
    term, course = editing.lock_term(school_class), load_course()
    removal = term.plan.removals.filter(pk=pk).first()
    if removal is None:
        raise Refused("This was undone already.")
    shapes = {lesson.number: lesson.shape for lesson in course}
    days, lessons = {}, []
    for removed in msgspec.convert(removal.items, list[RemovedItem]):
        if removed.kind == "page":
            removed.name = resolve_page(shapes, removed.name) or removed.name
        key = f"{removed.kind}:{removed.name}"
        present = term.find(key)
        if key in days or (present and (present.schedule or not removed.schedule)):
            continue
        if present:  # it was added again, but without its grades
            present.item.delete()
        if material := find_material(removed.kind, removed.name, course):
            lessons.append(material.lesson)
        week = find_week(term, removed)
        key = restore_item(term.plan, removed, week).key
        days[key] = (week.first_day - removed.first_day).days if week.pk == removed.week else 0
    holds.check_available(school_class, lessons)
    editing.check_size(len(term.entries) + len(days))
    removal.delete()
    change = Postponement(term=read_plan(term.plan, course))
    entries = editing.get_entries(change.term, days)
    for entry in entries:
        change.shift_entry(entry, max(days[entry.key], 0))  # nobody loses time that they had
    return entries, change


def find_week(term: Term, removed: RemovedItem) -> TermWeek:
    weeks = [week for week in term.weeks if not week.is_holiday]
    return min(
        weeks, key=lambda week: (week.pk != removed.week, abs(week.first_day - removed.first_day))
    )


def restore_item(plan: Plan, removed: RemovedItem, week: TermWeek) -> Item:
    school_class = plan.school_class
    fields = {name: getattr(removed, name) for name in ITEM_FIELDS}
    if schedule := school_class.quiz_schedules.filter(pk=removed.schedule or 0).first():
        graded_items.restore(schedule, with_column=removed.had_column)
        fields["name"] = schedule.quiz.line.name  # editing an exam can rename its quiz
    later = plan.items.filter(week=week.pk, position__gte=removed.position)
    later.update(position=F("position") + 1)
    item, _ = plan.items.get_or_create(
        kind=fields["kind"], name=fields["name"], defaults=fields | {"week_id": week.pk}
    )
    for section, opens_at, due_at in removed.sections:
        if school_class.sections.filter(pk=section).exists():
            item.section_dates.create(section_id=section, opens_at=opens_at, due_at=due_at)
    return item
