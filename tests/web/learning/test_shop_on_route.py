"""The chapters of the shop on the course's routes, and the pages that tell its story."""

import re
from dataclasses import replace
from datetime import date

import pytest
from bs4 import BeautifulSoup

from academy.learning.paths import Path
from academy.learning.taught import list_untaught
from academy.planning import editing
from academy.planning.terms import load_term
from labs.studio import library
from labs.studio.shop import list_chapters
from lessons.content.pages import divide
from lessons.models import Lesson
from lessons.progress import tracking
from lessons.routes.checks import outline_texts
from lessons.routes.files import list_routes
from lessons.routes.steps import list_steps
from tests.course import put_course
from tests.studio_cases import pass_brief
from tests.web.course.course_text import LESSONS
from tests.web.learning.small_course import END, make_route, next_on

pytestmark = pytest.mark.slow

CHAPTERS = [brief.slug for brief in list_chapters()]
# By lesson, the words that a reader of Essentials must have met before its chapter.
WORDS = {
    "8.0": ("load balancer", "health check"),
    "8.1": ("cache", "TTL"),
    "8.2": ("timeout", "fallback"),
    "8.3": ("synchronous",),
    "8.4": ("queue", "idempotency key", "outbox"),
    "8.5": ("majority", "witness"),
    "8.6": ("backoff", "only one layer", "retry budget"),
    "8.7": ("fleet", "autoscaler", "zone"),
    "8.8": ("rate limiting", "token bucket", "burst"),
    "8.9": ("CDN",),
    "8.10": ("standby region", "witness"),
}
# The pages of Essentials that edition 0.7.1 did not have.
NEW_PAGES = [
    "8.0/what",
    "8.1/cdn",
    "8.3/two-phase-commit",
    "8.3/dynamo",
    "8.4/keys",
    "8.5/complete-log",
    "8.5/github",
    "8.6/retries",
    "8.7/production",
    "8.8/rate-limiting",
    "8.9/stampede",
    "8.10/envelope",
    "8.10/design",
    "8.10/messenger-order",
    "8.10/technology",
    "8.10/qualities",
    "8.10/whatsapp",
]


@pytest.fixture
def course(db):
    put_course(searchable=False)


def select(client, address, selector):
    page = BeautifulSoup(client.get(address).text, "html.parser")
    return [" ".join(element.text.split()) for element in page.select(selector)]


def read_pages(user, steps):
    for lesson in Lesson.objects.all():
        pages = [step.page for step in steps if step.page and step.lesson == lesson.number]
        tracking.record_reading(user, lesson, {id for page in pages for id in page.sections})


@pytest.mark.parametrize("route", ["essentials", "whole-module"])
def test_the_shop_follows_the_first_page_and_each_later_lesson_ends_with_its_chapter(route):
    outlines = outline_texts({file.number: file.text for file in LESSONS})
    steps = list_steps(list_routes()[route], outlines)
    opening, first, *_ = (step.name for step in steps if step.kind != "quiz")
    assert opening == "8.0/stops"
    steps = [step for step in steps if step.name not in ("your-shop", "client")]
    _, *last = {step.lesson: step.name for step in steps}.values()
    assert [first, *last] == CHAPTERS


def test_essentials_names_the_remedy_of_a_chapter_in_its_lesson():
    names = {line.name for line in list_routes()["essentials"].lines}
    for file in LESSONS:
        ids = [page.id for page in divide(file.text)]
        parts = re.split(rf"\{{#(?:{'|'.join(ids)})\}}", file.source)[1:]
        pages = (
            part for id, part in zip(ids, parts, strict=True) if f"{file.number}/{id}" in names
        )
        prose = re.sub(r"(?s)::::\{quiz\}.*?\n::::\n", "", "".join(pages))
        assert [word for word in WORDS[file.number] if word not in prose] == [], file.number


