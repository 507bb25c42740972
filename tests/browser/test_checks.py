"""Practice that marks one question at a time, in the browser: each type of question that lessons
have, in the place of its answer.
"""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.models import AttemptItem
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.browser.quiz_page import LESSON
from tests.lab_page import log_in
from tests.quiz_source import (
    CAUSE,
    ELECT,
    LONG,
    ORDER,
    PAIRS,
    PREDICT,
    VOTES,
    WHICH,
    WORD,
    quiz_of,
)

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
TYPES = (VOTES, WHICH, LONG, WORD, PAIRS, ORDER, CAUSE, PREDICT, ELECT)


@pytest.fixture
def practice(page, live_site):
    """Alice's practice, open in the browser."""
    revisions.take_file(LESSON + quiz_of(*TYPES))
    alice = User.objects.create_user("alice")
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-1"))
    challenges.begin(attempt.items.get(question_version__question__uid="q-elect"), alice)
    log_in(page, live_site, alice)
    said = []
    page.on("pageerror", lambda error: said.append(str(error)))
    page.goto(f"{live_site}/attempts/{attempt.pk}/")
    yield attempt
    assert said == []


def answer(question, uid):
    """Something wrong, or at least not all that is right."""
    if uid in ("q-votes", "q-predict"):
        question.get_by_role("radio").first.check()
    elif uid == "q-which":
        question.get_by_label("Clocks agree").check()
    elif uid in ("q-long", "q-word"):
        question.get_by_role("textbox").fill("75")
    elif uid == "q-pairs":
        question.get_by_role("combobox").first.select_option(index=1)
    elif uid in ("q-order", "q-cause"):
        question.get_by_role("button", name="Keep this order").click()


def test_each_type_is_marked_in_place_and_can_be_tried_again(page, practice):
    items = practice.items.select_related("question_version__question")
    questions = {one.question_version.question.uid: page.locator(f"#q{one.slot}") for one in items}
    for uid, question in questions.items():
        answer(question, uid)
    for question in questions.values():
        question.get_by_role("button", name="Check", exact=True).click()
        expect(question.locator(".check-feedback, .check-mark")).to_be_focused()
        if question.locator(".check-feedback").count():
            question.get_by_role("button", name="Show a hint").click()
            question.get_by_role("button", name="Show the solution").click()
        expect(question.locator(".check-mark")).to_contain_text(" of ")
        expect(question.locator("[data-answer]")).to_be_hidden()
        expect(question.locator(".checked").locator(".said, .answer-key").first).to_be_visible()
    before = practice.items.get(question_version__question__uid="q-predict").dealt["seed"]
    for question in questions.values():
        question.get_by_role("button", name="Try again").click()
        expect(question.locator("[data-answer]")).to_be_visible()
        expect(question.locator(".check-mark")).to_have_count(0)
    expect(questions["q-long"].get_by_role("textbox")).to_have_value("75")
    expect(questions["q-which"].get_by_label("Clocks agree")).to_be_checked()
    expect(questions["q-predict"].locator("input:checked")).to_have_count(0)
    after = AttemptItem.objects.get(
        attempt=practice, question_version__question__uid="q-predict"
    ).dealt
    assert after["seed"] != before


@pytest.mark.full
def test_checked_answers_are_handed_in_with_the_rest(page, practice):
    item = practice.items.get(question_version__question__uid="q-long")
    question = page.locator(f"#q{item.slot}")
    question.get_by_role("textbox").fill("150")
    question.get_by_role("button", name="Check", exact=True).click()
    expect(question.locator(".check-mark")).to_contain_text("1 of 1")
    page.get_by_role("button", name="Submit").click()
    page.get_by_role("button", name="Submit anyway").click()
    expect(page.get_by_role("region", name="Result")).to_be_visible()
    expect(page.get_by_text("Receipt")).to_have_count(0)
    assert item.responses.get(kind="final").answer == "150"
