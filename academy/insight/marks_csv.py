"""A table of marks: a row for each student, a column for each item. Its headings have the items as
`name:max`.

`academy.tables` reads the file, CSV or a workbook. Moodle's reports of a quiz write an item as `Q.
1 /5.00`, which is one too. Columns of text, people and totals are passed over. Other numbers
without a maximum are refused, since they may be an item, and figures that lack an item are wrong.
Rows of means are no students.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from academy import tables
from academy.tables import numbers
from academy.tables.summaries import is_summary

LIMITS = tables.Limits(size_bytes=32 * 1024 * 1024, rows=5_000)
ITEMS_MAX = 300
NUMBERS_BELOW = 10**9
DECIMALS_MAX = 9
NUMBER_WORDS = "a number from 0 with at most nine digits before the point and nine after it"
PEOPLE = ("", "student", "students", "name", "names", "username", "user", "email", "id")
TOTALS = ("grade", "total", "sum", "bewertung", "gesamt", "summe", "note", "calificación", "suma")
ITEM = re.compile(r"(?P<name>.*\S)\s*:\s*(?P<most>[^:]*\S)", re.DOTALL)
OF_MOODLE = re.compile(r"(?P<name>[^\W\d_]{1,3}\. ?\d+) ?/ ?(?P<most>\d+([.,]\d+)?)")
BLANK = ("", "-", "–")  # a dash is Moodle's for what was not answered
ZERO = Decimal(0)


class Unreadable(tables.TableRefused):
    """What is wrong with a file, in one line: where, what was expected, what came."""

    def __init__(self, said: str) -> None:
        super().__init__()
        self.args = (said,)


@dataclass(frozen=True, slots=True, kw_only=True)
class Item:
    at: int  # its column in the file, from 0
    name: str
    most: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """`columns`: the marks of each item, students in the order of the file."""

    items: Sequence[Item]
    students: Sequence[str]  # what the first column calls them; "" where that is an item
    columns: Sequence[Sequence[Decimal]]
    notes: Sequence[str]  # what was passed over

    @property
    def n(self) -> int:
        return len(self.students)


def read(data: bytes) -> Table:
    """Raises Unreadable at the first thing that is wrong."""
    try:
        found = tables.read(data, HEADINGS, LIMITS)
    except tables.TableRefused as refused:
        raise Unreadable(str(refused.problems[0])) from refused
    items = items_of(found)
    places = {item.at for item in items}
    passed = [head for at, head in enumerate(found.heads) if at and at not in places]
    first = items[0].at  # before it stands who a row is about
    left_out = [row for row in found.rows if any(map(is_summary, row.cells[:first]))]
    rows = [row for row in found.rows if row not in left_out and not set(row.cells) <= set(BLANK)]
    if not rows:
        raise Unreadable(
            f"line {found.line}: there are no marks. Expected: a line for each student under the "
            f"headings."
        )
    return Table(
        items=items,
        students=[row.cells[0] if first else "" for row in rows],
        columns=list(zip(*marks(rows, items, found.decimal_mark), strict=True)),
        notes=[
            *found.notes,
            *(f"The column “{head}” is not an item and was ignored." for head in passed),
            *(
                f"Line {row.line} (“{next(filter(is_summary, row.cells))}”) is not a student "
                "and was left out."
                for row in left_out
            ),
        ],
    )


def parse_table(data: bytes) -> tables.ParsedTable:
    """For `manage.py tables itemstats`."""
    found = read(data)
    heads = [f"{item.name}:{item.most.normalize():f}" for item in found.items]
    rows = zip(found.students, *found.columns, strict=True)
    people = [
        {"student": student, **dict(zip(heads, map(float, marks), strict=True))}
        for student, *marks in rows
    ]
    return tables.ParsedTable(people=people, notes=found.notes)


# --- items ---


def written(head: str) -> tuple[str, str] | None:
    """The name and the maximum of an item, as a heading has them."""
    found = OF_MOODLE.fullmatch(head) or ITEM.fullmatch(head)
    return (found["name"], found["most"]) if found and numbers.readings(found["most"]) else None


HEADINGS = tables.Headings(
    known=lambda heads: sum(map(bool, map(written, heads))),
    wanted="item as name:max, such as q1:1",
    example="student,q1:1,q2:2.5",
)


def items_of(found: tables.Table) -> list[Item]:
    """In the order of the file. Raises Unreadable for numbers that may be an item and have no
    maximum.
    """
    items: dict[str, Item] = {}
    for at, head in enumerate(found.heads):
        where = f"line {found.line}, column {at + 1}"
        name, most = written(head) or ("", "")
        if not name:
            check_no_item(found, at, where)
        elif name in items:
            first = items[name].at + 1
            raise Unreadable(
                f"{where}: expected each name once, got {name[:40]!r}, which column {first} has "
                f"already."
            )
        else:
            items[name] = Item(
                at=at, name=name, most=maximum(most, f"{where} ({name[:40]})", found.decimal_mark)
            )
    if len(items) > ITEMS_MAX:
        raise Unreadable(
            f"line {found.line}: expected at most {ITEMS_MAX} items, got {len(items)}."
        )
    return list(items.values())


def check_no_item(found: tables.Table, at: int, where: str) -> None:
    head = found.heads[at]
    if (at == 0 and head.lower() in PEOPLE) or head.lower().startswith(TOTALS):
        return
    if any(numbers.readings(row.cells[at]) for row in found.rows):
        extra = "Only columns of text, people and totals can be something other than an item."
        raise Unreadable(
            f"{where}: expected an item as name:max, such as q1:1, got {head[:40]!r}. {extra}"
        )


def maximum(text: str, where: str, mark: str) -> Decimal:
    most = number(text, where, mark)
    if most is None or most <= 0:
        raise Unreadable(f"{where}: expected a maximum above 0, got {text[:40]!r}.")
    return most


# --- marks ---


def marks(rows: Sequence[tables.Row], items: Sequence[Item], mark: str) -> Iterator[list[Decimal]]:
    """Of each student. A blank is 0, as in Moodle: who did not answer got nothing."""
    known = [dict.fromkeys(BLANK, ZERO) for _ in items]  # the same few texts come again and again
    for row in rows:
        found = []
        for item, values in zip(items, known, strict=True):
            text = row.cells[item.at]
            if text not in values:
                values[text] = points(
                    text, item, f"line {row.line}, column {item.at + 1} ({item.name[:40]})", mark
                )
            found.append(values[text])
        yield found


def points(text: str, item: Item, where: str, mark: str) -> Decimal:
    value = number(text, where, mark, item.most)
    if value is None:
        raise Unreadable(f"{where}: expected {NUMBER_WORDS}, or nothing, got {text[:40]!r}.")
    if not 0 <= value <= item.most:
        below = ", which is below 0" if value < 0 else ""
        raise Unreadable(
            f"{where}: expected a mark from 0 to {item.most:f}, got {text[:40]}{below}."
        )
    return value


def number(text: str, where: str, mark: str, most: Decimal | None = None) -> Decimal | None:
    """None where it is none. `1e3`, `1_000` and `NaN` are none. Raises Unreadable where it can be
    two.
    """
    try:
        value = numbers.read(text, mark, ZERO, most)
    except numbers.Unreadable as error:
        if error.readings:
            raise Unreadable(
                f"{where}: {error} Expected: a number that can be read in one way."
            ) from error
        return None
    return value if abs(value) < NUMBERS_BELOW and value == round(value, DECIMALS_MAX) else None
