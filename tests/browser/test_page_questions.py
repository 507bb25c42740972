"""A visitor answers the questions of a page on a phone, with and without JavaScript."""

import re

import pytest
from playwright.sync_api import expect

from lessons.publishing import revisions
from tests.browser.axe import in_the_dark, violations
from tests.browser.quiz_page import LESSON
from tests.quiz_source import HINTED, ORDER, RING, TRIPS, VOTES, write_inline

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def press(question, name):
    question.get_by_role("button", name=name, exact=True).click()


def test_feedback_and_the_focus_stay_with_the_question(page, live_site):
    revisions.take_file(LESSON + write_inline(HINTED, VOTES, ORDER, RING))
    page.set_viewport_size({"width": 320, "height": 800})
    page.goto(f"{live_site}/lessons/9.1/")
    trips, votes, order, ring = page.locator(".page-question").all()
    trips.get_by_role("textbox").fill("1")
    page.keyboard.press("Enter")
    for words in ("Not right yet", "Hint", "Each call takes"):
        expect(trips.locator(":focus")).to_contain_text(words)
        page.keyboard.press("Tab")
        page.keyboard.press("Enter")
    expect(trips.locator(".prompt")).to_be_focused()
    expect(trips.get_by_role("textbox")).to_be_empty()

    for choice in ("Two", "Four"):
        votes.get_by_label(choice).check()
        press(votes, "Check")
        expect(votes.locator(".check-feedback:focus")).to_contain_text(choice)
        expect(votes.locator(".check-feedback")).to_have_accessible_description(re.compile(choice))
    expect(votes.locator(".check-hint")).to_be_in_viewport()
    press(order, "Check")
    expect(order.locator(":focus")).to_contain_text("Enter an answer")
    press(order, "Keep this order")
    press(order, "Check")
    expect(order.locator(".check-feedback")).to_be_focused()

    ring.evaluate("question => question.scrollIntoView()")  # which requests its run
    expect(ring.locator(".sketch-canvas")).to_be_visible(timeout=60_000)
    for key in ring.get_by_role("checkbox").all():
        key.press("Space")
    for button in ("Check", "Show a hint", "Show the solution"):
        press(ring, button)
        expect(ring.locator(".check-feedback")).to_be_focused()
    expect(ring.locator(".sketch-right").first).to_be_visible()
    assert page.evaluate("document.documentElement.scrollWidth") == 320
    assert violations(page, "answered") == []


@pytest.mark.full
def test_a_button_stays_readable_while_its_answer_is_checked(page, live_site):
    revisions.take_file(LESSON + write_inline(TRIPS))
    page.goto(f"{live_site}/lessons/9.1/")
    question = page.locator(".page-question")
    page.route("**" + question.locator("form").get_attribute("action"), lambda route: None)
    question.get_by_role("textbox").fill("1")
    press(question, "Check")
    expect(question.locator("form")).to_contain_class("htmx-request")
    page.evaluate("() => document.getAnimations().forEach((one) => one.finish())")
    assert violations(page, "waiting") + in_the_dark(page, "waiting") == []


@pytest.mark.full
def test_without_javascript(browser, live_site):
    revisions.take_file(LESSON + write_inline(TRIPS, ORDER, VOTES))
    with browser.new_context(java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(f"{live_site}/lessons/9.1/")
        for choice, words in (("Two", "could both have two"), ("Three", "That’s right")):
            page.get_by_label(choice, exact=True).check()
            page.keyboard.press("Enter")
            expect(page.get_by_text(words)).to_be_in_viewport()
