"""From the first login link to a corrected key, with the real worker."""

import pytest
from playwright.sync_api import expect

from academy.accounts.one_time_links import first_login_path

BUILT_MS = 180_000
OVERFLOWING = """labels => labels.filter(label => {
    const own = label.getBoundingClientRect(), cell = label.closest("th").getBoundingClientRect();
    return own.left < cell.left || own.right > cell.right;
}).map(label => label.textContent)"""


@pytest.mark.full
def test_a_new_instructor_corrects_the_doubtful_question(live_site, page):
    def click(role, name):
        page.get_by_role(role, name=name).first.click()

    page.goto(live_site + first_login_path())
    page.locator("main button").click()
    click("button", "Explore a sample class")
    expect(page.get_by_role("progressbar")).to_be_visible()
    expect(page.get_by_role("heading", name="Things to try")).to_be_visible(timeout=BUILT_MS)
    overview = page.url
    click("link", "Check the midterm")
    expect(page.get_by_text("Key: Three servers")).to_be_visible()
    click("link", "Correct the key")
    page.get_by_label("Two servers").check()
    click("button", "See what this key would do")
    click("button", "See the effect on each student")
    page.get_by_label("Why").fill("A majority of five is three.")
    click("button", "Apply")
    click("link", "Back to the questions")
    expect(page.get_by_text("Key: Two servers")).to_be_visible()
    expect(page.get_by_text("0 questions to check")).to_be_visible()

    page.set_viewport_size({"width": 780, "height": 900})
    page.goto(f"{overview}gradebook/")
    assert page.locator(".grades thead th > *").evaluate_all(OVERFLOWING) == []

    page.goto(overview)
    expect(page.get_by_role("region", name="Needs you")).not_to_contain_text("to check")
    click("button", "Remove the sample class")
    expect(page.get_by_role("button", name="Explore a sample class")).to_be_visible()
