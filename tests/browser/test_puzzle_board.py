"""A student solves puzzles on a phone, by taps and by keyboard."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.learning import reviews
from academy.quizzes.attempts import lifecycle
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.questions.types.lab_puzzle import list_solution
from tests.browser.axe import violations
from tests.browser.puzzle_page import WAIT_MS, make_move
from tests.browser.quiz_page import LESSON
from tests.lab_page import log_in
from tests.quiz_source import quiz_of, write_inline, write_puzzle

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

PHONE = {"width": 390, "height": 664}  # without the browser's bars


def open_attempt(page, live_site, attempt):
    page.set_viewport_size(PHONE)
    page.goto(f"{live_site}/attempts/{attempt.pk}/")
    page.locator(".puzzle-status").wait_for()
    return list_solution(attempt.items.get().dealt)


@pytest.fixture
def student(page, live_site):
    alice = User.objects.create_user("alice")
    log_in(page, live_site, alice)
    return alice


def test_steps_are_arranged_saved_and_played(page, live_site, student):
    revisions.take_file(LESSON + quiz_of(write_puzzle(name="lost-entry")))
    attempt = lifecycle.begin(student, Quiz.objects.get(name="check-9-1"))
    *early, vote, last = open_attempt(page, live_site, attempt)
    picture, steps = page.locator(".puzzle-picture"), page.locator(".puzzle-steps button")
    voice = page.locator(".puzzle-announcement")
    expect(voice).to_be_empty()
    assert picture.locator("[data-owner][tabindex]").count() == 0
    picture.get_by_role("button").first.press("Enter")
    expect(voice).to_contain_text("Press Alt+G for the moves of")
    page.keyboard.press("Tab")
    expect(picture.locator("[data-owner]:focus")).to_be_visible()
    page.evaluate("document.activeElement.blur()")  # as when a screen reader reads on
    page.keyboard.press("Alt+g")
    expect(picture.locator("[data-owner]:focus")).to_be_visible()
    make_move(page, vote)
    expect(voice).to_contain_text("only a candidate")
    assert voice.text_content() == page.locator(".puzzle-status").text_content()
    for text in (*early, vote):
        make_move(page, text)
    expect(picture).to_contain_text("leader")
    page.get_by_role("button", name="Undo").click()
    expect(picture).not_to_contain_text("leader")
    for text in (vote, last):
        picture.get_by_role("button", name=text).press("Enter")
    expect(page.locator(".puzzle-status")).to_contain_text("reached the goal", timeout=WAIT_MS)
    expect(picture.get_by_role("button", name=last)).to_be_focused()
    make_move(page, vote)
    expect(page.locator(".puzzle-status")).to_contain_text("Undo one first")

    steps.last.click()
    page.get_by_role("button", name="Move earlier").click()
    page.get_by_role("button", name="Check", exact=True).click()
    expect(page.locator(".puzzle-verdict")).to_contain_text("only a leader", timeout=WAIT_MS)
    expect(page.locator(".puzzle-replay .puzzle-missed")).to_contain_text(last)
    expect(page.locator("svg.scene:visible")).to_have_count(1)
    expect(picture.locator(".scene-missed")).to_have_count(1, timeout=WAIT_MS)
    assert violations(page, "played") == []
    assert page.evaluate("document.documentElement.scrollWidth") == 390

    *first, a, b = page.get_by_label("Your answer as letters").input_value().split()
    letters = "+".join([*first, b, a])
    with page.expect_response(lambda response: letters in (response.request.post_data or "")):
        page.get_by_role("button", name="Move later").press("Space")
    page.reload()
    expect(steps).to_have_text([*early, vote, last])
    page.get_by_role("button", name="Check", exact=True).click()
    expect(page.get_by_text("has replaced the committed one")).to_be_visible(timeout=30_000)


@pytest.mark.full
def test_a_set_is_chosen_in_a_page(page, live_site):
    revisions.take_file(LESSON + write_inline(write_puzzle("transactions", "atomic-commit")))
    page.goto(f"{live_site}/lessons/9.1/")
    page.evaluate("document.querySelector('.page-question').scrollIntoView()")
    page.locator(".puzzle-status").wait_for(timeout=60_000)
    for name in ("shard-1 locks", "shard-2 locks", "shard-1 locks"):
        make_move(page, f"{name} its row")
    page.get_by_role("button", name="Check", exact=True).click()
    expect(page.locator(".puzzle-verdict")).to_contain_text("books the payment", timeout=30_000)
    expect(page.locator(".puzzle-moves [aria-pressed=true]")).to_contain_text("shard-2 locks")
    assert violations(page, "played") == []


@pytest.mark.full
def test_every_puzzle_is_solved_in_its_picture_on_one_screen(page, live_site, student):
    uids = Question.objects.filter(type="puzzle").values_list("uid", flat=True)
    assert len(uids) >= 12
    for uid in uids:
        attempt = reviews.ask_questions(student, [uid])
        for text in open_attempt(page, live_site, attempt):
            make_move(page, text)
        expect(page.locator(".puzzle-status")).to_contain_text("reached the goal")
        goal, steps = (page.locator(f".puzzle-{part}").bounding_box() for part in ("goal", "steps"))
        assert steps["y"] + steps["height"] - goal["y"] <= PHONE["height"], uid
        page.goto("about:blank")
        lifecycle.abandon(attempt.pk, student)


@pytest.mark.full
def test_a_final_takes_moves_in_a_picture_that_stays_as_dealt(page, live_site, student):
    attempt = reviews.ask_questions(student, ["q-8-5-puzzle-lost-entry"], final_of="essentials")
    solution = open_attempt(page, live_site, attempt)
    for text in (solution[-1], *solution[:-1]):
        make_move(page, text)
    page.locator(".puzzle-steps button").first.press("Enter")
    page.get_by_role("button", name="Remove").press("Enter")
    expect(page.get_by_role("button", name="Undo")).to_be_focused()
    make_move(page, solution[-1])
    expect(page.locator(".puzzle-steps button")).to_have_text(solution)
    expect(page.locator(".puzzle-announcement")).to_contain_text(
        f"{solution[-1]}. {len(solution)} of"
    )
    assert "leader" not in page.locator(".puzzle-picture").aria_snapshot()


@pytest.mark.full
def test_a_move_that_cannot_be_sent_is_kept(page, live_site, student):
    attempt = reviews.ask_questions(student, ["q-8-4-puzzle-double-charge"])
    first, *rest = open_attempt(page, live_site, attempt)
    page.route("**/check/", lambda route: route.abort(), times=1)
    make_move(page, first)
    expect(page.locator(".puzzle-status")).to_contain_text("not responding")
    for text in rest:
        make_move(page, text)
    expect(page.locator(".puzzle-status")).to_contain_text("reached the goal")
