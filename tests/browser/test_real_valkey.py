"""A student follows the guides on real Valkey."""

import pytest
from playwright.sync_api import expect

from labs.runs import real_queue
from labs.sandbox.jail import Availability
from tests.browser.real_labs import PATIENT, PHONE, check_height, press
from tests.course import address_of
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

SCAN = "Scan all products"
# The steps of each guide. A step names what to click, and `server> line` is typed.
GUIDES = {
    ("8.9", "valkey-evict"): [
        [],
        ["allkeys-lru", SCAN],
        ["More than LRU", "allkeys-lfu", SCAN],
    ],
    ("8.3", "valkey-lost"): [
        ["Cut off the primary"],
        ["Heal the network"],
        ["Fewer", "min-replicas-to-write 1", "Cut off the primary"],
    ],
    ("8.3", "valkey-reshard"): [
        ["b1> SET price 20"],
        ["The client is redirected", "Move slot 3311 to B"],
        ["At a MOVED, when all keys have left", "Move slot 3311 to A"],
    ],
    ("8.3", "valkey-shard"): [
        ["Kill the primary of C"],
        ["All of them", "Kill the primary of C"],
        ["Require full coverage"],
        ["Yes", "Restart all"],
    ],
}


def act(lab, what):
    server, _, line = what.partition("> ")
    if not line:
        offered = lab.locator(".strip-buttons, .figure-controls")
        button = offered.get_by_role("button", name=what, exact=True)
        button.or_(offered.get_by_label(what, exact=True)).click(**PATIENT)
        return
    if (choice := lab.locator(".console select")).is_visible():
        choice.select_option(server)
    lab.locator(".guide-strip").get_by_text(line, exact=True).click()
    lab.page.keyboard.press("Enter")


def scan_until_the_result(lab, strip):
    """Valkey evicts from a random sample, so the guide may ask for another scan."""
    for _ in range(5):
        lab.page.wait_for_timeout(8000)
        if strip.get_attribute("data-phase") == "result":
            return
        act(lab, SCAN)


@pytest.mark.full
@pytest.mark.parametrize(("lesson", "name"), list(GUIDES))
@pytest.mark.needs("bubblewrap")
def test_a_student_follows_the_guide(page, live_site, django_user_model, lesson, name):
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    real_queue.announce(Availability("server"))  # Redis was emptied since the last heartbeat
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    page.set_viewport_size(PHONE)
    page.goto(live_site + address_of(lesson, f"lab-{name}"))
    lab = page.locator(f"#lab-{name}")
    strip, badge = lab.locator(".guide-strip"), lab.locator(".real-badge")
    expect(badge).to_contain_text("Real", **PATIENT)
    lab.scroll_into_view_if_needed()
    strip.get_by_role("button").first.click()  # Start, or a prediction
    expect(badge).to_contain_text("Live: Valkey", **PATIENT)
    steps = GUIDES[lesson, name]
    for number, step in enumerate(steps, 1):
        for what in step:
            act(lab, what)
        if SCAN in step:
            scan_until_the_result(lab, strip)
        expect(strip).to_have_attribute("data-phase", "result", **PATIENT)
        check_height(lab, f"{name}-{number}")
        press(strip, "Next" if number < len(steps) else "Finish")
    press(lab, "End and keep the recording")
    expect(badge).to_contain_text("Recording", **PATIENT)
    assert errors == []
