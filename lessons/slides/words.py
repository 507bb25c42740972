"""Finds the words that are visible on a page.

A PDF also has text that is outside the page, covered by a shape or in the background's colour, and
that is often an answer which the lecturer wanted to hide. So the page is drawn again without its
text, and a word counts only if that changes the pixels in its place.
"""

import ctypes
import re
import unicodedata
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import reduce
from itertools import combinations
from math import hypot
from typing import Any

import pypdfium2.raw as pdfium
from PIL import Image, ImageChops
from pypdfium2 import PdfPage, PdfTextPage

from lessons.slides.deck import Box, Line

CHARACTERS_MAX = 6000  # that are read of one page
STACKED_MAX = 24  # text objects of one page that are tested one by one
CONTRAST_MIN = 16  # of 255
GRID = 100_000
HYPHEN = re.compile("[\x02\ufffe]")  # how PDFium gives a hyphen at the end of a line
LIGATURE = re.compile("[\ufb00-\ufb06]")

Locate = Callable[[float, float, float, float], Box]  # from left, bottom, right and top in points


@dataclass(frozen=True, slots=True, kw_only=True)
class Word:
    text: str
    letters: tuple[Box, ...]
    size: float
    owner: int  # the address of the text object that draws its first letter
    begins_line: bool

    @property
    def box(self) -> Box:
        return reduce(Box.join, self.letters)


def draw_page(page: PdfPage, width: int) -> Image.Image:
    """Without annotations and form fields."""
    scale = (width - 0.01) / page.get_width()  # PDFium rounds the size up
    bitmap = page.render(scale=scale, draw_annots=False, may_draw_forms=False, rev_byteorder=True)
    image: Image.Image = bitmap.to_pil()
    return image


def make_locator(page: PdfPage) -> Locate:
    """Accounts for the page's rotation and its crop box."""

    def locate_point(x: float, y: float) -> tuple[float, float]:
        column, row = ctypes.c_int(), ctypes.c_int()
        pdfium.FPDF_PageToDevice(page, 0, 0, GRID, GRID, 0, x, y, column, row)
        return column.value / GRID, row.value / GRID

    def locate(left: float, bottom: float, right: float, top: float) -> Box:
        (x0, y0), (x1, y1) = locate_point(left, top), locate_point(right, bottom)
        return Box(min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1))

    return locate


def read_visible_lines(page: PdfPage, drawn: Image.Image) -> tuple[tuple[Line, ...], Image.Image]:
    """Also returns the page as drawn without its text, which stays hidden in `page` afterwards."""
    words = list(read_words(page, page.get_textpage()))
    texts = {
        find_address(text.raw): text.raw
        for text in page.get_objects(filter=[pdfium.FPDF_PAGEOBJ_TEXT])
    }
    own_ink = {
        owner: find_own_ink(page, texts[owner], drawn)
        for owner in list_stacked_owners(words)[:STACKED_MAX]
        if owner in texts
    }
    for text in texts.values():
        pdfium.FPDFTextObj_SetTextRenderMode(text, pdfium.FPDF_TEXTRENDERMODE_INVISIBLE)
    bare = draw_page(page, drawn.width) if texts else drawn
    ink = find_changes(drawn, bare)
    return join_lines(words, lambda word: is_inked(word, own_ink.get(word.owner, ink))), bare


def find_address(handle: Any) -> int:
    return ctypes.cast(handle, ctypes.c_void_p).value or 0


def read_words(page: PdfPage, text: PdfTextPage) -> Iterator[Word]:
    locate, count = make_locator(page), min(text.count_chars(), CHARACTERS_MAX)
    units = "".join(chr(min(pdfium.FPDFText_GetUnicode(text, n), 0x10FFFF)) for n in range(count))
    previous_end = 0
    for found in re.finditer(r"[^\s\x02\ufffe]+[\x02\ufffe]?", units):
        start, end = found.span()
        matrix = pdfium.FS_MATRIX()
        pdfium.FPDFText_GetMatrix(text, start, matrix)
        points = pdfium.FPDFText_GetFontSize(text, start) * hypot(matrix.c, matrix.d)
        yield Word(
            text=found[0],
            letters=tuple(locate(*text.get_charbox(n)) for n in range(start, end)),
            size=abs(points) / page.get_height(),
            owner=find_address(pdfium.FPDFText_GetTextObject(text, start)),
            begins_line="\n" in units[previous_end:start],
        )
        previous_end = end


def list_stacked_owners(words: Sequence[Word]) -> list[int]:
    """The text objects that lie on top of each other, so one's ink could pass for another's."""
    owners: dict[int, None] = {}
    boxes = [(word.owner, word.box) for word in words[:400] if len(word.text) > 1]
    for (owner, box), (other_owner, other) in combinations(boxes, 2):
        if owner != other_owner and (box.holds_centre_of(other) or other.holds_centre_of(box)):
            owners |= dict.fromkeys((owner, other_owner))
    return list(owners)


def find_own_ink(page: PdfPage, text: Any, drawn: Image.Image) -> Image.Image:
    mode = pdfium.FPDFTextObj_GetTextRenderMode(text)
    pdfium.FPDFTextObj_SetTextRenderMode(text, pdfium.FPDF_TEXTRENDERMODE_INVISIBLE)
    without = draw_page(page, drawn.width)
    pdfium.FPDFTextObj_SetTextRenderMode(text, mode)
    return find_changes(drawn, without)


def find_changes(one: Image.Image, other: Image.Image) -> Image.Image:
    """A mask of the pixels that differ clearly in any colour."""
    difference = reduce(ImageChops.lighter, ImageChops.difference(one, other).split())
    return difference.point([0] * CONTRAST_MIN + [255] * (256 - CONTRAST_MIN))


def is_inked(word: Word, ink: Image.Image) -> bool:
    on_page = (letter for letter in word.letters if letter.overlaps(Box(0, 0, 1, 1)))
    inked = sum(bool(ink.crop(letter.to_pixels(ink.size)).getbbox()) for letter in on_page)
    return inked * 2 > len(word.letters)


def join_lines(words: Sequence[Word], is_visible: Callable[[Word], bool]) -> tuple[Line, ...]:
    rows: list[list[Word]] = [[]]
    for word in words:
        if word.begins_line or (rows[-1] and is_far(rows[-1][-1], word)):
            rows.append([])
        if is_visible(word):
            rows[-1].append(word)
    return tuple(
        Line(
            text=text,
            box=reduce(Box.join, (word.box for word in row)),
            size=max(row, key=lambda word: len(word.text)).size,
        )
        for row in rows
        if (text := clean_text(" ".join(word.text for word in row)))
    )


def is_far(word: Word, following: Word) -> bool:
    """PDFium puts columns, or a footer and the page's number, into one line."""
    return following.box.left - word.box.right > 2 * word.size


def clean_text(text: str) -> str:
    """Drops what no font of the reader could show, such as the bullets of a symbol font."""
    text = re.sub(f"{HYPHEN.pattern} ?", "", text)
    text = text.encode("utf-16", "surrogatepass").decode("utf-16", "ignore")
    text = LIGATURE.sub(lambda found: unicodedata.normalize("NFKC", found[0]), text)
    shown = (letter for letter in text if unicodedata.category(letter)[0] != "C")
    return unicodedata.normalize("NFC", " ".join("".join(shown).split()))
