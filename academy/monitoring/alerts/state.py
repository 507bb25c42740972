"""The current alerts, and a record of the mail about them.

No single store survives every failure that must be reported, so the state has three replicas, and
the highest version wins. Redis is shared between machines, but is empty after a restart. A file
survives restarts, and can be written on a full disk because its size is fixed. The process's memory
serves a container without a data directory while Redis is down.
"""

import fcntl
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from datetime import datetime
from pathlib import Path
from typing import IO, Any

import msgspec
from django.conf import settings
from redis.exceptions import RedisError

from labs.live import stream

KEY = "alerts:state"
FILE_BYTES = 32 * 1024
LOCK_S = 90  # longer than a round in which every server times out
memory: dict[str, bytes] = {}


class Alert(msgspec.Struct, kw_only=True):
    title: str
    text: str
    first_text: str  # which the mail about its end quotes
    began_at: datetime
    ended_at: datetime | None = None
    mailed_to: list[str] = []  # about its beginning, or once it has ended, about its end
    refused_at: dict[str, datetime] = {}  # by address, when the server refused that mail for good


class State(msgspec.Struct, kw_only=True):
    version: int = 0
    checked_at: datetime | None = None
    active: dict[str, Alert] = {}  # by the name of the check
    ended: list[Alert] = []  # until their mail is sent
    changing_since: dict[str, datetime] = {}  # checks whose alert is about to begin or end
    recipients: list[str] = []  # kept for the time when PostgreSQL is down
    mail_error: str = ""
    mail_failed_at: datetime | None = None
    mail_settings: str = ""  # a digest of those that the refusals are about


def get_path() -> Path:
    return Path(settings.LOCAL_DIR) / "alerts.json"


def open_file() -> IO[bytes]:
    """Does not truncate it, which would give its space away."""
    return os.fdopen(os.open(get_path(), os.O_RDWR | os.O_CREAT, 0o600), "r+b")


def load_state() -> State:
    replicas: list[Any] = [memory.get(KEY)]
    with suppress(RedisError):
        replicas.append(stream.connection().get(KEY))
    with suppress(OSError):
        replicas.append(get_path().read_bytes())
    states = [State()]
    for replica in filter(None, replicas):
        with suppress(msgspec.DecodeError, UnicodeError):  # a file that is half written
            states.append(msgspec.json.decode(replica, type=State))
    return max(states, key=lambda state: state.version)


def save_state(state: State) -> None:
    state.version += 1
    memory[KEY] = encoded = msgspec.json.encode(state)
    with suppress(OSError), open_file() as file:
        file.write(encoded.ljust(FILE_BYTES))
        file.truncate()
    with suppress(RedisError):
        stream.connection().set(KEY, encoded)


@contextmanager
def try_to_lock() -> Iterator[bool]:
    """Whether this process may change the state. It locks each shared replica that it can reach."""
    with suppress(RedisError), ExitStack() as locks:  # a lock that cannot be released expires
        yield lock_file(locks) and lock_redis(locks)


def lock_file(locks: ExitStack) -> bool:
    try:
        fcntl.flock(locks.enter_context(open_file()), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError as error:
        return not isinstance(error, BlockingIOError)
    return True


def lock_redis(locks: ExitStack) -> bool:
    with suppress(RedisError):
        lock = stream.connection().lock(f"{KEY}:lock", timeout=LOCK_S)
        if not lock.acquire(blocking=False):
            return False
        locks.callback(lock.release)
    return True
