"""A host has vanished with its locks, which the test holds in its place, and the site goes on."""

from dataclasses import replace

import pytest
from django.db import connection

from academy.quizzes.attempts import endings
from academy.quizzes.models import Attempt, QuizSchedule, ResponseEvent
from academy.quizzes.schedules import policy
from academy.web import lock_waits, page_queue, priorities
from labs.queries import fetch_rows
from tests.races.served_site import Student, count_waiting, holding, status

pytestmark = pytest.mark.django_db(transaction=True)
BLOCKED = """
    SELECT query_start FROM pg_stat_activity
    WHERE datname = current_database() AND wait_event_type = 'Lock'"""


def list_blocked():
    return {began for (began,) in fetch_rows(BLOCKED)}


@pytest.fixture
def students(served, course, asked):
    def begin(count, **rules):
        made = course(count, **rules)
        return [Student(served, attempt) for attempt in made.begun(made.users)]

    return begin


def test_the_server_ends_a_silent_session_within_half_a_minute():
    names = ["tcp_keepalives_idle", "tcp_keepalives_interval", "tcp_keepalives_count"]
    query = "SELECT setting::int FROM pg_settings WHERE name = %s"
    idle_s, interval_s, count, timeout_ms = (
        fetch_rows(query, given=[name])[0][0] for name in [*names, "tcp_user_timeout"]
    )
    assert 0 < idle_s + interval_s * count == timeout_ms / 1000 < lock_waits.WAIT_S_MAX <= 30


def test_a_server_that_refuses_a_setting_is_used_anyway(monkeypatch):
    refused = ("SET tcp_keepalives_unknown = 1", "SET tcp_user_timeout = 7000")
    monkeypatch.setattr("academy.site.database.base.KEEPALIVES", refused)
    connection.close()
    connection.close_pool()
    try:
        assert fetch_rows("SHOW tcp_user_timeout") == [("7000",)]
    finally:
        connection.close()
        connection.close_pool()


def test_one_students_reloads_and_saves_hold_up_nobody(students, eventually):
    alice, bob = students(2)
    with holding(alice.attempt):
        saves = [alice.save() for _ in range(10)]
        eventually("the saves", lambda: count_waiting([alice.attempt]) == len(saves))
        reloads = [alice.send("GET", f"/attempts/{alice.attempt.pk}/") for _ in range(10)]
        eventually("the waits", lambda: len(list_blocked()) == page_queue.BLOCKED_PER_VISITOR_MAX)
        assert status(bob.send("GET", "/lessons/9.1/")) == status(bob.save()) == 200
        assert len(list_blocked()) == page_queue.BLOCKED_PER_VISITOR_MAX
    assert {status(line) for line in saves + reloads} == {200}
    assert ResponseEvent.objects.filter(item__attempt=alice.attempt).count() == 1


def test_more_waiters_than_connections_hold_up_nobody_and_lose_nothing(students, eventually):
    bob, *held = students(connection.pool.max_size + 2)
    attempts = [one.attempt for one in held]
    with holding(*attempts):
        saves = [one.save() for one in held]
        eventually("the saves", lambda: count_waiting(attempts) == len(saves))
        assert status(bob.save()) == 200  # it has queued behind all of them
        assert count_waiting(attempts) == len(saves)
    assert {status(line) for line in saves} == {200}
    assert ResponseEvent.objects.filter(answer="b").count() == len(held) + 1


def test_an_answer_that_begins_again_keeps_its_arrival(students, eventually, monkeypatch):
    monkeypatch.setattr(lock_waits, "WAIT_S_MAX", 0.3)
    monkeypatch.setattr(page_queue, "RETRY_S", (0, 0))
    [alice] = students(1, grace_s=0)
    with holding(alice.attempt):
        save = alice.save()
        eventually("the wait", list_blocked)
        closes_at = policy.now()
        [(real_at,)] = fetch_rows("SELECT real_clock_timestamp()")  # as in pg_stat_activity
        QuizSchedule.objects.update(closes_at=closes_at)
        eventually("another try", lambda: any(began > real_at for began in list_blocked()))
    assert status(save) == 200
    assert endings.finalize(alice.attempt.pk)
    final = ResponseEvent.objects.get(kind="final", answer="b")
    assert final.item.drafted_at < closes_at


def test_the_wait_of_a_form_and_of_an_answer_is_limited(students, monkeypatch):
    monkeypatch.setattr(lock_waits, "WAIT_S_MAX", 0.3)
    monkeypatch.setattr(priorities, "ANSWER", replace(priorities.ANSWER, wait_s_max=1))
    [alice] = students(1)
    with holding(alice.attempt):
        lines = [alice.save(), alice.send("POST", f"/attempts/{alice.attempt.pk}/abandon/")]
        assert [status(line) for line in lines] == [503, 503]
        assert not list_blocked()
    assert not ResponseEvent.objects.exists()
    assert status(alice.save()) == 200


@pytest.mark.full
def test_a_page_and_a_beginning_queue_again(students, eventually, monkeypatch):
    monkeypatch.setattr(lock_waits, "WAIT_S_MAX", 0.3)
    monkeypatch.setattr(page_queue, "RETRY_S", (0, 0))
    [alice], tries = students(1), set()
    attempt = alice.attempt
    Attempt.objects.update(deadline_at=policy.now())  # so its page takes the lock too
    fields = {"class": attempt.school_class_id}
    with holding(attempt):
        page = alice.send("GET", f"/attempts/{attempt.pk}/")
        begin = alice.send("POST", f"/quizzes/{attempt.quiz.name}/begin/", fields)
        eventually("further tries", lambda: tries.update(list_blocked()) or len(tries) > 4)
    assert (status(page), status(begin)) == (200, 302)


@pytest.mark.full
def test_a_slow_statement_that_waits_for_no_lock_is_left_alone(monkeypatch):
    monkeypatch.setattr(lock_waits, "WAIT_S_MAX", 0)
    freed = []
    token = lock_waits.on_wait.set(lambda: freed.append(True))
    try:
        assert fetch_rows("SELECT 1 FROM pg_sleep(0.5)") == [(1,)]
    finally:
        lock_waits.on_wait.reset(token)
    assert not freed
