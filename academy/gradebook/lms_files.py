"""Grades in the forms that Canvas and Moodle import.

A student is identified only by what a roster, the LMS or the staff gave us. The name, user name and
address of an account are its owner's choice, and could be somebody else's in the LMS. Students
without such an identifier are left out, as are those who have dropped the class.

Both systems clear their own grade where a file's cell is empty. That is wanted for an exempt or
undecided cell, so only the columns with other empty cells are left out.

Canvas (`lib/gradebook_importer.rb` in its source) needs its own five columns first, and takes any
further column for an assignment, so this file can carry no total. It finds a student by "SIS User
ID", then by "SIS Login ID", and then takes the first one with the name. "EX" excuses a student. It
silently drops a column whose title contains the name of one of its own totals, such as "Final
Grade", and takes a number in parentheses at the end for the id of an assignment. Any row whose name
contains "Points Possible" sets the assignments' points.

Moodle (`grade/import/csv/classes/load_data.php`) lets the teacher map every column. It finds a
student by ID number, user name or address, reads "-" as no grade, and refuses any other text. One
student whom it cannot find fails the whole file, and a row without the identifier goes to the
student of the row above. A new grade item gets a maximum of 100, and the numbers are not scaled, so
percentages suit it.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import chain, count
from typing import NamedTuple

from academy.classes import matching, member_details, names
from academy.classes.models import Invitation, Membership, SchoolClass
from academy.gradebook import cell_values, final_grades, numbers
from academy.gradebook.export_columns import Table
from academy.gradebook.grid import Grid, Row
from academy.gradebook.marks_table import EXCUSED
from academy.gradebook.models import Column
from academy.tables.downloads import Cell

NO_GRADE = "-"
CANVAS_PERSON = ("Student", "ID", "SIS User ID", "SIS Login ID", "Section")
CANVAS_POINTS = "Points Possible"
CANVAS_TOTALS = re.compile(r"(Current|Final|Override) (?=Score|Points|Grade|Status)")
CANVAS_ID = re.compile(r"(?<=\s)\((\d+)\)\Z")
MOODLE_IDENTIFIERS = ("ID number", "Username", "Email address")  # as in `Identifiers`


class Identifiers(NamedTuple):
    number: str
    login: str
    email: str


class Line(NamedTuple):
    row: Row
    identifiers: Identifiers


class LmsFile:
    """`without` has the ids of columns to leave out, and `emails` allows addresses."""

    def __init__(
        self,
        lms: str,
        school_class: SchoolClass,
        grades: Grid,
        *,
        emails: bool,
        without: Collection[int] = (),
        with_unfinished: bool = False,
    ) -> None:
        self.lms, self.school_class = lms, school_class
        if final_column := final_grades.find_released_column(school_class):
            grades = append_final_grades(grades, final_column)
        rows = [row for row in grades.rows if not row.enrolment.dropped_at]
        everybody = identify_students(school_class, rows, emails=emails)
        self.key = max(
            range(3), key=lambda at: sum(bool(line.identifiers[at]) for line in everybody)
        )
        self.lines = [line for line in everybody if self.is_identified(line)]
        self.unidentified = [line.row.name for line in everybody if not self.is_identified(line)]
        offered = {
            at: column for at, column in enumerate(grades.columns) if column.pk not in without
        }
        self.unfinished = [
            column
            for at, column in offered.items()
            if not column.is_final and any(is_open(row.cells[at]) for row, _ in self.lines)
        ]
        self.columns = {  # by their places in a row
            at: column
            for at, column in offered.items()
            if with_unfinished or column not in self.unfinished
        }

    def is_identified(self, line: Line) -> bool:
        """Moodle uses one identifier for the whole file, so it gets the most common one."""
        return any(line.identifiers) if self.lms == "canvas" else bool(line.identifiers[self.key])

    def build_canvas_table(self) -> Table:
        columns = self.columns.values()
        head = [*CANVAS_PERSON, *make_canvas_headings(columns)]
        lines: list[list[Cell]] = [
            [CANVAS_POINTS, "", "", "", "", *(column.points for column in columns)]
        ]
        people: list[Membership | Invitation] = [
            *self.school_class.memberships.all(),
            *matching.waiting(self.school_class),
        ]
        namesakes = Counter(map(name_for_canvas, people))
        for row, (number, login, email) in self.lines:
            name = name_for_canvas(row.enrolment)
            if not name or namesakes[name] > 1:  # so that Canvas asks if it lacks the identifier
                name = f"{name or row.name} ({number or login or email})"
            name = name.replace(CANVAS_POINTS, CANVAS_POINTS.lower())
            marks = (
                to_cell(row.points[at], EXCUSED if row.cells[at].exempt else "")
                for at in self.columns
            )
            lines.append([name, "", number, login or email, row.enrolment.section_name, *marks])
        return head, lines

    def build_moodle_table(self, *, percentages: bool) -> Table:
        suffix = " (Percentage)" if percentages else ""
        titles = make_distinct(column.title for column in self.columns.values())
        person = ["First name", "Last name", *MOODLE_IDENTIFIERS, "Group"]
        head = [*person, *(title + suffix for title in titles), "Course total (Percentage)"]
        complete = [all(line.identifiers[at] for line in self.lines) for at in range(3)]
        lines: list[list[Cell]] = []
        for row, identifiers in self.lines:
            first, last = row.enrolment.first_and_last
            values = (
                to_percent(row.points[at], column) if percentages else row.points[at]
                for at, column in self.columns.items()
            )
            total = row.final.fraction if row.final else row.settled_total
            lines.append(
                [
                    first,
                    last if first or last else row.name,
                    *(
                        text if is_complete else ""
                        for text, is_complete in zip(identifiers, complete, strict=True)
                    ),
                    row.enrolment.section_name,
                    *(to_cell(value, NO_GRADE) for value in values),
                    to_cell(total and total * 100, NO_GRADE),
                ]
            )
        return head, lines


def is_open(cell: cell_values.Cell) -> bool:
    return cell.is_empty and not cell.is_undecided


def append_final_grades(grades: Grid, column: Column) -> Grid:
    rows = [
        replace(
            row,
            points=[*row.points, row.final.percent if row.final else None],
            cells=[*row.cells, cell_values.EMPTY],
        )
        for row in grades.rows
    ]
    return Grid(columns=[*grades.columns, column], rows=rows)


def identify_students(
    school_class: SchoolClass, rows: Sequence[Row], *, emails: bool
) -> list[Line]:
    """An identifier that two students share, such as a placeholder, identifies neither."""
    logins = member_details.map_logins(school_class)
    known = {
        enrolment.pk: (
            enrolment.student_number,
            logins.get(enrolment.pk, ""),
            enrolment.email if emails else "",
        )
        for enrolment in school_class.memberships.all()
    }
    uses = Counter(key for texts in known.values() for key in enumerate(map(str.casefold, texts)))
    unique = {
        pk: [text if uses[at, text.casefold()] == 1 else "" for at, text in enumerate(texts)]
        for pk, texts in known.items()
    }
    return [Line(row, Identifiers(*unique.get(row.enrolment.pk, ["", "", ""]))) for row in rows]


def name_for_canvas(person: Membership | Invitation) -> str:
    """The roster's name, as Canvas sorts it. Empty if the roster has none."""
    whole = person.listed_as if isinstance(person, Membership) else person.name
    first, last = person.first_name, person.last_name
    if not (first or last):
        first, last = names.split(whole)
    return f"{last}, {first}" if first and last else whole


def make_distinct(titles: Iterable[str], taken: Sequence[str] = ()) -> list[str]:
    """Numbers repeated titles, because both systems identify a column by its heading."""
    headings = list(taken)
    for title in titles:
        numbered = (f"{title} #{n}" for n in count(2))
        headings.append(
            next(heading for heading in chain([title], numbered) if heading not in headings)
        )
    return headings[len(taken) :]


def rename_for_canvas(column: Column) -> str:
    return CANVAS_ID.sub(r"[\1]", CANVAS_TOTALS.sub(r"\1-", column.title))


def make_canvas_headings(columns: Iterable[Column]) -> list[str]:
    return make_distinct(map(rename_for_canvas, columns), CANVAS_PERSON)


def to_cell(value: Decimal | None, otherwise: str) -> Cell:
    return otherwise if value is None else numbers.round_points(value)


def to_percent(value: Decimal | None, column: Column) -> Decimal | None:
    return value * 100 / column.points if value is not None and column.points else None
