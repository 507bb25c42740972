"""What a browser does while the site is too busy to reply."""

import re
import uuid
from urllib.parse import parse_qs

import pytest
from django.db import transaction
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod
from academy.quiz_management import late_views
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.refusals import AttemptOver
from academy.quizzes.models import Attempt, AttemptItem
from academy.web import busy, page_queue
from tests.browser.fake_clock import let_pass
from tests.browser.fake_clock import page as page
from tests.browser.quiz_page import begin, cut_off, saved
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def refuse_once(monkeypatch):
    """The next request to a path finds no free slot."""
    paths, serve = set(), page_queue.PageQueue.serve

    async def serve_or_refuse(self, scope, body, gone, send):
        if scope["path"] not in paths:
            await serve(self, scope, body, gone, send)
            return
        paths.remove(scope["path"])
        gone.cancel()
        await busy.refuse(scope, send)

    monkeypatch.setattr(page_queue.PageQueue, "serve", serve_or_refuse)
    monkeypatch.setattr(busy, "RETRY_S", (1, 1))
    return paths


def is_later(route, held):
    """Whether this is neither the first save nor a copy of it."""
    return bool(held) and route.request.post_data != held[0].request.post_data


def draft():
    return AttemptItem.objects.get(slot=1).draft


@pytest.mark.full
def test_a_lesson_and_a_new_lab_come_by_themselves(alice, live_site, refuse_once):
    alice.clock.install()
    refuse_once.add("/lessons/9.1/")
    assert alice.goto(f"{live_site}/lessons/9.1/#one").status == 503
    alice.clock.fast_forward("00:10")
    expect(alice.get_by_role("heading", name="Votes").first).to_be_visible()

    refuse_once.add("/labs/raft/runs/")
    made = alice.evaluate("""async () => {
      const { sender } = await import("/static/player/page/api.js");
      return sender()("/labs/raft/runs/", {});
    }""")
    assert uuid.UUID(made["run"]) and not refuse_once


def test_a_student_who_is_kept_in_line_never_presses_begin_again(alice, live_site, monkeypatch):
    serve, places = page_queue.PageQueue.serve, []

    async def serve_the_third(self, scope, body, gone, send):
        if scope["path"].endswith("/begin/"):
            places.append(busy.find_place(scope))
            if len(places) < 3:
                gone.cancel()
                return await busy.keep_in_line(scope, send, places[-1])
        return await serve(self, scope, body, gone, send)

    monkeypatch.setattr(page_queue.PageQueue, "serve", serve_the_third)
    begin(alice, live_site)
    assert places == [places[0]] * 3 and Attempt.objects.get().school_class


@pytest.mark.full
def test_the_last_change_does_not_wait_behind_an_unanswered_save(alice, live_site, eventually):
    unanswered = []

    def swallow_first_reply(route):
        if is_later(route, unanswered):
            route.continue_()
        else:
            unanswered.append(route)
            route.fetch()

    # An update from the site would set the page's clock back while the test moves it forward.
    alice.route_web_socket(re.compile("/ws/attempts/"), lambda socket: None)
    alice.route("**/clock/*", lambda route: route.abort())
    alice.clock.install()
    begin(alice, live_site)
    alice.route("**/drafts/", swallow_first_reply)
    with alice.expect_request("**/drafts/"):
        alice.get_by_label("Two", exact=True).check()
    eventually("the first answer", lambda: alice.evaluate("true") and draft() == "a")
    alice.get_by_label("Three", exact=True).check()
    with alice.expect_response("**/drafts/") as last:
        alice.clock.fast_forward("01:00:00")
    assert parse_qs(last.value.request.post_data)["follows"]
    assert (last.value.status, draft()) == (200, "b")
    alice.unroute_all(behavior="ignoreErrors")


def test_a_save_that_hangs_is_sent_again_and_never_overtakes_the_next(alice, live_site):
    held = []
    begin(alice, live_site)
    alice.route("**/drafts/", lambda route: route.continue_() if held else held.append(route))
    with alice.expect_response("**/drafts/") as copy:
        alice.get_by_label("Two", exact=True).check()
    assert copy.value.request.post_data == held[0].request.post_data
    alice.get_by_label("Three", exact=True).check()
    saved(alice)
    with alice.expect_response("**/drafts/") as first:
        held[0].continue_()
    assert (first.value.request, first.value.status, draft()) == (held[0].request, 200, "b")
    assert [one.answer for one in AttemptItem.objects.get(slot=1).responses.all()] == ["a", "b"]
    saved(alice)


