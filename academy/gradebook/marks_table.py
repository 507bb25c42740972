"""A table of marks as people bring it: who a row is about, and what stands under the other
headings.

Rows about the table itself, such as means, and rows that repeat an earlier one are left out, and
notes name them. Nothing here knows a gradebook.
"""

from collections.abc import Collection, Container, Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from academy import tables
from academy.classes import roster
from academy.classes.roster_headings import ColumnPositions
from academy.classes.roster_headings import key as heading_key
from academy.gradebook import maxima
from academy.gradebook import numbers as points
from academy.gradebook.columns import POINTS_MAX
from academy.gradebook.export_columns import is_derived_heading
from academy.gradebook.numbers import Unreadable
from academy.tables import Problem, numbers
from academy.tables.limits import PROBLEMS_MAX
from academy.tables.notes import lines, listed
from academy.tables.summaries import has_points_possible, is_summary, is_test_student

PERSON = ("username", "email", "name")
HEADINGS = replace(roster.HEADINGS, example="username,Essay:50")
LIMITS = replace(tables.UPLOAD, size_bytes=2 * 1024 * 1024)  # 100 columns for 2,000 students
BLANK = ("", "-", "–")  # a dash is Moodle's for what has no grade
STATED_MAX = Decimal(9999)
EXCUSED = "EX"  # as Canvas writes an exemption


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
    heads: Sequence[str]  # empty for people's columns and for those that an export derives
    rows: Sequence[Row]
    possible: Row | None  # how many points each column has, as Canvas says it
    decimal_mark: str
    notes: Sequence[str]


def collect_marks(
    table: tables.Table,
    positions: ColumnPositions,
    usernames: Container[str] = (),
    wanted: Container[int] = (),
) -> Marks:
    """`usernames`, in lower case, are never mistaken for a row of means, and the `wanted` columns
    never for derived ones. Raises TableRefused.
    """
    others = {
        at
        for at, head in enumerate(table.heads)
        if at in wanted or (at not in positions.used and not is_derived_heading(head))
    }
    check_people(table, positions, others)
    collector = Rows()
    for row in table.rows:
        own, person = build_row(row, positions, others), [row.cells[at] for at in positions.used]
        if is_about_table(own, person, positions) and own.username.lower() not in usernames:
            collector.add_summary(own, person)
        else:
            collector.add_row(own)
    if not collector.rows and not collector.problems:
        what, expected = "The table names no students.", "a line for each student."
        collector.problems.append(
            Problem(line=table.line, what=what, expected=expected, example="ada,37.5")
        )
    if collector.problems:
        raise tables.TableRefused(*collector.problems[:PROBLEMS_MAX])
    return Marks(
        line=table.line,
        heads=keep_cells(table.heads, others),
        rows=collector.rows,
        possible=collector.possible,
        decimal_mark=table.decimal_mark,
        notes=[*table.notes, *collector.list_notes()],
    )


def keep_cells(cells: Sequence[str], kept: Container[int]) -> list[str]:
    return [cell if at in kept else "" for at, cell in enumerate(cells)]


def is_about_table(row: Row, person: Sequence[str], positions: ColumnPositions) -> bool:
    """`person` has all cells that say who it is. Whoever has an address, a user name or a number is
    a student, even if their name is Sum.
    """
    if positions.is_canvas and is_test_student(row.name):
        return True
    identifiers = filter(None, (row.username, row.email, row.student_number))
    is_identified = any(not is_summary(one) for one in identifiers)
    return not is_identified and any(map(is_summary, person))


def check_people(table: tables.Table, positions: ColumnPositions, others: Collection[int]) -> None:
    """Raises TableRefused if a heading that identifies the student appears twice."""
    taken = {heading_key(table.heads[at]) for at in positions.used}
    for head in (table.heads[at] for at in others):
        if heading_key(head) in taken:
            raise tables.TableRefused(report_repeated_heading(table.line, head))


def report_repeated_heading(line: int, head: str) -> Problem:
    what = f"{head[:60]!r} appears twice in the headings."
    return Problem(line=line, what=what, expected="each column once.", example=HEADINGS.example)


