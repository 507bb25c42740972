"""A quiz on the whole site: with the mouse, by the keyboard alone, without JavaScript, from two
tabs, offline, and when the time is up.
"""

import datetime
import re

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.gradebook import cell_values
from academy.quiz_management.graded_items import HOMEWORK_RULES
from academy.quizzes.models import Attempt, GradeEvent, QuizSchedule, State
from tests.browser.quiz_page import answer_all, begin, cut_off, saved
from tests.lab_page import log_in
from tests.tiers import sample

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.mark.full
def test_a_student_answers_hands_in_and_looks_back(alice, live_site, scheduled):
    begin(alice, live_site)
    answer_all(alice)
    expect(alice.locator("[data-count]")).to_have_text("7 of 7 answered")
    saved(alice)
    alice.get_by_role("button", name="Submit").click()
    expect(alice.locator(".mark")).to_have_text("100 %")
    expect(alice.get_by_text("Receipt")).to_be_visible()
    expect(alice.locator("#q1")).to_contain_text("Two majorities share a server.")
    assert GradeEvent.objects.count() == 7
    (cell,) = cell_values.load_cells(scheduled.school_class).values()
    assert (cell.points, cell.max) == (100, 100)


@pytest.mark.full
def test_what_was_typed_is_there_after_a_reload(alice, live_site):
    begin(alice, live_site)
    alice.get_by_label("Three", exact=True).check()
    alice.locator("#q4").get_by_role("textbox").fill("maj")
    saved(alice)
    alice.reload()
    expect(alice.get_by_label("Three", exact=True)).to_be_checked()
    expect(alice.locator("#q4").get_by_role("textbox")).to_have_value("maj")


def test_a_second_tab_does_not_overwrite_the_first(alice, live_site):
    begin(alice, live_site)
    other = alice.context.new_page()
    other.goto(alice.url)
    alice.get_by_label("Two", exact=True).check()
    saved(alice)
    other.get_by_label("Four", exact=True).check()
    other.get_by_role("button", name="Use the saved answer").click()
    expect(other.get_by_label("Two", exact=True)).to_be_checked()
    saved(other)
    other.get_by_label("Three", exact=True).check()
    saved(other)
    alice.get_by_label("Four", exact=True).check()
    alice.get_by_role("button", name="Keep my answer").click()
    saved(alice)
    assert Attempt.objects.get().items.get(slot=1).draft == "c"


def test_offline_the_answer_waits_in_the_browser(alice, live_site):
    begin(alice, live_site)
    expect(alice.locator("[data-count]")).to_contain_text("answered")  # the page's script has come
    alice.context.set_offline(True)
    alice.get_by_label("Three", exact=True).check()
    expect(alice.locator("[data-said]")).to_contain_text("This browser keeps")
    alice.context.set_offline(False)
    saved(alice)
    assert Attempt.objects.get().items.get(slot=1).draft == "b"


@pytest.mark.full
def test_what_was_answered_before_the_script_came_is_kept(alice, live_site):
    held = []
    alice.route("**/quiz/attempt*.js", lambda route: held.append(route))
    alice.goto(f"{live_site}/quizzes/check-9-1/")
    alice.get_by_role("button", name=re.compile("attempt")).click()
    alice.get_by_label("Three", exact=True).check()
    alice.locator("#q4").get_by_role("textbox").fill("majority")
    [route] = held
    route.continue_()
    saved(alice)
    kept = Attempt.objects.get().items
    assert (kept.get(slot=1).draft, kept.get(slot=4).draft) == ("b", "majority")


@pytest.mark.full
def test_another_tab_offers_what_was_never_confirmed_and_does_not_send_it(alice, live_site):
    begin(alice, live_site)
    cut_off(alice)
    alice.locator("#q4").get_by_role("textbox").fill("majority")
    expect(alice.locator("[data-said]")).to_contain_text("This browser keeps")
    other = alice.context.new_page()
    other.goto(alice.url)
    expect(other.locator("#q4")).to_contain_text("has not confirmed")
    assert Attempt.objects.get().items.get(slot=4).draft is None
    other.get_by_role("button", name="Use this answer").click()
    saved(other)
    assert Attempt.objects.get().items.get(slot=4).draft == "majority"


@pytest.mark.full
def test_what_cannot_be_read_is_said_and_stays(alice, live_site):
    begin(alice, live_site)
    box = alice.locator("#q3").get_by_role("textbox")
    box.fill("soon")
    expect(alice.locator("#q3 [data-reading]")).to_contain_text("cannot be read as a number")
    expect(alice.locator("[data-count]")).to_have_text("0 of 7 answered, 1 cannot be read")
    alice.get_by_role("button", name="Submit").click()
    top = alice.get_by_role("alert").filter(has_text="Question 3: the answer cannot be read")
    expect(top).to_be_focused()
    expect(top).to_be_in_viewport()
    expect(top.get_by_role("link", name="3")).to_have_attribute("href", "#q3")
    expect(box).to_have_value("soon")
    box.fill("later")
    expect(top).to_have_count(0)
    assert Attempt.objects.get().state == State.IN_PROGRESS


@pytest.mark.full
def test_enter_in_a_field_saves_and_does_not_submit(alice, live_site):
    begin(alice, live_site)
    answer_all(alice)
    box = alice.locator("#q3").get_by_role("textbox")
    box.fill("0.15 s")
    box.press("Enter")
    expect(alice.locator("#q3 [data-reading]")).to_have_text("Read as 150 ms.")
    expect(box).to_be_focused()
    assert Attempt.objects.get().state == State.IN_PROGRESS


