"""Works out what a file of grades would change.

It reads with `marks_table`. An empty cell changes nothing, and neither does a number that the
table shows already, so the same file twice changes nothing. Everything else is set by hand, and
scaled to the column if the file states another maximum. A bad line is named with what was expected,
and holds back the whole file.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property

from academy import tables
from academy.classes import roster, roster_headings
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import column_headings, grid, marks_table, maxima, numbers
from academy.gradebook.grid import Grid, Row
from academy.gradebook.marks_table import BLANK, HEADINGS, LIMITS, Marks, Remarks
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_points
from academy.gradebook.students import Students
from academy.tables import Problem, TableRefused
from academy.tables.limits import PROBLEMS_MAX
from academy.tables.preview import GUESSED, Choices, Preview, build_preview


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
    preview: Preview | None = None  # if it is a table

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
    def extra_count(self) -> int:
        return sum((change.after or 0) > change.column.points for change in self.changes)


def plan_import(school_class: SchoolClass, data: bytes, choices: Choices = GUESSED) -> Plan:
    """Works out which cells a file would change now."""
    grades, preview = grid.build_grid(school_class), None
    try:
        table = tables.read(data, HEADINGS, LIMITS, choices.encoding)
        guessed = column_headings.guess_roles(grades.columns, table.heads)
        labels = column_headings.label_roles(grades.columns)
        preview = build_preview(data, table, guessed, labels, choices)
        preview.require_distinct((*roster_headings.REPEATABLE, maxima.ROLE))
        plan = plan_marks(grades, Students(school_class, grades.rows), table, preview.roles)
    except TableRefused as refused:
        plan = Plan(problems=refused.problems)
    return replace(plan, preview=preview)


def plan_marks(grades: Grid, students: Students, whole: tables.Table, roles: Sequence[str]) -> Plan:
    """Raises TableRefused."""
    places = {one: roles.index(str(one.pk)) for one in grades.columns if str(one.pk) in roles}
    people = roster.locate_people(whole, roles)
    table = marks_table.collect_marks(whole, people, students.usernames, places.values())
    if not places:
        raise TableRefused(column_headings.report_no_column(grades.columns, table))
    reader = MarkReader(table, places, roles)
    results: list[Mark | Problem] = []
    for line in table.rows:
        row = students.match_row(line)
        results += [row] if isinstance(row, Problem) else reader.read_marks(row, line, grades)
    if problems := [result for result in results if isinstance(result, Problem)]:
        raise TableRefused(*problems[:PROBLEMS_MAX])
    notes = [*table.notes, *reader.scaled.values(), *reader.remarks.list_notes()]
    notes += column_headings.list_notes(grades.columns, table, roles)
    return Plan(marks=[result for result in results if isinstance(result, Mark)], notes=notes)


class MarkReader:
    """`places` has the position in the table of each column that it fills."""

    def __init__(self, table: Marks, places: dict[Column, int], roles: Sequence[str]) -> None:
        self.table, self.places = table, places
        self.maximum_places = maxima.pair_columns(table.heads, roles, list(places.values()))
        self.stated = {column: self.find_maximum(column, at) for column, at in places.items()}
        self.scaled: dict[Column, str] = {}  # a note on each
        self.remarks = Remarks()

    def find_maximum(self, column: Column, at: int) -> str:
        head, possible = self.table.heads[at], self.table.possible
        if possible and possible.cells[at] not in BLANK:
            return possible.cells[at]
        return "" if column_headings.is_own_heading(head, column) else maxima.read_heading(head)

    def read_marks(self, row: Row, line: marks_table.Row, grades: Grid) -> Iterator[Mark | Problem]:
        """Yields the marks that a line of a file has for a student, or their problems."""
        for column, points, cell in zip(grades.columns, row.points, row.cells, strict=True):
            text = line.cells[self.places[column]] if column in self.places else ""
            is_excused = marks_table.is_excused(text)
            if text in BLANK or (cell.exempt and is_excused):
                continue
            try:
                after = None if is_excused else self.read_points(line, column)
            except numbers.Unreadable as error:
                yield error.to_problem(line.line, column)
            else:
                before = "exempt" if cell.exempt else format_points(points)
                yield Mark(line=line.line, row=row, column=column, before=before, after=after)

    def read_points(self, line: marks_table.Row, column: Column) -> Decimal:
        """Out of the column's points. The maximum that is nearest to the mark counts."""
        at, mark = self.places[column], self.table.decimal_mark
        text, stated = maxima.split_cell(line.cells[at])
        beside = line.cells[self.maximum_places[at]] if at in self.maximum_places else ""
        stated = stated or ("" if beside in BLANK else beside) or self.stated[column]
        most = marks_table.parse_maximum(stated, mark) if stated else column.points
        value = numbers.parse_mark(text, most, mark, is_computed=True)
        points = self.remarks.round(value * column.points / most, column.points, line.line)
        if most != column.points:
            note = (
                f"{column} is out of {format_points(column.points)} here, so the file's marks were "
                f"scaled: {format_points(value)} of {format_points(most)} in line {line.line} "
                f"becomes {format_points(points)}."
            )
            self.scaled.setdefault(column, note)
        return points
