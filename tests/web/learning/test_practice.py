"""Practice, the three places of the bar, and what the home page offers."""

import pytest
from bs4 import BeautifulSoup

from academy.exercises.models import Achievement
from academy.learning.paths import Path
from academy.oncall.models import Night, Shift
from academy.studio.models import Design
from labs.catalog.studio.design import plain
from labs.studio import library
from lessons.models import Audience, Lesson
from lessons.progress import tracking
from tests.course import put_course
from tests.studio_cases import pass_brief

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def course():
    put_course(searchable=False)


def select(client, address, selector):
    return BeautifulSoup(client.get(address).text, "html.parser").select(selector)


def list_ready(client, address="/practice/"):
    return [link["href"] for link in select(client, address, "#ready .gallery-card > a")]


def read_pages(user, number, count=None):
    pages = [step.page for step in Path(user).list_pages(number)][:count]
    sections = {id for page in pages for id in page.sections}
    tracking.record_reading(user, Lesson.objects.get(number=number), sections)


def test_practice_begins_with_what_the_student_has_read_for(course, client, as_user, alice, bob):
    first = ["/labs/tickets/", "/exercises/echo/", "/on-call/incidents/five-minutes/"]
    assert list_ready(client) == first
    hers = as_user(alice)
    read_pages(alice, "8.0")
    read_pages(alice, "8.5", 1)
    assert list_ready(hers) == first
    Achievement.objects.create(user=alice, slug="echo", kind=Achievement.Kind.HOLDS)
    read_pages(alice, "8.1")
    Design.objects.create(user=alice, slug="bank", name="Begun")
    assert list_ready(hers) == [
        "/studio/briefs/bank/",
        "/labs/request-path/",
        "/on-call/incidents/five-minutes/",
        "/labs/protocols/",
    ]
    assert list_ready(as_user(bob)) == first


def test_an_exercise_waits_for_its_concepts_and_for_the_step_before(course, as_user, alice):
    hers, address = as_user(alice), "/practice/exercises/"
    read_pages(alice, "8.0")
    read_pages(alice, "8.3")
    assert "/exercises/counter/" not in list_ready(hers, address)  # Essentials has no CRDTs
    lesson = Lesson.objects.get(number="8.5")
    pages = Path(alice).shapes["8.5"].pages
    tracking.record_reading(alice, lesson, {id for page in pages for id in page.sections})

    def list_raft():
        return [url for url in list_ready(hers, address) if "raft" in url]

    assert "raft" not in list_ready(hers, address)[0]  # because it is hard
    assert list_raft() == ["/exercises/raft-election/"]
    Achievement.objects.create(user=alice, slug="raft-election", kind=Achievement.Kind.HOLDS)
    assert list_raft() == ["/exercises/raft-replication/"]


def test_a_lesson_that_the_reader_may_not_open_has_only_its_number(course, client):
    Lesson.objects.filter(number="8.5").update(audience=Audience.DATED)
    headings = {h["id"]: h for h in select(client, "/practice/", "#by-lesson h2")}
    assert headings["lesson-8.5"].text.strip() == "Lesson 8.5" and not headings["lesson-8.5"].a
    assert Lesson.objects.get(number="8.4").title in headings["lesson-8.4"].a.text


def test_the_addresses_of_the_former_galleries_lead_to_their_tabs(client):
    tabs = {"labs": "Labs", "exercises": "Exercises", "studio": "Briefs", "on-call": "Incidents"}
    for former, title in tabs.items():
        [tab] = select(client, client.get(f"/{former}/").url, ".practice-tabs [aria-current]")
        assert tab.text == title
    assert client.get("/practice/nothing/").status_code == 404


def test_the_bar_has_three_places_and_marks_the_open_one(client, as_user, instructor):
    links = select(client, "/concepts/", ".bar-places a")
    assert [link.text for link in links] == ["Course", "Your shop", "Practice"]
    for link in links:
        assert [one.text for one in select(client, link["href"], ".bar [aria-current]")] == [
            link.text
        ]
    assert not select(client, "/concepts/", ".bar-teaching")
    staff = select(as_user(instructor), "/concepts/", ".bar-teaching a")
    assert [link.text for link in staff] == ["Classes", "Lessons", "Question bank"]


def test_log_in_returns_to_the_page(course, client, alice):
    page = "/lessons/8.1/page/cdn/?from=here"
    [login] = {link["href"] for link in select(client, page, ".bar a[href*=login]")}
    assert {link["href"] for link in select(client, login, ".bar a[href*=login]")} == {login}
    alice.set_password("seven-green-kettles")
    alice.save()
    assert client.post(login, {"login": "alice", "password": "seven-green-kettles"}).url == page


def test_the_home_page_offers_the_pager_once_it_is_open(course, as_user, alice, bob):
    def list_offers(user):
        return [link.text for link in select(as_user(user), "/", ".path-pager a")]

    verdict = {"mark_percent": 100, "cost_dollars": 900}
    for user, slug in ((alice, "shop-6"), (bob, "shop-5")):
        pass_brief(user, slug, drawing=plain(library.reference(slug)), verdict=verdict)
    assert (list_offers(alice), list_offers(bob)) == (["Take the pager"], [])
    shift = Shift.objects.create(user=alice, slug="your-shop", night={})
    Night.objects.create(user=alice, slug="shop-6", origin={}, drawing={}, request={}, shift=shift)
    assert list_offers(alice) == ["Continue your night"]


def test_a_little_reading_shows_beside_the_hours_that_are_left(course, as_user, alice):
    read_pages(alice, "8.0", 3)
    minutes = sum(step.minutes for step in Path(alice).list_pages("8.0")[:3])
    [card] = select(as_user(alice), "/", ".path-next")
    assert f"About {minutes} min done, and" in card.text and "left of" not in card.text
