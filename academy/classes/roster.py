"""A class's roster: the people in a table that somebody brings.

`academy.tables` reads the table, `roster_headings` finds the columns. A person is known by a user
name or an email. An email never finds an account: no address is verified, so nobody has shown that
an address is theirs. It becomes an invitation, whose one-time link the instructor hands to the
person.
"""

import re
import unicodedata
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from django.core.exceptions import ValidationError
from django.core.validators import validate_email

from academy import tables
from academy.classes import names
from academy.classes.roster_headings import REPEATABLE, ROLES, ColumnPositions, guess_roles, places
from academy.classes.roster_status import is_enrolled
from academy.tables import Problem, export
from academy.tables.limits import PROBLEMS_MAX
from academy.tables.notes import lines, listed
from academy.tables.preview import GUESSED, Choices, Preview, build_preview
from academy.tables.reader import report_unknown
from academy.tables.summaries import is_closing, is_footer, is_summary, is_test_student

BYTES_MAX = tables.UPLOAD.size_bytes
NAME_MAX = 150
COUNT_DIGITS_MAX = 4  # a longer number is a student's, and not a total
STATUS_MAX = 40  # characters that a message quotes
# The fields of a row, and what messages call them.
COLUMNS = {
    "username": "user name",
    "email": "email",
    "name": "name",
    "student_number": "student number",
    "first_name": "first name",
    "last_name": "last name",
    "section": "section",
}
HEADINGS = tables.Headings(
    known=lambda heads: len(found.used) if (found := places(heads)) else 0,
    wanted="column username or email",
    example="username,email,name",
    may_end_early=True,
    may_be_unknown=True,
)
DASHES = {"-", "–", "—"}
BREAK = re.compile(r"\s*[\t\r\n]\s*")  # in a cell of a spreadsheet
AS_TEXT = re.compile(r"""="([0-9]+)"|(?:'(?=[0-9]+$)|#)(\S+)""")  # how exports protect zeros
AS_FLOAT = re.compile(r"[0-9]+\.0")  # how a script writes a column of numbers that has a gap
ROUNDED = re.compile(r"[0-9][.,][0-9]+E\+[0-9]+", re.IGNORECASE)  # what Excel does otherwise
NO_GROUP = {"no groups", "keine gruppen", "aucun groupe", "no hay grupos"}  # as Moodle says it
JOINERS = "\u200c\u200d"


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    line: int
    username: str
    email: str
    name: str
    student_number: str = ""
    first_name: str = ""
    last_name: str = ""
    section: str = ""
    ended: str = ""  # the status, if it says that the person is not in the course

    @property
    def label(self) -> str:
        return self.username or self.email


@dataclass(frozen=True, slots=True, kw_only=True)
class Roster:
    rows: Sequence[Row] = ()
    left_out: Sequence[Row] = ()  # because of their status
    notes: Sequence[str] = ()  # what the person who brings the file should check
    problems: Sequence[Problem] = ()  # one is enough, and nobody is taken
    preview: Preview | None = None  # if it is a table


def read(data: bytes | str, choices: Choices = GUESSED) -> Roster:
    """Everybody in a file, once."""
    data, preview = data.encode() if isinstance(data, str) else data, None
    try:
        table = tables.read(data, HEADINGS, encoding=choices.encoding)
        preview = build_preview(data, table, guess_roles(table.heads), ROLES, choices)
        preview.require_distinct(REPEATABLE)
        return replace(collect_people(table, locate_people(table, preview.roles)), preview=preview)
    except tables.TableRefused as refused:
        return Roster(problems=refused.problems, preview=preview)


def locate_people(table: tables.Table, roles: Sequence[str] = ()) -> ColumnPositions:
    """Raises TableRefused."""
    if (where := places(table.heads, roles)) is None:
        raise tables.TableRefused(report_unknown(table.line, table.heads, HEADINGS))
    return where


