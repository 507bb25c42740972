"""A visitor with a phone takes the pager for the shop on two nights, and closes each."""

import pytest
from playwright.sync_api import expect

from academy.oncall.forms import format_value
from academy.oncall.models import Night
from tests.browser.axe import violations
from tests.browser.board_steps import button, item

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
SIMULATED = {"timeout": 300_000}


def check(page, name):
    assert violations(page, name) == []
    assert page.evaluate("document.documentElement.scrollWidth") <= 390


def take_pager(page):
    button(page, "Take the pager").press("Enter")
    expect(page.get_by_role("heading", name="Searching for a fault")).to_be_focused()
    expect(page.locator(":focus")).to_contain_text("Failing for", **SIMULATED)
    return Night.objects.last()


def test_two_nights_are_worked_and_closed(new_context, live_site):
    page = new_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.goto(f"{live_site}/studio/shop/")
    page.get_by_role("link", name="take the pager for your own shop").tap()
    expect(page.get_by_role("heading", name="A night at your own shop")).to_be_visible()
    check(page, "nights")
    night = take_pager(page)
    check(page, "console")
    for turn, setting in enumerate(night.shift.plan.mitigation, 1):
        owner = setting.of.partition("-to-")[0]
        page.get_by_role("link", name=f"{owner} ").filter(has_text=owner).first.press("Enter")
        page.get_by_role("link", name="Configuration").press("Enter")
        field = page.locator(f'[name="{setting.of}.{setting.name}"]')
        page.locator("details", has=field).locator("summary").press("Enter")
        fill = field.select_option if isinstance(setting.value, str | bool) else field.fill
        fill(format_value(setting.value))
        page.get_by_role("button", name="Apply").press("Enter")
        expect(page.get_by_text(f"in force: {turn} of")).to_be_visible()
        expect(button(page, "Wait 3 min")).to_be_enabled(**SIMULATED)
    button(page, "Wait 3 min").press("Enter")
    expect(page.get_by_text("Waited.")).to_be_visible(**SIMULATED)
    check(page, "acted")
    page.get_by_role("button", name="end the shift").press("Enter")
    expect(page.get_by_text("You survived the night")).to_be_visible(**SIMULATED)
    check(page, "debrief")

    page.get_by_role("link", name="Repair it or accept the risk").tap()
    item(page, "shop").tap()
    page.get_by_role("spinbutton", name="Machines").fill("1")
    button(page, "Test").tap()
    expect(page.get_by_role("heading", name="The design misses")).to_be_visible(**SIMULATED)
    check(page, "missed")
    draw = "design => document.querySelector('studio-board').editor.commit(design, '')"
    page.evaluate(draw, night.finding["repair"])
    button(page, "Test").tap()
    expect(page.get_by_role("heading", name="You would sleep")).to_be_focused(**SIMULATED)
    check(page, "repaired")
    page.locator("#passed").get_by_role("link", name="Your nights").tap()

    assert take_pager(page).found.kind != night.found.kind
    button(page, "Give up and end the shift").tap()
    expect(page.get_by_text("The outage outlasted your shift")).to_be_visible(**SIMULATED)
    page.get_by_role("link", name="Repair it or accept the risk").tap()
    page.get_by_text("Accept the risk instead").tap()
    page.get_by_label("Why can you live with it?").fill("It happens once a year.")
    button(page, "Accept the risk").tap()
    expect(page.get_by_text("You accepted the risk.")).to_be_visible()
    check(page, "history")
    assert errors == []
