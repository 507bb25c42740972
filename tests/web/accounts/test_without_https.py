"""Over plain HTTP, staff on another machine log in by a link, and are asked for no password."""

import pytest
from django.test import Client

from academy.accounts import logins, one_time_links
from academy.classes.models import JoinMethod, Role

LOGIN, WARNING = "/accounts/login/", "do not type your password here"
LAPTOP, GATEWAY = {"REMOTE_ADDR": "192.0.2.7"}, {"REMOTE_ADDR": "172.18.0.1"}
PROXIED = GATEWAY | {"HTTP_X_FORWARDED_FOR": "127.0.0.1, 192.0.2.7"}
COMPOSE = {"IS_PUBLISHED_LOCALLY": True, "ALLAUTH_TRUSTED_PROXY_COUNT": 1}


def log_in(user, **connection):
    client = Client()
    client.post(LOGIN, {"login": user.username, "password": "correct-horse-9"}, **connection)
    return "_auth_user_id" in client.session


@pytest.fixture
def laptop(administrator):
    client = Client(**LAPTOP)
    assert client.post(one_time_links.make_login_path(administrator)).url == "/"
    return client


@pytest.mark.parametrize(
    ("connection", "changes", "is_accepted"),
    [
        (LAPTOP, {}, False),
        (LAPTOP | {"HTTP_HOST": "localhost", "HTTP_X_FORWARDED_FOR": "127.0.0.1"}, {}, False),
        (PROXIED, COMPOSE, False),
        ({}, {}, True),
        (LAPTOP | {"SERVER_NAME": "192.0.2.7"}, {}, True),
        (LAPTOP | {"secure": True}, {}, True),
        (LAPTOP, {"CSRF_TRUSTED_ORIGINS": ["https://testserver"]}, True),
        (GATEWAY, COMPOSE, True),
    ],
)
def test_the_connection_decides(instructor, settings, connection, changes, is_accepted):
    for name, value in (changes | {"ALLOWED_HOSTS": ["*"]}).items():
        setattr(settings, name, value)
    assert log_in(instructor, **connection) == is_accepted
    assert (WARNING in Client().get(LOGIN, **connection).text) != is_accepted


def test_assistants_are_staff_and_students_are_not(alice, bob, taught):
    taught(alice).memberships.create(user=bob, role=Role.ASSISTANT, how=JoinMethod.HAND)
    bob.memberships.update(agreed_at=bob.date_joined)
    assert (log_in(alice, **LAPTOP), log_in(bob, **LAPTOP)) == (True, False)


def test_no_page_asks_for_the_password(laptop, administrator, person, settings):
    person("successor", is_staff=True, is_superuser=True)
    settings.MAIL_HOST = "localhost"
    session = laptop.session
    session[logins.CONFIRMED_AT] = 0
    session.save()
    administrator.refresh_from_db()
    reset = laptop.get(one_time_links.reset_path(administrator)).url
    closed = [reset, "/accounts/password/change/", "/accounts/data/delete/"]
    for path in (*closed, "/accounts/reauthenticate/", "/accounts/mail/"):
        assert 'type="password"' in laptop.get(path, REMOTE_ADDR="127.0.0.1").text, path
        assert 'type="password"' not in laptop.get(path).text, path
    for path in (*closed, "/accounts/password/set/", "/admin/password_change/"):
        assert laptop.post(path).status_code == 403, path
    laptop.post("/accounts/mail/", {"email": "thief@example.org"})
    administrator.refresh_from_db()
    assert administrator.email != "thief@example.org"


def test_the_first_instructor_is_not_asked_to_choose_one(db):
    assert Client(**LAPTOP).post(one_time_links.first_login_path()).url == "/classes/"
