"""The tests' clock. `travel` sets it for this process and the site that it serves, for the test
database and for the workers, and it is put back when the test ends.

Monotonic clocks do not move. Nor do those of Redis, the file system, the browser and any program
that a test starts. `ACADEMY_TEST_DAYS_AHEAD=730` begins every test two years from now.
"""

import os
import time
from collections.abc import Callable
from contextlib import ExitStack, contextmanager
from dataclasses import astuple, dataclass
from datetime import UTC, datetime, timedelta

import psycopg
import time_machine
from django.contrib import auth

EPOCH = datetime.fromtimestamp(0, UTC)
MICROSECOND = timedelta(microseconds=1)


@dataclass(frozen=True, slots=True)
class Setting:
    offset_us: int = 0  # from the machine's clock
    stopped_at_us: int = 0  # since the epoch, or 0 while the clock runs


USUAL = Setting(timedelta(days=int(os.environ.get("ACADEMY_TEST_DAYS_AHEAD") or 0)) // MICROSECOND)
current = Setting()
journey = ExitStack()
traveller: time_machine.Traveller | None = None


def travel(to: datetime | timedelta | str, *, tick: bool = True) -> None:
    """Takes a moment, a distance from now, or an ISO date in UTC. The clock runs on from there,
    unless `tick` is false.
    """
    if isinstance(to, str):
        to = datetime.fromisoformat(to).replace(tzinfo=UTC)
    elif isinstance(to, timedelta):
        to = datetime.now(UTC) + to
    at_us = (to - EPOCH) // MICROSECOND
    apply(Setting(offset_us=at_us - read_real_us()) if tick else Setting(stopped_at_us=at_us))


def travel_logged_in(client, to: datetime | timedelta | str, *, tick: bool = True) -> None:
    """Logs the client's user in again on arrival, because a session ends after some idle hours."""
    user = auth.get_user(client)
    travel(to, tick=tick)
    client.force_login(user)


def follow_machine() -> None:
    """For a test that compares the time with that of Redis or another program."""
    apply(Setting())


def reset() -> None:
    apply(USUAL)


def apply(setting: Setting) -> None:
    global current
    if setting != current:
        current = setting
        for tell in followers:
            tell(setting)


def set_in_process(setting: Setting) -> None:
    global traveller
    if setting == Setting():
        journey.close()
        traveller = None
        return
    at = EPOCH + (setting.stopped_at_us or read_real_us() + setting.offset_us) * MICROSECOND
    traveller = traveller or journey.enter_context(time_machine.travel(at))
    traveller.move_to(at, tick=not setting.stopped_at_us)
    if setting.offset_us:
        # It lags by the time that this took. An interruption can only raise a measurement.
        offset_us = min(-read_real_us() + time.time_ns() // 1000 for _ in range(5))
        traveller.shift((setting.offset_us - offset_us) * MICROSECOND)


followers: list[Callable[[Setting], None]] = [set_in_process]


def read_real_us() -> int:
    hatch = time_machine.escape_hatch
    return (hatch.time.time_ns() if hatch.is_travelling() else time.time_ns()) // 1000


@contextmanager
def share(tell: Callable[[Setting], None]):
    """Calls `tell` with the present setting, and with each later one."""
    tell(current)
    followers.append(tell)
    yield
    followers.remove(tell)


class DatabaseClock:
    """It has a connection of its own, because the test's may be broken, or have its queries
    counted. That stays open while the test travels, since connecting takes longest.
    """

    def __init__(self, url: str) -> None:
        self.url = url
        self.connection: psycopg.Connection | None = None

    def set(self, setting: Setting) -> None:
        try:
            self.send(setting)
        except psycopg.OperationalError:  # the test has cut all connections
            self.send(setting)
        if setting == USUAL:
            self.connection.close()

    def send(self, setting: Setting) -> None:
        if self.connection is None or self.connection.closed:
            self.connection = psycopg.connect(self.url, autocommit=True)
        self.connection.execute("SELECT set_clock(%s, %s)", astuple(setting))
