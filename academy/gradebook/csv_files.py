"""Works out what a file of grades would change.

It reads with `marks_table`. An empty cell changes nothing, and neither does a number that the
table shows already, so the same file twice changes nothing. Everything else is set by hand. A bad
line is named with what was expected, and holds back the whole file.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property

from academy.classes.models import Membership, SchoolClass
from academy.gradebook import column_headings, grid, marks_table, numbers
from academy.gradebook.export_columns import make_heading
from academy.gradebook.grid import Grid, Row
from academy.gradebook.marks_table import BLANK, EXCUSED
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_points
from academy.gradebook.students import Students
from academy.tables import Problem, TableRefused, export
from academy.tables.limits import PROBLEMS_MAX


@dataclass(frozen=True, slots=True, kw_only=True)
class Mark:
    """A number of a file for a cell. `before` as the table shows the cell."""

    line: int
    row: Row
    column: Column
    before: str
    after: Decimal | None  # None exempts the student

    @property
    def result(self) -> str:
        return "exempt" if self.after is None else format_points(self.after)

    @property
    def enrolment(self) -> Membership:
        return self.row.enrolment


@dataclass(frozen=True, kw_only=True)
class Plan:
    marks: Sequence[Mark] = ()
    notes: Sequence[str] = ()  # what the person who brings the file should check
    problems: Sequence[Problem] = ()

    @cached_property
    def changes(self) -> list[Mark]:
        return [mark for mark in self.marks if mark.before != mark.result]

    @property
    def same(self) -> int:
        return len(self.marks) - len(self.changes)

    @property
    def of_quizzes(self) -> int:
        return sum(change.column.schedule_id is not None for change in self.changes)

    @property
    def text(self) -> str:
        """The marks as a file, which takes them from the preview to the import."""
        columns = list(dict.fromkeys(mark.column for mark in self.marks))
        rows: dict[str, dict[Column, str]] = {}
        for mark in self.marks:
            text = EXCUSED if mark.after is None else mark.result
            rows.setdefault(mark.enrolment.user.username, {})[mark.column] = text
        lines = [
            [username, *(marks.get(column, "") for column in columns)]
            for username, marks in rows.items()
        ]
        return export.write(lines, ["username", *map(make_heading, columns)])


def plan_import(school_class: SchoolClass, data: bytes) -> Plan:
    """Works out which cells a file would change now."""
    grades = grid.build_grid(school_class)
    usernames = {row.enrolment.user.username.lower() for row in grades.rows}
    try:
        table = marks_table.read_table(data, usernames)
        places = column_headings.locate_columns(grades.columns, table)
    except TableRefused as refused:
        return Plan(problems=refused.problems)
    students = Students(school_class, grades.rows)
    results: list[Mark | Problem] = []
    for line in table.rows:
        row = students.match_row(line)
        results += (
            [row]
            if isinstance(row, Problem)
            else read_marks(row, line, grades, places, table.decimal_mark)
        )
    problems = [result for result in results if isinstance(result, Problem)]
    if problems:
        return Plan(problems=problems[:PROBLEMS_MAX])
    notes = [*table.notes, *column_headings.list_notes(grades.columns, table, places)]
    return Plan(marks=[result for result in results if isinstance(result, Mark)], notes=notes)


def read_marks(
    row: Row, line: marks_table.Row, grades: Grid, places: Mapping[int, int], mark: str
) -> Iterator[Mark | Problem]:
    """Yields the marks that a line of a file has for a student, or their problems."""
    for column, points, cell in zip(grades.columns, row.points, row.cells, strict=True):
        text = line.cells[places[column.pk]] if column.pk in places else ""
        is_excused = marks_table.is_excused(text)
        if text in BLANK or (cell.exempt and is_excused):
            continue
        try:
            after = None if is_excused else numbers.parse_points(text, column.points, mark=mark)
        except numbers.Unreadable as error:
            yield error.to_problem(line.line, column)
        else:
            yield Mark(
                line=line.line,
                row=row,
                column=column,
                before="exempt" if cell.exempt else format_points(points),
                after=after,
            )
