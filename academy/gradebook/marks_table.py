"""A table of marks as people bring it: who a row is about, and what stands under the other
headings.

Rows about the table itself (means, points possible) and rows that repeat an earlier one are left
out, and notes name them. Nothing here knows a gradebook.
"""

import re
from collections.abc import Container, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from academy import tables
from academy.classes import roster
from academy.classes.roster_headings import ColumnPositions, places
from academy.classes.roster_headings import key as heading_key
from academy.gradebook import numbers as points
from academy.gradebook.columns import POINTS_MAX
from academy.gradebook.export_columns import is_derived_heading
from academy.gradebook.numbers import Unreadable
from academy.tables import Problem, numbers
from academy.tables.limits import PROBLEMS_MAX
from academy.tables.notes import lines, listed
from academy.tables.summaries import has_points_possible, is_summary

PERSON = ("username", "email", "name")
HEADINGS = replace(roster.HEADINGS, example="username,Essay:50")
LIMITS = replace(tables.UPLOAD, size_bytes=2 * 1024 * 1024)  # 100 columns for 2,000 students
BLANK = ("", "-", "–")  # a dash is Moodle's for what has no grade
EXCUSED = "EX"  # as Canvas writes an exemption
DECLARED = re.compile(r"(?P<title>.*\S)\s*:\s*(?P<points>[0-9][0-9.,]*)", re.DOTALL)


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    line: int
    username: str
    email: str
    name: str
    cells: Sequence[str]  # as many as the table has `heads`
    student_number: str = ""

    @property
    def label(self) -> str:
        return self.username or self.email or self.student_number


@dataclass(frozen=True, slots=True, kw_only=True)
class Marks:
    line: int  # of the headings
    heads: Sequence[str]  # without those of people
    rows: Sequence[Row]
    possible: Row | None  # how many points each column has, as Canvas says it
    decimal_mark: str
    notes: Sequence[str]


def read_table(data: bytes, usernames: Container[str] = ()) -> Marks:
    """Reads an uploaded table. `usernames`, in lower case, are never mistaken for a row of means.
    Raises TableRefused.
    """
    table = tables.read(data, HEADINGS, LIMITS)
    return collect_marks(table, places(table.heads), usernames)


def collect_marks(
    table: tables.Table, positions: ColumnPositions | None, usernames: Container[str]
) -> Marks:
    """Raises TableRefused."""
    assert positions is not None, "HEADINGS knows no row without them"
    others = [
        at
        for at, head in enumerate(table.heads)
        if at not in positions.used and not is_derived_heading(head)
    ]
    check_people(table, positions, others)
    collector = Rows()
    for row in table.rows:
        collector.add_row(
            build_row(row, positions, others), [row.cells[at] for at in positions.used], usernames
        )
    if not collector.rows and not collector.problems:
        what, expected = "The table names no students.", "a line for each student."
        collector.problems.append(
            Problem(line=table.line, what=what, expected=expected, example="ada,37.5")
        )
    if collector.problems:
        raise tables.TableRefused(*collector.problems[:PROBLEMS_MAX])
    return Marks(
        line=table.line,
        heads=[table.heads[at] for at in others],
        rows=collector.rows,
        possible=collector.possible,
        decimal_mark=table.decimal_mark,
        notes=[*table.notes, *collector.list_notes()],
    )


def check_people(table: tables.Table, positions: ColumnPositions, others: Sequence[int]) -> None:
    """Raises TableRefused if a heading that identifies the student appears twice."""
    taken = {heading_key(table.heads[at]) for at in positions.used}
    for head in (table.heads[at] for at in others):
        if heading_key(head) in taken:
            raise tables.TableRefused(report_repeated_heading(table.line, head))


def report_repeated_heading(line: int, head: str) -> Problem:
    what = f"{head[:60]!r} appears twice in the headings."
    return Problem(line=line, what=what, expected="each column once.", example=HEADINGS.example)


def build_row(row: tables.Row, positions: ColumnPositions, others: Sequence[int]) -> Row:
    return Row(
        line=row.line,
        username=roster.identifier(row.cells, positions.username),
        student_number=roster.identifier(row.cells, positions.number),
        email=roster.value(row.cells, positions.email),
        name=roster.name_of(row.cells, positions),
        cells=[row.cells[at] for at in others],
    )


