"""What workers, lock servers and the store say to each other.

A `serial` names one attempt of a worker at a job, and only grows. A `key` names a row of the store
and its lock. `tokens`, `values` and `versions` have one entry for each of `keys`.
"""

from labs.engine.node import Message


class Offer(Message, frozen=True):
    """The store calls the workers to their next job."""

    round: int


class Acquire(Message, frozen=True):
    serial: int
    key: str


class Granted(Message, frozen=True):
    serial: int
    key: str
    token: int


class Confirm(Message, frozen=True):
    """Several lock servers granted different tokens. All must count on from this one."""

    serial: int
    key: str
    token: int


class Confirmed(Message, frozen=True):
    serial: int
    key: str


class Renew(Message, frozen=True):
    serial: int


class Release(Message, frozen=True):
    """The attempt is over: it holds nothing and waits for nothing."""

    serial: int


class Aborted(Message, frozen=True):
    """The lock server ended the attempt to break a deadlock."""

    serial: int


class Read(Message, frozen=True):
    serial: int
    keys: tuple[str, ...]
    tokens: tuple[int, ...] | None  # None: the worker took no locks


class Value(Message, frozen=True):
    serial: int
    values: tuple[int, ...]
    versions: tuple[int, ...]
    jacket: int  # the number of the jacket that was delivered last


class Write(Message, frozen=True):
    serial: int
    keys: tuple[str, ...]
    tokens: tuple[int, ...] | None
    values: tuple[int, ...]
    versions: tuple[int, ...]  # as they were read
    jacket: int  # as it was read


class Written(Message, frozen=True):
    serial: int


class Refused(Message, frozen=True):
    serial: int
