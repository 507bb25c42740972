"""Many cells at once: grades out of a file, exemptions, and a column's zeros. All of it or none,
with the enrolments of the class held.

Locks: the class's row, then its enrolments by number, as everybody who takes more than one does.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.db import transaction

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import cell_values, grid
from academy.gradebook.cell_values import EMPTY, State
from academy.gradebook.models import Column, GradebookEvent
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.ids import ClassId

NOTHING = Decimal(0)
NEVER = (
    "This quiz has no closing time, so students can still submit work. Give it a time to "
    "close first."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class MissingWork:
    """The effect of counting missing work: `students` would get a zero, and `zeros` already have
    one. `refused` says why it cannot be done now.
    """

    students: list[Membership]
    zeros: list[Membership]
    refused: str = ""


def lock_class(pk: int) -> SchoolClass:
    """Locks the class and all its enrolments. Raises Refused if the class can no longer change."""
    school_class = members.lock_open(pk)
    list(
        Membership.with_dropped.graded()
        .select_for_update()
        .filter(school_class=school_class)
        .order_by("pk")
        .values_list("pk")
    )
    return school_class


def override_cells(
    school_class: SchoolClass,
    marks: Iterable[tuple[int, Column, Decimal | None]],
    *,
    actor: User,
    reason: str,
) -> int:
    """Set each (user, column, points) by hand, for one reason. The caller holds the enrolments.
    Without points, the student is exempt. Raises Refused.
    """
    if not reason.strip():
        raise Refused("Give a reason. It is kept with each number and the student can read it.")
    events = []
    for user, column, points in marks:
        if points is not None:
            cell_values.require_in_range(column, points)
        events.append(
            GradebookEvent(
                school_class=school_class,
                user_id=user,
                column=column,
                points=points,
                max=column.points,
                state=State.EXEMPT if points is None else State.OVERRIDE,
                reason=reason.strip()[:300],
                actor=actor,
            )
        )
    return cell_values.append_events(events)


@transaction.atomic
def exempt_student(
    enrolment: Membership, columns: Iterable[Column], *, actor: User, reason: str
) -> int:
    """Exempts a student from columns of their class, and returns how many exemptions are new.
    Raises Refused.
    """
    if not reason.strip():
        raise Refused("Give a reason. It is kept with each exemption and the student can read it.")
    school_class = members.lock_open(enrolment.school_class_id)
    if cell_values.lock_enrolment(ClassId(school_class.pk), enrolment.user_id) is None:
        raise Refused(f"{enrolment.name} is not a student of this class.")
    cells = grid.load_logged_cells(school_class, enrolment.user)
    events = [
        GradebookEvent(
            school_class=school_class,
            user_id=enrolment.user_id,
            column=column,
            max=column.points,
            state=State.EXEMPT,
            reason=reason.strip()[:300],
            actor=actor,
        )
        for column in school_class.columns.filter(pk__in=[column.pk for column in columns])
        if not cells.get((enrolment.user_id, column.pk), EMPTY).exempt
    ]
    return cell_values.append_events(events)


def find_missing_work(column: Column) -> MissingWork:
    """Finds the students whose cell is empty and who can no longer submit work."""
    enrolments, class_cells = (
        grid.list_enrolments(column.school_class),
        grid.load_class_cells(column.school_class),
    )
    cells = {
        enrolment: class_cells.cells.get((enrolment.user_id, column.pk), EMPTY)
        for enrolment in enrolments
    }
    empty = [
        enrolment for enrolment, cell in cells.items() if cell.is_empty and not enrolment.dropped_at
    ]
    zeros = [
        enrolment
        for enrolment in enrolments
        if class_cells.signs.get((enrolment.user_id, column.pk)) == "zero"
        and cells[enrolment].event
    ]
    if column.schedule is None:
        return MissingWork(students=empty, zeros=zeros)
    at, schedule = policy.now(), column.schedule
    of_sections = schedule.section_dates.values_list("closes_at", flat=True)
    closings = [closes_at for closes_at in (schedule.closes_at, *of_sections) if closes_at]
    if not closings:
        return MissingWork(students=[], zeros=zeros, refused=NEVER)
    if min(closings) > at:
        return MissingWork(students=[], zeros=zeros, refused="The quiz has not closed yet.")
    students = [
        enrolment for enrolment in empty if (enrolment.user_id, column.pk) in class_cells.uncounted
    ]
    return MissingWork(students=students, zeros=zeros)


@transaction.atomic
def count_missing(column: Column, *, actor: User) -> int:
    """Gives a zero for each piece of missing work. It is not an override, so work that is submitted
    later replaces it. Raises Refused.
    """
    school_class = lock_class(column.school_class_id)
    column = reload_column(column)
    missing_work = find_missing_work(column)
    if missing_work.refused:
        raise Refused(missing_work.refused)
    return append_grades(
        school_class,
        column,
        missing_work.students,
        NOTHING,
        {"missing": True},
        actor,
        "Nothing was handed in; counted as 0.",
    )


@transaction.atomic
def take_back_missing(column: Column, *, actor: User) -> int:
    """Empties the cells that have a zero for missing work."""
    school_class = lock_class(column.school_class_id)
    column = reload_column(column)
    return append_grades(
        school_class,
        column,
        find_missing_work(column).zeros,
        None,
        {},
        actor,
        "Missing work no longer counts as 0.",
    )


def reload_column(column: Column) -> Column:
    return Column.objects.select_related("schedule", "school_class").get(pk=column.pk)


def append_grades(
    school_class: SchoolClass,
    column: Column,
    enrolments: list[Membership],
    points: Decimal | None,
    why: dict[str, Any],
    actor: User,
    reason: str,
) -> int:
    events = [
        GradebookEvent(
            school_class=school_class,
            user_id=enrolment.user_id,
            column=column,
            points=points,
            max=column.points,
            state=State.GRADED,
            why=why,
            actor=actor,
            reason=reason,
        )
        for enrolment in enrolments
    ]
    return cell_values.append_events(events)
