"""Calls to services that the site does not control: an LMS, a sign-on provider, a mail server.

Such a service may be slow, so a call must hold nothing that other visitors need:

- A page gives up its slot and its database connection, and queues for a slot again afterwards.
- No call is made in a transaction, which would keep its locks and its connection.
- The whole call has a deadline. A socket's timeout starts again with every byte, so it never stops
  a server that trickles. At the deadline, a timer shuts down the call's sockets instead.
- Only `CALLS_MAX` calls wait for one host, because each of them occupies a thread.

`outside_http.Session` does this for HTTP. Another client runs inside `call`, and passes each socket
that it opens to `watch`.
"""

import os
import socket
import ssl
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar

from django.db import connection

from academy.web import page_queue

CALL_S_MAX = 20.0
CALLS_MAX = 100  # to one host, in one process


class TooSlow(TimeoutError):
    """The call has passed its deadline."""


class Crowded(TimeoutError):
    """The host has not answered the calls before this one, so this one was not made."""


class Deadline:
    def __init__(self, seconds: float) -> None:
        self.at = time.monotonic() + seconds
        self.sockets: list[socket.socket] = []
        self.timer = threading.Timer(seconds, self.cut_off)
        self.timer.daemon = True
        self.timer.start()

    @property
    def has_passed(self) -> bool:
        return time.monotonic() >= self.at

    def cut_off(self) -> None:
        for one in self.sockets:
            with suppress(OSError):  # the server has closed it
                one.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self.timer.cancel()
        self.timer.join()
        for one in self.sockets:
            one.close()


_deadline: ContextVar[Deadline | None] = ContextVar("outside_deadline", default=None)
_calls: Counter[str] = Counter()
_calls_lock = threading.Lock()


@contextmanager
def call(host: str, seconds: float | None = None) -> Iterator[None]:
    """The block talks to `host`. Raises TooSlow or Crowded. A nested call joins the outer one."""
    if _deadline.get():
        yield
        return
    if any(not getattr(block, "_from_testcase", False) for block in connection.atomic_blocks):
        raise RuntimeError(f"A call to {host} must not be made in a transaction.")
    with count_call(host), page_queue.step_aside(), limit_time(host, seconds):
        yield


def watch(opened: socket.socket) -> None:
    """Puts a socket under the deadline of the current call, if there is one."""
    if deadline := _deadline.get():
        # A duplicate, because TLS takes the descriptor away from the original.
        deadline.sockets.append(socket.socket(fileno=os.dup(opened.fileno())))
        if deadline.has_passed:
            deadline.cut_off()


def relax_checks(context: ssl.SSLContext) -> ssl.SSLContext:
    """Accepts what browsers accept. Python also demands every extension of RFC 5280, such as
    `keyUsage`, which a school's own authority often lacks. Chain, dates and name are still checked.
    """
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


@contextmanager
def count_call(host: str) -> Iterator[None]:
    with _calls_lock:
        if _calls[host] >= CALLS_MAX:
            raise Crowded(f"{host} has not answered {CALLS_MAX} earlier requests")
        _calls[host] += 1
    try:
        yield
    finally:
        with _calls_lock:
            _calls[host] -= 1
            if not _calls[host]:
                del _calls[host]


@contextmanager
def limit_time(host: str, seconds: float | None) -> Iterator[None]:
    deadline = Deadline(CALL_S_MAX if seconds is None else seconds)
    token = _deadline.set(deadline)
    try:
        yield
    except Exception:
        if not deadline.has_passed:
            raise
    finally:
        _deadline.reset(token)
        deadline.close()
    if deadline.has_passed:  # also without an error: an answer that was cut off can look complete
        raise TooSlow(f"{host} did not finish its answer in time")
