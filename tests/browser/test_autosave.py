"""The autosave that quizzes, exercises and designs share, as the page of an exercise uses it."""

from urllib.parse import parse_qs

import pytest
from playwright.sync_api import expect

from tests.browser.exercise_page import write

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_a_button_waits_for_the_running_save_and_a_failed_save_is_retried(page, live_site):
    page.goto(f"{live_site}/concepts/")
    page.get_by_label("Site").get_by_role("link", name="Practice").click()
    page.locator("#ready").get_by_role("link", name="Echo").click()
    held = []
    page.route("**/save/", lambda route: held.append(route))

    def request(number):
        """Playwright calls the route's handler only while the test waits for the page."""
        for _ in range(1000):
            if len(held) >= number:
                return held[number - 1]
            page.evaluate("new Promise(requestAnimationFrame)")
        raise AssertionError(f"Request {number} never came.")

    write(page, "pass  # first")
    first = request(1)
    write(page, "pass  # second")
    page.get_by_role("button", name="Run once").click()
    assert len(held) == 1

    first.abort()
    typed, pressed = (parse_qs(request(number).request.post_data) for number in (1, 2))
    assert "# second" in pressed["source"][0]
    assert pressed.keys() > typed.keys()

    request(2).abort()
    retry = request(3)
    expect(page.locator("[data-saved]")).to_have_text("Not saved")
    retry.continue_()
    expect(page.locator("[data-saved]")).to_have_text("All saved")
