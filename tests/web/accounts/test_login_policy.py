from dataclasses import dataclass
from typing import Any

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from academy.accounts import guests, logins, one_time_links
from academy.accounts.models import User
from academy.accounts.websocket_user import find_user
from academy.classes import members
from academy.exercises import tokens
from academy.lti.models import Identity
from academy.settings import read_switch
from academy.site.refusals import Refused
from labs import runs
from tests import login_cases as cases
from tests.login_cases import (
    CONNECT,
    INSIDE,
    OUTSIDE,
    PASSWORD,
    SET_UP,
    enter_password,
    find_ending,
)
from tests.lti_cases import launch, text, user_of

pytestmark = pytest.mark.django_db


def sign_up(client, name, back=""):
    form = {"username": name, "password1": PASSWORD, "password2": PASSWORD, "next": back}
    return client.post("/accounts/signup/", form)


@dataclass
class Visitor:
    client: Client
    student: User
    staff: User
    school_class: Any
    lms: Any

    def enter_student_password(self):
        enter_password(self.client, self.student)

    def enter_staff_password(self):
        enter_password(self.client, self.staff)

    def open_admin(self):
        enter_password(self.client, self.staff, self.client.get("/admin/login/").url)

    def follow_password_link(self):
        self.staff.refresh_from_db()
        url = self.client.get(one_time_links.reset_path(self.staff)).url
        assert self.client.post(url, {"new_password1": PASSWORD, "new_password2": PASSWORD}).url
        assert find_ending(self.client) == OUTSIDE
        self.enter_staff_password()

    def keep_older_session(self):
        self.client.force_login(User.objects.get(pk=self.staff.pk))
        session = self.client.session
        del session[logins.METHOD]
        session.save()

    def sign_up(self):
        sign_up(self.client, "sam")

    def follow_join_link(self):
        sign_up(self.client, "joe", f"/classes/join/?code={self.school_class.join_code}")

    def follow_invitation(self):
        sign_up(self.client, "nora", cases.invite(self.school_class))

    def become_guest(self):
        self.client.post("/accounts/guest/")

    def sign_on(self):
        cases.sign_on(self.client)
        User.objects.filter(pk=user_of(self.client).pk).update(is_staff=True)

    def launch(self):
        launch(self.client, self.lms)
        User.objects.filter(pk=user_of(self.client).pk).update(is_staff=True)

    def follow_one_time_login(self):
        self.client.post(cases.print_link(self.staff.username))

    def follow_first_login(self):
        User.objects.update(last_login=None)
        self.client.post(cases.print_link("--first-instructor"))


@pytest.mark.parametrize("policy", cases.POLICIES)
def test_every_way_in_obeys_the_policy(policy, settings, alice, instructor, taught, provider, lms):
    school_class = taught(alice)
    for way, ending in cases.apply_policy(settings, policy).items():
        client = Client()
        getattr(Visitor(client, alice, instructor, school_class, lms), way)()
        assert find_ending(client) == ending, way
        on_websocket = find_user({"session": client.session})
        assert on_websocket.is_authenticated == (ending == INSIDE), way


def test_a_mistyped_setting_stops_the_site(monkeypatch):
    monkeypatch.setenv("REQUIRE_STAFF_MFA", "ture")
    with pytest.raises(ImproperlyConfigured, match="REQUIRE_STAFF_MFA"):
        read_switch("REQUIRE_STAFF_MFA", default=False)


def test_an_invitation_creates_one_account_while_sign_up_is_closed(settings, taught):
    settings.ALLOW_SIGNUP = False
    school_class = taught()
    link = cases.invite(school_class)
    assert [sign_up(Client(), name, link).status_code for name in ("nora", "eve")] == [302, 403]
    assert school_class.memberships.filter(user__username="nora").exists()


def test_a_refused_invitation_leaves_no_account(settings, taught, client, monkeypatch):
    def refuse(user, token):
        raise Refused("Somebody was faster.")

    settings.ALLOW_SIGNUP = False
    monkeypatch.setattr(members, "join_by_link", refuse)
    assert sign_up(client, "nora", cases.invite(taught())).status_code == 410
    assert not User.objects.filter(username="nora").exists()


