"""The course as it is: lessons long enough to teach and short enough to be read, drawings that
everybody can read.
"""

import re
from xml.etree import ElementTree

import pytest

from academy.runtime.paths import ROOT
from labs.live.quotas import LIVE_RUNS_MAX
from lessons.authoring import checklist
from lessons.content import blocks
from lessons.content.pages import divide, section_at
from tests.web.course.course_text import LESSONS, html_of, list_essential_parts

WORDS_MIN = 1800
PAGE_MINUTES_MAX = 18  # with two puzzles
ACTIVITIES = ("lab", "quiz", "exercise", "brief")
FIGURES_MIN = 3
DRAWINGS = sorted((ROOT / "templates/lessons/figures").glob("*.html"))
SVG = "{http://www.w3.org/2000/svg}"


def words(parts):
    text = re.sub(r"<math.*?</math>", " x ", " ".join(html_of(parts)), flags=re.S)
    return len(re.findall(r"\w[\w'’.,-]*", re.sub(r"<[^>]+>", " ", text)))


def test_the_course_has_its_eleven_lessons():
    assert [file.number for file in LESSONS] == [f"8.{n}" for n in range(11)]


@pytest.mark.parametrize("file", LESSONS, ids=lambda file: file.number)
def test_a_lesson_is_long_enough_and_its_pages_are_short(file):
    assert words(file.text.parts) >= WORDS_MIN
    assert {p.id: p.minutes for p in divide(file.text) if p.minutes > PAGE_MINUTES_MAX} == {}


@pytest.mark.parametrize("file", LESSONS, ids=lambda file: file.number)
def test_every_page_but_the_closing_one_has_something_to_do(file):
    pages = divide(file.text)
    closing = [page for page in pages if not page.optional][-1]
    active = {section_at(file.text, p.line) for p in file.text.parts if p.kind in ACTIVITIES}
    assert [page.id for page in pages if page != closing and active.isdisjoint(page.sections)] == []


@pytest.mark.parametrize("file", LESSONS, ids=lambda file: file.number)
def test_a_lab_is_driven_only_from_its_own_page(file):
    assert list(checklist.check_labs_on_other_pages(file.text)) == []


@pytest.mark.parametrize("file", LESSONS, ids=lambda file: file.number)
def test_a_lesson_has_three_figures_or_tables_besides_its_labs(file):
    figures = sum(isinstance(part, blocks.FigureBlock) for part in file.text.parts)
    tables = sum(html.count("<table") for html in html_of(file.text.parts))
    assert figures >= 2 and figures + tables >= FIGURES_MIN


@pytest.mark.parametrize("file", LESSONS, ids=lambda file: file.number)
def test_a_lesson_names_its_sources_and_ends_with_a_summary_and_further_reading(file):
    headings = [heading.text.lower() for heading in file.text.outline]
    assert any("summary" in words for words in headings)
    assert any("reading" in words for words in headings)
    assert sum(html.count('href="https://') for html in html_of(file.text.parts)) >= 3


def test_a_guide_off_essentials_ends_with_a_goal_or_a_prediction():
    essential = list_essential_parts()
    guides = [part for file in LESSONS for part in file.text.parts if part.kind == "guide"]
    last_steps = [(guide.name, guide.steps[-1]) for guide in guides if guide not in essential]
    assert len(last_steps) > 90
    assert [name for name, step in last_steps if not (step.is_goal or step.question)] == []


def test_a_reader_may_have_all_labs_of_a_lesson_open():
    assert max(len(file.text.labs) for file in LESSONS) <= LIVE_RUNS_MAX


def test_every_drawing_is_in_a_lesson_and_none_in_two():
    used = [
        part.name
        for file in LESSONS
        for part in file.text.parts
        if isinstance(part, blocks.FigureBlock)
    ]
    assert sorted(used) == [path.stem for path in DRAWINGS]


@pytest.mark.parametrize("path", DRAWINGS, ids=lambda path: path.stem)
def test_a_drawing_tells_in_words_what_it_shows_and_takes_its_looks_from_classes(path):
    text = path.read_text(encoding="utf-8")
    drawing = ElementTree.fromstring(
        text.replace("<svg ", '<svg xmlns="http://www.w3.org/2000/svg" ', 1)
    )
    title = drawing.find(f"{SVG}title")
    assert title is not None and len(title.text.split()) >= 8
    assert drawing.get("role") == "img" and drawing.get("aria-labelledby") == title.get("id")
    assert not re.search(r"<(style|script|image|foreignObject)|\sstyle=|\son\w+=|href=", text)
