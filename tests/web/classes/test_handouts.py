"""A handout has what its class may see now, and only the class's staff get it."""

import re
from datetime import timedelta
from html import unescape

import pytest
from django.utils import timezone

from academy.classes.templatetags.class_address import draw_qr_code
from academy.planning.models import Item, Plan, Week
from lessons.item_bank import dealing
from lessons.item_bank.purposes import Purpose
from lessons.models import Audience, Lesson, Question
from lessons.publishing import revisions
from tests.quiz_source import ESSAY, TRIPS, VOTES, WORD, quiz_of, write_inline
from tests.web.classes.lesson_figures import GUIDED_FIGURE
from tests.web.learning.small_course import write_lesson


@pytest.fixture
def school(taught, alice):
    hidden = write_inline(WORD, name="spare").replace("inline", "none")
    source = write_lesson(
        "9.1", a=GUIDED_FIGURE, b=quiz_of(VOTES, ESSAY), c=write_inline(TRIPS) + hidden
    )
    revisions.take_file(source)
    return taught(alice)


@pytest.fixture
def hand_out(school, as_user, instructor):
    client = as_user(instructor)
    return lambda query="": client.get(f"/lessons/9.1/handout/?class={school.pk}{query}").text


def plan_pages(school, *weeks):
    """The first week is now."""
    plan = Plan.objects.create(school_class=school, first_day=timezone.now().date() - timedelta(2))
    for number, names in enumerate(weeks):
        week = Week.objects.create(plan=plan, position=number)
        for position, name in enumerate(names):
            Item.objects.create(plan=plan, week=week, kind="page", name=name, position=position)


def list_pages(html):
    return "".join(re.findall(r"<h2>Page (\w)</h2>", html))


def test_a_figure_has_its_still_its_caption_and_a_qr_code(hand_out, client, settings):
    settings.SITE_URL = "https://learn.example.org"
    html = hand_out("&page=a")
    assert html.count("Five timers.") == 1
    assert "Topple" not in html
    assert "How many votes" not in html
    assert draw_qr_code("https://learn.example.org/lessons/9.1/page/a/#lab-race") in html
    url = unescape(re.search('data-beginning-url="([^"]+)"', html)[1])
    events = [event for chunk in client.get(url).json() for event in chunk["events"]]
    assert [event[3] for event in events if event[0] == "fault"][-1] == "crash"
    unordered = {"still": "timer-race", "parameters": '{"latency_ms": 33}'}
    assert client.get("/labs/raft/beginning/", unordered).status_code == 404


def test_questions_are_practice_variants_and_their_answers_are_optional(hand_out, monkeypatch):
    deal, purposes = dealing.deal, set()
    monkeypatch.setattr(dealing, "deal", lambda *given: purposes.add(given[2]) or deal(*given))
    html = hand_out()
    assert purposes == {Purpose.PRACTICE}
    assert re.findall(r">Question (\d)<", html) == ["1", "2", "3"]
    assert "<textarea" in html
    assert "answer-key" not in html
    assert "<h2>Answers" not in html
    calls, delay = map(int, re.search(r"do (\d)\scalls take if one way takes (\d+)", html).groups())
    answers = hand_out("&answers=1").partition("<h2>Answers")[2]
    assert str(2 * calls * delay) in answers.replace(",", "")


def test_a_private_question_is_left_out_although_the_instructor_may_see_it(hand_out):
    assert "How many votes" in hand_out()
    Question.objects.update(is_private=True)
    html = hand_out("&page=b&answers=1")
    assert "How many votes" not in html
    assert "Three" not in html


def test_a_lesson_has_the_added_pages_but_not_the_skipped_ones(hand_out, school):
    assert list_pages(hand_out()) == "abcd"
    revisions.take_file(write_lesson("9.9").replace("Page a", "Page x"))
    Lesson.objects.filter(number="9.9").update(audience=Audience.DATED, added_after={"a": "9.1/a"})
    plan_pages(school, ["9.1/a", "9.9/a", "9.1/c"])
    assert list_pages(hand_out()) == "axc"


def test_the_instructor_chooses_between_the_planned_pages_and_all(hand_out, school):
    assert "Pages to print" not in hand_out()
    revisions.take_file(write_lesson("9.9").replace("Page a", "Page x"))
    Lesson.objects.filter(number="9.9").update(audience=Audience.DATED, added_after={"a": "9.1/c"})
    plan_pages(school, ["9.1/a", "9.1/c", "9.9/a"])
    html = hand_out()
    assert "leaves out 2 pages that the plan omits" in " ".join(html.split())
    assert "<li>Page b</li><li>Page d</li>" in html
    assert "pages=all" in html
    assert list_pages(hand_out("&pages=all")) == "abcxd"


def test_a_figure_has_the_number_that_it_has_on_its_page(hand_out):
    diagram = '\n```mermaid "Votes"\nflowchart LR\n  a --> b\n```\n'
    revisions.take_file(write_lesson("9.1", a=GUIDED_FIGURE, b=diagram * 2))
    assert re.findall(r"<b>Figure (\d)", hand_out()) == ["1", "1", "2"]


def test_a_page_that_opens_later_is_not_handed_out(hand_out, school):
    Lesson.objects.update(audience=Audience.DATED)
    assert "nothing to hand out" in hand_out()
    plan_pages(school, ["9.1/a"], ["9.1/b"])
    assert list_pages(hand_out()) == "a"
    assert list_pages(hand_out("&pages=all")) == "a"
    assert "3 more pages are not open" in hand_out()
    assert "nothing to hand out" in hand_out("&page=b")


def test_only_staff_get_a_handout(school, client, as_user, alice, person):
    url, colleague = "/lessons/9.1/handout/", as_user(person("carl", is_staff=True))
    for asker, statuses in (
        (client, [302, 302]),
        (as_user(alice), [403, 403]),
        (colleague, [404, 200]),
    ):
        assert [asker.get(url, {"class": pk}).status_code for pk in (school.pk, "")] == statuses
    for query in "class=x", "page=gone":
        assert colleague.get(f"{url}?{query}").status_code == 404