HIDE = """() => {
  Object.defineProperty(document, "hidden", { value: true });
  document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
}"""


@pytest.mark.full
def test_a_hidden_page_sends_all_pending_answers_at_once_in_one_request(alice, live_site):
    held = []
    alice.clock.install()
    begin(alice, live_site)
    alice.route(
        "**/drafts/",
        lambda route: route.continue_() if is_later(route, held) else held.append(route),
    )
    with alice.expect_request("**/drafts/"):
        alice.get_by_label("Three", exact=True).check()
    alice.clock.pause_at(alice.evaluate("Date.now()") / 1000 + 60)  # no timer runs from here on
    alice.locator("#q3").get_by_role("textbox").fill("150")
    alice.locator("#q4").get_by_role("textbox").fill("majority")
    with alice.expect_response("**/drafts/") as reply:
        alice.evaluate(HIDE)
    assert list(reply.value.json()["answers"]) == ["1", "3", "4"]
    drafts = AttemptItem.objects.filter(draft__isnull=False).values_list("draft", flat=True)
    assert list(drafts) == ["b", "150", "majority"]
    held[0].abort()


@pytest.mark.full
def test_an_answer_that_is_typed_back_after_a_lost_reply_is_saved_again(alice, live_site):
    begin(alice, live_site)
    box = alice.locator("#q3").get_by_role("textbox")
    box.fill("150")
    saved(alice)
    alice.route("**/drafts/", lambda route: route.fetch() and route.abort())
    box.fill("1500")
    expect(alice.locator("[data-said]")).to_contain_text("This browser keeps")
    box.fill("150")
    alice.unroute_all(behavior="wait")
    saved(alice)
    assert AttemptItem.objects.get(slot=3).draft == "150"


@pytest.mark.full
def test_answers_are_saved_on_a_site_without_tls(alice, live_site):
    alice.add_init_script("delete Crypto.prototype.randomUUID")  # as outside a secure context
    begin(alice, live_site)
    alice.get_by_label("Three", exact=True).check()
    saved(alice)
    assert draft() == "b"


def test_an_answer_that_stayed_in_the_browser_is_sent_as_a_late_one(alice, live_site, scheduled):
    begin(alice, live_site)
    address = alice.url
    cut_off(alice)
    alice.get_by_label("Three", exact=True).check()
    alice.on("dialog", lambda dialog: dialog.accept())
    alice.goto(f"{live_site}/healthz")
    let_pass(scheduled, 3700)
    alice.goto(address)
    expect(alice.get_by_text("question 1 arrived after the time was up")).to_be_visible()
    assert [one.answer for one in lifecycle.select_late()] == ["b"] and draft() is None


@pytest.mark.full
def test_an_instructor_accepts_late_answers(page, live_site, scheduled, monkeypatch):
    monkeypatch.setattr(late_views, "STEP_S", 0)
    school_class = scheduled.school_class
    members.enrol(school_class, User.objects.create_user("bob"), JoinMethod.CODE)
    students = User.objects.filter(username__in=["alice", "bob"])
    attempts = [lifecycle.begin(user, scheduled.quiz, school_class) for user in students]
    with transaction.atomic():  # an answer that came after the worker's mark would start unticked
        let_pass(scheduled, 3640)
        for attempt in attempts:
            with pytest.raises(AttemptOver):
                lifecycle.save(attempt.pk, attempt.user, 1, lifecycle.Sent(answer="b", base_rev=0))
    log_in(page, live_site, User.objects.get(username="ines"))
    page.goto(f"{live_site}/classes/{school_class.pk}/quizzes/{scheduled.pk}/attempts/")
    page.get_by_role("link", name="Outages and late answers").click()
    page.get_by_role("button", name="Accept the ticked answers").click()
    expect(page.get_by_text("The late answers of 2 attempts count now")).to_be_visible()
    assert Attempt.objects.filter(continues__in=attempts, items__draft="b").count() == 2
