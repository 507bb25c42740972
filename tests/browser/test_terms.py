"""Terms show their definition where they stand: by pointer, keyboard and touch, on any screen."""

import pytest
from playwright.sync_api import expect

from tests.course import address_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
TERM = ".prose a.concept"
BESIDE = """term => {
  const box = document.querySelector(".term-box")?.getBoundingClientRect();
  const { top, bottom } = term.getBoundingClientRect();
  const near = gap => gap >= 0 && gap < 12;
  return box && (near(box.top - bottom) || near(top - box.bottom));
}"""


@pytest.fixture
def at(page, live_site):
    def go(width=1440, height=900):
        page.set_viewport_size({"width": width, "height": height})
        page.goto(live_site + address_of("8.5"))
        page.wait_for_selector(f"{TERM}[aria-describedby]")
        return page

    return go


@pytest.mark.full
def test_a_resting_pointer_shows_it_and_a_leaving_one_takes_it_away(at):
    page = at()
    box = page.locator(".term-box")
    page.locator(TERM).first.hover()
    expect(box).to_be_visible()
    box.locator("div").hover()
    page.wait_for_timeout(500)
    expect(box).to_be_visible()
    page.locator("h1").hover()
    expect(box).to_be_hidden()


def test_the_keyboard_shows_it_and_escape_closes_it(at):
    page = at()
    term = page.locator(TERM).first
    term.focus()
    page.keyboard.press("Shift+Tab")
    page.keyboard.press("Tab")
    expect(term).to_be_focused()
    expect(page.locator(".term-box")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator(".term-box")).to_be_hidden()
    expect(term).to_be_focused()
    described = term.evaluate(
        "link => document.getElementById(link.getAttribute('aria-describedby')).textContent"
    )
    assert len(described) > 40
    page.keyboard.press("Enter")
    page.wait_for_url("**/concepts/*/")


@pytest.mark.full
def test_every_definition_fits_a_narrow_screen_beside_its_term(at):
    page = at(width=360, height=640)
    for term in page.locator(TERM).all():
        term.hover()
        page.wait_for_function(BESIDE, arg=term.element_handle())
        place = page.locator(".term-box").bounding_box()
        assert place["x"] >= 0
        assert place["x"] + place["width"] <= 360
        assert place["y"] >= 0
        assert place["y"] + place["height"] <= 640


@pytest.mark.full
def test_a_first_tap_shows_it_and_the_box_leads_on(browser, live_site):
    context = browser.new_context(
        has_touch=True, is_mobile=True, viewport={"width": 390, "height": 800}
    )
    page = context.new_page()
    page.goto(live_site + address_of("8.5"))
    page.wait_for_selector(f"{TERM}[aria-describedby]")
    box = page.locator(".term-box")
    page.locator(TERM).first.tap()
    expect(box).to_be_visible()
    assert page.url.endswith(address_of("8.5"))
    page.locator("h1").tap()
    expect(box).to_be_hidden()
    page.locator(TERM).first.tap()
    box.locator("> a").tap()
    page.wait_for_url("**/concepts/*/")
    context.close()
