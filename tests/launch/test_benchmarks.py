"""The benchmarks that start a site of their own, in their smallest form."""

import json
import subprocess

import pytest

from academy.runtime.paths import command_line
from tests.launch.running_site import environment

pytestmark = pytest.mark.full
SMALL_TABLES = 600  # rows, as of the classes' 180 assessments, which PostgreSQL prefers to scan


def run_bench(data, *arguments):
    command = command_line("bench", *arguments)
    done = subprocess.run(
        command, env=environment(data), capture_output=True, text=True, timeout=1800
    )
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]
    return json.loads(done.stdout)


def measure(data, *options):
    return run_bench(data, "requests", "--times", "1", *options)


def test_a_computer_room_gets_its_verdicts(data):
    result = run_bench(data, "room", "--students=2", "--every=1", "--tasks", "echo", "shop-0")
    for kind in ("programs", "designs"):
        assert (result[kind]["passed"], result[kind]["failed"]) == (1, 2)
        assert result[kind]["wait_s"]["p95"] > 0
    assert result["cpu_s"]["worker-sandbox"] > 0


def test_every_page_and_action_of_a_term_is_measured(data):
    result = measure(data, "--students", "6")
    assert result["requests"]["log in"]["hashes"] > 1
    assert {
        "student /",
        "student /on-call/<id>/",
        "visitor /path/shared/<key>/",
        "instructor /classes/<pk>/lms/<course>/<column>/",
    } <= result["pages"].keys()
    assert result["actions"]["regrade a question: apply, in the worker"]["queries"] > 0
    assert len(result["not_reached"]["not found"]) < 25


def test_the_third_year_reads_what_the_first_did(data):
    growth = measure(data, "--students", "40", "--size", "third-year")["growth"]
    assert {"student /", "instructor /classes/<pk>/", "exam: begin"} <= growth.keys()
    assert growth.pop("task: sweep-lms-grades")["ratio"] < 4.5  # three classes are running
    for name, row in growth.items():
        one, ten = row["rows"]
        if "backlog" not in name:
            assert ten <= 2 * one + SMALL_TABLES, (name, row)
