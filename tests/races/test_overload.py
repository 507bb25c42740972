"""A class saves and hands in just before a deadline, on a served site that cannot keep up.

The overload is made with a lock: a few saves wait for a row that the test holds, and are kept from
giving up their slots, so everybody else's answers wait in the queue while the quiz closes.
"""

import http.client
import os
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart

from academy.exercises import tokens
from academy.operations.bench.answers import audit
from academy.operations.launch import site_programs
from academy.quiz_management import slow_periods
from academy.quizzes.attempts import deadlines, endings, heartbeat, lifecycle
from academy.quizzes.models import (
    Attempt,
    Heartbeat,
    Outage,
    QuizSchedule,
    ResponseEvent,
    State,
    WebHost,
)
from academy.quizzes.schedules import policy
from academy.runtime.paths import ROOT
from academy.web import arrivals, lock_waits, page_queue, priorities
from labs.exercises import site_client
from labs.live import redis_client
from lessons.models import Quiz
from tests.exercise_cases import RIGHT, question
from tests.races.rounds import STUCK_S
from tests.races.served_site import Student, count_waiting, holding, status
from tests.web.exams.small_bank import publish

pytestmark = pytest.mark.django_db(transaction=True)
STUDENTS = 24
SLOTS = page_queue.PAGES_MAX + page_queue.SPARE_FOR_ANSWERS


@pytest.fixture(autouse=True)
def refuse_pages_after_three_seconds(monkeypatch):
    monkeypatch.setattr(priorities, "ORDINARY", replace(priorities.ORDINARY, wait_s_max=3))


@pytest.fixture(autouse=True)
def keep_slots_while_locked(monkeypatch):
    monkeypatch.setattr(lock_waits.Connection, "is_blocked", lambda connection: False)


def occupy_slots(address, blocker):
    """Sends the blocker's save from as many sessions as there are slots."""
    return [Student(address, blocker.attempt).save(event=blocker.event) for _ in range(SLOTS)]


def test_answers_that_wait_beyond_the_deadline_count(served, course, asked, eventually):
    made = course(STUDENTS, grace_s=0)
    attempts = made.begun(made.users)
    blocker, idle, tardy, leaver, *others = (Student(served, one) for one in attempts)
    savers, finishers = others[::2], others[1::2]

    with holding(blocker.attempt):
        saves = occupy_slots(served, blocker)
        eventually("the first saves", lambda: count_waiting(attempts) == SLOTS)
        # Connections are not served in the order of sending, and a save after its hand-in is late.
        saves += [one.save() for one in finishers]
        eventually("the finishers' saves", lambda: count_waiting(attempts) == len(saves))
        saves += [one.save() for one in savers]
        eventually("the other saves", lambda: count_waiting(attempts) == len(saves))
        hand_ins = [one.hand_in() for one in finishers]
        left = leaver.save()
        sent = len(saves) + len(hand_ins) + 1
        eventually("all answers", lambda: count_waiting(attempts) == sent)
        left.close()

        closes_at = policy.now()
        QuizSchedule.objects.update(closes_at=closes_at)
        Attempt.objects.exclude(pk=blocker.attempt.pk).update(deadline_at=closes_at)
        # This takes three seconds, so the next save is late by more than the clocks' precision.
        assert status(idle.send("GET", "/lessons/9.1/")) == 503
        assert status(idle.send("GET", "/static/icon.svg")) == 200  # it needs no slot
        too_late = tardy.save()
        eventually("the late answer", lambda: count_waiting(attempts) == sent + 1)
        assert deadlines.end_due(STUCK_S) == 1
        assert not endings.finalize(savers[0].attempt.pk)
        assert Attempt.objects.exclude(state=State.IN_PROGRESS).get() == idle.attempt

    assert {status(line) for line in saves} == {200}
    assert {status(line) for line in hand_ins} == {302}
    assert status(too_late) == 410
    eventually("an empty queue", lambda: not arrivals.find_waiting([one.pk for one in attempts]))
    deadlines.end_due(STUCK_S)
    assert endings.finalize(blocker.attempt.pk)

    in_time = [blocker, leaver, *others]
    finals = ResponseEvent.objects.filter(kind="final", answer="b")
    assert {one.item.attempt for one in finals} == {one.attempt for one in in_time}
    by_hand = Attempt.objects.filter(finalize_reason="student", submitted_at__lte=closes_at)
    assert set(by_hand) == {one.attempt for one in finishers}
    [period] = slow_periods.find(made.schedule)
    assert period.start < closes_at < period.end and len(period.attempts) >= len(in_time)

    # A repeated save that has counted is confirmed, and a repeated late answer is logged once.
    assert status(savers[0].save()) == 200
    assert status(tardy.hand_in()) == 302
    found = audit([one.event for one in in_time], {str(one.pk) for one in attempts})
    assert (found["lost"], found["doubled"]) == (0, 0)


