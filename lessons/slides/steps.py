"""Recognises a page that builds on the one before it.

Readers get only the last step, so a page is a step only if nothing of the earlier one is lost:
it has the same title, all its words, and all its drawings in their places. Words may move or change
their colour, as they do when a list is centred or its next item is uncovered.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from PIL import Image, ImageChops, ImageDraw, ImageFilter

from lessons.slides.deck import Line, find_title, list_content
from lessons.slides.words import find_changes

EDGE_MIN = 24  # of 255
LOST_PIXELS_MAX = 12  # on a page that is about 500 pixels wide
CROSSED_SHARE_MAX = 0.04  # of the added outlines, since a new arrow crosses a few old ones


@dataclass(frozen=True, slots=True, kw_only=True)
class Look:
    lines: tuple[Line, ...]
    drawing: Image.Image  # the page without its text, and small


def builds_on(page: Look, earlier: Look) -> bool:
    if page.drawing.size != earlier.drawing.size:
        return False
    old, new = list_content(earlier.lines), list_content(page.lines)
    if not keeps_words(old, new):
        return False
    moved = [line for line in old if not any(is_in_place(line, other) for other in new)]
    if moved and count_words(new) <= count_words(old):
        return False  # the same labels in other places are another state of a diagram
    return keeps_drawing(earlier.drawing, page.drawing, moved)


def count_words(lines: Sequence[Line]) -> int:
    return sum(len(line.text.split()) for line in lines)


def keeps_words(old: Sequence[Line], new: Sequence[Line]) -> bool:
    title, new_title = find_title(old), find_title(new)
    if title is None or new_title is None:
        return title is new_title and {line.text for line in old} <= {line.text for line in new}
    if title.text != new_title.text or abs(title.box.left - new_title.box.left) > 0.01:
        return False
    text = f" {' '.join(line.text for line in new)} "
    for line in sorted(old, key=lambda line: -len(line.text)):
        if f" {line.text} " not in text:
            return False
        text = text.replace(f" {line.text} ", " \0 ", 1)
    return True


def is_in_place(line: Line, other: Line) -> bool:
    return line.text in other.text and other.box.holds_centre_of(line.box)


def keeps_drawing(old: Image.Image, new: Image.Image, moved: Sequence[Line]) -> bool:
    """Compares outlines, because a shape may well be added on a coloured background."""
    changed = find_changes(old, new)
    pen = ImageDraw.Draw(changed)
    for line in moved:  # its bullet and its underlining have moved with it
        left, top, right, bottom = line.box.to_pixels(old.size)
        em = round(line.size * old.height)
        pen.rectangle((left - 2 * em, top - em // 3, right, bottom + em // 3), fill=0)
    pen.rectangle((0, old.height * 0.96, *old.size), fill=0)  # a progress bar
    lost, added = (count_outline(image, changed) for image in (old, new))
    return lost <= max(LOST_PIXELS_MAX, added * CROSSED_SHARE_MAX)


def count_outline(image: Image.Image, within: Image.Image) -> int:
    grey = image.convert("L")  # the filter marks only the brighter side of an edge
    sides = (one.filter(ImageFilter.FIND_EDGES) for one in (grey, ImageChops.invert(grey)))
    edges = ImageChops.lighter(*sides)
    edges = edges.point([0] * EDGE_MIN + [255] * (256 - EDGE_MIN))
    inner = (1, 1, image.width - 1, image.height - 1)  # the filter leaves the border as it is
    return ImageChops.darker(edges, within).crop(inner).histogram()[255]