@dataclass(slots=True)
class Rows:
    rows: list[Row] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    possible: Row | None = None
    no_people: list[int] = field(default_factory=list)  # lines
    again: list[int] = field(default_factory=list)
    seen: dict[str, Row] = field(default_factory=dict)  # by user name and by email

    def add_row(self, row: Row, person: Sequence[str], usernames: Container[str]) -> None:
        """`person`: all cells that say who it is."""
        if row.username.lower() not in usernames and any(map(is_summary, person)):
            self.no_people.append(row.line)
            self.possible = row if any(map(has_points_possible, person)) else self.possible
        elif row.label:
            self.add_person(row)
        elif any(map(numbers.readings, row.cells)):
            what, expected = "The line names nobody.", "a user name."
            self.problems.append(
                Problem(line=row.line, what=what, expected=expected, example="ada")
            )
        else:
            self.no_people.append(row.line)

    def add_person(self, row: Row) -> None:
        keys = [key.lower() for key in (row.label, row.email) if key]
        # two accounts can have the same address, so it tells only where there is no user name
        earlier = self.seen.get(row.label.lower())
        if earlier is None:
            self.rows.append(row)
            self.seen |= dict.fromkeys(keys, row)
        elif earlier.cells == row.cells:
            self.again.append(row.line)
        else:
            self.problems.append(report_repeated_student(row, earlier.line))

    def list_notes(self) -> list[str]:
        left_out = (
            (self.no_people, "the line names no student"),
            (self.again, "an earlier line has the same marks"),
        )
        return [
            f"{lines(line_numbers)} {'was' if len(line_numbers) == 1 else 'were'} left out: {why}."
            for line_numbers, why in left_out
            if line_numbers
        ]


def report_repeated_student(row: Row, earlier: int) -> Problem:
    what = f"{row.label[:60]!r} is already in line {earlier}, with other marks."
    return Problem(
        line=row.line, what=what, expected="each student once.", example="one of the two lines"
    )


# --- without a gradebook, for `manage.py tables marks` ---


def parse_table(data: bytes) -> tables.ParsedTable:
    """Returns each person with their marks. The headings say which columns have marks, or else the
    cells do.
    """
    table = read_table(data)
    places = locate_marks(table)
    others = [head for at, head in enumerate(table.heads) if at not in places.values()]
    problems = [report_repeated_heading(table.line, head) for head in others if head in places]
    people = []
    for row in table.rows:
        person: dict[str, str | float | None] = {name: getattr(row, name) for name in PERSON}
        for head, at in places.items():
            try:
                person[head] = parse_mark(row.cells[at], head, table.decimal_mark)
            except Unreadable as error:
                problems.append(error.to_problem(row.line, head))
        people.append(person)
    if not places:
        what, expected = "No column has marks.", "a column of numbers."
        problems.append(
            Problem(line=table.line, what=what, expected=expected, example=HEADINGS.example)
        )
    if problems:
        raise tables.TableRefused(*problems[:PROBLEMS_MAX])
    notes = [*table.notes, *describe_ignored(others), *explain_ignored(table, places.values())]
    return tables.ParsedTable(people=people, notes=notes)


def locate_marks(table: Marks) -> dict[str, int]:
    """By heading. A column in which half the cells are marks is taken, so that the refusal names
    the others. If there is no such column, one mark is enough.
    """
    heads = list(enumerate(table.heads))
    return {head: at for at, head in heads if has_marks(table, at)} or {
        head: at for at, head in heads if any(may_be_mark(row.cells[at]) for row in table.rows)
    }


def has_marks(table: Marks, at: int) -> bool:
    filled = [row.cells[at] for row in table.rows if row.cells[at] not in BLANK]
    is_mostly_marks = 0 < len(filled) <= 2 * sum(map(may_be_mark, filled))
    return is_mostly_marks or parse_heading(table.heads[at]) is not None


def explain_ignored(table: Marks, taken: Container[int]) -> list[str]:
    """For each ignored column that has some marks, names its first other cell."""
    notes = []
    for at, head in enumerate(table.heads):
        filled = [row for row in table.rows if row.cells[at] not in BLANK]
        odd = [row for row in filled if not may_be_mark(row.cells[at])]
        if at not in taken and 0 < len(odd) < len(filled):
            cell = f"{odd[0].cells[at][:20]!r} in line {odd[0].line}"
            notes.append(f"Most cells of {head[:60]!r} are not marks, such as {cell}.")
    return notes


def is_excused(text: str) -> bool:
    return text.upper() in (EXCUSED, "EXCUSED", "EXEMPT")


def may_be_mark(text: str) -> bool:
    return is_excused(text) or any(0 <= number <= POINTS_MAX for number in numbers.readings(text))


def parse_mark(text: str, head: str, decimal_mark: str) -> float | str | None:
    """Parses a cell into a JSON number, or "excused". Raises Unreadable."""
    if text in BLANK:
        return None
    if is_excused(text):
        return "excused"
    declaration = parse_heading(head)
    value = points.parse_points(
        text, declaration[1] if declaration else POINTS_MAX, mark=decimal_mark
    )
    return int(value) if value == int(value) else float(value)


def parse_heading(head: str) -> tuple[str, Decimal] | None:
    """Splits a heading such as `Essay:50` into its title and points."""
    match = DECLARED.fullmatch(head)
    readings = numbers.readings(match["points"]) if match else ()
    return (match["title"], readings[0]) if match and readings else None


def describe_ignored(heads: Sequence[str]) -> list[str]:
    names = list(filter(None, heads))
    return [f"These columns were ignored: {listed(names)}."] if names else []