def test_code_that_waits_beyond_the_closing_counts_unless_its_end_came_later(
    served, course, asked, eventually, monkeypatch
):
    made = course(3)
    blocker = Student(served, made.begun(made.users[:1])[0])
    _, punctual, cheat = made.users
    publish(2, question())
    exam = made.school_class.quiz_schedules.create(quiz=Quiz.objects.get(name="check-9-2"))
    running = [lifecycle.begin(user, exam.quiz, made.school_class) for user in (punctual, cheat)]

    def count_all_waiting():
        redis = redis_client.connection()
        return sum(map(redis.zcard, redis.keys("waiting-answers:*")))

    monkeypatch.setenv("ACADEMY_TOKEN", tokens.create(punctual, ""))
    site = site_client.Site(served)
    fields = {"files": SimpleUploadedFile("node.py", RIGHT.encode())}
    body, slow = encode_multipart(BOUNDARY, fields), http.client.HTTPConnection(blocker.host)
    headers = {"Content-Type": MULTIPART_CONTENT, "Content-Length": str(len(body))}
    headers["Authorization"] = f"Bearer {tokens.create(cheat, '')}"
    slow.request("POST", "/exercises/echo/hand-in/upload/", body[:-1], headers)

    with ThreadPoolExecutor() as commands, holding(blocker.attempt):
        saves = occupy_slots(served, blocker)
        eventually("the saves", lambda: count_all_waiting() == SLOTS)
        receipt = commands.submit(site.hand_in, "echo", "", [("node.py", RIGHT.encode())])
        eventually("the submission", lambda: count_all_waiting() == SLOTS + 1)
        closes_at = policy.now()
        QuizSchedule.objects.filter(pk=exam.pk).update(closes_at=closes_at, grace_s=0)
        assert not endings.finalize(running[0].pk)
        assert status(blocker.send("GET", "/lessons/9.1/")) == 503  # which takes three seconds
        slow.send(body[-1:])
        eventually("the late submission", lambda: count_all_waiting() == SLOTS + 2)

    assert {status(line) for line in saves} == {200}
    assert "Saved as your answer" in receipt.result()["text"]
    assert status(slow) == 422
    assert [one.items.get().draft for one in running] == [{"source": RIGHT}, None]


@contextmanager
def run_web_process(log):
    """The launcher's command, except that pages get only `BEAT_S` and a second after SIGTERM."""
    url = urlsplit(os.environ["DATABASE_URL"])._replace(path=connection.settings_dict["NAME"])
    with socket.create_server(("127.0.0.1", 0)) as listener, log.open("w") as output:
        command = [sys.executable, "-m", "uvicorn", site_programs.SITE, *site_programs.WEB]
        command += ["--fd", str(listener.fileno())]
        command += ["--timeout-graceful-shutdown", str(heartbeat.BEAT_S + 1)]
        process = subprocess.Popen(
            command,
            cwd=ROOT,
            env={**os.environ, "DATABASE_URL": url.geturl(), "SECRET_KEY": settings.SECRET_KEY},
            pass_fds=[listener.fileno()],
            stderr=output,
        )
        try:
            yield process, f"http://127.0.0.1:{listener.getsockname()[1]}"
        finally:
            process.kill()
            process.wait()


@pytest.mark.slow
def test_a_process_that_is_stopped_stores_its_waiting_answers_first(course, eventually, tmp_path):
    made, log = course(lock_waits.WAITERS_MAX + 2), tmp_path / "web.log"
    attempts = made.begun(made.users)
    down_since = Heartbeat.objects.create(pk=1, at=policy.now() - timedelta(minutes=1)).at
    with run_web_process(log) as (process, address):
        eventually("the first heartbeat", Outage.objects.filter(start=down_since).exists, STUCK_S)
        with holding(*attempts):
            saves = [Student(address, one).save() for one in attempts]
            eventually("the saves", lambda: count_waiting(attempts) == len(saves))
            process.terminate()
            eventually("the signal", lambda: "Shutting down" in log.read_text())
            stopped_at = policy.now()
            eventually("the timeout", lambda: "graceful shutdown exceeded" in log.read_text())
        assert {status(line) for line in saves} == {200}
        process.wait(STUCK_S)
    assert ResponseEvent.objects.filter(answer="b").count() == len(attempts)
    # While it took no new request, the site was down.
    assert Heartbeat.objects.get().at < stopped_at + timedelta(seconds=1)
    assert not WebHost.objects.exists()  # so the other hosts do not report it
