"""How a password is checked: what it costs, what it tells, and what a renewed hash leaves alone."""

import pytest
from django.contrib.auth import hashers
from django.test import Client

from academy.accounts.hashers import Argon2PasswordHasher
from academy.accounts.models import User
from academy.audit.models import Entry

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
PASSWORD = "correct-horse-9"
OLD = "t=2,p=8"


@pytest.fixture(autouse=True)
def real_hashers(settings, site_settings):
    settings.PASSWORD_HASHERS = ["academy.accounts.hashers.Argon2PasswordHasher"]


@pytest.fixture
def old_hash():
    return hashers.Argon2PasswordHasher().encode(PASSWORD, "a-salt-of-sixteen")


@pytest.fixture
def alice(person, old_hash):
    user = person("alice")
    User.objects.filter(pk=user.pk).update(password=old_hash)
    return User.objects.get(pk=user.pk)


def log_in(name="alice", password=PASSWORD, **options):
    client = Client(**options)
    client.said = client.post(
        "/accounts/login/", {"login": name, "password": password}
    ).content.decode()
    return client


def is_in(client):
    return client.get("/accounts/password/forgot/").context["user"].is_authenticated


def test_a_log_in_renews_an_old_hash_and_logs_nobody_out(alice, as_user):
    assert OLD in alice.password
    before, entries = as_user(alice), Entry.objects.count()
    after = log_in()
    alice.refresh_from_db()
    assert "m=19456,t=2,p=1" in alice.password
    assert is_in(before)
    assert is_in(after)
    assert Entry.objects.count() == entries  # nobody changed a password


def test_a_new_password_ends_the_sessions_that_a_renewed_hash_left(alice, as_user):
    before, after = as_user(alice), log_in()
    form = {"oldpassword": PASSWORD, "password1": "another-horse-9", "password2": "another-horse-9"}
    after.post("/accounts/password/change/", form)
    assert is_in(after)
    assert not is_in(before)


def test_renewing_a_hash_never_undoes_a_new_password(alice):
    asked = User.objects.get(pk=alice.pk)
    alice.set_password("another-horse-9")
    alice.save()
    assert asked.check_password(PASSWORD)  # it was theirs when the row was read
    alice.refresh_from_db()
    assert alice.check_password("another-horse-9")
    assert asked.get_session_auth_hash() != alice.get_session_auth_hash()


@pytest.mark.parametrize("name", ["alice", "ALICE", "alic", "bob", "zoe"])
def test_a_wrong_password_costs_one_hash_whether_there_is_such_an_account_or_not(
    alice, person, monkeypatch, name
):
    """And an old hash, which takes longer, is checked for names that nobody has as well."""
    person("bob")
    costs = []
    encode, verify = Argon2PasswordHasher.encode, Argon2PasswordHasher.verify
    monkeypatch.setattr(
        Argon2PasswordHasher, "encode", lambda *given: costs.append("new") or encode(*given)
    )
    monkeypatch.setattr(
        Argon2PasswordHasher,
        "verify",
        lambda *given: costs.append("old" if OLD in given[2] else "new") or verify(*given),
    )
    assert "The user name or the password is wrong" in log_in(name, "wrong").said
    assert costs == ["old" if name.lower() in ("alice", "alic") else "new"]


def test_guesses_under_other_spellings_and_ports_count_together(alice):
    for port in range(5):
        log_in("ALICE"[: port + 1] + "alice"[port + 1 :], "wrong", SERVER_PORT=str(8000 + port))
    assert "Too many wrong passwords for this account" in log_in(SERVER_PORT="9000").said


def test_only_wrong_passwords_count_against_an_address(alice, bob, settings):
    settings.ACCOUNT_RATE_LIMITS = {"login_failed": "5/5m/key,3/m/ip"}
    for _ in range(5):
        assert is_in(log_in())
    for name in ("bob", "nobody", "zoe"):
        assert "The user name or the password is wrong" in log_in(name, "wrong").said
    assert "came from your network" in log_in().said


def test_a_refused_request_counts_for_no_other_limit(client, settings):
    settings.ACCOUNT_RATE_LIMITS = {"guest": "3/m/ip,1/h/ip"}
    assert [Client().post("/accounts/guest/").status_code for _ in range(5)] == [
        302,
        429,
        429,
        429,
        429,
    ]
    settings.ACCOUNT_RATE_LIMITS = {"guest": "3/m/ip"}
    assert [Client().post("/accounts/guest/").status_code for _ in range(3)] == [302, 302, 429]


@pytest.mark.parametrize("salt", ["a-salt-of-sixteen", "too long for libsodium" * 3])
def test_a_hash_accepts_only_its_own_password(salt):
    hasher = Argon2PasswordHasher()
    encoded = hasher.encode("pässword", salt)
    tries = ("pässword", "password", "pässword\0", "")
    assert [typed for typed in tries if hasher.verify(typed, encoded)] == ["pässword"]
    assert not hasher.verify("pässword", encoded[:-8])
