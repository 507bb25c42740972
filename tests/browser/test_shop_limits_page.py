"""A student finds the limits of their shop by keyboard, and watches it give way."""

import pytest
from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.board_steps import button, item

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
SIMULATED = {"timeout": 120_000}


def test_the_limits_are_found_plotted_and_watched(new_context, live_site):
    page = new_context(viewport={"width": 390, "height": 844}).new_page()
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.goto(f"{live_site}/studio/briefs/shop-0/")
    button(page, "See what happens").click()
    button(page, "Stop").click()
    button(page, "Add Load balancer").click()
    item(page, "shop").click()
    page.get_by_role("spinbutton", name="Machines").fill("2")
    button(page, "Test").click()
    expect(page.get_by_role("heading", name="Your shop survives")).to_be_focused(**SIMULATED)
    button(page, "Find the limits").press("Enter")
    expect(page.get_by_role("heading", name="It survives about")).to_be_visible(**SIMULATED)
    page.locator("figure").scroll_into_view_if_needed()
    rows = page.locator(".limits-table tbody tr")
    expect(page.locator(".scatterlayer .point")).to_have_count(rows.count())
    assert violations(page, "the limits") == []
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    button(page, "Watch it give way").press("Enter")
    expect(page.get_by_text("“6 times the peak” failed").first).to_be_visible(**SIMULATED)
    assert errors == []
