"""Fills in a mark sheet from a spreadsheet or from pasted rows. The marker then saves it as usual.

An empty cell changes nothing, and a line that cannot be read holds back the whole table.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from academy import tables
from academy.classes import roster_headings
from academy.classes.models import SchoolClass
from academy.classes.roster_headings import ColumnPositions
from academy.gradebook import column_headings, grid, marks_table, maxima, numbers
from academy.gradebook.cell_values import format_exact
from academy.gradebook.export_columns import is_derived_heading
from academy.gradebook.marks_table import BLANK, EXCUSED, LIMITS, Marks, Row
from academy.gradebook.students import Students
from academy.quiz_management.mark_sheet import OUT_OF, MarkSheet, join_scales
from academy.tables import Problem, TableRefused
from academy.tables.limits import PROBLEMS_MAX
from academy.tables.notes import listed
from academy.tables.numbers import readings
from academy.tables.preview import GUESSED, Choices, Preview, build_preview
from academy.tables.reader import clean, report_unknown

# Headings as `roster_headings.key` spells them. The earlier ones are preferred.
TOTALS = ("total", "totalpoints", "totalscore", "sum", "points", "score", "mark", "marks", "grade")
ABSENT = ("absent", "abs", "n/a", "na", "missing", "—")
BEFORE_MARK = re.compile(
    rf"[, ] ?(?=\d|(?:{'|'.join(ABSENT)}|ex|excused|exempt|-)?$)", re.IGNORECASE
)
EXAMPLE = "username,Total"
ROLES = {"total": "total", maxima.ROLE: "maximum points", "version": "version"}


@dataclass(slots=True, kw_only=True)
class Filling:
    values: dict[str, str] = field(default_factory=dict)  # by the name of the sheet's field
    notes: list[str] = field(default_factory=list)
    problems: Sequence[Problem] = ()
    preview: Preview | None = None  # if it is a table

    @property
    def total_count(self) -> int:
        return sum(value != EXCUSED for value in self.values.values())


class Candidates(Students):
    """Also finds students by what they write on a paper: their full name or their number."""

    def __init__(self, school_class: SchoolClass, rows: Sequence[grid.Row]) -> None:
        super().__init__(school_class, rows)
        self.named: dict[str, list[grid.Row]] = {}
        for row in rows:
            for name in {sort_words(row.name), sort_words(row.enrolment.student_number)} - {""}:
                self.named.setdefault(name, []).append(row)

    def find_candidates(self, line: Row) -> list[grid.Row]:
        label = sort_words(self.numbers.find(line.label))
        return super().find_candidates(line) or self.named.get(label, [])


def sort_words(name: str) -> str:
    return " ".join(sorted(map(roster_headings.key, name.replace(",", " ").split())))


def locate_people(heads: Sequence[str], roles: Sequence[str] = ()) -> ColumnPositions | None:
    """A column of full names is enough."""
    if positions := roster_headings.places(heads, roles):
        return positions
    named = roster_headings.places([*heads, "username"], [*roles, "username"] if roles else ())
    return replace(named, username=named.name) if named and named.name is not None else None


def count_known(heads: Sequence[str]) -> int:
    return len(positions.used) if (positions := locate_people(heads)) else 0


HEADINGS = replace(marks_table.HEADINGS, known=count_known, example=EXAMPLE)


def read_table(data: bytes, encoding: str) -> tables.Table:
    """Raises TableRefused."""
    try:
        return tables.read(data, replace(HEADINGS, may_be_unknown=False), LIMITS, encoding)
    except TableRefused:
        if not (rows := read_pairs(data)):
            return tables.read(data, HEADINGS, LIMITS, encoding)
    return tables.Table(line=1, heads=["username", "Total"], rows=rows, notes=[], separator="\t")


def read_pairs(data: bytes) -> list[tables.Row]:
    """Lines of a student and a total, without headings. Empty if the text is anything else."""
    lines = data.decode("utf-8-sig", errors="replace").splitlines()
    if len(data) > LIMITS.size_bytes or len(lines) > LIMITS.rows:
        return []
    rows = []
    for number, line in enumerate(map(str.strip, lines), 1):
        cells = re.split(r"[\t;]", line)
        cells = cells if len(cells) > 1 else BEFORE_MARK.split(line, maxsplit=1)
        if len(cells) > 2:
            return []
        if line:
            rows.append(tables.Row(line=number, cells=[*map(clean, cells), ""][:2]))
    first = next((row.cells[1] for row in rows if row.cells[1] not in BLANK), "")
    return rows if is_mark(first) and not re.search(r",\S", rows[0].cells[0]) else []  # headings


def is_mark(text: str) -> bool:
    return bool(readings(OUT_OF.split(text)[0])) or is_absent(text) or marks_table.is_excused(text)


def is_absent(text: str) -> bool:
    return text.lower() in ABSENT


def find_columns(table: tables.Table, *keys: str) -> list[int]:
    def list_keys(head: str) -> Iterator[str]:
        return map(roster_headings.key, column_headings.guess_titles(head))

    heads = enumerate(table.heads)
    return [at for at, head in heads if not is_percentage(head) and {*keys} & {*list_keys(head)}]


def is_percentage(head: str) -> bool:
    return "%" in head or "percent" in head.lower()


def guess_roles(table: tables.Table, sheet: MarkSheet, grades: grid.Grid) -> list[str]:
    people = roster_headings.guess_roles(table.heads)
    roles = [role if role in roster_headings.IDENTIFYING else "" for role in people]
    heads = ["" if role else head for head, role in zip(table.heads, roles, strict=True)]
    others = replace(table, heads=["" if is_derived_heading(head) else head for head in heads])
    totals = find_totals(others, sheet, grades)
    found = {
        maxima.ROLE: [at for at, head in enumerate(others.heads) if maxima.is_column(head)],
        "version": find_columns(others, "version"),
        "total": totals if len(totals) == 1 else [],
    }
    for role, places in found.items():
        for at in places:
            roles[at] = role
    return roles


def find_totals(table: tables.Table, sheet: MarkSheet, grades: grid.Grid) -> list[int]:
    """The columns with the exam's title, or with a usual heading, or else those that have numbers
    and are not about other work.
    """
    title = sheet.schedule.column.title
    own = map(roster_headings.key, (title, str(sheet.schedule.quiz)))
    titles = (roster_headings.key(column.title) for column in grades.columns)
    taken = find_columns(table, "version", *titles)
    numeric = [
        at
        for at, head in enumerate(table.heads)
        if head
        and at not in taken
        and not maxima.is_column(head)
        and not is_percentage(head)
        and any(is_mark(row.cells[at]) for row in table.rows)
    ]
    return next(filter(None, (find_columns(table, key) for key in (*own, *TOTALS))), numeric)


def report_unclear_totals(table: Marks, sheet: MarkSheet) -> Problem:
    title = sheet.schedule.column.title
    heads = listed([head for head in table.heads if head]) if any(table.heads) else "no other"
    what = f"It is not clear which column has the totals. Beside the students, there is: {heads}."
    expected = f"one column called “{title}” or “Total”, in points."
    return Problem(line=table.line, what=what, expected=expected, example=EXAMPLE)


def read_declared_scale(table: Marks, at: int, sheet: MarkSheet) -> str:
    """Refuses a column on another scale, such as that of the gradebook's export."""
    head = table.heads[at]
    declared = "" if head == sheet.schedule.column.title else maxima.split_heading(head)[1]
    declared = table.possible.cells[at] if table.possible else declared
    if declared and sheet.scales.keys().isdisjoint(readings(declared)):
        scales = join_scales(sheet.scales)
        what = f"“{head[:60]}” is out of {declared[:20]}, but the paper has {scales} points."
        expected = "each paper’s total, before any curve."
        raise TableRefused(Problem(line=table.line, what=what, expected=expected, example=EXAMPLE))
    return declared


