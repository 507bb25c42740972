"""The calm board of a chapter: on a phone, by keyboard and by ear."""

import re

import pytest
from playwright.sync_api import expect

from labs.studio import library
from labs.studio.scenario_run import play
from labs.studio.shop import make_start
from tests.browser.axe import violations
from tests.browser.board_steps import button, item, keys

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
SIMULATED = {"timeout": 120_000}
LISTEN = """() => {
  document.addEventListener("play-ended", ({ detail }) => (window.outcome = detail));
}"""


def test_the_customers_bear_a_crash_and_keys_repair_it(new_context, live_site):
    page = new_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.add_init_script(f"({LISTEN})()")
    page.goto(f"{live_site}/studio/briefs/shop-0/")
    button(page, "See what happens").tap()
    stage = page.get_by_role("group", name="Scenario")
    expect(stage).to_contain_text("Shop is down.", **SIMULATED)
    expect(item(page, "shop").locator(".machine.down")).to_have_count(1)
    expect(page.locator(".board-note")).to_contain_text("The design failed.", **SIMULATED)
    expect(page.locator(".board [aria-live]").last).to_contain_text("got an error")
    expect(item(page, "people")).to_have_accessible_name(re.compile("% get an error"))
    assert item(page, "people").locator(".customer.failed").count() > 12

    brief = library.briefs()["shop-0"]
    trouble = next(one for one in brief.days if one.name == brief.chapter.trouble)
    judged = play(make_start(brief), brief, trouble, seed=1).result
    outcome = page.evaluate("outcome")
    assert f"Only {judged.availability_percent:g} %" in outcome["text"]
    assert outcome["failed"] > outcome["served"] > 0

    expect(button(page, "Add Cache")).to_have_count(0)
    item(page, "people").focus()
    keys(page, "a Enter")
    expect(item(page, "balancer")).to_be_focused()
    expect(page.locator(".board-note[data-result]")).to_have_count(0)
    keys(page, "ArrowRight Enter ArrowUp Escape")
    expect(item(page, "shop").locator(".machine")).to_have_count(2)
    expect(page.locator(".board-sheet .board-field label")).to_have_text(["Machines", "Size"])
    expect(page.locator(".board-budget")).to_contain_text(f"of ${brief.budget_dollars}")
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    assert violations(page, "a calm board") == []

    # the sheet can open under the finger, so a tap on the drawing must not end in a click
    page.evaluate("() => addEventListener('click', () => (window.clicked = true), true)")
    item(page, "database").tap()
    expect(page.get_by_role("group", name="Selection")).to_contain_text("Database")
    assert not page.evaluate("window.clicked")

    page.evaluate("() => void document.querySelector('studio-board').play('ordinary')")
    expect(stage).to_contain_text("Every customer is being served.", **SIMULATED)
    button(page, "Stop").tap()
    expect(button(page, "Undo")).to_be_visible()
    assert page.evaluate("outcome.stopped") and errors == []
