"""A newcomer on a phone follows Next through the first lesson of Essentials, and then reviews."""

import datetime
import re

import pytest
from django.db.models import F
from playwright.sync_api import expect

from academy.quizzes.models import Attempt
from tests.browser.axe import find_overflow, violations, visit

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
STEPS_MAX = 20


def submit_blank(page):
    expect(page).to_have_url(re.compile("/attempts/"))
    with page.expect_navigation():
        page.get_by_role("button", name="Submit", exact=True).click()
    page.get_by_role("button", name="Submit anyway").click()
    expect(page.locator(".mark-line .mark")).to_be_visible(timeout=60_000)


@pytest.mark.full
def test_the_story_on_the_home_page_ends_at_the_first_step(page, live_site):
    page.set_viewport_size({"width": 390, "height": 664})
    page.goto(live_site)
    server = page.get_by_role("button", name="Stop Server 1")
    expect(server).to_be_in_viewport(ratio=1)
    files = page.evaluate("performance.getEntriesByType('resource').length")
    assert files < 60, "The figure's modules come in the bundle."
    server.click()
    page.locator(".guide-strip").get_by_role("button", name="Next").click(timeout=30_000)
    page.get_by_role("slider", name="Servers").press("ArrowRight")
    expect(page.locator(".guide-strip")).to_contain_text("Three medium servers", timeout=30_000)
    strip = page.locator(".guide-strip")
    expect(strip.get_by_role("link", name="Start the course")).to_be_visible()
    height = strip.bounding_box()["height"]
    page.get_by_role("slider", name="Servers").press("ArrowRight")
    expect(strip).to_be_hidden()
    assert page.locator(".figure-task").bounding_box()["height"] == pytest.approx(height, abs=1)
    page.locator("lab-run").get_by_role("link", name="Start the course").click()
    expect(page).to_have_url(re.compile(r"/lessons/8\.0/page/"))


@pytest.mark.full
def test_next_leads_a_newcomer_through_pages_a_question_and_an_exercise(page, live_site):
    page.set_viewport_size({"width": 390, "height": 780})
    page.goto(live_site)
    page.get_by_role("button", name="Try without an account").first.click()
    expect(page).to_have_url(re.compile(r"/lessons/8\.0/page/"))
    onward, kinds = page.locator("a[rel=next]"), set()
    for _ in range(STEPS_MAX):
        if "/lessons/8.1/" in page.url:
            break
        kinds.add(page.url.split("/")[3])
        if page.url.endswith("/distance/"):
            question = page.locator(".page-question").first
            question.get_by_role("textbox").fill("1")  # wrong in every variant
            question.get_by_role("button", name="Check").click()
            expect(question.locator(".check-feedback")).to_be_visible()
        assert page.evaluate("document.documentElement.scrollWidth") <= 390
        with page.expect_navigation():
            onward.click()
    assert kinds == {"lessons", "exercises", "on-call", "studio"}
    with page.expect_navigation():
        onward.click()
    following = page.url
    page.goto(live_site)
    assert live_site + onward.get_attribute("href") == following

    Attempt.objects.update(submitted_at=F("submitted_at") - datetime.timedelta(days=3))
    for theme, width in (("light", 1440), ("dark", 390)):
        for path in ("/concepts/map/", "/path/routes/", "/path/end/", "/path/review/", "/"):
            assert visit(page, live_site + path, width, theme) < 500
            assert violations(page, path) + find_overflow(page, path) == []
    page.get_by_role("button", name="Review").click()
    submit_blank(page)
    page.goto(live_site)
    expect(page.get_by_text("Nothing more is due today")).to_be_visible()


def test_the_first_task_is_in_view_and_a_lost_connection_is_forgotten(page, live_site):
    page.set_viewport_size({"width": 1366, "height": 650})  # a screen of 768 px, less the browser
    page.goto(live_site)
    expect(page.get_by_role("button", name="Stop Server 1")).to_be_in_viewport(ratio=1)
    expect(page.locator(".guide-strip")).to_be_in_viewport(ratio=1)

    page.goto(f"{live_site}/lessons/8.0/page/stops/")
    question = page.locator(".page-question").first
    question.get_by_role("radio").first.check()
    page.context.set_offline(True)
    question.get_by_role("button", name="Check").click()
    expect(page.locator(".request-failed")).to_contain_text("not responding")
    page.context.set_offline(False)
    expect(page.locator(".request-failed")).to_have_count(0)
    question.get_by_role("button", name="Check").click()
    expect(question.locator(".check-feedback")).to_be_visible()
