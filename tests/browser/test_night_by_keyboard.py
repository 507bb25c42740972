"""The first night is solved with the keyboard, from nothing but the accessibility tree."""

import re

import pytest
from playwright.sync_api import expect

from academy.oncall import shifts
from tests.browser.axe import in_the_dark, violations

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SIMULATED_MS = 180_000
JUDGED_MS = 600_000  # the judge simulates ten nights


def test_the_first_night_needs_neither_eyes_nor_a_mouse(live_site, new_context, monkeypatch):
    monkeypatch.setattr(shifts, "draw_seed", lambda: 1)
    page = new_context().new_page()
    page.set_viewport_size({"width": 320, "height": 800})
    focus = page.locator(":focus")

    def follow(role, name):
        with page.expect_navigation():
            page.get_by_role(role, name=re.compile(f"^{name}")).first.press("Enter")

    def act(name, announcement):
        follow("button", name)
        expect(focus).to_contain_text(re.compile(announcement), timeout=SIMULATED_MS)

    def hear(pattern):
        return re.search(pattern, page.get_by_role("main").aria_snapshot())[1]

    page.goto(f"{live_site}/on-call/incidents/first-night/")
    follow("button", "Take the pager")
    expect(page.get_by_text("Failing for")).to_be_visible(timeout=SIMULATED_MS)
    began = hear(r'img "Errors: 0 % from 02:45, then .* from (\d\d:\d\d)')
    follow("link", r"gateway up\. Gets \d+ requests per second from users\. Calls checkout, ")
    expect(focus).to_have_accessible_name("Metrics of gateway")
    service = hear(r'row "(\w+) \d+ [1-9]\d* 0 \d+ ms"')
    follow("link", service)
    assert hear(r'row "(\S+) up \d+ 100 %') == f"{service}.1"
    restart = page.get_by_role("button", name=f"Restart {service}, ")
    expect(restart.locator("[translate=no]")).to_have_text(service)
    assert violations(page, "console") + in_the_dark(page, "console") == []
    assert page.evaluate("document.documentElement.scrollWidth") <= 320
    letter = hear(rf"{began}, (\w) A new version of {service}")
    act(f"Roll back {letter}", "^0 % of requests fail")
    act("Undo", r"\d\d %")
    act(f"Roll back {letter}", "^0 % of requests fail")
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(focus).to_have_accessible_name("Actions")
    page.set_viewport_size({"width": 1440, "height": 700})
    page.evaluate("scrollTo({top: 0, behavior: 'instant'})")
    expect(page.get_by_role("button", name="Wait")).to_be_in_viewport()
    chart, actions = (page.locator(one).bounding_box() for one in (".oc-map", ".oc-actions"))
    assert actions["x"] >= chart["x"] + chart["width"]

    follow("link", "Write the post-mortem")
    for answer in (f"A new version of {service}", "kept calling a machine", "on another machine"):
        page.get_by_role("radio", name=answer).press("Space")
    follow("link", "go back to the evidence")
    follow("link", "Write the post-mortem")
    expect(page.get_by_role("radio", checked=True)).to_have_count(3)
    follow("button", "Submit and replay")
    expect(page.get_by_role("heading", name="Debrief")).to_be_visible(timeout=JUDGED_MS)
    assert hear(r"Restoring the service 100 % ?Diagnosis (\d+) %") == "100"
