"""Copying a class for another term: its plan, quizzes, corrections, sections and gradebook, without
its people and their work.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from auditlog.context import disable_auditlog
from django.db import transaction
from django.db.models import Model
from django.dispatch import Signal

from academy.accounts.models import User
from academy.audit.models import record
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.gradebook.models import MissingWorkPolicy
from academy.planning import carried_corrections
from academy.planning.models import Plan
from academy.planning.shifts import Shift
from academy.planning.terms import load_term
from academy.quiz_management import scheduling
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import kept_questions, layouts, released_keys
from academy.quizzes.schedules.curves import NO_CURVE
from academy.quizzes.schedules.placements import DATES
from academy.site.refusals import Refused

WORDS = {"opens_at": "opens", "due_at": "is due", "closes_at": "closes"}
class_copied = Signal()  # with `source` and `copy`, inside the transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Move:
    """A line of the preview. `is_exact`: the new date has the same time of day."""

    what: str
    before: datetime
    after: datetime
    is_exact: bool


def can_be_set(schedule: QuizSchedule) -> bool:
    return schedule.quiz.can_be_set and schedule.ungraded_at is None


def schedules_of(source: SchoolClass) -> list[QuizSchedule]:
    rows = source.quiz_schedules.select_related("quiz__lesson")
    return list(rows.prefetch_related("section_dates__section"))


def list_corrections(source: SchoolClass) -> Iterator[carried_corrections.Carried]:
    for schedule in filter(can_be_set, schedules_of(source)):
        yield from carried_corrections.list_carried(schedule)


def dated(source: SchoolClass, *, sections: bool) -> Iterator[tuple[str, Any]]:
    """Every row with dates that a copy takes along, and what it is called."""
    term = load_term(source)
    for entry in term.entries if term else ():
        if not entry.schedule and (entry.has_own_dates or entry.sections):
            yield entry.label, entry.item
            for one in entry.item.section_dates.select_related("section") if sections else ():
                yield f"{entry.label} ({one.section})", one
    for schedule in filter(can_be_set, schedules_of(source)):
        yield str(schedule.quiz), schedule
        for own in schedule.section_dates.all() if sections else ():
            yield f"{schedule.quiz} ({own.section})", own


def first_day(source: SchoolClass) -> date | None:
    """The day from which the shift is counted: the class's first, its plan's, or that of its
    earliest date.
    """
    if source.opens_on:
        return source.opens_on
    if plan := Plan.objects.filter(school_class=source).first():
        return plan.first_day
    rows = [row for _, row in dated(source, sections=True)]
    moments = [at for row in rows for name in DATES if (at := getattr(row, name, None))]
    return min(moments).astimezone(source.zone).date() if moments else source.closes_on


def shift_to(source: SchoolClass, opens_on: date, time_zone: str) -> Shift:
    days = (opens_on - (first_day(source) or opens_on)).days
    return Shift(days=days, source=source.zone, target=ZoneInfo(time_zone))


def moves(source: SchoolClass, shift: Shift, *, sections: bool) -> list[Move]:
    found = [
        Move(
            what=f"{what} {WORDS[name]}",
            before=getattr(row, name),
            after=after,
            is_exact=shift.is_exact(getattr(row, name), after),
        )
        for what, row in dated(source, sections=sections)
        for name, after in shift.dates(row).items()
    ]
    return sorted(found, key=lambda move: move.after)


@transaction.atomic
def copy(
    source: SchoolClass,
    user: User,
    *,
    name: str,
    opens_on: date,
    time_zone: str,
    sections: bool = False,
    archive: bool = False,
    choices: Mapping[str, bool] | None = None,
    drops_released: Collection[int] = (),
) -> SchoolClass:
    """The new class, whose only member is `user`. `choices` says by the id of a correction whether
    to take it along. `drops_released` are the exams whose released questions are left out. Raises
    Refused.
    """
    source = members.lock(source.pk)
    if source.is_sample:
        raise Refused("A sample class cannot be copied. Create a class of your own instead.")
    same = SchoolClass.objects.filter(created_by=user, name=name, opens_on=opens_on)
    if same.filter(archived_at=None).exists():  # the form was sent twice
        raise Refused(
            f"You already have a class “{name}” with this first day, under “Classes”. To make "
            "another copy, give it a different name."
        )
    shift = shift_to(source, opens_on, time_zone)
    closes_on = source.closes_on and max(opens_on, source.closes_on + timedelta(days=shift.days))
    made = members.open_class(
        user,
        SchoolClass(
            name=name,
            time_zone=time_zone,
            opens_on=opens_on,
            closes_on=closes_on,
            shows_progress=source.shows_progress,
            assistants_grant_dates=source.assistants_grant_dates,
        ),
    )
    section_ids: dict[Any, int] = {
        one.pk: clone(one, school_class_id=made.pk).pk for one in source.sections.all() if sections
    }
    copy_plan(source, made, shift, section_ids)
    schedule_ids = copy_quizzes(source, made, shift, section_ids)
    copy_gradebook(source, made, schedule_ids)
    for carried in list_corrections(source):
        if carried.is_taken(choices or {}):
            schedule = made.quiz_schedules.get(pk=schedule_ids[carried.schedule.pk])
            carried_corrections.take_along(carried, schedule, user)
    for exam, uids in released_keys.map_released(source).items():
        if exam.pk in drops_released and exam.pk in schedule_ids:
            row = made.quiz_schedules.filter(pk=schedule_ids[exam.pk])
            row.update(left_out=sorted({*row.get().left_out, *uids}))
    for schedule in made.quiz_schedules.select_related("quiz"):
        schedule.fixed_keys = kept_questions.find_fixed_keys(schedule)
        schedule.save(update_fields=["fixed_keys"])
    class_copied.send(SchoolClass, source=source, copy=made)
    for schedule in made.quiz_schedules.exclude(left_out=[]):
        if not layouts.list_slots(schedule):
            scheduling.remove(schedule)
    record(made, "copied a class", {"from": ["", source.name], "days": ["", str(shift.days)]})
    if archive:
        members.archive(source)
    return made


def copy_plan(
    source: SchoolClass, made: SchoolClass, shift: Shift, section_ids: dict[Any, int]
) -> None:
    plan = Plan.objects.filter(school_class=source).first()
    if plan is None:
        return
    first_day = plan.first_day + timedelta(days=shift.days)
    new = clone(plan, school_class_id=made.pk, first_day=first_day, drafted_pages={})
    with disable_auditlog():  # the entry for the copy stands for hundreds
        week_ids = {week.pk: clone(week, plan_id=new.pk).pk for week in plan.weeks.all()}
        for item in plan.items.prefetch_related("section_dates"):
            dates = [own for own in item.section_dates.all() if own.section_id in section_ids]
            if item.has_own_dates and not (item.opens_at or item.due_at or dates):
                continue  # only sections had it, and they are not copied
            week_id = week_ids[item.week_id]
            item_id = clone(item, plan_id=new.pk, week_id=week_id, **shift.dates(item)).pk
            for own in dates:
                section_id = section_ids[own.section_id]
                clone(
                    own, item_id=item_id, section_id=section_id, former_id=None, **shift.dates(own)
                )


def copy_quizzes(
    source: SchoolClass, made: SchoolClass, shift: Shift, section_ids: dict[Any, int]
) -> dict[Any, int]:
    """Returns the ids of the new schedules by those of the old ones."""
    ids = {}
    for schedule in filter(can_be_set, schedules_of(source)):
        ids[schedule.pk] = clone(
            schedule,
            school_class_id=made.pk,
            late_zone=schedule.late_zone and made.time_zone,
            released_at=None,
            marks_released_at=None,
            reminded_at=None,
            code_replaced_at=None,
            omitted=[],
            former=[],
            curve_added=NO_CURVE.added,
            curve_full=NO_CURVE.full,
            kept_versions=carried_corrections.get_kept_versions(schedule),
            left_out=[],
            kept_slots=None if kept_questions.has_earlier_slots(schedule) else schedule.kept_slots,
            **shift.dates(schedule),
        ).pk
        for own in schedule.section_dates.all():
            if section_id := section_ids.get(own.section_id):
                clone(own, schedule_id=ids[schedule.pk], section_id=section_id, **shift.dates(own))
    return ids


def copy_gradebook(source: SchoolClass, made: SchoolClass, schedule_ids: dict[Any, int]) -> None:
    """A quiz whose column was removed keeps a removed column, so that it does not count again."""
    category_ids: dict[Any, int] = {
        one.pk: clone(one, school_class_id=made.pk, drops_by_percentage=False).pk
        for one in source.categories.all()
    }
    policies = MissingWorkPolicy.objects.filter(school_class=source)
    for row in (*source.letter_grades.all(), *policies):
        clone(row, school_class_id=made.pk)
    for order, column in enumerate(source.columns.all()):
        if column.schedule_id in schedule_ids or not (column.schedule_id or column.removed_at):
            clone(
                column,
                school_class_id=made.pk,
                schedule_id=schedule_ids.get(column.schedule_id),
                category_id=category_ids.get(column.category_id),
                order=order,
            )


def clone[M: Model](row: M, **changes: Any) -> M:
    """Takes all fields, so that a rule that is added later is copied too."""
    fields = [field.attname for field in row._meta.concrete_fields if not field.primary_key]
    made = type(row)(**{name: getattr(row, name) for name in fields} | changes)
    made.save()
    return made