def collect_people(table: tables.Table, where: ColumnPositions) -> Roster:
    found = People()
    for row in table.rows:
        found.add(row.line, row.cells, where)
    if not found.rows and not found.problems:
        what, expected = "The table names no students.", "a line for each student."
        if found.ended:
            what = f"Everybody is left out because of their status: {statuses(found.ended)}."
            expected = "a student who is enrolled. To take all rows, delete the status column."
        nobody = Problem(line=table.line, what=what, expected=expected, example="ada,,Ada")
        found.problems.append(nobody)
    if found.problems:
        return Roster(problems=found.problems[:PROBLEMS_MAX])
    taken = {*where.used, where.section, *where.statuses}
    others = [head for at, head in enumerate(table.heads) if head and at not in taken]
    notes = [f"These columns were ignored: {listed(others)}."] if others else []
    notes = [*table.notes, *notes, *found.notes()]
    return Roster(rows=found.rows, left_out=found.left_out, notes=notes)


def parse_table(data: bytes) -> tables.ParsedTable:
    """For `manage.py tables roster`."""
    found = read(data)
    if found.problems:
        raise tables.TableRefused(*found.problems)
    people = [{name: getattr(row, name) for name in COLUMNS} for row in found.rows]
    return tables.ParsedTable(people=people, notes=found.notes)


@dataclass(slots=True)
class People:
    rows: list[Row] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    not_people: list[int] = field(default_factory=list)  # lines
    ended: list[Row] = field(default_factory=list)
    unknown: dict[str, None] = field(default_factory=dict)  # statuses, in the file's order
    again: list[str] = field(default_factory=list)
    seen: dict[str, Row] = field(default_factory=dict)  # by user name and by email

    def add(self, line: int, cells: Sequence[str], where: ColumnPositions) -> None:
        row = row_of(line, cells, where)
        is_row_of_table = is_test_student(row.name) and where.is_canvas
        is_row_of_table |= is_summary(row.name) and not row.label
        is_row_of_table |= is_footer(row.username) and not row.email
        if is_row_of_table or closes_the_list(cells, where) or not (row.label or row.name):
            self.not_people.append(line)
        elif row.ended:
            self.ended.append(row)
        elif problem := problem_of(row):
            self.problems.append(problem)
        elif earlier := self.earlier(row):
            self.repeat(row, earlier)
        else:
            self.rows.append(row)
            self.seen |= {key.lower(): row for key in (row.username, row.email) if key}
            said = (joined(cells, [at]) for at in where.statuses)
            self.unknown |= {quoted(one): None for one in said if is_enrolled(one) is None}

    @property
    def left_out(self) -> list[Row]:
        """Somebody who changed sections has both a dropped and an active row, and is taken."""
        return [row for row in self.ended if not self.earlier(row)]

    def earlier(self, row: Row) -> Row | None:
        return self.seen.get(row.username.lower()) or self.seen.get(row.email.lower())

    def repeat(self, row: Row, earlier: Row) -> None:
        if row.username and earlier.username and row.username.lower() != earlier.username.lower():
            what = f"{row.email!r} is already in line {earlier.line}, with another user name."
            expected = "a different email address for each person."
            example = "ada,ada@example.org,Ada"
            self.problems.append(
                Problem(line=row.line, what=what, expected=expected, example=example)
            )
            return
        is_same = replace(row, line=earlier.line, username=earlier.username) == earlier
        verb = "repeats" if is_same else "differs from"
        self.again.append(f"{row.label} (line {row.line} {verb} line {earlier.line})")

    def notes(self) -> Iterator[str]:
        if self.not_people:
            are = "is not a person" if len(self.not_people) == 1 else "are not people"
            yield f"{lines(self.not_people)} {are} and ignored."
        if left_out := self.left_out:
            are = "is" if len(left_out) == 1 else "are"
            where = lines([row.line for row in left_out])
            yield f"{where} {are} left out because of the status: {statuses(left_out)}."
        if self.unknown:
            yield (
                "The site does not know what these statuses mean, so it takes the people who have "
                f"them: {listed(list(self.unknown))}. Delete their rows if they are not enrolled."
            )
        if self.again:
            yield (
                "These people are there twice, and the earlier line was used: "
                f"{listed(self.again)}."
            )
        if shared := shared_numbers(self.rows):
            yield f"Several people have the same student number: {listed(shared)}."


def quoted(status: str) -> str:
    return f"“{status[:STATUS_MAX]}”"


