"""An exam of 45 minutes in a room, which opened ten minutes ago for Alice and Bob."""

import pytest
from django.utils import timezone

from lessons.publishing import revisions
from tests.quiz_source import LONG, UPLOAD, VOTES, WORD, quiz_of
from tests.rule_cases import set_exam
from tests.web.rooms.room_steps import MINUTE, enter


@pytest.fixture
def exam(db, lesson_source, taught, alice, bob):
    revisions.take_file(lesson_source(extra=quiz_of(WORD, VOTES, UPLOAD)))
    end = timezone.now() + 50 * MINUTE
    dates = {"opens_at": end - 60 * MINUTE, "due_at": end, "closes_at": end}
    school = taught(alice, bob, time_zone="UTC")
    return set_exam(school, mode="room", time_limit_s=2700, attempts_max=1, **dates)


@pytest.fixture
def sealed(db, lesson_source, taught, alice, bob):
    """Another one, with two questions and held results, which has been open for hours."""
    revisions.take_file(lesson_source(extra=quiz_of(WORD, LONG)))
    dates = {"opens_at": timezone.now() - 600 * MINUTE, "closes_at": timezone.now() + 300 * MINUTE}
    rules = {"mode": "room", "time_limit_s": 2700, "attempts_max": 1, "results": "release"}
    return set_exam(taught(alice, bob, time_zone="UTC"), **rules, **dates)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def laptop(as_user, alice):
    return as_user(alice)


@pytest.fixture
def attempt(exam, laptop, alice):
    enter(laptop, exam)
    return alice.attempts.get()
