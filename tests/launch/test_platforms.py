"""Systems and limits other than those of the machine that runs the tests."""

import os
import resource
import shutil
import socket
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

import pytest

from academy.operations.launch import site_programs
from academy.operations.launch.ports import listen
from academy.operations.launch.self_check import Browser
from academy.runtime import open_files
from academy.runtime.paths import ROOT

# What turns the source into that of a machine without Linux.
WITHOUT_LINUX = {
    "sys.platform": '"darwin"',
    '"/proc': '"/no-proc',
    "select.epoll": "select.no_epoll",
    "sched_getaffinity": "no_sched_getaffinity",
}
SPAWN = """
import billiard.context as context
context._default_context._default_context = context._concrete_contexts["spawn"]
"""


@pytest.fixture
def as_on_macos():
    """A copy of the checkout whose workers spawn their processes, and which finds no Linux."""
    with tempfile.TemporaryDirectory(prefix="academy-macos-") as folder:
        copy = Path(folder)
        copy.chmod(0o755)  # for the account of the servers
        for name in ("academy", "labs", "lessons", "static", "templates"):
            shutil.copytree(ROOT / name, copy / name, ignore=shutil.ignore_patterns("tests"))
        shutil.copy(ROOT / "manage.py", copy)
        for path in copy.rglob("*.py"):
            changed = source = path.read_text()
            for linux, other in WITHOUT_LINUX.items():
                changed = changed.replace(linux, other)
            if changed != source:
                path.write_text(changed)
        with (copy / "academy" / "__init__.py").open("a") as file:
            file.write(SPAWN)
        yield copy


@pytest.mark.full
def test_up_check_plays_a_lab_where_processes_are_spawned_and_linux_is_missing(as_on_macos):
    ended = subprocess.run(
        [sys.executable, as_on_macos / "manage.py", "up", "--check", "--data", "untouched"],
        env={**os.environ, "ACADEMY_PYTHON": "system", "PYTHONPATH": ""},
        cwd=as_on_macos,
        capture_output=True,
        text=True,
        timeout=600,
    )
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert "a worker computes a chunk" in ended.stdout
    assert "a worker runs a task" in ended.stdout
    assert "started again" not in ended.stderr
    assert not (as_on_macos / "untouched").exists()


def pretending(change, code):
    """Exit code and standard error of `code` in a Python that was changed like this."""
    command = [sys.executable, "-c", f"import runpy, sys; {change}; {code}"]
    ended = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    return ended.returncode, ended.stderr


MANAGE = "runpy.run_path('manage.py', run_name='__main__')"
WINDOWS = "sys.platform = 'win32'; sys.modules.update(fcntl=None, pwd=None, resource=None)"


@pytest.mark.parametrize("way_in", [MANAGE, "import academy.operations.cli"])
def test_windows_gets_one_sentence(way_in):
    code, said = pretending(WINDOWS, way_in)
    assert code == 1
    assert said.endswith("does not run on Windows itself; start it in WSL 2 or with Docker.\n")
    assert said.count("\n") == 1


def test_accepted_connections_send_small_responses_at_once():
    with listen("127.0.0.1", 0) as held, socket.create_connection(held.getsockname()):
        accepted, _ = held.accept()
        with accepted:
            assert accepted.getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY)


@pytest.fixture
def few_open_files():
    """Sets the soft limit of this process and its new children, until the test ends."""
    before = resource.getrlimit(resource.RLIMIT_NOFILE)
    yield lambda soft: resource.setrlimit(resource.RLIMIT_NOFILE, (soft, before[1]))
    resource.setrlimit(resource.RLIMIT_NOFILE, before)


@pytest.mark.slow
def test_a_web_process_that_starts_with_1024_files_serves_more_connections(
    data, children, few_open_files
):
    data.create(None)
    with listen("127.0.0.1", 0) as held, ExitStack() as students:
        few_open_files(1024)
        children.start(site_programs.web(data, os.environ, held.fileno()))
        few_open_files(2048)
        for _ in range(1100):
            students.enter_context(socket.create_connection(held.getsockname()))
        browser = Browser(f"http://127.0.0.1:{held.getsockname()[1]}")
        assert browser.ask("GET", "/healthz", b"", {})[0] == 200


@pytest.mark.parametrize(
    ("soft", "hard", "kernel", "raised"),
    [
        (1024, 524_288, 524_288, 65_536),  # systemd, Docker
        (256, resource.RLIM_INFINITY, 24_576, 10_240),  # macOS
        (1024, 4096, 4096, 4096),
        (1_048_576, 1_048_576, 1_048_576, 1_048_576),
    ],
)
def test_the_limit_of_open_files_rises_as_far_as_the_system_allows(
    monkeypatch, soft, hard, kernel, raised
):
    limits = [(soft, hard)]

    def setrlimit(_, limit):
        if limit[0] > kernel:
            raise ValueError("current limit exceeds maximum limit")
        limits.append(limit)

    monkeypatch.setattr(resource, "getrlimit", lambda _: limits[-1])
    monkeypatch.setattr(resource, "setrlimit", setrlimit)
    assert open_files.raise_limit() == raised
    assert limits[-1] == (raised, hard)
