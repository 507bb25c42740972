"""The names of the nodes, and what they say to each other."""

from labs.catalog.recovery.backups import Backup, Copy, Tail
from labs.engine.node import Message

PRIMARY, REPLICA, STANDBY, STORE = "primary", "replica", "standby", "backups"


class Order(Message, frozen=True):
    id: int


class Receipt(Message, frozen=True):
    id: int
    ok: bool


class Log(Message, frozen=True):
    """The write-ahead log up to this state of the table."""

    copy: Copy
    tail: Tail = ()


class Dump(Message, frozen=True):
    copy: Copy
    nightly: bool


class Fetch(Message, frozen=True):
    """What is there to restore from?"""


class Catalogue(Message, frozen=True):
    backups: tuple[Backup, ...]
    log: Copy
    tail: Tail
