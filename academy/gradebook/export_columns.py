"""The columns of the gradebook's files. The export writes them, and the import knows them again."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal

from academy.classes import member_details
from academy.classes.models import SchoolClass
from academy.gradebook import grid, numbers
from academy.gradebook.cell_values import format_exact
from academy.gradebook.grid import Grid, Row
from academy.gradebook.models import Column
from academy.tables.downloads import Cell, Share

type Table = tuple[list[str], list[list[Cell]]]  # the headings and the rows


@dataclass(frozen=True, slots=True)
class Block:
    """Adjacent columns of a file. Each is headed by one of `list_names` and the `suffix`, or by the
    suffix alone. `read` gives a row's cells.
    """

    suffix: str
    read: Callable[[Row], Iterable[Cell]]
    list_names: Callable[[Grid], Iterable[object]] | None = None
    is_wanted: Callable[[Grid], object] = lambda grades: True
    is_input: bool = False  # the import reads it, and passes over the others in silence

    def list_headings(self, grades: Grid) -> list[str]:
        names = self.list_names(grades) if self.list_names else [""]
        return [f"{name}{self.suffix}" for name in names]

    def has_heading(self, head: str) -> bool:
        return head.endswith(self.suffix) if self.list_names else head == self.suffix


def make_heading(column: Column) -> str:
    return f"{column.title}:{format_exact(column.points)}"


def to_points(points: Decimal | None) -> Cell:
    return "" if points is None else numbers.round_points(points)


def to_share(fraction: Decimal | None) -> Cell:
    return "" if fraction is None else Share(numbers.round_points(fraction * 100) / 100)


def describe_state(points: Decimal | None, sign: str) -> str:
    return grid.WORDS.get(sign) or ("nothing yet" if points is None else "graded")


def make_detail(at: int, heading: str) -> Block:
    return Block(
        heading,
        lambda row: [member_details.exported(row.enrolment)[at]],
        is_input=heading != "section",
    )


USERNAME = Block("username", lambda row: [row.enrolment.user.username], is_input=True)
NAME = Block("name", lambda row: [row.name], is_input=True)
DETAILS = [make_detail(at, heading) for at, heading in enumerate(member_details.EXPORTED)]
EMAIL = Block("email", lambda row: [row.enrolment.contact_email], is_input=True)
FINAL = [
    Block(
        "final grade %",
        lambda row: [to_share(row.final.fraction if row.final else None)],
        is_wanted=lambda grades: grades.is_final,
    ),
    Block(
        "final letter grade",
        lambda row: [row.final.letter if row.final else ""],
        is_wanted=lambda grades: grades.is_final,
    ),
]
GRADES = [
    USERNAME,
    NAME,
    Block(
        "",
        lambda row: map(to_points, row.points),
        lambda grades: map(make_heading, grades.columns),
        is_input=True,
    ),
    Block("total %", lambda row: [to_share(row.settled_total)]),
    Block(
        ": state",
        lambda row: map(describe_state, row.points, row.signs),
        lambda grades: grades.columns,
    ),
    *DETAILS,
    EMAIL,
    Block(
        ": category %",
        lambda row: map(to_share, row.settled_categories),
        lambda grades: [category for category, _ in grades.categories],
    ),
    Block(
        "letter grade",
        lambda row: ["" if row.unsettled else row.letter],
        is_wanted=lambda grades: grades.scale,
    ),
    *FINAL,
    Block(
        "enrolment: state",
        lambda row: ["dropped" if row.enrolment.dropped_at else "enrolled"],
        is_wanted=lambda grades: any(row.enrolment.dropped_at for row in grades.rows),
    ),
]
STATUS = Block("status", lambda row: [row.final.status if row.final else "not finalised"])


def build_table(grades: Grid, *, emails: bool = True) -> Table:
    blocks = [block for block in GRADES if emails or block is not EMAIL]
    return fill_blocks(blocks, grades, grades.rows)


def build_final_table(school_class: SchoolClass, grades: Grid) -> Table:
    """The table to hand in. It has the roster's user names, because an account can have a
    classmate's, and no reasons, because they can be private.
    """
    logins = member_details.map_logins(school_class)
    taken = {name.lower() for name in school_class.invitations.values_list("username", flat=True)}

    def read_login(row: Row) -> list[Cell]:
        own = row.enrolment.user.username
        return [logins.get(row.enrolment.pk, "" if own.lower() in taken else own)]

    rows = [row for row in grades.rows if row.final or not row.enrolment.dropped_at]
    return fill_blocks(
        [*DETAILS, Block("username", read_login), NAME, *FINAL, STATUS], grades, rows
    )


def fill_blocks(blocks: Sequence[Block], grades: Grid, rows: Sequence[Row]) -> Table:
    wanted = [block for block in blocks if block.is_wanted(grades)]
    headings = [heading for block in wanted for heading in block.list_headings(grades)]
    return headings, [[cell for block in wanted for cell in block.read(row)] for row in rows]


def is_derived_heading(head: str) -> bool:
    """Recognises the columns that an export has beside the people and their marks."""
    return any(block.has_heading(head) for block in GRADES if not block.is_input)
