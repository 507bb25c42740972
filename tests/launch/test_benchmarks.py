"""`bench requests` builds the class at the end of its term, and measures it."""

import json
import subprocess

import pytest

from academy.runtime.paths import command_line
from tests.launch.running_site import environment

pytestmark = pytest.mark.full


def test_every_page_and_action_of_a_term_is_measured(data):
    command = command_line("bench", "requests", "--students", "6", "--times", "1")
    done = subprocess.run(
        command, env=environment(data), capture_output=True, text=True, timeout=900
    )
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]
    result = json.loads(done.stdout)
    assert result["requests"]["log in"]["hashes"] > 1
    assert {
        "student /",
        "student /on-call/<id>/",
        "visitor /path/shared/<key>/",
        "instructor /classes/<pk>/lms/<course>/<column>/",
    } <= result["pages"].keys()
    assert result["actions"]["regrade a question: apply, in the worker"]["queries"] > 0
    assert len(result["not_reached"]["not found"]) < 25
