"""What is read from a PDF: its visible words, its steps, its speaker notes and its pages."""

import io

import pytest
from PIL import Image

from lessons.conversion import limits
from lessons.conversion.refusal import Refused
from lessons.slides import reading, writing
from lessons.slides.deck import Box, Deck, Line, Page
from tests.slide_pdfs import UPRIGHT, WHITE, box, paper, pdf, slide, words


@pytest.fixture(autouse=True)
def small_pictures(monkeypatch):
    monkeypatch.setattr(reading, "WIDTH_PX", 200)


def describe(data):
    return " ".join(writing.list_sentences(reading.read_deck(data).pages[0]))


@pytest.mark.parametrize(
    "hidden",
    [
        words("Secret", y=100, colour=WHITE),
        words("Secret", y=100, mode=3),
        words("Secret", x=2000, y=100),
        words("Secret", y=100) + box(40, 90, 200, 40),
    ],
    ids=["white", "invisible", "off the page", "covered"],
)
def test_a_description_has_only_the_visible_words(hidden):
    assert (
        describe(pdf(slide("Quorums", "Any two overlap") + hidden)) == "Quorums. Any two overlap."
    )


def test_words_under_other_words_stay_hidden():
    stacked = words("Secret") + box(40, 240, 300, 40) + words("Guess the answer", colour=WHITE)
    assert describe(pdf(slide("Quiz") + stacked)) == "Quiz. Guess the answer."


def test_the_words_of_a_cropped_or_rotated_page_are_found_in_their_places():
    page = slide("Quorums") + words("Secret", y=10)
    assert describe(pdf(page, entries="/CropBox [0 60 720 405]")) == "Quorums."
    turned = f"0 1 -1 0 405 0 cm {slide('Quorums', 'Overlap')}"
    assert describe(pdf(turned, size=(405, 720), entries="/Rotate 90")) == "Quorums. Overlap."


def test_annotations_are_neither_drawn_nor_read():
    square = "/Annots [<< /Subtype /Square /Rect [0 0 720 405] /IC [1 0 0] /Contents (Secret) >>]"
    script = "/OpenAction << /S /JavaScript /JS (while (true) {}) >>"
    deck = reading.read_deck(pdf(slide("Raft"), entries=square, catalog=script))
    [page] = deck.pages
    assert Image.open(io.BytesIO(page.picture.data)).getpixel((100, 90)) == (255, 255, 255)
    assert deck.has_annotations and writing.list_sentences(page) == ["Raft."]


FIRST, NODE = slide("Raft", "Elect"), box(400, 100, 80, 80)
PAIRS = {
    "a bullet is added": (FIRST, slide("Raft", "Elect", "Append"), True),
    "a centred list moves up": (FIRST, slide("Raft", "Elect", "Append", top=290), True),
    "a shape is added": (FIRST + NODE, FIRST + NODE + box(520, 100, 80, 80), True),
    "the page's number changes": (
        FIRST + words("7", 680, 10, 12),
        FIRST + NODE + words("8", 680, 10, 12),
        True,
    ),
    "grey words turn black": (
        FIRST + words("Append", y=99, colour=".8 .8 .8"),
        FIRST + words("Append", y=99),
        True,
    ),
    "another title": (FIRST, slide("Paxos", "Elect", "Raft"), False),
    "a bullet is replaced": (FIRST, slide("Raft", "Append", "Commit"), False),
    "a shape moves": (FIRST + NODE, FIRST + box(520, 100, 80, 80), False),
    "labels swap places": (slide("Raft", "A", "B"), slide("Raft", "B", "A"), False),
    "a section begins": (words("Raft", 300, 200, 36), FIRST, False),
}


@pytest.mark.parametrize(("earlier", "later", "is_step"), PAIRS.values(), ids=PAIRS)
def test_a_page_is_a_step_only_if_nothing_of_the_earlier_one_is_lost(earlier, later, is_step):
    assert reading.read_deck(pdf(earlier, later), True).pages[1].is_step == is_step


ON_PAPER = box(60, 480, 480, 270, ".9 .9 .9") + words("Raft", 80, 700, 30)
BESIDE = box(20, 110, 440, 248, ".9 .9 .9") + words("Raft", 40, 310, 30)
NOTES = {
    "below": (pdf(ON_PAPER + words("Tell the story", 60, 420, 12), ON_PAPER, size=UPRIGHT), [1, 0]),
    "beside": (pdf(*[BESIDE + words("Tell the story", 490, 300, 12)] * 2), [1, 1]),
    "second screen": (pdf(FIRST + words("Tell the story", 800), FIRST, size=(1440, 405)), [1, 0]),
    "a picture with bullets": (pdf(*[FIRST + box(330, 100, 360, 203)] * 2), [0, 0]),
}


@pytest.mark.parametrize(("data", "expected"), NOTES.values(), ids=NOTES)
def test_speaker_notes_are_noticed(data, expected):
    assert [page.has_notes for page in reading.read_deck(data).pages] == expected


def test_running_text_is_read_only_on_request():
    assert reading.read_deck(paper()) is None
    assert len(reading.read_deck(paper(), True).pages) == 1


@pytest.mark.parametrize(
    ("data", "why"),
    [
        (b"%PDF-1.7", "damaged"),
        (pdf(), "damaged"),
        (pdf(FIRST, size=(14000, 10)), "long strip"),
        (pdf(*[""] * 301), "has 301 pages, and up to 300"),
    ],
    ids=["cut off", "no pages", "strip", "too many"],
)
def test_what_cannot_be_imported_is_refused_with_the_reason(data, why):
    with pytest.raises(Refused, match=why):
        reading.read_deck(data)


def test_the_pictures_of_a_deck_have_a_limit(monkeypatch):
    monkeypatch.setattr(limits, "SLIDES_MEGABYTES_MAX", 0)
    with pytest.raises(Refused, match="Export them in parts"):
        reading.read_deck(pdf(FIRST))


def make_page(title, top=0.1, is_step=False):
    line = Line(text=title, box=Box(0.1, top, 0.9, top + 0.1), size=0.08)
    picture = reading.Picture(data=title.encode(), extension="webp")
    return Page(picture=picture, lines=(line,), is_step=is_step, is_plain=True)


def test_pages_begin_at_sections_and_stay_short():
    pages = [make_page(f"Topic {n}", top=0.4 if n in (0, 5, 6) else 0.1) for n in range(25)]
    parts = writing.write_parts(Deck(pages=tuple(pages)))
    found = [(part.title, len(part.slides)) for part in parts]
    assert found == [("Topic 0", 5), ("Topic 5", 10), ("Topic 15", 10)]


def test_a_very_long_build_still_fits_into_paragraphs():
    pages = [make_page(f"Frame {n}", is_step=True) for n in range(200)]
    [part] = writing.write_parts(Deck(pages=tuple(pages)))
    assert max(map(len, part.slides)) < 5000 and "".join(part.slides).count("![") == 200
