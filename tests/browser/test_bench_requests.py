"""The class benchmark's students ask for what a real browser asks for."""

import re
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod
from academy.operations.bench.browser import BrowsingStudent
from academy.operations.bench.enrolment import make_cookie
from academy.operations.bench.ledger import Ledger
from tests.browser.quiz_page import answer_all, begin, saved

pytestmark = pytest.mark.django_db(transaction=True)


def record_paths(page):
    paths = set()
    page.on("request", lambda request: paths.add((request.method, urlsplit(request.url).path)))
    return paths


def assert_same_files(student, paths):
    """A few depend on the screen or on what a script decides, such as an italic font."""
    files = {path for _, path in paths if path.startswith("/static/")}
    assert len(files ^ student.cached) <= len(files) / 5, files ^ student.cached


@pytest.mark.full
def test_a_simulated_student_writes_a_quiz_as_a_browser_does(alice, live_site, scheduled):
    paths, sent = record_paths(alice), set()
    begin(alice, live_site)
    answer_all(alice)
    saved(alice)
    alice.get_by_role("button", name="Submit").click()
    expect(alice.locator(".mark")).to_be_visible()

    class Recorded(BrowsingStudent):
        def exchange(self, method, path, *more):
            sent.add((method, path))
            return super().exchange(method, path, *more)

    bob, student = User.objects.create_user("bob"), Recorded(live_site, [], 0, Ledger())
    members.enrol(scheduled.school_class, bob, JoinMethod.CODE)
    student.cookies["sessionid"] = make_cookie(bob).partition("=")[2]
    student.visit("", "GET", "/quizzes/check-9-1/")
    assert student.begin_quiz("check-9-1", scheduled.school_class_id)
    student.answer(0)
    assert student.saved and student.hand_in()
    student.wait_for_results()
    student.connection.close()

    def list_routes(requests):  # polls depend on the timing
        routes = {(method, re.sub(r"[0-9a-f-]{36}", "", path)) for method, path in requests}
        return {route for route in routes if not re.search("/static/|/clock/|/status/", route[1])}

    assert list_routes(sent) == list_routes(paths)
    assert_same_files(student, paths)


@pytest.mark.full
def test_a_simulated_student_follows_the_import_map_of_a_lesson(page, live_site):
    paths, student = record_paths(page), BrowsingStudent(live_site, [], 0, Ledger())
    page.goto(f"{live_site}/lessons/8.5/page/election/")
    student.visit("", "GET", "/lessons/8.5/page/election/")
    student.connection.close()
    assert_same_files(student, paths)
