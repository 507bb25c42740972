"""Finds the words that are visible on a page.

A PDF also has text that is outside the page, covered by a shape or in the background's colour, and
that is often an answer which the lecturer wanted to hide. So the page is drawn again without its
text, and a word counts only if that changes the pixels in its place.
"""

import ctypes
import re
from collections.abc import Callable, Container, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from itertools import combinations
from math import hypot
from typing import Any

import pypdfium2.raw as pdfium
from PIL import Image, ImageChops
from pypdfium2 import PdfPage, PdfTextPage

from lessons.slides.deck import WHOLE_PAGE, Box, Line, Word
from lessons.slides.spelling import HYPHEN, Spelling, place_accents

CHARACTERS_MAX = 6000  # that are read of one page
STACKED_MAX = 24  # text objects of one page that are tested one by one
CONTRAST_MIN = 16  # of 255
GRID = 100_000
WORD = re.compile(rf"(?:[^\s{HYPHEN}]|[\x1c-\x1f])+{HYPHEN}?")
BEYOND_LATIN = re.compile("[\u0370-\u1fff\u2e80-\ud7ff]")

type Locate = Callable[
    [float, float, float, float], Box
]  # from left, bottom, right and top in points


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    visible: list[Word]
    hidden: list[Word]
    bare: Image.Image  # the page without its text
    lacks_font: bool

    @property
    def has_unreadable_text(self) -> bool:
        """Single characters do not count, because they are usually bullets or symbols."""
        lost = sum(
            len(one.letters) for one in self.visible if not one.text and len(one.letters) > 2
        )
        return lost > 5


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


def read_visible_words(page: PdfPage, drawn: Image.Image, spelling: Spelling) -> Reading:
    """The page's text stays hidden in `page` afterwards."""
    words = read_words(page)
    texts = {
        find_address(text.raw): text.raw
        for text in page.get_objects(filter=[pdfium.FPDF_PAGEOBJ_TEXT])
    }
    own_ink = {
        owner: find_own_ink(page, texts[owner], drawn)
        for owner in list_stacked_owners(words)[:STACKED_MAX]
        if owner in texts
    }
    borrowing = {owner for owner, text in texts.items() if borrows_font(text)}
    for text in texts.values():
        pdfium.FPDFTextObj_SetTextRenderMode(text, pdfium.FPDF_TEXTRENDERMODE_INVISIBLE)
    bare = draw_page(page, drawn.width) if texts else drawn
    ink = find_changes(drawn, bare)
    visible, hidden = [], []
    for word in words:
        if places := list_inked(word, own_ink, ink):
            visible.append(word.select(places))
        else:
            hidden.append(word)
    return Reading(
        visible=list(spelling.repair(visible)),
        hidden=hidden,
        bare=bare,
        lacks_font=lacks_font(hidden, borrowing),
    )


def borrows_font(text: Any) -> bool:
    return not pdfium.FPDFFont_GetIsEmbedded(pdfium.FPDFTextObj_GetFont(text))


def lacks_font(hidden: Sequence[Word], borrowing: Container[int]) -> bool:
    """PDFium has substitutes for Latin letters. It draws others only with a font of the server."""
    return any(word.owners[0] in borrowing and BEYOND_LATIN.search(word.text) for word in hidden)


def find_address(handle: Any) -> int:
    return ctypes.cast(handle, ctypes.c_void_p).value or 0


