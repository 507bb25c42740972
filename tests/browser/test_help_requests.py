"""A student asks during an exam, and about a figure."""

import re

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.help_requests.models import HelpRequest
from lessons.publishing import revisions
from tests.browser.axe import in_the_dark, violations
from tests.browser.quiz_page import LESSON, begin, saved
from tests.lab_page import log_in
from tests.web.classes.lesson_figures import ELECTION_FIGURE

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_asking_keeps_the_answers_and_the_reply_arrives_in_the_exam(alice, live_site, new_context):
    alice.set_viewport_size({"width": 320, "height": 800})
    begin(alice, live_site)
    answer, link = alice.locator("#q4").get_by_role("textbox"), alice.locator("#q4 .ask-link")
    dialog = alice.get_by_role("dialog", name="Ask or report")
    answer.fill("major")
    saved(alice)
    link.click()
    dialog.get_by_label("Your message").fill("One word or two?")
    alice.route("**/ask/?*", lambda route: route.abort(), times=1)
    dialog.get_by_role("button", name="Send").click()
    expect(dialog).to_contain_text("not responding")
    alice.keyboard.press("Escape")
    link.click()
    dialog.get_by_role("button", name="Send").dblclick()
    expect(dialog.locator(":focus")).to_contain_text("Sent to the staff of Systems")
    alice.keyboard.press("Escape")
    expect(link).to_be_focused()

    ines = new_context().new_page()
    log_in(ines, live_site, User.objects.get(username="ines"))
    ines.goto(f"{live_site}/classes/{HelpRequest.objects.get().school_class_id}/")
    ines.get_by_role("link", name="1 message from students").click()
    ines.get_by_role("link", name="question 4").click()
    ines.get_by_label("Your reply").fill("One word.")
    assert violations(ines, "reply") == []
    ines.get_by_role("button", name="Send the reply").click()

    alice.locator(".ask-replies a").click()
    expect(dialog.locator(".ask-reply")).to_contain_text("One word.")
    assert violations(alice, "dialog") + in_the_dark(alice, "dialog") == []
    dialog.get_by_role("button", name="Close").click()
    expect(answer).to_have_value("major")


@pytest.mark.full
def test_a_figure_attaches_the_run_that_it_plays(alice, live_site):
    revisions.take_file(LESSON.replace("9.1", "9.2") + ELECTION_FIGURE)
    alice.goto(f"{live_site}/lessons/9.2/")
    alice.locator("lab-run").scroll_into_view_if_needed()
    alice.locator("lab-run").get_by_role("button", name=re.compile("n3")).first.press("Enter")
    expect(alice.locator("lab-run")).to_have_attribute("data-run", re.compile(".+"), timeout=30_000)
    alice.locator("figcaption .ask-link").click()
    expect(alice.get_by_role("dialog")).to_contain_text("Your run is attached.")
