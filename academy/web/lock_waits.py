"""What a request does while PostgreSQL makes it wait for a lock, whichever statement that is.

The holder may be a host that has vanished, and the wait must not become everybody's. So the request
gives up its slot, and finishes without one: it would otherwise queue while it holds the lock. It
still has its connection, so only a few requests may wait like this, and only for a limited time.
After that, the statement is cancelled and `page_queue` decides what becomes of the request.

A statement that is answered within a tenth of a second costs no further query.
"""

import threading
import time
from collections.abc import Callable, Generator
from contextlib import suppress
from contextvars import ContextVar
from typing import Any

import psycopg

WAIT_S_MAX = 30  # PostgreSQL frees the locks of a vanished host after 25 s
WAITERS_MAX = 6  # in a process, whose pool has 16 connections
PROBE_S_MAX = 1  # between two questions about a slow statement, and for one of them
# Behind a pooler the session is unknown, so a slow statement counts as blocked if any is.
IS_BLOCKED = """
    SELECT EXISTS (
        SELECT FROM pg_stat_activity
        WHERE datname = current_database() AND wait_event_type = 'Lock' AND pid = coalesce(%s, pid))
"""

# Frees the slot of the request that this thread works for. None outside requests.
on_wait: ContextVar[Callable[[], object] | None] = ContextVar("on_lock_wait", default=None)
_waiters = threading.Semaphore(WAITERS_MAX)


class StillLocked(BaseException):
    """Ends a view without a reply. Like a cancellation, it is no error for the view to handle."""


class Connection(psycopg.Connection[Any]):
    pool: Any = None  # that it came from
    is_behind_pooler = False

    def wait(self, gen: Any, *args: Any, **kwargs: Any) -> Any:
        """psycopg calls this whenever it waits for the server."""
        if (free_slot := on_wait.get()) is None or self.pool is None:
            return super().wait(gen, *args, **kwargs)
        watch = Watch(self, free_slot)
        try:
            return super().wait(watch.follow(gen), *args, **kwargs)
        except psycopg.errors.QueryCanceled as error:
            if watch.has_cancelled:
                raise StillLocked from error
            raise
        finally:
            if watch.is_waiter:
                _waiters.release()

    def is_blocked(self) -> bool:
        """Asks on another connection. False if there is none to be had."""
        pid, token = None if self.is_behind_pooler else self.info.backend_pid, on_wait.set(None)
        try:
            with self.pool.connection(PROBE_S_MAX) as other:
                return bool(other.execute(IS_BLOCKED, [pid]).fetchone()[0])
        except psycopg.Error:
            return False
        finally:
            on_wait.reset(token)


class Watch:
    """Over one wait for the server."""

    def __init__(self, connection: Connection, free_slot: Callable[[], object]) -> None:
        self.connection, self.free_slot = connection, free_slot
        self.began_s = self.next_look_s = time.monotonic()
        self.is_waiter = self.has_cancelled = False

    def follow(self, steps: Generator[Any, Any, Any]) -> Generator[Any, Any, Any]:
        """psycopg sends what the socket is ready for, which is nothing after 0.1 s of silence."""
        try:
            wanted = next(steps)
            while True:
                ready = yield wanted
                if not ready and time.monotonic() >= self.next_look_s:
                    self.look()
                wanted = steps.send(ready)
        except StopIteration as end:
            return end.value

    def look(self) -> None:
        waited_s = time.monotonic() - self.began_s
        self.next_look_s = time.monotonic() + min(waited_s, PROBE_S_MAX)
        is_overdue = waited_s >= WAIT_S_MAX
        if (self.is_waiter and not is_overdue) or not self.connection.is_blocked():
            return
        if not is_overdue and _waiters.acquire(blocking=False):
            self.is_waiter = True
            self.free_slot()
        else:
            self.has_cancelled = True
            with suppress(psycopg.Error):  # the next look tries again
                self.connection.cancel_safe(timeout=PROBE_S_MAX)