def read_words(page: PdfPage) -> list[Word]:
    """Those within the page, whether or not they can be seen."""
    text, locate = page.get_textpage(), make_locator(page)
    indexes = range(min(text.count_chars(), CHARACTERS_MAX))
    letters = [chr(min(pdfium.FPDFText_GetUnicode(text, n), 0x10FFFF)) for n in indexes]
    boxes = [locate(*text.get_charbox(n)) for n in indexes]
    place_accents(letters, boxes)
    kept = [n for n in indexes if letters[n]]
    units = "".join(letters).replace("\ufffe", HYPHEN)
    words, previous_end = [], 0
    for found in WORD.finditer(units):
        start, end = found.span()
        first, gap = kept[start], units[max(0, previous_end - 1) : start]
        own = kept[start:end]
        word = Word(
            text=found[0],
            letters=tuple(boxes[n] for n in own),
            size=read_size(text, first) / page.get_height(),
            owners=tuple(find_address(pdfium.FPDFText_GetTextObject(text, n)) for n in own),
            begins_line=not start or "\n" in gap or HYPHEN in gap,
            font=read_font(text, first),
            colour=read_colour(text, first),
        )
        is_unmapped = word.font and all(pdfium.FPDFText_HasUnicodeMapError(text, n) for n in own)
        is_garbled = is_unmapped and not re.search(r"[aeiou]|^[\d.,]+$", word.text)  # glyph numbers
        words.append(replace(word, text="\ufffd" * len(own)) if is_garbled else word)
        previous_end = end
    return [word for word in words if word.box.overlaps(WHOLE_PAGE)]


def read_size(text: PdfTextPage, index: int) -> float:
    matrix = pdfium.FS_MATRIX()
    pdfium.FPDFText_GetMatrix(text, index, matrix)
    return float(abs(pdfium.FPDFText_GetFontSize(text, index) * hypot(matrix.c, matrix.d)))


def read_font(text: PdfTextPage, index: int) -> str:
    name = ctypes.create_string_buffer(128)
    pdfium.FPDFText_GetFontInfo(text, index, name, len(name), None)
    return name.value.decode("latin-1")


def read_colour(text: PdfTextPage, index: int) -> tuple[int, ...]:
    channels = [ctypes.c_uint() for _ in "rgba"]
    pdfium.FPDFText_GetFillColor(text, index, *channels)
    return tuple(channel.value for channel in channels[:3])


def list_stacked_owners(words: Sequence[Word]) -> list[int]:
    """The text objects that lie on top of each other, so one's ink could pass for another's.
    Those that are covered most come first.
    """
    shares: dict[int, float] = {}
    runs = [word.select(run) for word in words[:400] for run in word.list_runs()]
    for one, other in combinations(runs[:600], 2):
        if one.owners[0] != other.owners[0] and one.box.overlaps(other.box):
            common = Box(
                *map(max, one.box[:2], other.box[:2]), *map(min, one.box[2:], other.box[2:])
            )
            for word in (one, other):
                share = common.width * common.height / (word.box.width * word.box.height + 1e-12)
                shares[word.owners[0]] = shares.get(word.owners[0], 0) + share
    stacked = (owner for owner, share in shares.items() if share > 0.2)
    return sorted(stacked, key=lambda owner: -shares[owner])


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


def list_inked(word: Word, own_ink: Mapping[int, Image.Image], ink: Image.Image) -> list[int]:
    """The places of its visible letters. A box may cover its end, or one of its text objects."""
    places: list[int] = []
    for run in word.list_runs():
        mask = own_ink.get(word.owners[run[0]], ink)
        on_page = (at for at in run if word.letters[at].overlaps(WHOLE_PAGE))
        inked = [at for at in on_page if mask.crop(word.letters[at].to_pixels(mask.size)).getbbox()]
        if len(inked) * 2 > len(run):
            places += range(inked[0], inked[-1] + 1)
    return places


def join_lines(words: Sequence[Word]) -> tuple[Line, ...]:
    rows: list[list[Word]] = []
    for word in words:
        if not rows or word.begins_line or is_far(rows[-1][-1], word):
            rows.append([])
        rows[-1].append(word)
    return tuple(
        Line(
            text=text,
            box=reduce(Box.join, (word.box for word in row)),
            size=max(row, key=lambda word: len(word.text)).size,
            colours=tuple(word.colour for word in row),
        )
        for row in rows
        if (text := " ".join(word.text for word in row if word.text))
    )


def is_far(word: Word, following: Word) -> bool:
    """PDFium puts columns, or a footer and the page's number, into one line. And the word that
    began a line may be hidden.
    """
    drop = abs(following.box.bottom - word.box.bottom)
    return following.box.left - word.box.right > 2 * word.size or drop > 0.8 * word.size
