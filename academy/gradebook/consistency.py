"""Does the gradebook say what its logs say? Every cell is computed anew: from the marks of
attempts, and from the whole of its own log.

Three things must be equal for each: what attempts come to by the rules and what the newest grade
says; what the whole log comes to and what pages show; and a number set by hand must be within what
there was to get.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.db import connection, transaction

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import cell_values, grid
from academy.gradebook.cell_values import EMPTY, State
from academy.gradebook.models import Column, GradebookEvent
from academy.runtime import progress


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """`logged` and `computed` in words; the cell by names."""

    school_class: SchoolClass
    column: Column
    user: User
    what: str
    logged: str
    computed: str

    def __str__(self) -> str:
        place = (
            f"class {self.school_class.pk} ({self.school_class}), column {self.column.pk} "
            f"({self.column}), {self.user}"
        )
        return f"{place}: {self.what}: the log says {self.logged}, computed {self.computed}"


@dataclass(slots=True, kw_only=True)
class ConsistencyReport:
    cells: int = 0
    events: int = 0
    differences: list[Difference]


@transaction.atomic
def check_class(school_class: SchoolClass) -> ConsistencyReport:
    """Checks every student's cell in every column, including removed columns."""
    freeze_snapshot()
    logs: dict[tuple[int, int], list[GradebookEvent]] = {}
    for event in GradebookEvent.objects.filter(school_class=school_class).order_by("pk"):
        logs.setdefault((event.user_id, event.column_id), []).append(event)
    displayed = grid.load_logged_cells(school_class)
    users = [
        enrolment.user
        for enrolment in Membership.with_dropped.graded()
        .filter(school_class=school_class)
        .select_related("user")
    ]
    report = ConsistencyReport(differences=[], events=sum(map(len, logs.values())))
    columns = list(school_class.columns.select_related("schedule"))
    for done, column in enumerate(columns):
        progress.report(f"Checking class {school_class.pk}", done, len(columns))
        expected = (
            cell_values.compute_grades(column, column.schedule, [user.pk for user in users])
            if column.schedule
            else {}
        )
        for user in users:
            log = logs.get((user.pk, column.pk), [])
            report.cells += 1
            rows = compare_cell(
                log, displayed.get((user.pk, column.pk), EMPTY), expected.get(user.pk), column
            )
            report.differences += [
                Difference(
                    school_class=school_class,
                    column=column,
                    user=user,
                    what=what,
                    logged=logged,
                    computed=computed,
                )
                for what, logged, computed in rows
            ]
    return report


def freeze_snapshot() -> None:
    """Makes the transaction read the logs and the marks as they were at one moment."""
    if len(connection.atomic_blocks) == 1:
        with connection.cursor() as cursor:
            cursor.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")


def compare_cell(
    log: list[GradebookEvent],
    displayed: cell_values.Cell,
    expected: tuple[Decimal | None, dict[str, Any]] | None,
    column: Column,
) -> Iterator[tuple[str, str, str]]:
    """Yields each difference in a cell: its subject, the logged value and the computed value."""
    logged = cell_values.evaluate_log(log)
    if (logged.points, logged.max, logged.state) != (
        displayed.points,
        displayed.max,
        displayed.state,
    ):
        yield (
            "the page shows something else",
            describe_points(logged.points, logged.max),
            describe_points(displayed.points, displayed.max),
        )
    grade = next((event for event in reversed(log) if event.state == State.GRADED), None)
    points, why = expected or (None, {})
    if column.schedule is not None and not matches_attempts(grade, points, why, column):
        yield (
            "grade",
            describe_points(grade.points, grade.max) if grade else "nothing",
            describe_points(points, column.points),
        )
    for event in log:
        if event.points is not None and not 0 <= event.points <= event.max:
            yield (
                "out of range",
                describe_points(event.points, event.max),
                f"0 to {cell_values.format_exact(event.max)}",
            )


def matches_attempts(
    grade: GradebookEvent | None, points: Decimal | None, why: dict[str, Any], column: Column
) -> bool:
    """Checks the newest grade against the attempts. Without attempts, an empty cell or a zero for
    missing work is correct.
    """
    if points is None:
        return grade is None or grade.points is None or "missing" in grade.why
    return grade is not None and (grade.points, grade.max, grade.why) == (
        points,
        column.points,
        why,
    )


def describe_points(points: Decimal | None, most: Decimal) -> str:
    return (
        "nothing"
        if points is None
        else f"{cell_values.format_exact(points)} of {cell_values.format_exact(most)}"
    )
