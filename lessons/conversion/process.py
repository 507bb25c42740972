"""Runs a reader in a child process, and waits for it in the calling thread."""

import logging
import os
import signal
import subprocess
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from multiprocessing.connection import Connection, Pipe
from typing import Any

from lessons.conversion import child, limits
from lessons.conversion.refusal import Refused

POLL_S = 0.1  # how soon a cancellation takes effect
ADVICE = "Nothing was imported. Split it, or save a simpler copy."
BUSY = "The site is converting several other files. Try again in a minute."
FAILED = "The file could not be read. Open it, save it again, and try once more."

type TimeLimit = tuple[int, int]  # seconds of CPU time, and seconds by the clock
log = logging.getLogger(__name__)


class TooCostly(Refused):
    """The conversion reached the limit on time or memory."""


class Busy(Refused):
    """Too many conversions were ahead of this one."""


class Watcher:
    """Whoever waits for a conversion. `academy.web.conversions` has the one for a request."""

    def __init__(self) -> None:
        self.has_left = False

    def begin_waiting(self) -> None:
        """A chance to give up what others need meanwhile."""

    def show(self, step: str) -> None:
        """Tells the user what is happening."""


current_watcher: ContextVar[Watcher | None] = ContextVar("conversion_watcher", default=None)
queue: deque[Watcher] = deque()  # in order of arrival, so the first ones are running
queue_changed = threading.Condition()


def run[Result](
    read: Callable[..., Result],
    *arguments: Any,
    needs_django: bool = False,
    time_limit: TimeLimit | None = None,
) -> Result:
    """Returns `read(*arguments)`. The function, its arguments and its result are pickled. Raises
    Refused with the reader's own reason, or as TooCostly or Busy.
    """
    watcher = current_watcher.get() or Watcher()
    watcher.begin_waiting()
    cpu_s = time_limit[0] if time_limit else None
    with take_turn(watcher), start_child(needs_django, cpu_s) as (program, connection):
        watcher.show("Reading the file")
        return call_child(program, connection, watcher, read, arguments, time_limit)


def run_at_once[Result](read: Callable[..., Result], *arguments: Any, cpu_s: int) -> Result:
    """Like `run`, for brief work that neither waits in the queue nor shows its progress."""
    with start_child(False, cpu_s) as (program, connection):
        return call_child(program, connection, Watcher(), read, arguments)


def call_child[Result](
    program: subprocess.Popen[bytes],
    connection: Connection,
    watcher: Watcher,
    read: Callable[..., Result],
    arguments: tuple[Any, ...],
    time_limit: TimeLimit | None = None,
) -> Result:
    with suppress(ConnectionError):  # its exit status says why it has ended
        connection.send((read, arguments))
    kind, value = await_outcome(program, connection, watcher, time_limit)
    if kind == "refused":
        raise Refused(value)
    if kind == "failed":
        log.error("%s.%s failed on a file:\n%s", read.__module__, read.__name__, value)
        raise Refused(FAILED)
    result: Result = value
    return result


@contextmanager
def take_turn(watcher: Watcher) -> Iterator[None]:
    with queue_changed:
        if len(queue) >= limits.RUNNING_MAX + limits.WAITING_MAX:
            raise Busy(BUSY)
        queue.append(watcher)
    try:
        deadline = time.monotonic() + limits.WAIT_S_MAX
        with queue_changed:
            while queue.index(watcher) >= limits.RUNNING_MAX:
                check_in(watcher, deadline, Busy(BUSY))
                watcher.show("Waiting for another file to be converted")
                queue_changed.wait(POLL_S)
        yield
    finally:
        with queue_changed:
            queue.remove(watcher)
            queue_changed.notify_all()


@contextmanager
def start_child(
    needs_django: bool, cpu_s: int | None = None
) -> Iterator[tuple[subprocess.Popen[bytes], Connection]]:
    ours, theirs = Pipe()
    options = [theirs.fileno(), limits.MEMORY_MEGABYTES_MAX, cpu_s or limits.CPU_S_MAX]
    command = [sys.executable, "-P", "-m", child.__name__, *map(str, options)]
    environment = os.environ | {
        "PYTHONPATH": os.pathsep.join(filter(None, sys.path)),
        "MALLOC_ARENA_MAX": "1",  # or each thread of a decoder reserves 64 MB of address space
    }
    with ours:
        with theirs:
            program = subprocess.Popen(  # noqa: S603
                command + ["django"] * needs_django,
                env=environment,
                pass_fds=[theirs.fileno()],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
            )
        try:
            yield program, ours
        finally:
            program.kill()
            program.wait()


def await_outcome(
    program: subprocess.Popen[bytes],
    connection: Connection,
    watcher: Watcher,
    time_limit: TimeLimit | None,
) -> tuple[str, Any]:
    cpu_s, elapsed_s = time_limit or (limits.CPU_S_MAX, limits.ELAPSED_S_MAX)
    deadline = time.monotonic() + elapsed_s
    too_slow = f"Reading this takes more than {cpu_s} seconds. {ADVICE}"
    too_large = f"Reading this needs more than {limits.MEMORY_MEGABYTES_MAX} MB of memory. {ADVICE}"
    while True:
        check_in(watcher, deadline, TooCostly(too_slow))
        if not connection.poll(POLL_S):
            continue
        try:
            kind, value = connection.recv()
        except EOFError, OSError:
            status = program.wait()
            if status == -signal.SIGXCPU:
                raise TooCostly(too_slow) from None
            # Rust aborts when an allocation fails, and the kernel kills when a container is full.
            if status in (child.OUT_OF_MEMORY, -signal.SIGABRT, -signal.SIGKILL):
                raise TooCostly(too_large) from None
            return "failed", f"The process ended with status {status}."
        if kind != "progress":
            return kind, value
        watcher.show(value)


def check_in(watcher: Watcher, deadline: float, too_late: Refused) -> None:
    if watcher.has_left:
        raise Refused("The conversion was cancelled.")
    if time.monotonic() > deadline:
        raise too_late
