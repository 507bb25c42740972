"""Writes a deck as a lesson's text, and proposes where its pages begin."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from math import ceil
from textwrap import shorten

from lessons.content import text_limits
from lessons.media.names import name_for
from lessons.pasting.html import escaped
from lessons.slides.deck import Deck, Line, Page, find_title, list_content

DESCRIPTION_MAX = 2000  # characters
TITLE_MAX = 80
PAGE_SLIDES_MIN, PAGE_SLIDES_MAX = 3, 12
SECTION_WORDS_MAX = 8
BULLET = re.compile(r"^(?:[•◦▪▫‣⁃●○■□►▶▸➢➤◆❖·]|[-–—*](?= ))\s*")
NO_WORDS = "A slide without text."


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """The slides for one page of a lesson, each as a paragraph of Markdown."""

    title: str
    slides: tuple[str, ...]


def name_picture(page: Page) -> str:
    return name_for("slide-with-notes" if page.has_notes else "slide", page.picture.data, "webp")


def write_parts(deck: Deck) -> list[Part]:
    slides = list(group_steps(deck.pages))
    starts = propose_starts([steps[-1] for steps in slides])
    return [
        Part(
            title=write_title(slides[start][-1]) or f"Part {number}",
            slides=tuple(map(write_slide, slides[start:end])),
        )
        for number, (start, end) in enumerate(pairwise([*starts, len(slides)]), 1)
    ]


def group_steps(pages: Sequence[Page]) -> Iterator[list[Page]]:
    """A slide's steps share a paragraph, so a very long build is cut where that is full."""
    steps = [pages[0]]
    for page in pages[1:]:
        joins = page.is_step and page.has_notes == steps[-1].has_notes
        if joins and len(write_slide([*steps, page])) < text_limits.PARAGRAPH_MAX - 500:
            steps.append(page)
        else:
            yield steps
            steps = [page]
    yield steps


def propose_starts(slides: Sequence[Page]) -> list[int]:
    """At the slides that open a section, and evenly within a section that is too long."""
    if len(slides) <= PAGE_SLIDES_MAX:
        return [0]
    sections = [0]
    for index, slide in enumerate(slides[: 1 - PAGE_SLIDES_MIN]):
        if index - sections[-1] >= PAGE_SLIDES_MIN and opens_section(slide):
            sections.append(index)
    starts = []
    for start, end in pairwise([*sections, len(slides)]):
        count = ceil((end - start) / PAGE_SLIDES_MAX)
        starts += [start + (end - start) * n // count for n in range(count)]
    return starts


def opens_section(slide: Page) -> bool:
    """Such a slide has only a few words, and they are in its middle."""
    body, title = [line for line in slide.lines if not line.is_in_margin], find_title(slide.lines)
    is_brief = sum(len(line.text.split()) for line in body) <= SECTION_WORDS_MAX
    return slide.is_plain and is_brief and title is not None and title.box.top > 0.25


def write_slide(steps: Sequence[Page]) -> str:
    """An earlier step is described by the words that it adds."""
    rows, seen = [], set[str]()
    for number, step in enumerate(steps, 1):
        sentences = list_sentences(step)
        if number < len(steps):
            sentences = [one for one in sentences if one not in seen] or [f"Step {number}."]
        seen.update(sentences)
        rows.append(f"![{write_description(sentences)}](media:{name_picture(step)})")
    return "\n".join(rows)


def write_description(sentences: Sequence[str]) -> str:
    text = " ".join(sentences) or NO_WORDS
    return escaped(text if len(text) <= DESCRIPTION_MAX else f"{text[:DESCRIPTION_MAX]}…")


def write_title(slide: Page) -> str:
    title = list_sentences(slide)[0].removesuffix(".") if find_title(slide.lines) else ""
    return shorten(title, TITLE_MAX, placeholder="…") if " " in title else title[:TITLE_MAX]


def list_sentences(slide: Page) -> list[str]:
    """The title comes first. Each ends with a full stop, at which a screen reader pauses."""
    title = find_title(slide.lines)
    paragraphs: list[list[Line]] = []
    for line in list_content(slide.lines):
        if paragraphs and continues(line, paragraphs[-1], title):
            paragraphs[-1].append(line)
        else:
            paragraphs.append([line])
    paragraphs.sort(key=lambda lines: title not in lines)
    texts = (BULLET.sub("", " ".join(line.text for line in lines)) for lines in paragraphs)
    return [text if text[-1] in ".!?:;,…。" else f"{text}." for text in texts if text]


def continues(line: Line, paragraph: Sequence[Line], title: Line | None) -> bool:
    """Whether the line only exists because the one above it was full."""
    above = paragraph[-1]
    is_below = 0 < line.box.top - above.box.top < 1.6 * above.size
    is_alike = abs(line.size - above.size) < 0.001 and not BULLET.match(line.text)
    is_heading = title in paragraph and line.size > 0.06
    return is_below and is_alike and (is_heading or line.text[0].islower())
