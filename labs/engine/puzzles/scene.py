"""The picture of a puzzle's present state, with the buttons that make its moves.

A scene is 360 units wide, which a phone shows at about one pixel each. It is stored as JSON with
every dealt case, so only add to its format.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

WIDTH = 360
type Point = tuple[float, float]


class Rect(NamedTuple):
    x: float
    y: float
    width: float
    height: float

    @classmethod
    def around(cls, centre: Point, width: float, height: float) -> Rect:
        return cls(centre[0] - width / 2, centre[1] - height / 2, width, height)

    @property
    def centre(self) -> Point:
        return self.x + self.width / 2, self.y + self.height / 2

    def split(self, count: int, gap: float = 4) -> list[Rect]:
        """Equal columns."""
        pitch = (self.width + gap) / count
        return [self._replace(x=self.x + n * pitch, width=pitch - gap) for n in range(count)]

    def take_footer(self, height: float = 36) -> Rect:
        """A strip just inside the lower edge."""
        return Rect(self.x + 4, self.y + self.height - height - 4, self.width - 8, height)

    def find_edge(self, towards: Point) -> Point:
        x, y = self.centre
        dx, dy = towards[0] - x, towards[1] - y
        scale = 2 * max(abs(dx) / self.width, abs(dy) / self.height)
        return x + dx / scale, y + dy / scale


class Scene:
    """Later shapes cover earlier ones. `alt` replaces a shape's text for a screen reader."""

    def __init__(self, height: float, prompt: str = "Tap a button to make its move.") -> None:
        self.height, self.prompt = height, prompt
        self.shapes: list[dict[str, Any]] = []
        self.places: dict[str, Rect] = {}

    def add_box(
        self, at: Rect, *lines: str, name: str = "", tone: str = "", align: str = "", alt: str = ""
    ) -> None:
        """The first line is bold, and empty ones are left out. `align` may be "top" or "left"."""
        self.places[name] = at
        self._add("box", at, lines=list(lines), name=name, tone=tone, align=align, alt=alt)

    def add_label(self, at: Rect, *lines: str, align: str = "") -> None:
        self._add("label", at, lines=["", *lines], align=align)

    def add_button(self, at: Rect, *lines: str, move: str, owner: str = "") -> None:
        """With an `owner`, it appears only once the student has tapped the box of that name."""
        self._add("button", at, lines=list(lines), move=move, owner=owner)

    def add_line(self, *points: Point, kind: str = "line", tone: str = "", alt: str = "") -> None:
        """The other kinds are "arrow", "cut" and the thick "band"."""
        self._add(kind, [number for point in points for number in point], tone=tone, alt=alt)

    def connect(self, src: str, dst: str, kind: str = "arrow", **style: str) -> None:
        """Adds a line between the edges of two named boxes."""
        start, end = self.places[src], self.places[dst]
        self.add_line(start.find_edge(end.centre), end.find_edge(start.centre), kind=kind, **style)

    def _add(self, kind: str, at: Sequence[float], **details: Any) -> None:
        shape = {"kind": kind, "at": [round(number, 1) for number in at], **details}
        self.shapes.append({name: value for name, value in shape.items() if value})

    def encode(self) -> dict[str, Any]:
        return {"height": self.height, "prompt": self.prompt, "shapes": self.shapes}