def test_whoever_finished_either_route_before_the_shop_stays_finished(course, alice, bob, as_user):
    essentials, whole = list_routes()["essentials"], list_routes()["whole-module"]
    outlines = Path(alice).course
    former = replace(essentials, lines=essentials.former_editions[2].pages)
    read_pages(alice, list_steps(former, outlines))
    assert next_on(as_user(alice), "/") == END
    new = {step.name for step in Path(alice).list_new_steps(essentials)}
    assert new == {*CHAPTERS, *NEW_PAGES, "your-shop", "client"}
    assert Path(alice).list_new_steps(whole) == []
    read_pages(alice, list_steps(whole, outlines))
    assert {step.name for step in Path(alice).list_new_steps(whole)} == {*CHAPTERS, "client"}

    pass_brief(bob, "shop-0")  # he follows the present routes, so he keeps the capstone
    read_pages(bob, list_steps(whole, outlines))
    for route in (essentials, whole):
        assert "shop-10" in [step.name for step in Path(bob).list_steps_of(route)]


def test_whoever_finished_the_longer_essentials_stays_finished(course, alice):
    essentials = list_routes()["essentials"]
    former = replace(essentials, lines=essentials.former_editions[3].pages)
    read_pages(alice, list_steps(former, Path(alice).course))
    path = Path(alice)
    pages = [step for step in path.list_steps_of(essentials) if step.kind == "page"]
    assert pages and all(map(path.is_done, pages))
    new = {step.name for step in path.list_new_steps(essentials) if step.kind == "page"}
    assert new == {"8.3/order", "8.3/two-phase-commit"}


def test_only_a_student_of_the_present_essentials_must_pass_a_brief_of_their_own(
    course, alice, bob
):
    essentials, outlines = list_routes()["essentials"], Path(alice).course
    former = replace(essentials, lines=essentials.former_editions[3].pages)
    for user, route in ((alice, former), (bob, essentials)):
        pass_brief(user, "shop-0")
        read_pages(user, list_steps(route, outlines))
    last = [Path(user).list_steps_of(essentials)[-1].name for user in (alice, bob)]
    assert last == ["shop-10", "client"]


def test_only_a_new_plan_has_the_chapters(course, alice, taught, as_user):
    school, essentials = taught(alice), list_routes()["essentials"]
    former = replace(essentials, lines=essentials.former_editions[2].pages)
    editing.start(school, former, date.today(), 11)
    assert [step for step in load_term(school).steps if step.chapter] == []
    assert select(as_user(alice), "/lessons/8.1/page/stale/", ".shop-moment") == []
    editing.start(school, essentials, date.today(), 11)
    assert [step.name for step in load_term(school).steps if step.chapter] == CHAPTERS
    assert select(as_user(alice), "/lessons/8.1/page/stale/", ".shop-moment h2") == ["Your shop"]


def test_a_stored_plan_keeps_the_first_chapter_where_it_was(course, alice, taught):
    names = ("page 8.0/stops", "page 8.0/what", "brief shop-0")
    editing.start(taught(alice), make_route("essentials", *names), date.today(), 1)
    assert [step.name for step in Path(alice).steps] == [name.split()[1] for name in names]


def test_the_pages_say_what_the_shop_survives_and_what_comes_next(course, client, alice, as_user):
    first, second, third, *_ = (brief.chapter for brief in list_chapters())
    hers, last_page = as_user(alice), "/lessons/8.1/page/stale/"
    assert len(select(client, "/", ".home-shop li")) == len(CHAPTERS)
    assert select(hers, "/lessons/8.1/page/whole/", ".shop-moment") == []
    pass_brief(alice, "shop-0")
    survives, teaser, link = select(hers, last_page, ".shop-moment p")
    assert (survives, teaser) == (f"It survives {first.survives}.", second.teaser)
    assert link.startswith("You repair it in chapter 2, ")
    assert select(client, last_page, ".shop-moment p") == [teaser, link]
    pass_brief(alice, "shop-1")
    survives, teaser, _ = select(hers, last_page, ".shop-moment p")
    assert (survives, teaser) == (f"It now survives {second.survives}.", third.teaser)
    [standing] = select(hers, "/progress/", ".shop-standing:has(studio-board)")
    assert f"It survives {second.survives}" in standing and third.teaser in standing
    assert "the capstone" in select(hers, "/lessons/8.10/page/whatsapp/", "a[rel=next]")[0]

    folded = {
        slug: list_untaught(Path(alice), library.briefs()[slug])["parts"]
        for slug in ("shop", "shop-3", "bank")
    }
    assert "functions" in folded.pop("shop") and not any(folded.values())
