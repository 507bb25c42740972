"""Changing a plan's weeks, which moves the later weeks, their deadlines and the class's last day.

Each function is one transaction and raises Refused. A `Postponement` says what moved and stayed.
"""

from datetime import date

from django.db import transaction
from django.db.models import F

from academy.classes.models import SchoolClass
from academy.planning import class_days
from academy.planning.editing import count_days, get_week, lock_term, store_order
from academy.planning.models import TITLE_MAX, WEEKS_MAX
from academy.planning.postponing import Postponement
from academy.planning.terms import TermWeek
from academy.site.refusals import Refused


@transaction.atomic
def insert(school_class: SchoolClass, before_pk: int | None, *, is_holiday: bool) -> Postponement:
    """An empty week in the place of another, or else at the end."""
    term = lock_term(school_class)
    if len(term.weeks) >= WEEKS_MAX:
        raise Refused(f"A plan can have at most {WEEKS_MAX} weeks, holidays included.")
    later = None if before_pk is None else get_week(term, before_pk)
    position = term.weeks.index(later) if later else len(term.weeks)
    term.plan.weeks.filter(position__gte=position).update(position=F("position") + 1)
    term.plan.weeks.create(position=position, is_holiday=is_holiday)
    class_days.follow_plan(term.school_class)
    change = Postponement(term=term)
    if later:
        change.shift_term(7, later.starts_at)
        change.keep_lessons_open()
    return change


@transaction.atomic
def remove(school_class: SchoolClass, pk: int) -> Postponement:
    """Its items join the week that takes its dates, or the week before if it is the last."""
    term = lock_term(school_class)
    week = get_week(term, pk)
    position = term.weeks.index(week)
    if not week.is_holiday and term.week_count == 1:
        raise Refused("A plan needs at least one week.")
    before, after = (
        [one for one in part if not one.is_holiday]
        for part in (term.weeks[:position], term.weeks[position + 1 :])
    )
    heir = after[0] if after else before[-1]
    first, second = (week, heir) if after else (heir, week)
    change = Postponement(term=term)
    for entry in term.entries:
        if entry.item.week_id != pk:
            change.shift_entry(entry, -7, week.ends_at)
    for entry in week.entries:  # the heir moves up as well if it comes later
        change.shift_entry(entry, count_days(entry, week, heir) - (7 if after else 0))
    store_order(heir, [entry.item for entry in (*first.entries, *second.entries)])
    term.plan.weeks.filter(pk=pk).delete()
    term.plan.weeks.filter(position__gt=position).update(position=F("position") - 1)
    class_days.follow_plan(term.school_class)
    change.keep_lessons_open()
    return change


@transaction.atomic
def move_first_day(school_class: SchoolClass, first_day: date) -> Postponement:
    term = lock_term(school_class)
    term.plan.first_day = first_day
    term.plan.save()
    change = Postponement(term=term)
    change.move_term(first_day)
    class_days.follow_plan(term.school_class)
    change.keep_lessons_open()
    return change


@transaction.atomic
def rename(school_class: SchoolClass, pk: int, title: str) -> TermWeek:
    term = lock_term(school_class)
    week = get_week(term, pk)
    if len(title) > TITLE_MAX or not title.isprintable():
        raise Refused(f"Write the title as plain text of at most {TITLE_MAX} characters.")
    row = term.plan.weeks.get(pk=pk)
    row.topic = title
    row.save(update_fields=["topic"])
    return week