def test_without_guests_forms_and_scripts_are_sent_to_the_login(settings):
    settings.ALLOW_GUESTS = False
    client = Client(headers={"Referer": "http://testserver/practice/"})
    url, login = "/accounts/guest/", f"{OUTSIDE}?next=%2Fpractice%2F"
    assert client.post(url).url == login
    assert guests.LOG_IN_FIRST in text(client.get(login))
    assert client.post(url, headers={"HX-Request": "true"})["HX-Redirect"] == login
    assert client.post(url, headers={"Accept": "application/json"}).json()["url"] == login
    assert not User.objects.exists()


def test_pages_offer_nothing_that_the_policy_refuses(settings, client):
    settings.REQUIRE_SCHOOL_LOGIN = True
    for path in ("/", OUTSIDE, "/classes/join/", "/progress/", "/runs/"):
        page = text(client.get(path))
        for offer in ("/accounts/signup/", "a guest", "without an account"):
            assert offer not in page, path


def test_an_earlier_guest_is_shut_out_but_keeps_their_work(settings, as_user, alice):
    guest = guests.new_guest()
    client, run = as_user(guest), runs.create(guest, "raft")
    settings.ALLOW_GUESTS = False
    assert not client.get("/practice/").context["user"].is_authenticated
    cases.add_second_factor(alice)
    client.post(enter_password(client, alice).url, {"code": cases.compute_code()})
    client.post("/accounts/guest/work/", {"adopt": ""})
    assert list(alice.runs.all()) == [run]


@pytest.mark.parametrize("system", ["sso", "lms"])
def test_a_password_connects_the_school_once(system, settings, as_user, alice, provider, lms):
    client, elsewhere = as_user(alice), as_user(alice)
    settings.REQUIRE_SCHOOL_LOGIN = True
    if system == "sso":
        cases.sign_on(client, "/accounts/sso/", do="connect")
        client.post("/accounts/sso/", {"do": "disconnect"})
    else:
        launch(client, lms, account="this")
    assert (find_ending(client), user_of(client)) == (INSIDE, alice)
    assert find_ending(elsewhere) == OUTSIDE
    assert "no longer opens" in text(elsewhere.get(enter_password(elsewhere, alice).url))
    assert user_of(elsewhere) is None


def test_another_persons_school_login_releases_no_session(settings, as_user, alice, provider):
    cases.sign_on(Client())
    settings.REQUIRE_SCHOOL_LOGIN = True
    client = as_user(alice)
    cases.sign_on(client, "/accounts/sso/", do="connect")
    cases.answer_as_provider(provider, {"sub": "unknown"})
    cases.sign_on(client, confirm="")
    assert find_ending(client) == CONNECT


def test_the_lms_does_not_release_an_administrator(settings, as_user, administrator, lms):
    settings.REQUIRE_SCHOOL_LOGIN = True
    client = as_user(administrator)
    launch(client, lms, account="this")
    assert find_ending(client) == CONNECT


def test_connecting_is_no_way_around_the_factor(settings, as_user, instructor, provider, lms):
    settings.REQUIRE_STAFF_MFA = True
    client = as_user(instructor)
    assert client.post("/accounts/sso/", {"do": "connect"}).url.startswith(SET_UP)
    assert launch(client, lms, account="this").url.startswith(SET_UP)
    assert not Identity.objects.exists()


def test_only_tokens_from_before_the_school_login_end(settings, alice, rf):
    old = tokens.create(alice, "old")
    settings.REQUIRE_SCHOOL_LOGIN = True
    assert not tokens.find(rf.get("/", HTTP_AUTHORIZATION=f"Bearer {old}"))
    assert tokens.find(rf.get("/", HTTP_AUTHORIZATION=f"Bearer {tokens.create(alice, 'new')}"))


def test_a_student_costs_no_query_and_is_held_on_promotion(settings, as_user, alice, taught):
    school_class, client, counts = taught(alice), as_user(alice), []
    for settings.REQUIRE_STAFF_MFA in (False, False, True):
        with CaptureQueriesContext(connection) as queries:
            assert find_ending(client) == INSIDE
        counts.append(len(queries))
    assert counts[1] == counts[2]
    members.set_role(school_class.memberships.get(user=alice), "assistant")
    assert find_ending(client) == SET_UP
