"""Divides a diagram whose labels would be too small for a room into parts that overlap."""

import math
from base64 import b64decode
from dataclasses import dataclass

from django.template.loader import render_to_string

from academy.lectures.markup import Node

# In the diagram's pixels. On a screen of 1280 by 720, labels of 16 pixels then have at least 18.
WIDTH_MAX, HEIGHT_MAX = 1080, 510
OVERLAP_X, OVERLAP_Y = 220, 70  # a box or a message is whole in one of two neighbours
PARTICIPANTS_HEIGHT = 96
ENLARGEMENT_MAX = 2


@dataclass(frozen=True, slots=True, kw_only=True)
class Window:
    left: int = 0
    top: int = 0
    width: int
    height: int
    head: int = 0  # how much of the diagram's top it repeats

    @property
    def full_height(self) -> int:
        return self.head + self.height


def divide_diagram(html: str) -> list[str]:
    """The parts in reading order. Each has the whole diagram as text."""
    figure = Node(name="div", inner=html)
    images = figure.find_all("img")
    if not images:
        return [html]  # it could not be drawn, so it is a listing
    source = images[0].get("src")
    whole = Window(width=int(images[0].get("width")), height=int(images[0].get("height")))
    is_sequence = b'aria-roledescription="sequence"' in b64decode(source.partition(",")[2])
    context = {
        "source": source,
        "title": images[0].get("alt"),
        "whole": whole,
        "enlargement": ENLARGEMENT_MAX,
        "description": "".join(one.html for one in figure.find_all("details")),
    }
    return [
        render_to_string("lectures/slides/diagram_part.html", context | {"window": window})
        for window in list_windows(whole, PARTICIPANTS_HEIGHT if is_sequence else 0)
    ]


def list_windows(whole: Window, head: int) -> list[Window]:
    """The parts of a sequence diagram repeat its participants. Any other diagram is first shown
    whole, because its parts do not tell its shape.
    """
    head = head if whole.height > HEIGHT_MAX else 0
    width, lefts = spread(whole.width, WIDTH_MAX, OVERLAP_X)
    height, tops = spread(whole.height - head, HEIGHT_MAX - head, OVERLAP_Y)
    windows = [
        Window(left=left, top=head + top, width=width, height=height, head=head)
        for top in tops
        for left in lefts
    ]
    return [whole, *windows] if len(lefts) > 1 or (len(tops) > 1 and not head) else windows


def spread(length: int, limit: int, overlap: int) -> tuple[int, list[int]]:
    """The size and the starts of as few equal stretches as cover the length."""
    count = max(1, math.ceil((length - overlap) / (limit - overlap)))
    step = math.ceil((length - overlap) / count)
    return step + overlap, [step * index for index in range(count)]
