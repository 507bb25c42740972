"""A lesson as plain words by section, for the search: what a reader sees, without markup."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from html import escape
from html.parser import HTMLParser

from lessons.content.blocks import (
    Block,
    FigureBlock,
    GuideBlock,
    LabBlock,
    NoteBlock,
    PictureBlock,
    QuizBlock,
)
from lessons.content.maths import INVISIBLE
from lessons.content.text import Prose, Text
from lessons.questions import registry

SPACES = re.compile(r"[\s\x00-\x1f\x7f]+")
HEADING_ID = re.compile(r'<h2 [^>]*\bid="(?P<id>[^"]+)"')
INSIDE_WORDS = {"a", "abbr", "code", "del", "em", "s", "strong", "sub"}  # tags that end no word


@dataclass(slots=True, kw_only=True)
class Section:
    id: str  # "" for what stands before the first heading
    title: str
    text: str


def sections(text: Text, *, has_results: bool = True) -> list[Section]:
    """In reading order. What stands before the first heading goes under the lesson's title.

    The results of guides answer their predictions, and quote numbers that only a run can fill in.
    """
    reader = Reader()
    reader.begin("")
    reader.pieces[-1].title.append(plain(text.title))
    for part in text.parts:
        for html in (
            *html_of(part, has_results=has_results),
            *label_puzzles(part),
            *read_slide(part),
        ):
            reader.feed(html)
            reader.feed(" ")
    reader.close()
    found = [
        Section(id=one.id, title=tidy("".join(one.title)), text=tidy("".join(one.text)))
        for one in reader.pieces
    ]
    return [one for one in found if one.id or one.text]


def by_section(html: str) -> list[str]:
    """Cut before each heading of the second level; the first piece may have none."""
    return re.split(r"(?=<h2 )", html)


def html_of(part: Prose | Block, *, has_results: bool = True) -> Iterator[str]:
    if isinstance(part, Prose | NoteBlock):
        yield part.html
    elif isinstance(part, LabBlock | FigureBlock | PictureBlock):
        yield part.caption
        if isinstance(part, PictureBlock) and part.diagram:
            yield part.diagram
    elif isinstance(part, GuideBlock):
        yield part.title
        for step in part.steps:
            yield from filter(None, (step.question, step.html, step.result if has_results else ""))


def read_slide(part: Prose | Block) -> Iterator[str]:
    if isinstance(part, PictureBlock) and part.is_slide:
        yield escape(part.alt)


def label_puzzles(part: Prose | Block) -> Iterator[str]:
    """Gives none of their text, because a question can be private."""
    if isinstance(part, QuizBlock) and part.is_inline:
        kinds = (registry.type_of(question.type) for question in part.questions)
        yield from ("Puzzle." for kind in kinds if kind.is_puzzle)


def plain(html: str) -> str:
    """The words of a piece of sanitised HTML."""
    reader = Reader()
    reader.begin("")
    reader.feed(html)
    reader.close()
    return tidy("".join(reader.pieces[-1].text))


def tidy(text: str) -> str:
    return SPACES.sub(" ", text.translate(INVISIBLE)).strip()


@dataclass(slots=True, kw_only=True)
class Piece:
    id: str
    title: list[str] = field(default_factory=list)
    text: list[str] = field(default_factory=list)


class Reader(HTMLParser):
    """Collects words under the headings that have an id. Numbers of footnotes are left out."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.pieces: list[Piece] = []
        self.in_heading = False
        self.in_reference = False

    def begin(self, identifier: str) -> None:
        self.pieces.append(Piece(id=identifier))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        identifier = dict(attrs).get("id")
        if tag in ("h2", "h3") and identifier:
            self.begin(identifier)
            self.in_heading = True
        self.in_reference = (
            self.in_reference or tag == "sup" or dict(attrs).get("class") == "footnote-backref"
        )
        self.part(tag)

    def handle_endtag(self, tag: str) -> None:
        if tag in ("h2", "h3"):
            self.in_heading = False
        if tag in ("sup", "a"):
            self.in_reference = False
        self.part(tag)

    def part(self, tag: str) -> None:
        if tag not in INSIDE_WORDS and not tag.startswith("m"):  # a formula stays together
            self.pieces[-1].text.append(" ")

    def handle_data(self, data: str) -> None:
        if not self.in_reference:
            piece = self.pieces[-1]
            (piece.title if self.in_heading else piece.text).append(data)
