"""Tells the author what the import did to a deck, and what it could not read."""

from collections.abc import Callable

from labs.engine.faults import words
from lessons.slides.deck import Deck, Kind, Page
from lessons.slides.writing import write_slide

ANNOTATIONS = (
    "Comments, drawings and form fields that were added to the PDF are left out. If one of them "
    "covered something, that is visible now."
)
LIGATURES = (
    "This PDF gives wrong characters for some pairs of letters in Calibri. The site repaired “ti” "
    "in the descriptions, but it cannot read others, such as “tt” and “ft”."
)
# Each is about the pages for which its test holds.
ABOUT_PAGES: dict[str, Callable[[Page], bool]] = {
    "There seem to be speaker notes beside the slide on {pages} of the PDF. Only the slide was "
    "taken, and the rest was left out.": lambda page: page.kind == Kind.CROPPED,
    "There are several slides on a page ({pages} of the PDF), and each such page became one "
    "picture. Export the PDF with one slide on each page.": lambda page: page.kind == Kind.HANDOUT,
    "Text on {pages} of the PDF cannot be read, because its font does not say which letters it "
    "draws. Describe those slides yourself, for search and screen readers.": (
        lambda page: page.has_unreadable_text
    ),
    "Text on {pages} of the PDF is missing from the picture, because the PDF does not include its "
    "font. Export it again with embedded fonts, or as PDF/A.": lambda page: page.lacks_font,
    "Links on {pages} of the PDF were left out. They do not lead to the web, lie beside the slide, "
    "or are too many.": lambda page: (
        bool(page.links) and write_slide([page]).count("\n") < len(page.links)
    ),
}
NUMBERS_MAX = 8


def list_remarks(deck: Deck) -> list[str]:
    remarks = [ANNOTATIONS] * deck.has_annotations + [LIGATURES] * deck.has_false_ligatures
    for remark, applies in ABOUT_PAGES.items():
        if numbers := [str(number) for number, page in enumerate(deck.pages, 1) if applies(page)]:
            remarks.append(remark.format(pages=name_pages(numbers)))
    return remarks


def name_pages(numbers: list[str]) -> str:
    if len(numbers) > NUMBERS_MAX:
        return f"{len(numbers)} pages"
    return f"{'pages' if numbers[1:] else 'page'} {words(numbers)}"
