"""A student answers in a picture, sees it marked, and plays the run on."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.quizzes.attempts import lifecycle
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions.model import VARIANT
from tests.browser.axe import violations
from tests.browser.quiz_page import LESSON
from tests.lab_page import log_in
from tests.quiz_source import RING, quiz_of
from tests.web.questions.course_questions import find_block

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_keys_are_selected_on_the_ring_and_marked_there(page, live_site):
    revisions.take_file(LESSON + quiz_of(RING))
    alice = User.objects.create_user("alice")
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-1"))
    dealt = attempt.items.get().dealt
    moved = dealt["facts"]["rows"]
    stayed = next(key for key in dealt["options"] if key not in moved)
    log_in(page, live_site, alice)
    page.set_viewport_size({"width": 390, "height": 900})
    page.goto(f"{live_site}/attempts/{attempt.pk}/")
    assert violations(page, "asked") == []

    with page.expect_response(lambda response: stayed in (response.request.post_data or "")):
        for key in moved:
            page.locator(".sketch-canvas").get_by_text(key).click()
        page.get_by_role("checkbox", name=stayed).press("Space")
    assert set(attempt.items.get().draft) == {*moved, stayed}

    page.reload()
    page.get_by_role("button", name="Check", exact=True).click()
    page.get_by_role("button", name="Show a hint").click()
    page.get_by_role("button", name="Show the solution").click()
    expect(page.locator(".sketch-right")).to_have_count(len(moved))
    expect(page.locator(".sketch-part:has(.sketch-wrong)")).to_contain_text(stayed)
    assert violations(page, "marked") == []
    assert page.evaluate("document.documentElement.scrollWidth") == 390

    with page.expect_popup() as opened:
        page.get_by_role("button", name="Play this run").click()
    expect(opened.value.get_by_text("Your answer:")).to_contain_text(stayed)
    expect(opened.value.get_by_text("Outcome:")).to_contain_text(moved[0])
    expect(opened.value.get_by_text("epoch 1", exact=True).first).to_be_visible()
    assert violations(opened.value, "replayed") == []
    opened.value.get_by_role("button", name="Play", exact=True).click()
    expect(opened.value.get_by_text("epoch 1", exact=True)).to_have_count(0, timeout=60_000)


@pytest.mark.full
def test_a_server_is_chosen_by_tap_or_keyboard_and_its_key_has_one_name(page, live_site):
    block = find_block("q-8-2-gray-name", without="(needs-pages|pool)")
    revisions.take_file(LESSON + quiz_of(block.replace("q-8-2-gray-name", "q-gray")))
    alice = User.objects.create_user("alice")
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-1"))
    key = f"web-{attempt.items.get().dealt[VARIANT]['values']['roles'].index(0) + 1}"
    log_in(page, live_site, alice)
    page.set_viewport_size({"width": 390, "height": 900})
    page.goto(f"{live_site}/attempts/{attempt.pk}/")
    page.locator(".sketch-part", has_text=key).click()
    other = f"web-{int(key[-1]) % 4 + 1}"
    with page.expect_response(lambda response: other in (response.request.post_data or "")):
        page.keyboard.press("ArrowDown")

    page.reload()
    expect(page.get_by_role("radio", name=other)).to_be_checked()
    page.get_by_role("button", name="Check", exact=True).click()
    page.get_by_role("button", name="Show a hint").click()
    page.get_by_role("button", name="Show the solution").click()
    expect(page.locator(".answer-key b")).to_have_text(key)
    expect(page.locator(".sketch-part:has(.sketch-wrong)")).to_contain_text(other)
    assert violations(page, "marked") == []
    assert page.evaluate("document.documentElement.scrollWidth") == 390
