"""A browser may be shared: how long a session lasts, whose a guest's work is, and logging out."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from academy.accounts import guests, logins
from academy.accounts.models import User
from academy.classes.models import Role
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt, State
from labs import runs
from labs.models import Run
from lessons.models import Quiz
from lessons.publishing import revisions
from tests import login_cases as cases
from tests.clock import travel
from tests.login_cases import CODE, PASSWORD
from tests.lti_cases import user_of
from tests.quiz_source import VOTES, quiz_of

pytestmark = pytest.mark.django_db
QUESTION = "/accounts/guest/work/"


def wait(hours):
    travel(timedelta(hours=hours))


def log_in(user, client=None, **more):
    client = client or Client()
    client.post("/accounts/login/", {"login": user.username, "password": PASSWORD, **more})
    return client


def is_logged_in(client):
    return client.get("/accounts/data/").status_code == 200 and bool(user_of(client))


@pytest.fixture
def assistant(bob, taught):
    taught(bob).memberships.filter(user=bob).update(role=Role.ASSISTANT)
    return bob


@pytest.mark.quick
def test_only_staff_who_did_not_ask_to_stay_are_logged_out(alice, assistant, instructor):
    ending = [log_in(instructor), log_in(assistant)]
    staying = [log_in(alice), log_in(instructor, stay="on"), log_in(instructor)]
    assert "Stay logged in" in staying[-1].get("/accounts/data/").text
    staying[-1].post("/accounts/stay/")
    for _ in range(2):
        wait(7.9)
        assert all(map(is_logged_in, ending))
    wait(7.9)
    for client in ending:
        client.get("/accounts/data/", headers={"HX-Request": "true"})  # a page that polls
    wait(0.2)
    assert not any(map(is_logged_in, ending)) and all(map(is_logged_in, staying))


def test_a_passer_by_cannot_make_a_session_stay(instructor, client):
    assert "/accounts/login/" in client.post("/accounts/stay/").url
    log_in(instructor, client)
    wait(1)
    assert "reauthenticate" in client.post("/accounts/stay/").url


def test_the_wish_to_stay_outlasts_the_second_factor_and_not_the_session(instructor):
    cases.add_second_factor(instructor)
    client = log_in(instructor, stay="on")
    client.post(CODE, {"code": cases.compute_code()})
    assert user_of(client) == instructor and logins.IDLE_ENDS_AT not in client.session
    client.force_login(instructor)
    assert logins.IDLE_ENDS_AT in client.session


def test_a_session_notices_that_its_owner_has_become_staff(alice):
    client = log_in(alice)
    User.objects.filter(pk=alice.pk).update(is_staff=True)
    wait(1)
    assert is_logged_in(client)
    wait(8)
    assert not is_logged_in(client)


@pytest.mark.parametrize("by_link", [False, True])
def test_no_session_ends_during_an_attempt(assistant, taught, by_link):
    def begin_session():
        client = Client()
        client.post(cases.print_link("bob")) if by_link else log_in(assistant, client)
        assert user_of(client) == assistant
        return client

    forgotten = begin_session()
    wait(13)
    writing, quiz = begin_session(), Quiz.objects.create(name="take-home")
    Attempt.objects.create(
        quiz=quiz, user=assistant, school_class=taught(), number=1, started_at=timezone.now()
    )
    wait(13)
    assert user_of(writing) == assistant and not is_logged_in(forgotten)
    Attempt.objects.update(state=State.VOIDED)
    assert not is_logged_in(writing)


@pytest.fixture
def guest(client):
    client.post("/accounts/guest/")
    return User.objects.get(is_guest=True)


@pytest.mark.parametrize("is_hers", [True, False])
def test_logging_in_asks_whose_the_work_of_a_guest_is(client, guest, alice, bob, is_hers):
    runs.create(guest, "raft")
    asked = log_in(alice, client).get("/runs/", follow=True)
    assert "1 run<" in asked.text and Run.objects.get().owner == guest
    log_in(bob).post(QUESTION, {"adopt": ""})
    assert Run.objects.get().owner == guest
    answer = {"next": asked.context["next"]} | ({"adopt": ""} if is_hers else {})
    assert client.post(QUESTION, answer).url == "/runs/"
    assert client.get("/runs/").status_code == 200
    assert Run.objects.get().owner == (alice if is_hers else guest)
    assert User.objects.filter(is_guest=True).exists() != is_hers


def test_a_guest_without_work_is_no_question(client, guest, alice):
    assert log_in(alice, client).get("/runs/").status_code == 200
    assert not User.objects.filter(is_guest=True).exists()


def upload_progress(client):
    headers = {"X-Visitor-Progress": "1", "Referer": "http://testserver/progress/"}
    return client.post(reverse("progress_read"), "{}", "application/json", headers=headers)


@pytest.mark.parametrize(("answer", "status"), [({"adopt": ""}, 200), ({}, 410)])
def test_logging_in_asks_whose_the_progress_of_a_visitor_is(alice, answer, status):
    client = log_in(alice)
    assert client.post(reverse("progress_read"), "{}", "application/json").status_code == 200
    refused = upload_progress(client)
    assert refused.status_code == 409
    assert "somebody read lessons" in client.get(refused.json()["url"]).text
    assert client.post(refused.json()["url"], answer).url == "/progress/"
    assert upload_progress(client).status_code == status


def test_a_visitor_who_signs_up_or_becomes_a_guest_keeps_their_progress(client, guest):
    new = Client()
    new.post("/accounts/signup/", {"username": "zoe", "password1": PASSWORD, "password2": PASSWORD})
    assert user_of(new).username == "zoe"
    assert [upload_progress(one).status_code for one in (client, new)] == [200, 200]


def test_no_attempt_of_a_guest_is_dropped(lesson_source, guest, alice):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    quiz, now = Quiz.objects.first(), timezone.now()
    own, theirs = (lifecycle.begin(user, quiz) for user in (alice, guest))
    in_page = {"quiz": quiz, "page_slot": 1, "is_review": True, "state": State.GRADED}
    tries = [
        Attempt.objects.create(user=user, number=n, started_at=now, submitted_at=now, **in_page).pk
        for user, n in ((alice, 1), (guest, 1), (guest, 2))
    ]
    guests.adopt(guest, alice)
    found = alice.attempts.in_bulk()
    assert (found[own.pk].state, found[theirs.pk].state) == (State.IN_PROGRESS, State.SUBMITTED)
    assert [found[pk].number for pk in tries] == [1, 2, 3]


@pytest.mark.parametrize("path", ["/accounts/logout/", "/admin/logout/"])
def test_logging_out_clears_the_browser(administrator, path):
    client = log_in(administrator)
    assert "logged_out" not in client.get(path).text
    assert client.post(path)["Clear-Site-Data"] == '"storage"'
    assert "js/logged_out" in client.get("/").text and not is_logged_in(client)
