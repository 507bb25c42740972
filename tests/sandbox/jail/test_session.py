"""What an honest guest can do, and how its process begins and ends."""

import select
import signal
import subprocess
import sys

import psutil
import pytest

from academy.runtime.paths import ROOT
from labs.sandbox.jail import Exited, Jail, Unavailable, availability, seccomp

ECHO = "for line in sys.stdin: print(line, end='', flush=True)"


def test_lines_that_are_larger_than_a_pipe_travel_both_ways_in_order(start):
    jail = start(ECHO)
    messages = [{"n": n, "text": "é\n" * 50_000} for n in range(3)]
    for message in messages:
        jail.send(message)
    assert [jail.receive() for _ in messages] == messages


def test_a_selector_serves_a_guest_that_logs_much(start):
    jail = start("os.write(2, bytes(200_000)); say(); input()")
    while not (lines := jail.poll()):
        assert select.select([jail], [], [], 30)[0]
    assert lines == [b"{}"]


def test_a_stopped_guest_answers_after_it_is_resumed(start, eventually):
    jail = start(ECHO)
    jail.stop()
    jail.send({"n": 1})
    eventually("the stop", lambda: psutil.Process(jail.pid).status() == "stopped")
    assert jail.poll() == []
    jail.resume()
    assert jail.receive() == {"n": 1}


@pytest.mark.parametrize("stopped", [False, True], ids=["starting", "stopped"])
def test_a_killed_guest_leaves_no_process(start, stopped):
    jail = start(ECHO)
    if stopped:
        jail.stop()
    jail.kill()
    assert not psutil.pid_exists(jail.pid)
    with pytest.raises(Exited) as raised:
        jail.receive()
    assert raised.value.status == -signal.SIGKILL


def test_the_last_line_comes_before_the_exit_status(start):
    jail = start("say(n=1); sys.exit(3)")
    assert jail.receive() == {"n": 1}
    with pytest.raises(Exited, match="status 3"):
        jail.receive()


def test_the_standard_library_works_and_hashes_are_fixed(start):
    source = """
import datetime, decimal, hashlib, random, signal, uuid, zlib
uuid.uuid4(), datetime.datetime.now(), hashlib.sha256(), random.random()
def report(*_): say(environment=list(os.environ), random_hashes=sys.flags.hash_randomization)
signal.signal(signal.SIGALRM, report)
signal.setitimer(signal.ITIMER_REAL, 0.001)
time.sleep(20)
"""
    assert start(source).receive() == {"environment": [], "random_hashes": 0}


def test_the_modules_that_link_to_a_library_work(start):
    source = """
import bz2, compression.zstd, curses.panel, lzma, readline, sqlite3, ssl
say(sum=sqlite3.connect(":memory:").execute("SELECT 1 + 1").fetchone()[0])
"""
    assert start(source).receive() == {"sum": 2}


def test_only_the_listed_modules_can_be_imported(start):
    source = "import msgspec, labs.engine.errors; say(); import labs.engine.rng"
    jail = start(source, modules=("msgspec", "labs.engine.errors"))
    assert jail.receive() == {}
    with pytest.raises(Exited):
        jail.receive()
    assert "No module named 'labs.engine.rng'" in jail.stderr


def test_the_guest_does_not_run_if_the_kernel_rejects_a_layer(start, monkeypatch):
    monkeypatch.setattr(seccomp, "program", lambda machine: b"")
    with pytest.raises(Unavailable, match="prctl: Invalid argument"):
        start("print('ready'); say()").receive()


def test_a_forgotten_jail_is_ended(tmp_path):
    (guest := tmp_path / "guest.py").write_text("import time; time.sleep(20)")
    assert availability()  # now, or the traceback of a refused profile would keep the jail alive
    pid = Jail(guest).pid
    assert not psutil.pid_exists(pid)


def test_a_guest_dies_with_its_host(layers, tmp_path, eventually):
    (guest := tmp_path / "guest.py").write_text("import time; time.sleep(60)")
    source = f"""
import os, pathlib
from labs.sandbox.jail.session import *
jail = Session(Program(pathlib.Path({str(guest)!r})), Limits(), Layer({layers.value}))
jail.stop(), jail.resume()
print(jail.pid, flush=True)
os._exit(0)
"""
    pid = int(subprocess.check_output([sys.executable, "-c", source], cwd=ROOT))

    def is_dead():
        try:
            return psutil.Process(pid).status() == "zombie"
        except psutil.NoSuchProcess:
            return True

    eventually("the end of the guest", is_dead)