def list_scales(table: Marks, sheet: MarkSheet, roles: Sequence[str]) -> Iterator[str]:
    """For each row, the maximum that the table gives or that its version has, or else ""."""
    by_version = {str(n): format_exact(scale) for scale, own in sheet.scales.items() for n in own}
    at = roles.index("total")
    declared = read_declared_scale(table, at, sheet)
    beside = maxima.pair_columns(table.heads, roles, [at]).get(at)
    for row in table.rows:
        own = "" if beside is None else row.cells[beside]
        version = row.cells[roles.index("version")] if "version" in roles else ""
        yield own or by_version.get(version) or declared


def fill_sheet(sheet: MarkSheet, data: bytes, choices: Choices = GUESSED) -> Filling:
    grades, preview = grid.build_grid(sheet.schedule.school_class), None
    try:
        table, labels = read_table(data, choices.encoding), ROLES | roster_headings.IDENTIFYING
        preview = build_preview(data, table, guess_roles(table, sheet, grades), labels, choices)
        preview.require_distinct((*roster_headings.REPEATABLE, maxima.ROLE))
        filling = read_totals(sheet, grades, table, preview.roles)
    except TableRefused as refused:
        filling = Filling(problems=refused.problems)
    return replace(filling, preview=preview)


def read_totals(
    sheet: MarkSheet, grades: grid.Grid, whole: tables.Table, roles: Sequence[str]
) -> Filling:
    """Raises TableRefused."""
    if (people := locate_people(whole.heads, roles)) is None:
        raise TableRefused(report_unknown(whole.line, whole.heads, HEADINGS))
    students = Candidates(sheet.schedule.school_class, grades.rows)
    wanted = [at for at, role in enumerate(roles) if role in ROLES]
    table = marks_table.collect_marks(whole, people, students.usernames, wanted)
    if "total" not in roles:
        raise TableRefused(report_unclear_totals(table, sheet))
    at, scales = roles.index("total"), list_scales(table, sheet, roles)
    filling, problems, skipped = Filling(notes=list(table.notes)), [], []
    remarks = marks_table.Remarks()
    for line, scale in zip(table.rows, scales, strict=True):
        text = line.cells[at]
        if isinstance(student := students.match_row(line), Problem):
            problems.append(student)
        elif (row := sheet.rows.get(student.enrolment.user_id)) is None or is_absent(text):
            skipped.append(student.name)
        elif marks_table.is_excused(text):
            filling.values[row.name] = EXCUSED
        elif text not in BLANK:
            written = f"{text}/{scale}" if scale and not OUT_OF.search(text) else text
            try:
                total, most = row.field.parse_score(written, table.decimal_mark, is_computed=True)
                rounded = format_exact(remarks.round(Decimal(total), Decimal(most), line.line))
                filling.values[row.name] = row.field.format_score([rounded, most])
            except numbers.Unreadable as error:
                problems.append(error.to_problem(line.line, student.name))
    if problems:
        raise TableRefused(*problems[:PROBLEMS_MAX])
    filling.notes += remarks.list_notes()
    if sum(map(bool, table.heads)) > 1:
        filling.notes.append(f"The totals come from the column “{table.heads[at]}”.")
    if skipped:
        filling.notes.append(f"Skipped as absent or no longer enrolled: {listed(skipped)}.")
    return filling