def statuses(rows: Sequence[Row]) -> str:
    return listed(list(dict.fromkeys(quoted(row.ended) for row in rows)))


def shared_numbers(rows: Sequence[Row]) -> list[str]:
    counts = Counter(row.student_number for row in rows if row.student_number)
    return [number for number, count in counts.items() if count > 1]


def row_of(line: int, cells: Sequence[str], where: ColumnPositions) -> Row:
    first, last = names.split(joined(cells, [where.name]))
    section = joined(cells, [where.section])
    said = (joined(cells, [at]) for at in where.statuses)
    return Row(
        line=line,
        username=unicodedata.normalize("NFKC", identifier(cells, where.username)),  # as accounts do
        email=value(cells, where.email),
        name=name_of(cells, where),
        student_number=identifier(cells, where.number),
        first_name=joined(cells, where.firsts) or first,
        last_name=joined(cells, where.lasts) or last,
        section="" if section.casefold() in NO_GROUP else section,
        ended=next((one for one in said if is_enrolled(one) is False), ""),
    )


def closes_the_list(cells: Sequence[str], where: ColumnPositions) -> bool:
    """A row such as "Total, 25". Its label may stand in a column that is not read."""
    number = identifier(cells, where.number)
    if number.isdecimal() and len(number) > COUNT_DIGITS_MAX:
        return False
    person = [cells[at] for at in sorted(where.used)]
    return is_closing(person) or is_closing([next(filter(None, cells), ""), *person])


def value(cells: Sequence[str], place: int | None) -> str:
    """A dash alone says that there is none, as in exports of Moodle."""
    text = "" if place is None else unicodedata.normalize("NFC", cells[place])
    return "" if text in DASHES else text


def identifier(cells: Sequence[str], place: int | None) -> str:
    text = value(cells, place)
    if AS_FLOAT.fullmatch(text):
        return text.removesuffix(".0")
    return (found[1] or found[2]) if (found := AS_TEXT.fullmatch(text)) else text


def joined(cells: Sequence[str], places: Sequence[int | None]) -> str:
    return BREAK.sub(" ", " ".join(filter(None, (value(cells, place) for place in places))))


def name_of(cells: Sequence[str], where: ColumnPositions) -> str:
    name = joined(cells, [where.name])
    if where.is_sortable and any(parts := names.split(name)):
        return " ".join(parts)
    return name or joined(cells, [*where.firsts, *where.lasts])


def problem_of(row: Row) -> Problem | None:
    if not row.label:
        expected, example = "a user name or an email.", "ada or ada@example.org"
        return Problem(
            line=row.line, what="The line names nobody.", expected=expected, example=example
        )
    for name, what in COLUMNS.items():
        if problem := problem_of_text(row.line, what, getattr(row, name)):
            return problem
    if ROUNDED.fullmatch(row.student_number):
        what = f"A spreadsheet has rounded the student number to {row.student_number}."
        expected = "all its digits. Format the column as text, or upload the original file."
        return Problem(line=row.line, what=what, expected=expected, example="001234567890")
    if row.email:
        try:
            validate_email(row.email)
        except ValidationError:
            what, expected = f"{row.email!r} is not an email address.", "an email address."
            return Problem(line=row.line, what=what, expected=expected, example="ada@example.org")
    return None


def problem_of_text(line: int, name: str, text: str) -> Problem | None:
    if len(text) > NAME_MAX:
        what, expected = f"The {name} is too long.", f"at most {NAME_MAX} characters."
        return Problem(line=line, what=what, expected=expected, example="Ada Lovelace")
    if not all(map(is_written, text)):
        what = f"The {name} has characters that cannot be printed."
        return Problem(line=line, what=what, expected="text.", example="Ada Lovelace")
    return None


def is_written(sign: str) -> bool:
    """Letters, signs, spaces of any width, and the joiners that Persian and Hindi names need."""
    return sign.isprintable() or sign in JOINERS or unicodedata.category(sign) == "Zs"


def text_of(rows: Sequence[Row]) -> str:
    """CSV that `read` reads again, which takes the people from the preview to the import."""
    return export.write([[getattr(row, name) for name in COLUMNS] for row in rows], list(COLUMNS))