def build_row(row: tables.Row, positions: ColumnPositions, others: Container[int]) -> Row:
    return Row(
        line=row.line,
        username=roster.identifier(row.cells, positions.username),
        student_number=roster.identifier(row.cells, positions.number),
        email=roster.value(row.cells, positions.email),
        name=roster.name_of(row.cells, positions),
        cells=keep_cells(row.cells, others),
    )


@dataclass(slots=True)
class Rows:
    rows: list[Row] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    possible: Row | None = None
    no_people: list[int] = field(default_factory=list)  # lines
    again: list[int] = field(default_factory=list)
    seen: dict[str, Row] = field(default_factory=dict)  # by user name and by email

    def add_summary(self, row: Row, person: Sequence[str]) -> None:
        if not any(map(has_points_possible, person)):
            self.no_people.append(row.line)
            return
        if self.possible:
            self.no_people.append(self.possible.line)
        self.possible = row

    def add_row(self, row: Row) -> None:
        if row.label:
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
            (sorted(self.no_people), "the line names no student"),
            (self.again, "an earlier line has the same marks"),
        )
        notes = [
            f"{lines(line_numbers)} {'was' if len(line_numbers) == 1 else 'were'} left out: {why}."
            for line_numbers, why in left_out
            if line_numbers
        ]
        if self.possible:
            notes.append(f"Line {self.possible.line} gives the maximum points.")
        return notes


@dataclass(slots=True)
class Remarks:
    """The lines whose marks somebody should look at."""

    rounded: dict[int, str] = field(default_factory=dict)  # with what became of the number
    extra: dict[int, None] = field(default_factory=dict)

    def round(self, value: Decimal, most: Decimal, line: int) -> Decimal:
        result = points.round_points(value)
        if result != value:
            self.rounded[line] = f"{points.format_precise(value)} to {points.format_points(value)}"
        if result > most:
            self.extra[line] = None
        return result

    def list_notes(self) -> Iterator[str]:
        if self.rounded:
            where, example = lines(list(self.rounded)), next(iter(self.rounded.values()))
            yield f"{where}: marks were rounded to two decimals, such as {example}."
        if self.extra:
            yield f"{lines(list(self.extra))}: a mark above the maximum is extra credit."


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
    whole = tables.read(data, HEADINGS, LIMITS)
    table, remarks = collect_marks(whole, roster.locate_people(whole)), Remarks()
    places = locate_marks(table)
    others = [head for at, head in enumerate(table.heads) if at not in places.values()]
    problems = [report_repeated_heading(table.line, head) for head in others if head in places]
    people = []
    for row in table.rows:
        person: dict[str, str | float | None] = {name: getattr(row, name) for name in PERSON}
        for head, at in places.items():
            try:
                person[head] = parse_mark(row, at, table, remarks)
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
    notes = [*table.notes, *remarks.list_notes(), *describe_ignored(others)]
    notes += explain_ignored(table, places.values())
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
    return is_mostly_marks or bool(maxima.split_heading(table.heads[at])[1])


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


def parse_mark(row: Row, at: int, table: Marks, remarks: Remarks) -> float | str | None:
    """Parses a cell into a JSON number, or "excused". Raises Unreadable."""
    text, stated = row.cells[at], maxima.split_heading(table.heads[at])[1]
    if text in BLANK:
        return None
    if is_excused(text):
        return "excused"
    most = parse_maximum(stated, table.decimal_mark) if stated else POINTS_MAX
    value = remarks.round(points.parse_mark(text, most, table.decimal_mark, True), most, row.line)
    return int(value) if value == int(value) else float(value)


def parse_maximum(text: str, decimal_mark: str) -> Decimal:
    """Raises Unreadable."""
    try:
        return points.parse_points(text, STATED_MAX, points.CENT, decimal_mark, is_computed=True)
    except Unreadable as error:
        raise Unreadable(f"Its maximum: {error.what}", "a maximum above 0", "20") from None


def describe_ignored(heads: Sequence[str]) -> list[str]:
    names = list(filter(None, heads))
    return [f"These columns were ignored: {listed(names)}."] if names else []
