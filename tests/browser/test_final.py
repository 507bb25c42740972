"""A visitor on a phone takes the final, prints the results, shares them and revokes the link."""

from random import Random

import pytest
from playwright.sync_api import expect

from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt
from lessons.item_bank import question_store
from lessons.questions.model import SimulatedStudent
from tests.browser.axe import in_the_dark, violations

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]


def answer_rightly(attempt, items):
    student = SimulatedStudent(knows=True, dice=Random(1), likes=lambda choice: 1)
    for item in items:
        question = question_store.load_question(item.question_version, item.dealt)
        kind = question_store.get_question_type(question)
        sent = lifecycle.Sent(
            answer=kind.simulated_answer(question, item.dealt, student), base_rev=0
        )
        lifecycle.save(attempt.pk, attempt.user, item.slot, sent)


def test_from_the_final_to_a_revoked_link(page, live_site):
    page.set_viewport_size({"width": 320, "height": 780})
    page.goto(f"{live_site}/path/end/")
    page.get_by_role("button", name="Start the self-test").click()
    page.wait_for_url("**/attempts/**")
    shown = page.locator("article.question:visible")
    expect(shown).to_have_id("q1")
    page.get_by_role("link", name="Next question").press("Enter")
    expect(shown).to_have_id("q2")
    expect(shown).to_be_focused()
    page.go_back()
    expect(shown).to_have_id("q1")
    attempt = Attempt.objects.get()
    *items, last = attempt.items.all()
    answer_rightly(attempt, items)
    page.reload()
    expect(shown).to_have_id(f"q{last.slot}")
    expect(page.get_by_role("link", name="not answered")).to_have_count(1)
    assert violations(page, "final") == []
    page.get_by_role("button", name="Submit", exact=True).click()
    page.get_by_role("button", name="Submit anyway").click()
    expect(page.locator(".mark-line .mark")).to_be_visible(timeout=60_000)
    page.locator("a[rel=next]").click()
    page.get_by_role("button", name="deciding question").click()
    expect(page.locator("h1")).to_have_text("Deciding questions")
    page.go_back()
    expect(page.locator(".report-abilities").first).to_be_visible()
    expect(page.locator(".report-revisits li")).to_have_count(3)
    expect(page.locator(".report-revisits li").first).to_contain_text("Lost marks in the self-test")

    page.get_by_role("button", name="Print these results").wait_for()
    assert violations(page, "results") + in_the_dark(page, "results") == []
    page.get_by_role("link", name="Choose what to show").click()
    expect(page.locator(".report")).to_be_hidden()
    page.get_by_label("The subjects that you passed").check()
    page.get_by_label("Name on the page").fill("Alice")
    page.emulate_media(media="print")
    expect(page.locator(".report")).to_contain_text("Alice")
    expect(page.locator(".report-sharing")).to_be_hidden()
    page.emulate_media(media="screen")

    page.get_by_role("button", name="Create a link").click()
    link = page.get_by_label("Link to").input_value()
    assert page.evaluate("document.documentElement.scrollWidth") <= 320
    assert violations(page, "sharing") + in_the_dark(page, "sharing") == []
    assert "not supervised" in page.request.get(link).text()
    page.get_by_role("button", name="Revoke the link").click()
    page.get_by_text("The link is revoked").wait_for()
    assert page.request.get(link).status == 404
