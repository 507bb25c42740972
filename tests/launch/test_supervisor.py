import os
import signal
import sys

import pytest

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import Program, Supervisor, error_message
from academy.operations.launch.processes.logs import trim_log


def program(tmp_path, code):
    return Program(
        name="clock",
        command=[sys.executable, "-c", code],
        environment={},
        log=tmp_path / "clock.log",
        directory=tmp_path,
    )


def test_a_program_that_was_killed_is_started_again(children, tmp_path, eventually, capsys):
    supervisor = Supervisor(children)
    supervisor.start(program(tmp_path, "import time; time.sleep(60)"))
    first = supervisor.watched[0].child
    os.kill(first.pid, signal.SIGKILL)

    def another():
        supervisor.poll()
        child = supervisor.watched[0].child
        return child is not None and child.pid != first.pid

    eventually("another process", another)
    assert "clock was ended by signal 9; it is started again now" in capsys.readouterr().err


def test_one_that_keeps_dying_ends_the_site_with_its_error_message(
    children, tmp_path, eventually, monkeypatch
):
    monkeypatch.setattr("academy.operations.launch.processes.supervisor.PAUSES_S", [0] * 5)
    supervisor = Supervisor(children)
    supervisor.start(program(tmp_path, "raise SystemExit('no clock here')"))
    with pytest.raises(
        LaunchError, match=r"(?s)clock ended with exit code 1, for the 6th time.*no clock here"
    ):
        eventually("the end", lambda: supervisor.poll())


def test_a_running_site_outlives_a_worker_that_keeps_dying(
    children, tmp_path, eventually, monkeypatch, capsys
):
    monkeypatch.setattr("academy.operations.launch.processes.supervisor.PAUSES_S", [0])
    supervisor = Supervisor(children)
    supervisor.essential = ["web"]
    supervisor.start(program(tmp_path, "raise SystemExit(1)"))
    eventually("two deaths", lambda: supervisor.poll() or supervisor.watched[0].quick_deaths == 2)
    assert "it is started again in 30 s" in capsys.readouterr().err


FAILED = """\
Traceback (most recent call last):
  File "a.py", line 1
    ask()
    ^^^^^
psycopg.errors.UndefinedColumn: column "c" does not exist
LINE 1: SELECT c
               ^
"""


def test_the_error_message_of_a_program_is_one_sentence():
    assert (
        error_message(f"Importing.\n{FAILED}")
        == 'psycopg.errors.UndefinedColumn: column "c" does not exist'
    )
    assert error_message("Importing.\nCommandError: No such lesson.\n\n") == "No such lesson."
    assert error_message("") == ""


def test_a_log_is_cut_on_a_full_disk_too(tmp_path, monkeypatch):
    monkeypatch.setattr("academy.operations.launch.processes.logs.LOG_SIZE_BYTES_MAX", 10)
    log = tmp_path / "web.log"
    log.write_text("a line that is too long\n")
    (tmp_path / "web.1.log").symlink_to("/dev/full")
    trim_log(log)
    assert log.read_text() == ""


def test_a_log_that_grew_too_long_is_cut_and_its_past_kept(tmp_path, monkeypatch):
    monkeypatch.setattr("academy.operations.launch.processes.logs.LOG_SIZE_BYTES_MAX", 10)
    log = tmp_path / "web.log"
    log.write_text("a line that is too long\n")
    trim_log(log)
    assert log.read_text() == ""
    assert (tmp_path / "web.1.log").read_text() == "a line that is too long\n"


def test_only_the_end_of_a_flood_of_log_lines_is_kept(tmp_path, monkeypatch):
    for limit in ("LOG_SIZE_BYTES_MAX", "OLD_LOG_BYTES_MAX"):
        monkeypatch.setattr(f"academy.operations.launch.processes.logs.{limit}", 5)
    (tmp_path / "web.log").write_text("first\nlast\n")
    trim_log(tmp_path / "web.log")
    assert (tmp_path / "web.1.log").read_text() == "last\n"
