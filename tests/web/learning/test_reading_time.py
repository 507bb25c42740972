"""How long the parts of a lesson take, and going on where a reader stopped."""

import json
import re

import pytest

from lessons.content.reader_text import minutes_of
from lessons.content.text import parse
from lessons.models import Lesson
from lessons.publishing import importing, revisions
from tests.web.learning.small_course import follow_continue, next_on

pytestmark = pytest.mark.django_db
HEAD = '---\nid: "9.1"\ntitle: Clocks\n---\n# Clocks\n\n'
LAB = ":::{lab} raft\n:name: first\n:::\n"
GUIDE = ":::{guide} first\n1. One. {see: crash}\n2. Two. {see: crash}\n:::\n"


def words(n):
    return "word " * n + "\n\n"


def stopped_at(client, number="9.1"):
    page = client.get(f"/lessons/{number}/").content.decode()
    found = re.search(r'<p class="stop ui" data-stop>You stopped at <a href="#([^"]+)">', page)
    return found and found[1]


def leave(client, section, read=()):
    body = {
        "lessons": {"9.1": {"sections": [*read]}},
        "at": {"lesson": "9.1", "section": section},
    }
    client.post("/progress/read/", json.dumps(body), content_type="application/json")


def test_words_labs_and_steps_take_time():
    source = f"{HEAD}## One\n\n{words(900)}## Two\n\nShort.\n\n## Three\n\n{LAB}\n{GUIDE}"
    assert minutes_of(parse(source)) == {"one": 5, "two": 1, "three": 3}


def test_a_lesson_takes_as_long_as_its_sections(client):
    source = f"{HEAD}## One\n\n{words(900)}## Two\n\n{words(360)}"
    lesson, _ = revisions.take_file(source)
    assert lesson.minutes == 7
    page = client.get("/lessons/9.1/").content.decode()
    assert "about 7 minutes" in page
    assert '<p class="section-time ui">5 minutes</p>' in page
    assert re.findall(r'class="outline-minutes">(\d+) min<', page) == ["5", "2"]


def test_a_lesson_is_read_without_its_optional_sections(as_user, alice):
    head = HEAD.replace("title: Clocks", "title: Clocks\noptional: three")
    revisions.take_file(f"{head}## One\n\n## Two\n\n## Three\n\n## Four\n\n## Five\n")
    client = as_user(alice)
    leave(client, "two", read=["one", "two", "five"])
    assert "1 of 1 page read" in client.get("/progress/").text


def test_an_import_calculates_the_minutes_of_older_lessons(lesson):
    Lesson.objects.update(minutes=99)
    importing.store_shapes()
    assert Lesson.objects.get().minutes == 2


def test_whoever_comes_back_is_offered_to_go_on(as_user, alice, lesson):
    desk, phone = as_user(alice), as_user(alice)
    assert stopped_at(desk) is None
    leave(desk, "first")
    assert stopped_at(phone) is None  # the first section is where everybody begins
    leave(desk, "second-idea", read=["first"])
    assert stopped_at(phone) == "second-idea"
    assert "About 1 minute of this lesson is left" in phone.get("/lessons/9.1/").content.decode()
    assert next_on(phone, "/progress/") == "/lessons/9.1/#second-idea"
    leave(desk, "second-idea", read=["first", "second-idea"])
    assert stopped_at(phone) is None


def test_a_renamed_section_is_offered_until_it_is_gone(as_user, alice, lesson, lesson_source):
    client = as_user(alice)
    leave(client, "second-idea")
    revisions.take_file(lesson_source().replace("Second idea", "Another idea"))
    assert stopped_at(client) == "another-idea"
    revisions.take_file(lesson_source().partition("## Second idea")[0])
    assert stopped_at(client) is None


@pytest.mark.parametrize(
    ("cookie", "url"),
    [
        ("9.1/second-idea", "/lessons/9.1/#second-idea"),
        ("9.2/second-idea", "/lessons/9.1/"),  # there is no such lesson
        ('9.1/"><script>', None),
    ],
)
def test_a_visitor_goes_on_at_the_section(client, lesson, cookie, url):
    client.get("/lessons/9.1/")
    client.cookies["section"] = cookie
    assert follow_continue(client) == url
