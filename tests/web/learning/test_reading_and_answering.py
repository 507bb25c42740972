"""A student's progress tells pages that were read from questions that were answered."""

import pytest

from lessons.content import layout
from lessons.content.reader_text import estimate_question_s, minutes_of
from lessons.content.text import parse
from lessons.publishing import revisions
from tests.quiz_source import TRIPS, write_inline
from tests.web.attempts.practice_steps import PAGE, Form
from tests.web.learning.small_course import END, write_lesson


@pytest.fixture
def hers(db, lesson_source, as_user, alice):
    revisions.take_file(lesson_source(extra=write_inline(TRIPS)))
    return as_user(alice)


@pytest.mark.quick
def test_reading_alone_does_not_finish_a_route(hers):
    hers.post("/lessons/9.1/read/")
    home = hers.get("/path/").text
    assert "1 of 1 page read" in home and "0 of 1 practice question answered" in home
    assert "route is done" not in home and "path-chip done" not in home
    assert "#q1-here" in home and "#q1-here" in hers.get(END).text
    assert 'id="q1-here"' in hers.get(PAGE).text
    Form(hers).press(value=1)
    home = hers.get("/path/").text
    assert "1 of 1 practice question answered" in home and "route is done" in home


def test_a_right_answer_is_confirmed_once(hers):
    form = Form(hers)
    assert "Read as 1" in form.press(value=1)
    page = form.press(value=2 * form.one_way)
    assert page.count("verdict-right") == 1
    assert "Correct answer" not in page and "Read as" not in page


def test_calculations_and_puzzles_take_longer_than_choices():
    assert minutes_of(parse(write_lesson("9.1", a=write_inline(TRIPS))))["a"] == 2
    assert estimate_question_s("puzzle") > 3 * estimate_question_s("single")


@pytest.mark.parametrize(("words", "number"), [("", 1), ("Compare figure 2.", 2)])
def test_a_page_counts_its_own_figures_unless_the_text_cites_them(words, number):
    figure = "\n:::{figure} majorities\nTwo groups.\n:::\n"
    pages = layout.lay_out_pages(write_lesson("9.1", a=figure, b=figure, c=words), frozenset())
    assert [part.figure for part in pages["b"] if part.kind == "figure"] == [number]
