"""A whole site, started by `manage.py up`, goes on beside labs whose code never returns.

It prints its figures, which `-s` shows.
"""

import asyncio
import json
import os
import shutil
import subprocess
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import psycopg
import pytest
from websockets.exceptions import ConnectionClosed

from academy.operations.drill.site import Site
from academy.operations.launch.self_check import Browser, exchange
from academy.runtime.paths import command_line
from labs.runs import faults
from tests.course import address_of
from tests.faulty_lab import C_LOOP, LOOP, MARK, write_lab

pytestmark = pytest.mark.full

LABS = {
    "clicked": ("click", LOOP),
    "unprompted": ("later", LOOP),
    "compiled": ("click", C_LOOP),
    "greedy": ("click", f"kept = [b'x' * (1 << 20) for _ in range(1000)]{MARK}"),
}
BEGIN_EXAM = """
from academy.classes.models import Membership
from academy.operations.bench.enrolment import enrol
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import QuizSchedule
enrol(1)
QuizSchedule.objects.update(time_limit_s=10, grace_s=0)
exam, student = QuizSchedule.objects.get(), Membership.objects.get(user__username="student-0").user
lifecycle.begin(student, exam.quiz, exam.school_class)
"""
ENDED_AFTER_S = """
SELECT extract(epoch FROM receipt.created_at - deadline_at)
FROM quizzes_receipt receipt JOIN quizzes_attempt attempt ON attempt.id = attempt_id
"""


@pytest.fixture
def lines(tmp_path):
    return {slug: write_lab(tmp_path / slug, *fault) for slug, fault in LABS.items()}


@pytest.fixture
def site(data, lines, tmp_path, monkeypatch):
    monkeypatch.setattr("academy.operations.drill.site.READY_S", 900)  # the machine may be busy
    site = Site(data.path)
    site.environment["LABS_DIR"] = str(tmp_path)
    try:
        asyncio.run(site.start())
        yield site
    finally:
        asyncio.run(site.end())
        shutil.copytree(data.logs, tmp_path / "logs")


def visit(site):
    browser = Browser(site.address)
    browser.timeout_s = 60
    browser.post("/accounts/guest/", {})
    return browser


def open_run(browser, slug):
    return browser.websocket(f"/ws/runs/{browser.post_json(f'/labs/{slug}/runs/', {})['run']}/")


def play_until(socket, kind, until_us=8_000_000):
    """Asks every second, as a player does, and returns the first frame of this kind."""
    for _ in range(90):
        with suppress(ConnectionClosed):
            socket.send(json.dumps({"kind": "need", "until_us": until_us}))
        with suppress(TimeoutError):
            while (frame := json.loads(socket.recv(timeout=1)))["kind"] != kind:
                if frame["kind"] != "chunk":
                    print("meanwhile:", frame)
            return frame
    raise AssertionError(f"no frame of the kind {kind} came")


def time_raft(browser):
    """Returns the seconds from asking for a run to its first chunk."""
    began_s = time.monotonic()
    with open_run(browser, "raft") as socket:
        exchange(socket, {"kind": "hello"}, "welcome")
        play_until(socket, "chunk", 2_000_000)
        return time.monotonic() - began_s


def play_to_the_fault(browser, slug):
    """Returns what the player is told, and after how many seconds."""
    browser.get(f"/labs/{slug}/")
    browser.ask("GET", f"/labs/{slug}/beginning/", b"", {})
    with open_run(browser, slug) as socket:
        exchange(socket, {"kind": "hello"}, "welcome")
        if LABS[slug][0] == "click":
            command = {"kind": "command", "id": str(uuid.uuid4()), "revision": 0, "branch": False}
            crash = {"at_us": 1_500_000, "action": "crash", "args": {"node": "worker"}}
            exchange(socket, command | crash, "accepted")
        began_s = time.monotonic()
        return play_until(socket, "gone")["text"], round(time.monotonic() - began_s, 1)


def test_pages_runs_and_an_exam_go_on_beside_looping_labs(site, data, lines, eventually):
    student, reader, page, is_over = visit(site), visit(site), address_of("8.1"), threading.Event()
    eventually("a warm site", lambda: reader.get(page) and time_raft(student) < 1, 120)
    students = [student, *(visit(site) for _ in range(3))]
    exam = command_line("shell", "-v0", "-c", BEGIN_EXAM)
    subprocess.run(exam, env=site.environment, check=True)

    def play_labs(*slugs):
        browser = visit(site)
        return {slug: [play_to_the_fault(browser, slug) for _ in range(4)] for slug in slugs}

    def read_pages():
        statuses = []
        while not is_over.wait(0.5):
            statuses.append(reader.ask("GET", page, b"", {})[0])
        return statuses

    with ThreadPoolExecutor(3) as pool:
        pages, began_s = pool.submit(read_pages), []
        try:
            first = pool.submit(play_labs, "clicked", "greedy")
            second = pool.submit(play_labs, "unprompted", "compiled")
            while len(began_s) < 20 and not is_over.wait(0.7):
                began_s.append(time_raft(students[len(began_s) % len(students)]))
            endings = first.result() | second.result()
        finally:
            is_over.set()
    with psycopg.connect(data.running()["DATABASE_URL"]) as database:
        [ended_after_s] = database.execute(ENDED_AFTER_S).fetchone()
    log = "".join(file.read_text() for file in data.logs.glob("worker-live*.log"))

    print(f"load {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores; {len(pages.result())} pages")
    print(f"other runs began after {[round(seconds, 2) for seconds in began_s]} s")
    print(f"the exam ended {ended_after_s:.1f} s after its deadline")
    for slug, told in endings.items():
        print(f"{slug}: told after {[s for _, s in told]} s, logged {log.count(lines[slug])} times")
    assert set(pages.result()) == {200}
    assert sum(seconds <= 3 for seconds in began_s) >= 19
    assert ended_after_s < 7  # the sweeper runs every 5 seconds
    for slug, told in endings.items():
        assert all(text.endswith(lines[slug]) for text, _ in told)
        assert told[0][0].startswith(faults.ENDED) and told[-1][0].startswith(faults.SET_ASIDE)
        assert log.count(lines[slug]) == faults.SAME_PARAMETERS_MAX
