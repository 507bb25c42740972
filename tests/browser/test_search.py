"""The search by keyboard and while typing, and the map of the course under pointer and keyboard."""

import pytest
from playwright.sync_api import expect

from lessons.content import concepts
from tests.course import address_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.searches]


@pytest.fixture
def at(page, live_site):
    def go(path, width=1440, height=900):
        page.set_viewport_size({"width": width, "height": height})
        page.goto(f"{live_site}{path}")
        return page

    return go


@pytest.mark.full
def test_a_slash_leads_to_the_box_and_enter_to_what_is_found(at):
    page = at("/lessons/8.5/")
    page.keyboard.press("/")
    expect(page.locator("#bar-q")).to_be_focused()
    page.keyboard.type("majority/")
    expect(page.locator("#bar-q")).to_have_value("majority/")
    page.keyboard.press("Enter")
    page.wait_for_url("**/search/?q=majority%2F")
    expect(page.locator(".found a").first).to_be_visible()


@pytest.mark.full
def test_a_slash_in_a_lab_stays_there(at):
    page = at(address_of("8.5", "lab-raft-first"))
    page.wait_for_function("() => document.querySelector('lab-run').view")
    page.locator("lab-run button:visible").first.focus()
    page.keyboard.press("/")
    expect(page.locator("#bar-q")).not_to_be_focused()


@pytest.mark.full
def test_on_a_narrow_screen_a_slash_leads_to_the_page(at):
    page = at("/", width=360)
    expect(page.locator("#bar-q")).to_be_hidden()
    page.locator("h1").click()
    page.keyboard.press("/")
    page.wait_for_url("**/search/")
    expect(page.locator("#q")).to_be_focused()


def test_results_come_while_typing_and_are_walked_with_arrows(at):
    page = at("/search/")
    page.evaluate("() => { window.same = true; }")
    page.locator("#q").press_sequentially("quor")
    expect(page.locator("#found-said")).to_contain_text("result")
    expect(page.locator(".found mark").first).to_contain_text("quorum", ignore_case=True)
    assert page.url.endswith("/search/?q=quor")
    page.keyboard.press("ArrowDown")
    expect(page.locator(".found a").nth(0)).to_be_focused()
    page.keyboard.press("ArrowDown")
    expect(page.locator(".found a").nth(1)).to_be_focused()
    page.keyboard.press("ArrowUp")
    page.keyboard.press("ArrowUp")
    expect(page.locator("#q")).to_be_focused()
    assert page.evaluate("() => window.same"), "the page was loaded anew"


@pytest.mark.full
def test_a_refusal_is_shown_where_the_results_would_be(at):
    page = at("/search/")
    page.locator("#q").evaluate(
        "box => { box.removeAttribute('maxlength'); box.value = 'x'.repeat(300); }"
    )
    page.locator("#q").dispatch_event("input")
    expect(page.locator("#found-said")).to_contain_text("At most 200 characters")


@pytest.mark.full
@pytest.mark.parametrize("width", [1280, 360])
def test_the_map_leads_by_keyboard_from_a_lesson_to_the_prerequisites_of_a_concept(at, width):
    fits = "map => map.scrollWidth <= map.clientWidth && document.body.scrollWidth <= innerWidth"
    page = at("/concepts/map/?lesson=8.5", width=width)
    assert page.locator(".map").evaluate(fits)
    page.locator("#at-majority a").press("Enter")
    expect(page.locator(".map-needs [data-concept=replication-quorum]")).to_be_visible()
    expect(page.locator(".map-builds [data-concept=raft-election]")).to_be_visible()
    assert page.locator(".map").evaluate(fits)


@pytest.mark.full
def test_an_address_with_a_concept_as_its_fragment_arrives_at_that_concept(at):
    page = at("/concepts/map/#at-majority")
    expect(page.locator(".map-box.centre")).to_contain_text(concepts.by_slug()["majority"].name)


@pytest.mark.full
@pytest.mark.parametrize(
    ("answer", "words"),
    [
        (lambda route: route.fulfill(status=500), "Something went wrong on the server."),
        (lambda route: route.fulfill(status=503), "The site is busy."),
        (lambda route: route.abort(), "The site is not responding."),
    ],
    ids=["broken", "busy", "away"],
)
def test_where_a_part_of_a_page_does_not_come_one_is_told(at, answer, words):
    page = at("/search/")
    page.route("**/search/?q=*", answer)
    page.locator("#q").press_sequentially("quor")
    notice = page.get_by_role("alert")
    expect(notice).to_contain_text(words)
    page.unroute("**/search/?q=*")
    page.locator("#q").press_sequentially("um")
    expect(page.locator(".found mark").first).to_contain_text("quorum", ignore_case=True)
    expect(notice).to_have_count(0)
