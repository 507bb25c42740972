"""What happens to an open page during an exam: the time changes, a correction arrives, and the
session ends.
"""

import json
import re
from datetime import timedelta
from decimal import Decimal

import pytest
from django.contrib.sessions.models import Session
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.quiz_management import notices, scheduling
from academy.quizzes.models import Attempt, Notice, State
from lessons.models import Question
from tests import studio_cases
from tests.browser.axe import in_the_dark, violations
from tests.browser.exercise_page import write
from tests.browser.fake_clock import let_pass
from tests.browser.fake_clock import page as page
from tests.browser.quiz_page import LESSON, begin, edit_lesson, order, saved
from tests.exercise_cases import question
from tests.quiz_source import ELECT, quiz_of

pytestmark = pytest.mark.django_db(transaction=True)


def give_time(schedule, minutes):
    student, teacher = (User.objects.get(username=name) for name in ("alice", "ines"))
    scheduling.override(schedule, student, actor=teacher, reason="Alarm", time_limit_s=minutes * 60)


def test_extra_time_reaches_the_open_page(alice, live_site, scheduled):
    alice.clock.install()
    begin(alice, live_site)
    timer = alice.get_by_role("region", name="Clock")
    expect(timer).to_contain_text("left")
    alice.route("**/clock/*", lambda route: route.abort())  # the socket alone must bring it
    give_time(scheduled, 80)
    expect(timer).to_contain_text(re.compile(r"^1:19:\d\d left"))
    alice.unroute("**/clock/*")
    alice.clock.fast_forward("02:00:00")  # the browser's clock has run out, but not the site's
    alice.get_by_label("Three", exact=True).check()
    saved(alice)
    expect(timer).to_contain_text(re.compile(r"^1:1\d:\d\d left"))
    assert Attempt.objects.get().state == State.IN_PROGRESS


@pytest.mark.full
def test_a_laptop_that_wakes_offline_after_the_due_time_says_so(alice, live_site, scheduled):
    rules = {"due_at": timezone.now() + timedelta(minutes=20), "late": [[24, 70]]}
    scheduling.change(scheduled, rules=rules, points=Decimal(1), weight=Decimal(1))
    alice.route_web_socket(re.compile("/ws/attempts/"), lambda socket: None)
    alice.route("**/clock/*", lambda route: route.abort())
    begin(alice, live_site)
    timer = alice.get_by_role("region", name="Clock")
    expect(timer).to_contain_text(re.compile(r"^19:\d\d until it is due"))
    expect(timer).to_contain_text("Late work keeps 70 % until")
    alice.evaluate("() => { const { now } = Date; Date.now = () => now() + 30 * 60_000; }")
    expect(timer).to_contain_text(re.compile(r"^29:\d\d left\.\s+You are late"))


@pytest.mark.full
def test_a_page_polls_only_once_its_socket_has_fallen_silent(alice, live_site, scheduled):
    sockets, requested = [], []
    alice.route_web_socket(re.compile("/ws/attempts/"), lambda socket: sockets.append(socket))
    alice.clock.install()
    begin(alice, live_site)
    timer = alice.get_by_role("region", name="Clock")
    alice.get_by_label("Three", exact=True).check()
    saved(alice)
    sockets[-1].send(json.dumps({"kind": "welcome"}))
    for hours in (4, 3, 2):
        sockets[-1].send(json.dumps({"kind": "changed", "left_ms": hours * 3600_000, "ends": ""}))
        expect(timer).to_contain_text(re.compile(rf"^({hours}:00|{hours - 1}:59):"))
        alice.on("request", lambda request: requested.append(request.url))
        alice.clock.fast_forward("01:03")
    assert not [url for url in requested if "/clock/" in url]
    give_time(scheduled, 80)
    alice.clock.fast_forward("00:30")
    expect(timer).to_contain_text(re.compile(r"^1:19:"))


@pytest.mark.slow
def test_the_site_ends_the_attempt_after_the_grace(alice, live_site, scheduled):
    scheduling.change(scheduled, rules={"grace_s": 600}, points=Decimal(1), weight=Decimal(1))
    alice.clock.install()
    begin(alice, live_site)
    alice.get_by_label("Three", exact=True).check()
    saved(alice)
    let_pass(scheduled, 3600)
    expect(alice.locator("[data-said]")).to_contain_text("Time is up")
    expect(alice.locator("form#attempt")).to_have_attribute("inert", "")
    give_time(scheduled, 80)
    saved(alice)
    alice.get_by_label("One vote a term").check()
    let_pass(scheduled, 3600)
    expect(alice.get_by_text("Time ran out, so")).to_be_visible()
    assert Attempt.objects.get().items.get(slot=1).responses.get(kind="final").answer == "b"


def reword(schedule, uid, text):
    version = Question.objects.get(uid=uid).current
    notice = Notice(question_version=version, is_wording=True, source=text, html=f"<p>{text}</p>")
    return notices.send(schedule, notice, author=None)


