"""A host's clock is 90 s off in a quiz of 30 s, and the database's clock decides all the same."""

import re
import time
import uuid
from datetime import timedelta

import pytest
from django.db import connection
from django.db.models import F
from django.utils import timezone

from academy.quizzes.attempts import challenges, endings, lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, GradeEvent, QuizSchedule
from academy.quizzes.schedules import policy
from academy.runtime.paths import ROOT
from academy.web import arrivals
from labs import clock, runs
from labs.live import redis_client
from labs.models import ChallengePassed, Recording, Run, RunCommand
from labs.runs import recordings
from lessons.access.readers import Opening
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import ELECT, quiz_of

WITH_DEADLINES = ("gradebook", "invigilation", "quiz_management", "quizzes")


@pytest.fixture
def set_host_clock(db, monkeypatch):
    """Afterwards, a request takes a connection from the pool."""
    read_time, read_now = time.time, timezone.now

    def shift(seconds):
        monkeypatch.setattr(time, "time", lambda: read_time() + seconds)
        monkeypatch.setattr(timezone, "now", lambda: read_now() + timedelta(seconds=seconds))
        other = connection.copy()
        other.ensure_connection()
        other.close()

    return shift


@pytest.mark.parametrize("seconds", [90, -90])
def test_the_clock_follows_the_database_and_an_opening_follows_the_clock(set_host_clock, seconds):
    set_host_clock(0)
    assert clock.offset_s == 0
    set_host_clock(seconds)
    assert abs(clock.now() - policy.now()) < timedelta(seconds=10)
    past, coming = (policy.now() + timedelta(seconds=n) for n in (-45, 45))
    assert [Opening(at=at, school_class=None).has_come for at in (past, coming)] == [True, False]


def test_a_challenge_that_is_met_in_a_branch_on_a_fast_host_counts(
    lesson_source, taught, alice, set_host_clock
):
    revisions.take_file(lesson_source(extra=quiz_of(ELECT)))
    schedule = QuizSchedule.objects.create(
        quiz=Quiz.objects.get(), school_class=taught(alice), time_limit_s=30, grace_s=0
    )
    attempt = lifecycle.begin(alice, schedule.quiz, schedule.school_class)
    set_host_clock(90)
    run = challenges.begin(attempt.items.get(), alice)
    crash = {"revision": 0, "at_us": 2_000_000, "action": "crash", "args": {"node": "leader"}}
    runs.append(alice, run.pk, client_id=uuid.uuid4(), branch=False, **crash)
    branch = runs.copy_of(run, alice, Run.Origin.BRANCH, 2_000_000)
    ChallengePassed.objects.create(
        user=alice, lab="raft", challenge="elect-after-crash", run=branch, t_us=3_000_000
    )
    minute = timedelta(minutes=1)
    Attempt.objects.update(started_at=F("started_at") - minute)
    for rows in (Run.objects, RunCommand.objects):
        rows.update(created_at=F("created_at") - minute)
    assert endings.finalize(attempt.pk)
    marks.grade(attempt.pk)
    grade = GradeEvent.objects.get()
    assert (grade.points, grade.facts["run"]) == (2, str(branch.pk))


def test_a_fast_host_ends_no_recording_of_another(alice, set_host_clock):
    run = runs.create(alice, "raft")
    recordings.begin(run, waiting_s=30)
    set_host_clock(90)
    assert recordings.current(run.pk).ending == "" and recordings.unfinished().get()
    Recording.objects.update(deadline=policy.now() - timedelta(seconds=10))
    assert recordings.current(run.pk).ending


def test_an_answer_that_waits_on_a_slow_host_keeps_its_attempt_open(set_host_clock):
    attempt = uuid.uuid4()
    set_host_clock(-600)
    redis_client.connection().zadd(f"waiting-answers:{attempt}", {"a": arrivals.Arrival().unix_s})
    set_host_clock(0)
    assert arrivals.find_waiting([attempt]) == {attempt}


def test_the_packages_with_deadlines_never_read_the_hosts_clock():
    reading = re.compile(
        r"timezone\.now|datetime\.now|time\.time\(|models\.DateTimeField\(auto_now"
    )
    files = [path for name in WITH_DEADLINES for path in (ROOT / "academy" / name).rglob("*.py")]
    readers = [path for path in files if reading.search(path.read_text())]
    assert files and [path for path in readers if "migrations" not in path.parts] == []
