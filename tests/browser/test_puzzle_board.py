"""A student solves puzzles on a phone, by taps and by keyboard."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.quizzes.attempts import lifecycle
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions.types.lab_puzzle import list_solution
from tests.browser.test_axe import violations
from tests.browser.test_quizzes import LESSON
from tests.lab_page import log_in
from tests.quiz_source import quiz_of, write_inline, write_puzzle

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_steps_are_arranged_saved_and_played(page, live_site):
    revisions.take_file(LESSON + quiz_of(write_puzzle(name="lost-entry")))
    alice = User.objects.create_user("alice")
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-1"))
    *early, vote, last = list_solution(attempt.items.get().dealt)
    log_in(page, live_site, alice)
    page.set_viewport_size({"width": 390, "height": 900})
    page.goto(f"{live_site}/attempts/{attempt.pk}/")
    moves, steps = (
        page.locator(".puzzle-moves"),
        page.locator(".puzzle-steps li:has(button) > span"),
    )
    for text in (vote, *early, last, vote):
        moves.get_by_role("button", name=text).click()
    expect(page.get_by_text("Remove one first")).to_be_visible()
    page.get_by_role("button", name="Remove step 1,").press("Enter")
    expect(page.get_by_role("button", name="Remove step 1,")).to_be_focused()
    moves.get_by_role("button", name=vote).press("Enter")
    page.get_by_role("button", name="Check", exact=True).click()
    expect(page.locator(".puzzle-impossible")).to_contain_text("only a leader", timeout=30_000)
    assert violations(page, "played") == []
    assert page.evaluate("document.documentElement.scrollWidth") == 390

    *first, a, b = page.get_by_label("Your answer as letters").input_value().split()
    letters = "+".join([*first, b, a])
    with page.expect_response(lambda response: letters in (response.request.post_data or "")):
        page.get_by_role("button", name="Move up").last.press("Space")
    page.reload()
    expect(steps).to_have_text([*early, vote, last])
    page.get_by_role("button", name="Check", exact=True).click()
    expect(page.get_by_text("has replaced the committed one")).to_be_visible(timeout=30_000)


def test_a_set_is_chosen_in_a_page(page, live_site):
    revisions.take_file(LESSON + write_inline(write_puzzle("transactions", "atomic-commit")))
    page.goto(f"{live_site}/lessons/9.1/")
    page.evaluate("document.querySelector('.page-question').scrollIntoView()")
    for name in ("shard-1 locks", "shard-2 locks", "shard-1 locks"):
        page.get_by_role("button", name=name).click(timeout=60_000)
    page.get_by_role("button", name="Check", exact=True).click()
    expect(page.locator(".puzzle-verdict")).to_contain_text("books the payment", timeout=30_000)
    expect(page.locator(".puzzle-moves [aria-pressed=true]")).to_contain_text("shard-2 locks")
    assert violations(page, "played") == []
