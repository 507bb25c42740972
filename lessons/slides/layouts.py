"""Tells slides from running text, and from pages that show a slide with its speaker notes.

A PDF does not say which it is, so these rules go by the layouts that slide programs export.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from statistics import median

import pypdfium2.raw as pdfium
from pypdfium2 import PdfPage

from lessons.slides.deck import Box, Line
from lessons.slides.words import make_locator

SLIDE_ASPECTS = (1.25, 1.85)  # from 5:4 to 16:9
UPRIGHT_ASPECT_MAX = 0.92
TWO_SCREENS_ASPECT_MIN = 2.6  # two slides of 4:3, side by side
SLIDE_WORDS_MAX = 300
SHAPES = [pdfium.FPDF_PAGEOBJ_PATH, pdfium.FPDF_PAGEOBJ_IMAGE, pdfium.FPDF_PAGEOBJ_FORM]
NOTES_HEADING = re.compile(r"(?:speaker|presenter)(?:['’]s)? notes?(?::|$)", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Layout:
    aspect: float
    lines: tuple[Line, ...]
    frames: tuple[Box, ...]  # the shapes that could be a slide on a larger page

    @property
    def is_upright(self) -> bool:
        return self.aspect < UPRIGHT_ASPECT_MAX

    @property
    def body(self) -> list[Line]:
        return [line for line in self.lines if not line.is_in_margin]

    def find_slide(self) -> Box | None:
        """The frame that has the page's largest text, with no other text above it."""
        largest = max(self.body, key=lambda line: line.size, default=None)
        for frame in self.frames:
            is_topmost = all(line.box.bottom > frame.top for line in self.body)
            is_wordless = not any(frame.holds_centre_of(line.box) for line in self.body)
            has_largest = largest is not None and frame.holds_centre_of(largest.box)
            if is_topmost and (has_largest or (self.is_upright and is_wordless)):
                return frame
        return None


def read_layout(page: PdfPage, lines: tuple[Line, ...]) -> Layout:
    aspect = page.get_width() / page.get_height()
    frames = [
        box
        for box in list_shapes(page)
        if 0.1 < box.width * box.height < 0.72
        and SLIDE_ASPECTS[0] < box.width / box.height * aspect < SLIDE_ASPECTS[1]
        and box.top < 0.3
    ]
    frames.sort(key=lambda box: -box.width)
    return Layout(aspect=aspect, lines=lines, frames=tuple(frames[:20]))


def list_shapes(page: PdfPage) -> Iterator[Box]:
    locate = make_locator(page)
    for shape in page.get_objects(filter=SHAPES, max_depth=2):
        bounds = shape.get_bounds()
        yield locate(*shape.container.get_matrix().on_rect(*bounds) if shape.container else bounds)


def is_running_text(layouts: Sequence[Layout]) -> bool:
    on_paper = sum(layout.is_upright and not layout.find_slide() for layout in layouts)
    words = median(sum(len(line.text.split()) for line in layout.lines) for layout in layouts)
    return on_paper * 2 > len(layouts) or words > SLIDE_WORDS_MAX


def find_notes(layouts: Sequence[Layout]) -> list[bool]:
    """For each page, whether it seems to have speaker notes beside its slide."""

    def find_place(layout: Layout) -> tuple[float, ...]:
        return tuple(round(side, 2) for side in layout.find_slide() or ())

    places = Counter(map(find_place, layouts))

    def has_notes(layout: Layout) -> bool:
        if any(NOTES_HEADING.match(line.text) for line in layout.lines):
            return True
        if layout.aspect > TWO_SCREENS_ASPECT_MIN:
            halves = {line.box.left > 0.5 for line in layout.lines}
            return len(halves) == 2
        if layout.is_upright and not layout.find_slide():
            return bool(layout.body) and not all(other.is_upright for other in layouts)
        # One wide page with words beside a box is an ordinary slide, but not a deck of them.
        is_pattern = layout.is_upright or places[find_place(layout)] * 2 > len(layouts)
        return is_pattern and has_words_beside_slide(layout)

    return [has_notes(layout) for layout in layouts]


def has_words_beside_slide(layout: Layout) -> bool:
    slide = layout.find_slide()
    return slide is not None and any(not slide.holds_centre_of(line.box) for line in layout.body)
