"""How a question draws the table of a given.

A diagram only names columns, by their position from 0. The picture therefore has exactly the digits
of its table, and cannot show anything that the table lacks. `lessons.questions.pictures` draws it.

A cell that is placed on an axis begins with a number, as in "2.134 s".
"""

from dataclasses import asdict, dataclass
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class Diagram:
    """`label` and `note` are written beside each row, with `{2}` for its cell in column 2. Rows
    that agree in the column `colour` get the same colour.
    """

    label: str = "{0}"
    note: str = ""
    colour: int | None = None

    def encode(self) -> dict[str, Any]:
        return {"kind": type(self).__name__.lower(), **asdict(self)}


@dataclass(frozen=True, slots=True, kw_only=True)
class Bars(Diagram):
    """A bar from `origin` to the number in the column `value`: a timer, a load or a latency."""

    value: int
    origin: float = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Timeline(Diagram):
    """A dot at the time in the column `at`, or a span from there to the column `until`."""

    at: int
    until: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Cells(Diagram):
    """A strip of the cells from the column `first` on, such as a log. Equal cells have the same
    colour, and empty ones are gaps.
    """

    first: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Tiles(Diagram):
    """A sequence of tiles, each with `text` in large letters: requests, keys or backups."""

    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Ring(Diagram):
    """A hash ring with the places 0 to `size` - 1. The column `role` holds "key", "spare" for a
    point that owns nothing yet, or any other word for a point that owns the arc before it.
    """

    place: int
    role: int
    size: int


@dataclass(frozen=True, slots=True, kw_only=True)
class SpaceTime(Diagram):
    """Events from top to bottom, on a line for each `process`. If the column `cause` ends with the
    name of an earlier row, an arrow comes from that event.
    """

    process: int
    cause: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Tree(Diagram):
    """Boxes, each with an arrow from the row that the column `parent` names. The first row is the
    root. `edge` is written on the arrow, and `note` in the box.
    """

    parent: int
    edge: str = ""