@pytest.mark.full
def test_a_correction_reaches_a_student_who_is_typing(alice, live_site, scheduled):
    alice.clock.install()
    begin(alice, live_site)
    field, announced = alice.locator("#q4").get_by_role("textbox"), alice.locator(".new-notices")
    field.press_sequentially("Major")
    notice = reword(scheduled, "q-word", "Name more than half.")
    expect(announced.locator("[aria-live]")).to_contain_text("Question 4 was corrected")
    expect(announced).to_be_in_viewport()
    expect(field).to_have_accessible_name(re.compile("Name more than half"))
    alice.keyboard.type("ity")
    expect(field).to_have_value("Majority")
    assert violations(alice, "attempt") + in_the_dark(alice, "attempt") == []
    alice.get_by_role("button", name="Got it").click()
    expect(field).to_be_focused()
    saved(alice)
    alice.reload()
    expect(alice.locator("[data-count]")).to_contain_text("answered")
    expect(alice.locator("[data-notices]")).to_contain_text("Name more than half.")
    expect(announced).to_be_hidden()
    notices.withdraw(notice)
    expect(alice.get_by_text("Name more than half.")).to_have_count(0)


@pytest.mark.full
def test_a_correction_reaches_the_lab_the_code_editor_and_the_board(alice, live_site, scheduled):
    edit_lesson(LESSON + quiz_of(ELECT, question(), studio_cases.QUESTION))
    alice.clock.install()
    begin(alice, live_site)
    address, items = alice.url, Attempt.objects.get().items.all()
    for item, place in zip(items, ("lab", "code", "design"), strict=True):
        alice.goto(f"{address}{item.slot}/{place}/")
        reword(scheduled, item.question_version.question.uid, f"New words for the {place}.")
        expect(alice.locator(".new-notices")).to_contain_text(f"New words for the {place}.")
        if place != "code":  # which shows the exercise's handbook instead of the question
            expect(alice.locator("[data-prompt]")).to_contain_text("New words")


def log_in_again(page):
    student = User.objects.get(username="alice")
    student.set_password("correct-horse-9")
    student.save()
    page.get_by_label("name").fill("alice")
    page.get_by_label("Password").fill("correct-horse-9")
    page.get_by_role("button", name="Log in").click()


@pytest.mark.slow
@pytest.mark.parametrize("lost", ["session", pytest.param("cookies", marks=pytest.mark.slow)])
def test_after_a_lost_session_the_student_returns_with_the_unsaved_answers(alice, live_site, lost):
    begin(alice, live_site)
    address = alice.url
    if lost == "session":
        Session.objects.all().delete()
    else:
        alice.context.clear_cookies()
    alice.locator("#q4").get_by_role("textbox").fill("Majority")
    order(alice, "q6", ["commit", "append", "store"])
    alice.get_by_role("link", name="Log in again").click()
    log_in_again(alice)
    expect(alice).to_have_url(address)
    expect(alice.locator("#q4").get_by_role("textbox")).to_have_value("Majority")
    expect(alice.locator("#q6 li.place").first).to_contain_text("The leader commits.")
    saved(alice)
    drafts = dict(Attempt.objects.get().items.values_list("slot", "draft"))
    assert (drafts[4], drafts[6]) == ("Majority", ["commit", "append", "store"])


@pytest.mark.full
def test_a_login_in_another_tab_is_enough(alice, live_site):
    begin(alice, live_site)
    Session.objects.all().delete()
    alice.get_by_label("Three", exact=True).check()
    expect(alice.get_by_role("alert")).to_contain_text("Your session has ended")
    other = alice.context.new_page()
    other.goto(f"{live_site}/accounts/login/")
    log_in_again(other)
    expect(alice.locator("[data-said]")).to_have_text("All saved", timeout=20_000)
    expect(alice.get_by_role("alert")).to_have_count(0)
    assert Attempt.objects.get().items.get(slot=1).draft == "b"


@pytest.mark.full
def test_the_code_editor_follows_the_time_and_keeps_the_code(alice, live_site, scheduled):
    edit_lesson(LESSON + quiz_of(question()))
    begin(alice, live_site)
    address = f"{alice.url}1/code/"
    alice.goto(address)
    give_time(scheduled, 80)
    expect(alice.get_by_role("region", name="Clock")).to_contain_text(
        re.compile(r"^1:19:"), timeout=20_000
    )
    Session.objects.all().delete()
    write(alice, "pass  # unsaved")
    alice.get_by_role("link", name="Log in again").click()
    log_in_again(alice)
    expect(alice).to_have_url(address)
    expect(alice.locator(".ace_content")).to_contain_text("# unsaved")
    expect(alice.locator("[data-saved]")).to_have_text("All saved")
    assert "# unsaved" in Attempt.objects.get().items.get().draft["source"]
