"""A class comes at one moment from one address. Nobody is refused below a limit, and nobody gets
past one.
"""

import re
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.contrib.auth.hashers import make_password
from django.db import connections
from django.test import Client

from academy.accounts.models import User
from tests.races.rounds import STUCK_S

pytestmark = pytest.mark.django_db(transaction=True)
PASSWORD = "correct-horse-9"
STUDENTS = 40
GUESSES = 12


@pytest.fixture
def quick_hashes(settings):
    """Here nothing makes pages wait for their turn; slow ones would wait for the database's
    connections, and fail.
    """
    settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]


@pytest.fixture
def students():
    password = make_password(PASSWORD)
    return User.objects.bulk_create(
        User(username=f"student-{n}", password=password) for n in range(STUDENTS)
    )


def log_in(name, password=PASSWORD):
    """Whether they are in, or what they are told."""
    response = Client().post("/accounts/login/", {"login": name, "password": password})
    return (
        response.status_code == 302
        or re.search(r"is wrong|Too many [\w ]+", response.content.decode())[0]
    )


def at_once(*acts):
    """What each comes to. All begin at the same moment, each with a connection of its own."""
    gate = threading.Barrier(len(acts), timeout=STUCK_S)

    def run(act):
        gate.wait()
        try:
            return act()
        finally:
            connections.close_all()

    with ThreadPoolExecutor(len(acts)) as threads:
        return list(threads.map(run, acts))


def test_a_class_that_logs_in_at_once_gets_in(quick_hashes, students):
    assert at_once(*(lambda one=one: log_in(one.username) for one in students)) == [True] * STUDENTS


@pytest.mark.slow
def test_five_guesses_at_once_are_heard_and_others_log_in_meanwhile(students):
    alice, others = students[0], students[1:GUESSES]
    guesses = [lambda n=n: log_in(alice.username, f"guess-{n}") for n in range(GUESSES)]
    told = at_once(*guesses, *(lambda one=one: log_in(one.username) for one in others))
    assert told[GUESSES:] == [True] * len(others)
    refused = "Too many wrong passwords for this account"
    assert sorted(told[:GUESSES]) == [refused] * (GUESSES - 5) + ["is wrong"] * 5
    assert log_in(alice.username) == refused


@pytest.mark.slow
def test_so_many_guests_at_once_as_the_limit_says_and_no_more():
    def come():
        return Client().post("/accounts/guest/").status_code

    assert at_once(*[come] * 60) == [302] * 60
    assert come() == 429
    assert User.objects.filter(is_guest=True).count() == 60
