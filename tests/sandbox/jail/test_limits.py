"""The guards of the host. Each guest stops by itself, and succeeds when its limit is raised."""

import os
import signal
from pathlib import Path

import psutil
import pytest

from labs.sandbox.jail import (
    Exited,
    LimitExceeded,
    MemoryLimit,
    OutputLimit,
    Overloaded,
    ProcessorLimit,
    ProtocolError,
    WallLimit,
    session,
)
from labs.sandbox.jail.layers import Layer
from labs.sandbox.jail.limits import MIB, STDERR_KEPT_BYTES

pytestmark = pytest.mark.slow

LOOP = "while time.process_time() < {}: pass\n"
# The limit, a value that is too small, the error, and what the guest does before it waits for us.
EXCESSES = [
    ("processor_s", 0.05, ProcessorLimit, LOOP.format(0.1)),
    ("memory_bytes", 64 * MIB, MemoryLimit, "bytes(128 << 20)\n"),
    ("line_bytes", 1000, OutputLimit, "os.write(1, b' ' * 200_000)\n"),
    ("line_bytes", 1000, OutputLimit, "say(text='x' * 1000)\n"),
    ("output_bytes", 1000, OutputLimit, "for _ in range(1000): say()\n"),
    ("stderr_bytes", 1000, OutputLimit, "os.write(2, b'x' * 200_000)\n"),
    ("wall_s", 0.05, WallLimit, "time.sleep(0.06)\n"),
]
each_excess = pytest.mark.parametrize(
    ("limit", "value", "error", "source"), EXCESSES, ids=[row[0] for row in EXCESSES]
)


def read_until_done(jail):
    while jail.receive() != {"done": 1}:
        pass


@pytest.mark.quick
@each_excess
def test_a_guest_past_a_limit_is_ended_with_its_name(start, limit, value, error, source):
    jail = start(f"say(); input()\n{source}input()", **{limit: value})
    with pytest.raises(error) as raised:
        jail.receive()
        jail.send({})
        read_until_done(jail)
    assert raised.value.limit == limit
    assert not psutil.pid_exists(jail.pid)
    with pytest.raises(error):
        jail.send({})


@each_excess
def test_the_same_guest_finishes_under_the_default_limits(start, limit, value, error, source):
    read_until_done(start(f"{source}say(done=1)"))


@pytest.mark.quick
def test_a_loop_is_ended_by_its_processor_time(start):
    with pytest.raises(ProcessorLimit, match="endless loop") as raised:
        start(LOOP.format(5)).receive(processor_s=0.02)
    assert raised.value.limit == "answer_processor_s"


@pytest.mark.quick
def test_a_sleeping_guest_is_not_called_a_loop(start, eventually):
    jail = start("say(); time.sleep(20)", answer_wall_s=0.1)
    eventually("its first line", jail.poll)
    eventually("its sleep", lambda: psutil.Process(jail.pid).status() == "sleeping")
    with pytest.raises(WallLimit, match="slept or waited"):
        jail.receive(processor_s=0.01)


def test_a_guest_that_did_not_get_its_processor_time_is_not_blamed(start):
    with pytest.raises(Overloaded):
        start(LOOP.format(5), answer_wall_s=0.1, answer_processor_s=10).receive()


def test_the_kernel_ends_a_loop_while_the_host_does_not_look(start, eventually):
    jail = start(f"say(); input()\n{LOOP.format(3)}", processor_s=0.4)
    jail.receive()
    jail.send({})
    eventually("its end", lambda: not jail.memory_bytes(), 120)
    with pytest.raises(ProcessorLimit):
        jail.receive()
    assert jail.processor_s() < 3


def test_a_guest_that_does_not_read_cannot_block_the_host(start):
    jail = start("time.sleep(20)", backlog_bytes=MIB)
    jail.send_line(bytes(MIB))
    with pytest.raises(LimitExceeded, match="unread"):
        jail.send_line(bytes(2 * MIB))


@pytest.mark.parametrize(
    ("source", "pipe"), [("os.close(0); say()", "input"), ("say(); os.close(1)", "output")]
)
def test_a_closed_pipe_is_named(start, monkeypatch, source, pipe):
    monkeypatch.setattr(session, "EXIT_WALL_S", 0.01)
    jail = start(f"{source}; time.sleep(20)")
    jail.receive()
    jail.send({})
    with pytest.raises(ProtocolError, match=f"closed its standard {pipe}"):
        jail.receive()


@pytest.mark.parametrize(
    "line", ["b'ready'", "b'[]'", r"""b'{"a": "\xff"}'""", """b'{"a":' * 100_000"""]
)
def test_a_line_that_is_no_json_object_is_refused(start, line):
    with pytest.raises(ProtocolError, match="Expected a JSON object"):
        start(f"os.write(1, {line} + b'\\n')").receive()


def test_only_the_end_of_standard_error_is_kept(start):
    with pytest.raises(Exited, match="status 1") as raised:
        start("os.write(2, bytes(100_000)); 1 / 0").receive()
    assert raised.value.stderr.endswith("ZeroDivisionError: division by zero\n")
    assert len(raised.value.stderr) == STDERR_KEPT_BYTES
    assert "\0" not in raised.value.stderr


def test_a_call_of_the_x32_interface_kills_the_guest(start, layers):
    getpid = "import ctypes; ctypes.CDLL(None).syscall(0x40000000 + 39); say()"
    with pytest.raises(Exited) as raised:
        start(getpid).receive()
    assert raised.value.status == -signal.SIGSYS
    assert start(getpid, layers=layers & ~Layer.SECCOMP).receive() == {}


def test_a_guest_has_no_capabilities_and_only_its_three_pipes(start):
    jail = start("say(); input()")
    jail.receive()
    with Path(f"/proc/{jail.pid}/status").open() as file:
        status = dict(line.rstrip("\n").split(":\t") for line in file)
    assert (int(status["CapPrm"], 16), status["NoNewPrivs"]) == (0, "1")
    assert psutil.Process(jail.pid).num_fds() == 3
    assert Path(f"/proc/{jail.pid}/oom_score_adj").read_text() == "1000\n"
    assert os.getpgid(jail.pid) != os.getpgid(0)
