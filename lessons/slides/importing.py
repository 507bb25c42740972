"""Converts a PDF of slides, under the limits for slides."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from lessons.content import text_limits
from lessons.content.heading_ids import slug
from lessons.conversion import limits, process
from lessons.conversion.refusal import Refused
from lessons.pasting.report import Report
from lessons.pasting.result import Document

if TYPE_CHECKING:
    from lessons.slides.deck import Deck
    from lessons.slides.writing import Part

RUNNING_TEXT = (
    "This PDF has running text rather than slides. Attach it to a lesson for readers to download, "
    "or copy and paste its text."
)
WITHHELD = "A slide was left out."
TOO_WORDY = "These slides have more text than fits into one lesson. Export them in parts."


class RunningText(Refused):
    """The PDF is a document, which is better attached."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Slides:
    parts: list[Part]
    document: Document  # the same parts as one text


def is_pdf(data: bytes) -> bool:
    return data.startswith(b"%PDF")


def convert_slides(data: bytes, *, takes_text: bool = False) -> Slides:
    """Stores nothing. Raises Refused, or RunningText unless it `takes_text`."""
    from lessons.slides import reading  # Django's setup should not load PDFium

    if len(data) > limits.FILE_MEGABYTES_MAX * limits.MEGABYTE:
        raise Refused(
            f"A file may have up to {limits.FILE_MEGABYTES_MAX} MB. Export the slides with smaller "
            "pictures, or in parts."
        )
    deck = process.run(reading.read_deck, data, takes_text, time_limit=limits.SLIDES_TIME)
    if deck is None:
        raise RunningText(RUNNING_TEXT)
    return write_slides(deck)


def write_slides(deck: Deck) -> Slides:
    """The gate comes before the division into pages, which are named after their slides."""
    from lessons.pasting import gate
    from lessons.slides import remarks, writing

    text, hidden = writing.write_deck(deck)
    screened = gate.screen(Document(text=text, report=[], title="", pictures={}), hidden)
    kept = writing.list_kept(deck, screened.text)
    parts = writing.write_parts(kept)
    text, page_ids = write_text(parts)
    if len(text.encode()) > text_limits.SOURCE_BYTES_MAX * 0.9:
        raise Refused(TOO_WORDY)
    numbers = {writing.name_picture(page): n for n, page in enumerate(deck.pages, 1)}
    left_out = {
        f"PDF page {numbers[name]}": omission.reason
        for omission in screened.omissions
        for name in writing.PICTURE.findall(omission.source)[: 0 if omission.replaces else 1]
    }
    report = Report()
    for label, reason in left_out.items():
        report.add(f"{WITHHELD} {reason}", label)
    for remark in remarks.list_remarks(deck):
        report.add(remark)
    pages = [*deck.pages, *(page.whole for page in deck.pages if page.whole)]
    document = Document(
        text=text,
        report=report.list_remarks(),
        title=writing.write_title(kept),
        pictures={writing.name_picture(page): page.picture for page in pages},
        pages=page_ids,
        left_out=left_out,
        omissions=screened.omissions,
    )
    return Slides(parts=parts, document=document)


def write_text(parts: list[Part]) -> tuple[str, list[str]]:
    """Returns the text and the ids of its pages. A single part needs no heading."""
    from lessons.pasting.html import escaped

    if len(parts) == 1:
        return "\n\n".join(parts[0].slides), []
    paragraphs: list[str] = []
    ids: list[str] = []
    for number, part in enumerate(parts, 1):
        id = slug(part.title)[:50].rstrip("-")
        ids.append(id if id[0].isalpha() and id not in ids else f"part-{number}-{id}")
        paragraphs += [f"## {escaped(part.title)} {{#{ids[-1]}}}", *part.slides]
    return "\n\n".join(paragraphs), ids
