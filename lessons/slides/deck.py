"""What is read from a PDF: its pages, with their pictures and their lines of text."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from lessons.media.pictures import Picture

PAGE_NUMBER = re.compile(r"\d+(?: ?(?:/|of) ?\d+)?")


class Box(NamedTuple):
    """In shares of the page's width and height, from its top left corner."""

    left: float
    top: float
    right: float
    bottom: float

    @property
    def width(self) -> float:
        return self.right - self.left

    @property
    def height(self) -> float:
        return self.bottom - self.top

    def holds_centre_of(self, other: Box) -> bool:
        x, y = (other.left + other.right) / 2, (other.top + other.bottom) / 2
        return self.left <= x <= self.right and self.top <= y <= self.bottom

    def overlaps(self, other: Box) -> bool:
        is_across = self.left < other.right and other.left < self.right
        return is_across and self.top < other.bottom and other.top < self.bottom

    def join(self, other: Box) -> Box:
        return Box(*map(min, self[:2], other[:2]), *map(max, self[2:], other[2:]))

    def to_pixels(self, size: tuple[int, int]) -> tuple[int, int, int, int]:
        """Rounded outwards, and cut to the page."""
        width, height = size
        left, top, right, bottom = (min(1.0, max(0.0, side)) for side in self)
        x, y = min(width - 1, int(left * width)), min(height - 1, int(top * height))
        return x, y, min(width, int(right * width) + 1), min(height, int(bottom * height) + 1)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    text: str
    box: Box
    size: float  # of its font, as a share of the page's height

    @property
    def is_in_margin(self) -> bool:
        """Whether it is small print at the top or the bottom, such as a footer."""
        return self.size < 0.045 and (self.box.top > 0.88 or self.box.bottom < 0.06)


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    picture: Picture
    lines: tuple[Line, ...]
    is_step: bool  # it only adds to the page before it
    is_plain: bool  # it has no photo, and hardly anything but its words
    has_notes: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Deck:
    pages: tuple[Page, ...]
    has_annotations: bool = False


def list_content(lines: Sequence[Line]) -> list[Line]:
    """Without headers, footers and the page's number."""

    def is_number(line: Line) -> bool:
        return bool(PAGE_NUMBER.fullmatch(line.text)) and not 0.12 < line.box.top < 0.85

    def is_furniture(line: Line) -> bool:
        return is_number(line) or (line.is_in_margin and bool(re.search(r"\d", line.text)))

    return [line for line in lines if not is_furniture(line)]


def find_title(lines: Sequence[Line]) -> Line | None:
    """The first of the largest lines in the upper part of the page."""
    worded = [line for line in lines if not line.is_in_margin and re.search(r"[^\W\d]", line.text)]
    upper = [line for line in worded if line.box.top < 0.25] or worded
    return max(upper, key=lambda line: (round(line.size, 3), -line.box.top), default=None)
