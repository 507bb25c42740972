"""What is read from a PDF: its pages, with their pictures and their lines of text."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from functools import cached_property, reduce
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from lessons.media.pictures import Picture

PAGE_NUMBER = re.compile(r"\d+(?: ?(?:/|of) ?\d+)?")
SOFT_HYPHEN = "\xad"  # ends a line in the middle of a word
OVERVIEW = re.compile(  # the title of a slide that lists topics instead of explaining one
    r"(?:(?:the|today['’]s|this|lecture|course|talk|table of) )*"
    r"(?:outline|agenda|overview|contents?|road ?map|plan|topics|today|lecture|gliederung|inhalt)"
    r"(?: (?:for|of) (?:today|th(?:e|is) (?:lecture|talk)))?:?",
    re.IGNORECASE,
)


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


WHOLE_PAGE = Box(0, 0, 1, 1)


@dataclass(frozen=True, kw_only=True)
class Word:
    text: str
    letters: tuple[Box, ...]  # one for each character, until `spelling` has repaired the text
    size: float
    owners: tuple[int, ...]  # the address of the text object that draws each letter
    begins_line: bool
    font: str
    colour: tuple[int, ...]

    @cached_property
    def box(self) -> Box:
        return reduce(Box.join, self.letters)

    def select(self, places: Sequence[int]) -> Word:
        return replace(
            self,
            text="".join(self.text[at] for at in places),
            letters=tuple(self.letters[at] for at in places),
            owners=tuple(self.owners[at] for at in places),
        )

    def list_runs(self) -> list[list[int]]:
        """The places of the letters that one text object draws."""
        return [list(run) for _, run in groupby(range(len(self.owners)), self.owners.__getitem__)]

    def measure_letter(self, at: int) -> float:
        """A number that is the same for one glyph at any size."""
        return (self.letters[at].width + 1e-6) / (self.letters[at].height + 1e-6)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    text: str
    box: Box
    size: float  # of its font, as a share of the page's height
    colours: tuple[tuple[int, ...], ...] = ()  # of its words

    @property
    def is_in_margin(self) -> bool:
        """Whether it is small print at the top or the bottom, such as a footer."""
        return self.size < 0.045 and (self.box.top > 0.88 or self.box.bottom < 0.06)


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    address: str
    label: str


class Kind(Enum):
    """What a page of the PDF is."""

    SLIDE = auto()
    CROPPED = auto()  # a slide that was cut from a page with speaker notes
    NOTES = auto()  # speaker notes, from which no slide can be cut
    HANDOUT = auto()  # several slides


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    picture: Picture
    lines: tuple[Line, ...]
    is_step: bool  # it only adds to the page before it
    is_plain: bool  # it has no photo, and hardly anything but its words
    kind: Kind = Kind.SLIDE
    links: tuple[Link, ...] = ()
    comments: tuple[str, ...] = ()
    hidden_lines: tuple[str, ...] = ()  # that are covered, or in the colour of their background
    section: str = ""  # the title of the bookmark that leads here
    has_unreadable_text: bool = False
    lacks_font: bool = False  # so some of its text was not drawn
    whole: Page | None = None  # of one that was cropped


@dataclass(frozen=True, slots=True, kw_only=True)
class Deck:
    pages: tuple[Page, ...]
    has_annotations: bool = False
    has_false_ligatures: bool = False


def list_content(lines: Sequence[Line]) -> list[Line]:
    """Without the page's number, and the small print around it. A row of numbers is content."""
    numbers = [
        line
        for line in lines
        if PAGE_NUMBER.fullmatch(line.text) and not 0.12 < line.box.top < 0.85
    ]

    def is_furniture(line: Line) -> bool:
        if line not in numbers:
            return line.is_in_margin and bool(re.search(r"\d", line.text))
        is_alone = sum(abs(other.box.top - line.box.top) < 0.02 for other in numbers) == 1
        is_small = line.size < 0.05 or line.box.left > 0.88
        return not line.text.isdigit() or (is_alone and is_small) or line.box.left > 0.92

    return [line for line in lines if not is_furniture(line)]


def find_title(lines: Sequence[Line]) -> Line | None:
    """The first of the largest lines in the upper part of the page."""
    body = (line for line in lines if not (line.is_in_margin or PAGE_NUMBER.fullmatch(line.text)))
    worded = [line for line in body if re.search(r"[^\W\d]", line.text)]
    upper = [line for line in worded if line.box.top < 0.25] or worded
    return max(upper, key=lambda line: (round(line.size, 3), -line.box.top), default=None)
