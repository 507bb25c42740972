"""A visitor draws a dealt brief on an empty board, adapts it, and writes the decision down."""

from itertools import pairwise

import pytest
from playwright.sync_api import expect

from labs.studio.dealt import pools
from labs.studio.dealt.traits import Traits
from tests.browser.axe import violations
from tests.browser.board_steps import button, item, press, unfold

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
SIMULATED = {"timeout": 180_000}
FIRST = Traits("stale", "later", "optional", "overseas", "bots", "crash")


def fill(page, id, **values):
    """Sets fields of a component or wire, by the names of its settings."""
    choose(page, id)
    for name, value in values.items():
        field = (
            page.locator(f'[data-field="{name}"]').locator("input:not([type=range]), select").first
        )
        if value is True:
            field.check()
        elif isinstance(value, str):
            field.select_option(value)
        else:
            field.fill(str(value))
            field.press("Tab")


def choose(page, id):
    page.keyboard.press("Escape")
    item(page, id).focus()
    page.keyboard.press("Enter")


def connect(page, *ids):
    for source, target in pairwise(ids):
        item(page, source).click()
        page.locator("[data-command=connect]:visible").first.click()
        item(page, target).click()
        page.keyboard.press("Escape")


def test_a_visitor_draws_from_nothing_adapts_and_decides(page, live_site, monkeypatch):
    pool = [one for one in pools.list_practice() if one.traits[1:] == FIRST[1:]]
    first, changed = sorted(pool, key=lambda one: one.traits != FIRST)
    monkeypatch.setattr(
        pools, "deal_practice", lambda key, *_: pools.deal_for_practice(key, [first])
    )
    monkeypatch.setattr(
        pools, "deal_change", lambda key, _: pools.deal_for_practice(key, [changed])
    )
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.emulate_media(reduced_motion="reduce")
    page.goto(f"{live_site}/practice/briefs/")
    page.locator("#by-lesson").get_by_role("link", name="A brief of your own").click()
    with page.expect_event("load"):
        press(page, "Meet your client")
    unfold(page, "2. Scale")
    page.get_by_label("Cost (dollars a month)").fill("800")
    expect(page.get_by_text("Read as 800")).to_be_visible()
    assert violations(page, "a dealt brief") == []

    parts = ["CDN", "Rate limiter", "Service", "Database", "Cache", "Queue", "Workers"]
    for part in (*parts, "Outside provider", "Outside provider"):
        press(page, f"Add {part}")
        page.keyboard.press("Escape")
    connect(page, "people", "cdn", "gateway", "service", "database")
    connect(page, "service", "cache")
    connect(page, "service", "provider")
    connect(page, "service", "queue", "workers", "provider2")
    fill(page, "people", idempotency_key="per-operation")
    fill(page, "gateway", requests=2, burst=2)
    fill(page, "service", machines=2)
    fill(page, "cache", ttl_s=600)
    fill(page, "database", replicas=1, failover="majority", witness="london")
    fill(page, "service-provider", timeout_ms=300, fallback=True)
    press(page, "Test")
    expect(page.get_by_text("Missed: The machine with the records dies")).to_be_visible(**SIMULATED)
    expect(page.get_by_role("heading", name="The design misses")).to_be_visible(**SIMULATED)
    fill(page, "gateway-service", timeout_ms=1200, attempts=3)
    press(page, "Test")
    expect(page.get_by_role("heading", name="Your design meets")).to_be_focused(**SIMULATED)
    expect(page.locator("#said-cost_dollars")).to_contain_text("That is within")

    press(page, "Hear what has changed")
    expect(page.locator("#change")).to_be_in_viewport()
    item(page, "cache").click()
    page.locator("[data-command=remove]:visible").first.click()
    fill(page, "database", size="medium")
    press(page, "Test")
    expect(page.get_by_role("heading", name="4. Technology")).to_be_focused(**SIMULATED)
    page.get_by_label("What did you decide?").fill("More cores.")
    page.reload()
    expect(page.get_by_label("What did you decide?")).to_have_value("More cores.")
    press(page, "Save my decision")
    expect(page.get_by_role("heading", name="What you changed")).to_be_visible()
    assert violations(page, "a decision") == []
    press(page, "Another brief")
    expect(item(page, "people")).to_be_visible()
    expect(button(page, "Hear what has changed")).to_be_hidden()
    assert errors == []