def test_the_keyboard_alone_is_enough(alice, live_site):
    begin(alice, live_site)
    alice.locator("#q1 input").first.focus()
    alice.keyboard.press("ArrowDown")
    alice.keyboard.press("Tab")
    expect(alice.locator("#q1 .ask-link")).to_be_focused()
    alice.keyboard.press("Tab")
    alice.keyboard.press("Space")
    expect(alice.locator("#q1 input:checked")).to_have_count(1)
    expect(alice.locator("#q2 input").first).to_be_checked()
    saved(alice)
    alice.get_by_role("button", name="Submit").focus()
    alice.keyboard.press("Enter")
    expect(alice.get_by_role("alert")).to_contain_text("without an answer")
    alice.get_by_role("button", name="Submit anyway").focus()
    alice.keyboard.press("Enter")
    expect(alice.locator(".mark")).to_be_visible()


def test_when_the_time_is_up_the_page_shows_what_was_handed_in(alice, live_site, scheduled):
    QuizSchedule.objects.update(grace_s=0)
    begin(alice, live_site)
    alice.get_by_label("Three", exact=True).check()
    saved(alice)
    attempt = Attempt.objects.get()
    begun = attempt.started_at - datetime.timedelta(seconds=3598)
    Attempt.objects.update(
        started_at=begun, deadline_at=attempt.deadline_at - datetime.timedelta(seconds=3598)
    )
    alice.reload()
    expect(alice.locator(".mark")).to_be_visible(timeout=20_000)
    assert Attempt.objects.get().items.get(slot=1).responses.get(kind="final").answer == "b"


@pytest.mark.full
def test_a_countdown_begins_a_day_before_the_end(alice, live_site, scheduled):
    begun = timezone.now()
    QuizSchedule.objects.update(time_limit_s=None, closes_at=begun + datetime.timedelta(days=23))
    begin(alice, live_site)
    expect(alice.locator("[data-count]")).to_contain_text("answered")  # the script runs
    expect(alice.get_by_role("region", name="Clock")).to_have_text(
        re.compile(r"^Ends \w+ \d+ \w+ \d{4}, ")
    )
    Attempt.objects.update(deadline_at=begun + datetime.timedelta(hours=23))
    alice.reload()
    expect(alice.get_by_role("region", name="Clock")).to_have_text(
        re.compile(r"^22:\d\d:\d\d left")
    )


@pytest.mark.quick
def test_homework_checks_each_answer_and_a_solution_halves_it(alice, live_site, eventually):
    QuizSchedule.objects.update(**HOMEWORK_RULES, time_limit_s=None, released_at=None)
    alice.goto(f"{live_site}/quizzes/check-9-1/")
    alice.get_by_role("button", name="Start the homework").click()
    question = alice.locator("article.question").filter(has_text="How many votes")
    feedback = question.locator(".checked")

    def press(*names):
        for name in names:
            question.get_by_role("button", name=name, exact=True).click()

    question.get_by_label("Two", exact=True).check()
    press("Check")
    expect(feedback).to_contain_text("Two candidates could both have two.")
    expect(feedback).to_contain_text("Not right yet")
    assert not GradeEvent.objects.filter(item__attempt__school_class=None).exists()
    press("Show a hint", "Show the solution")
    expect(feedback).to_contain_text("it earns half its points")
    expect(feedback).not_to_contain_text("Three of five is the least")
    press("Show it, for half the points")
    expect(feedback).to_contain_text("Three of five is the least")
    press("Try again")
    question.get_by_label("Three", exact=True).check()
    press("Check")
    copied = GradeEvent.objects.exclude(item__attempt__school_class=None).filter(fraction=0.5)
    eventually("the halved mark", copied.exists, 30)
    alice.reload()
    expect(alice.locator("[data-assignment-note]")).to_contain_text("Your best result is 5 %")


@pytest.mark.parametrize("width", sample([360, 1440]))
def test_without_javascript(browser, live_site, scheduled, width):
    context = browser.new_context(
        java_script_enabled=False, viewport={"width": width, "height": 900}
    )
    page = context.new_page()
    log_in(page, live_site, User.objects.get(username="alice"))
    begin(page, live_site)
    assert page.locator("html").evaluate("(html) => html.scrollWidth") <= width
    page.get_by_label("Three", exact=True).check()
    page.locator("#q3").get_by_role("textbox").fill("soon")
    page.get_by_role("button", name="Submit").click()
    expect(page.locator("#q3 [data-reading]")).to_contain_text("number")
    expect(page.get_by_label("Three", exact=True)).to_be_checked()
    page.locator("#q3").get_by_role("textbox").fill("150")
    for step, place in (("append", "1"), ("store", "2"), ("commit", "3")):
        page.locator(f"select[name='q6-place-{step}']").select_option(place)
    page.get_by_role("button", name="Submit", exact=True).click()
    expect(page.get_by_role("alert")).not_to_contain_text("cannot be read")
    page.get_by_role("button", name="Submit anyway").click()
    page.goto(page.url)
    expect(page.get_by_text("Receipt")).to_be_visible()
    finals = {
        item.slot: item.responses.get(kind="final").answer
        for item in Attempt.objects.get().items.all()
    }
    assert (finals[1], finals[3], finals[6]) == ("b", "150", ["append", "store", "commit"])
    context.close()
