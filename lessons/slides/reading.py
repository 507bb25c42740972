"""Draws the pages of a PDF and reads their words. Only a conversion's child process should do so.

PDFium is built without JavaScript and has no network code, and no form environment is started, so
nothing in the file is executed or fetched.
"""

import io
from contextlib import closing
from dataclasses import replace

import pypdfium2.raw as pdfium
from PIL import Image
from pypdfium2 import PdfDocument, PdfiumError, PdfPage

from lessons.conversion import limits, progress
from lessons.conversion.refusal import Refused
from lessons.media.pictures import SIZE_MAX, Picture
from lessons.slides import layouts, steps, words
from lessons.slides.deck import Deck, Page

WIDTH_PX = SIZE_MAX[0]
HEIGHT_PX_MAX = 2000
READING_WIDTH_PX = 1000  # at which words are looked for
SAMPLED_PAGES = 7
FLAT_COLOURS_MAX = 3000  # in a sample of the pixels; a photo has more
# The pictures get coarser when they outgrow this, so that the lesson's download can be uploaded.
WANTED_BYTES = (limits.FILE_MEGABYTES_MAX - 3) * limits.MEGABYTE
DAMAGED = "This is a PDF, but it is damaged or incomplete. Export it again."
LOCKED = "This PDF has a password. Export it again without one."


def read_deck(data: bytes, takes_text: bool = False) -> Deck | None:
    """None for running text, unless it `takes_text`. Raises Refused."""
    try:
        with closing(PdfDocument(data)) as document:
            if not len(document):
                raise Refused(DAMAGED)
            if not takes_text and layouts.is_running_text(sample_layouts(data)):
                return None
            if len(document) > limits.SLIDES_MAX:
                raise Refused(
                    f"This PDF has {len(document)} pages, and up to {limits.SLIDES_MAX} can be "
                    "imported at a time. Export it in parts, or without its animation steps."
                )
            return read_pages(document)
    except PdfiumError as error:
        is_locked = error.err_code in (pdfium.FPDF_ERR_PASSWORD, pdfium.FPDF_ERR_SECURITY)
        raise Refused(LOCKED if is_locked else DAMAGED) from error


def sample_layouts(data: bytes) -> list[layouts.Layout]:
    """Opens its own copy of the document, because reading a page's words hides them."""
    found = []
    with closing(PdfDocument(data)) as document:
        for index in range(0, len(document), 1 + len(document) // SAMPLED_PAGES):
            with closing(document[index]) as page:
                found.append(layouts.read_layout(page, look_at(page).lines))
    return found


def read_pages(document: PdfDocument) -> Deck:
    pages, found, earlier, has_annotations, size_bytes = [], [], None, False, 0
    for index in range(len(document)):
        progress.report(f"Converting slide {index + 1} of {len(document)}")
        with closing(document[index]) as page:
            is_over_budget = size_bytes > WANTED_BYTES * (index + 1) / len(document)
            picture = encode(words.draw_page(page, fit_width(page, WIDTH_PX)), is_over_budget)
            has_annotations |= is_annotated(page)
            look = look_at(page)
            found.append(layouts.read_layout(page, look.lines))
        size_bytes += len(picture.data)
        if size_bytes > limits.SLIDES_MEGABYTES_MAX * limits.MEGABYTE:
            raise Refused(
                f"As pictures, these slides have more than {limits.SLIDES_MEGABYTES_MAX} MB. "
                "Export them in parts."
            )
        is_step = earlier is not None and steps.builds_on(look, earlier)
        is_plain = look.drawing.getcolors(200) is not None
        pages.append(Page(picture=picture, lines=look.lines, is_step=is_step, is_plain=is_plain))
        earlier = look
    noted = zip(pages, layouts.find_notes(found), strict=True)
    return Deck(
        pages=tuple(replace(page, has_notes=has_notes) for page, has_notes in noted),
        has_annotations=has_annotations,
    )


def fit_width(page: PdfPage, width_px: int) -> int:
    aspect = page.get_width() / max(page.get_height(), 0.01)
    if not 0.1 < aspect < 10:
        raise Refused("A page of this PDF is a long strip. Export it with one slide on each page.")
    return min(width_px, round(width_px * aspect * HEIGHT_PX_MAX / WIDTH_PX))


def look_at(page: PdfPage) -> steps.Look:
    drawn = words.draw_page(page, fit_width(page, READING_WIDTH_PX))
    lines, bare = words.read_visible_lines(page, drawn)
    return steps.Look(lines=lines, drawing=bare.reduce(2))


def is_annotated(page: PdfPage) -> bool:
    """Links do not count, because they show nothing."""
    for index in range(pdfium.FPDFPage_GetAnnotCount(page)):
        annotation = pdfium.FPDFPage_GetAnnot(page, index)
        kind = pdfium.FPDFAnnot_GetSubtype(annotation)
        pdfium.FPDFPage_CloseAnnot(annotation)
        if kind != pdfium.FPDF_ANNOT_LINK:
            return True
    return False


def encode(image: Image.Image, is_over_budget: bool) -> Picture:
    """Text and drawings are both sharper and smaller without loss, but photos are not."""
    sample = image.resize((image.width // 4, image.height // 4), Image.Resampling.NEAREST)
    out = io.BytesIO()
    if sample.getcolors(FLAT_COLOURS_MAX) and not is_over_budget:
        image.save(out, "WEBP", lossless=True, quality=25, method=1)
    else:
        image.save(out, "WEBP", quality=45 if is_over_budget else 85, method=2)
    return Picture(data=out.getvalue(), extension="webp", width=image.width, height=image.height)
