"""The desk on a laptop's screen."""

import pytest
from playwright.sync_api import expect

from labs.catalog.studio.design import plain
from labs.studio.shop import list_chapters, read_solution
from tests.browser.board_steps import button, item

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SIMULATED = {"timeout": 120_000}
DRAW = "design => document.querySelector('studio-board').editor.commit(design, '')"

OUT_OF_SIGHT = """(selector) => [...document.querySelectorAll(selector)].filter((one) => {
  const { left, right, top, bottom } = one.getBoundingClientRect();
  const x = (left + right) / 2;
  return ![top + 4, bottom - 4].every((y) => one.contains(document.elementFromPoint(x, y)));
}).map((one) => one.textContent)"""


def test_a_try_on_the_capstone_needs_no_scrolling(page, live_site, monkeypatch):
    monkeypatch.setattr("academy.studio.judgements.ask", lambda workspace: None)
    slug = list_chapters()[-1].slug
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto(f"{live_site}/studio/briefs/{slug}/")
    button(page, "See what happens").click()
    button(page, "Stop").click()
    page.evaluate(DRAW, plain(read_solution(slug).design))
    expect(page.locator(".board-problems li")).to_have_count(0)
    always = ".board-box, .board-budget, #ask-judge"
    assert page.evaluate(OUT_OF_SIGHT, f"{always}, #task, [data-row]") == []
    assert item(page, "shop").locator(".box-body").bounding_box()["width"] > 100
    item(page, "database").click()
    expect(page.locator("#task")).to_be_hidden()
    assert page.evaluate(OUT_OF_SIGHT, f"{always}, .board-field") == []
    assert page.evaluate("document.documentElement.scrollHeight") == 768


def test_a_failed_test_plays_the_missed_scenario_and_unfolds_its_row(page, live_site):
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto(f"{live_site}/studio/briefs/shop-2/")
    button(page, "See what happens").click()
    button(page, "Stop").click()
    expect(page.get_by_role("heading", name="misses an objective")).to_be_visible(**SIMULATED)
    expect(page.locator(".design-miss [open]")).to_have_count(1)
    hasty = plain(read_solution("shop-2").design)
    for wire in hasty["wires"]:
        if wire["settings"].get("fallback"):
            wire["settings"]["timeout_ms"] = 20  # survives slow reviews, but never shows any
    page.evaluate(DRAW, hasty)
    button(page, "Test").click()
    failed = "An ordinary day. The design failed."
    expect(page.locator(".board-note")).to_contain_text(failed, **SIMULATED)
    expect(page.get_by_text("does not count as served")).to_be_visible()
