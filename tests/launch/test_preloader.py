"""Programs that are forked from one preloaded process behave like those that start alone."""

import os
import signal
import socket
import subprocess
import sys
from dataclasses import replace

import psutil
import pytest

from academy.operations.launch.data_directory import alive
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import Supervisor
from academy.runtime.paths import ROOT
from tests.launch.preloaded_programs import make_programs

LAUNCHER = """
import pathlib, signal, sys
from academy.operations.launch.processes import Processes
from tests.launch.preloaded_programs import make_programs

ours = Processes()
children = ours.preload(make_programs(pathlib.Path(sys.argv[1])), "shared")()
print(ours.watchdog.pid, *(child.pid for child in children), flush=True)
signal.pause()
"""


def wait_until_running(eventually, folder, name, times=1):
    log, line = folder / f"{name}.log", f"running --{name} {name}\n"
    eventually(name, lambda: log.exists() and log.read_text().count(line) == times, 60)


def test_they_share_one_import_and_nothing_else(children, tmp_path, eventually):
    first, second = make_programs(tmp_path)
    with socket.socket(socket.AF_UNIX) as listener:
        programs = [replace(first, descriptors=(listener.fileno(),)), second]
        started = children.preload(programs, "shared")()
    for program, child in zip(programs, started, strict=True):
        wait_until_running(eventually, tmp_path, program.name)
        process = psutil.Process(child.pid)
        assert (process.ppid(), os.getsid(child.pid)) == (os.getpid(), child.pid)
        assert [word for word in process.cmdline() if word] == program.command
        assert process.num_fds() == 3 + len(program.descriptors)
    assert (tmp_path / "imports").read_text() == "x"
    assert "a warning" in first.log.read_text()
    children.close()
    assert [child.poll() for child in started] == [-signal.SIGTERM] * 2


def test_the_code_loads_early_and_nothing_runs_if_the_launcher_gives_up(
    children, tmp_path, eventually
):
    children.preload(make_programs(tmp_path), "shared")
    (loader,) = children.children
    eventually("the import", (tmp_path / "imports").exists)
    assert loader.communicate(timeout=60)[0] == b"a warning\n"
    assert list(tmp_path.glob("*.log")) == []


def test_one_that_dies_is_started_again(children, tmp_path, eventually, capsys):
    supervisor = Supervisor(children)
    with supervisor.preload(make_programs(tmp_path), "shared"):
        assert supervisor.watched == []
    wait_until_running(eventually, tmp_path, "second")
    first, second = supervisor.watched
    killed = second.child
    os.kill(killed.pid, signal.SIGKILL)
    eventually("another process", lambda: supervisor.poll() or second.child not in (None, killed))
    wait_until_running(eventually, tmp_path, "second", times=2)
    assert first.child.poll() is None
    assert "second was ended by signal 9" in capsys.readouterr().err


def test_they_end_when_the_launcher_and_its_watchdog_are_killed(tmp_path, eventually):
    command = [sys.executable, "-c", LAUNCHER, tmp_path]
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, text=True) as launcher:
        try:
            watchdog, *pids = launcher.stdout.readline().split()
            for name in ("first", "second"):
                wait_until_running(eventually, tmp_path, name)
            os.kill(int(watchdog), signal.SIGKILL)
        finally:
            launcher.kill()
    eventually("the end of both", lambda: not any(map(alive, pids)))


def test_code_that_cannot_be_loaded_stops_the_start_with_its_error(children, tmp_path):
    with pytest.raises(LaunchError, match="ModuleNotFoundError: No module named 'absent'"):
        children.preload(make_programs(tmp_path), "absent")()
