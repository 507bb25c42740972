"""The plan on a phone. `test_first_term.py` uses the mouse and the keyboard."""

from datetime import date, timedelta

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.planning import editing, terms
from lessons.routes.files import list_routes
from tests.browser.axe import violations
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
FIRST = "page:8.0/stops"


def drag_by_finger(page, grip, target):
    """Playwright can only tap, so the touches go through Chromium's own protocol."""
    session = page.context.new_cdp_session(page)
    boxes = grip.bounding_box(), target.bounding_box()
    start, end = ([{"x": box["x"] + 10, "y": box["y"] + 10}] for box in boxes)
    for kind, points in (("Start", start), ("Move", end), ("Move", end), ("End", [])):
        session.send("Input.dispatchTouchEvent", {"type": f"touch{kind}", "touchPoints": points})


@pytest.mark.full
def test_a_finger_moves_an_item_and_a_move_that_fails_is_taken_back(live_site, new_context):
    ines = User.objects.create_superuser("ines")
    school = members.open_class(ines, SchoolClass(name="Systems"))
    editing.start(school, list_routes()["whole-module"], date.today(), 12)
    phone = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
    # Without reduced motion, the page would still be scrolling to the week when the finger lands.
    page = new_context(**phone, color_scheme="dark", reduced_motion="reduce").new_page()
    log_in(page, live_site, ines)
    page.goto(f"{live_site}/classes/{school.pk}/plan/#week-1")
    page.evaluate("async () => { await document.fonts.ready; }")
    assert page.evaluate("() => document.documentElement.scrollWidth") <= 390
    expect(page.locator("#week-2 .plan-item").first).to_be_hidden()
    items = page.locator("#week-1 .plan-item")

    page.route("**/plan/", lambda route: route.abort(), times=1)
    drag_by_finger(page, items.first.get_by_role("button"), items.nth(4))
    expect(page.get_by_role("alert")).to_contain_text("not responding")
    expect(items.first).to_have_attribute("data-key", FIRST)

    drag_by_finger(page, items.first.get_by_role("button"), items.nth(4))
    expect(page.locator("#plan-status")).to_contain_text("Moved 2 items", timeout=30_000)
    assert terms.load_term(school).entries[2].key == FIRST
    assert violations(page, "plan") == []
    items.first.get_by_role("link").tap()
    expect(page.get_by_role("dialog")).to_contain_text("Optional", timeout=30_000)
    assert violations(page, "item") == []

    page.keyboard.press("Escape")
    unfold = page.locator("#plan-unfold")
    unfold.evaluate("(button) => (button.innerHTML = '<font><font>Alle öffnen</font></font>')")
    unfold.click()  # as translated by the browser
    expect(page.locator("#week-2 .plan-item").first).to_be_visible()


def test_a_running_term_on_a_phone(live_site, new_context):
    ines, bob = User.objects.create_superuser("ines"), User.objects.create_user("bob")
    phone = {"viewport": {"width": 390, "height": 844}, "timezone_id": "Asia/Tokyo"}
    page = new_context(**phone).new_page()
    log_in(page, live_site, ines)
    page.goto(f"{live_site}/classes/new/")
    expect(page.get_by_label("Time zone")).to_have_value("Asia/Tokyo")
    school = members.open_class(ines, SchoolClass(name="Systems"))
    home = f"{live_site}/classes/{school.pk}/"
    term = editing.start(school, list_routes()["build-it"], date.today() - timedelta(days=17), 12)
    minutes = [week.minutes for week in term.weeks]
    assert max(minutes) <= 3 * min(minutes)
    editing.set_status(school, ["exercise:lock", "exercise:register"], "homework")
    members.enrol(school, bob, JoinMethod.CODE)

    page.goto(f"{home}plan/")
    page.get_by_role("checkbox", name="Select Exercise: Echo").check()
    page.get_by_role("button", name="Remove", exact=True).click()
    expect(page.locator("#plan-status button")).to_be_focused(timeout=30_000)
    page.keyboard.press("Enter")
    expect(page.locator("#plan-status")).to_contain_text("back into the plan", timeout=30_000)
    page.locator("#week-3 .menu summary").click()
    page.locator("#week-3").get_by_label("Title").fill("Gossip")
    page.keyboard.press("Enter")
    expect(page.locator("#week-3 .plan-topic")).to_have_text("Gossip", timeout=30_000)

    page.goto(home)
    page.get_by_role("link", name="bob joined late").click()
    page.locator("[name=until]").fill(f"{date.today() + timedelta(days=7)}T12:00")
    page.get_by_label("Reason").fill("Joined late")
    assert violations(page, "catching up") == []
    page.get_by_label("Reason").press("Enter")
    expect(page.get_by_text("bob can earn full marks until")).to_be_visible(timeout=30_000)

    student = new_context(**phone).new_page()
    log_in(student, live_site, bob)
    for address in (live_site, home):
        student.goto(address)
        expect(student.locator(".work-graded li").first).to_be_in_viewport(ratio=1)
    assert violations(student, "class") == []
