"""What members and servers say to each other. `id` names a member's operation."""

from labs.catalog.replication.rows import Row, Store, Version
from labs.engine.node import Message


class Request(Message, frozen=True):
    id: int
    operation: str  # read or write
    key: str
    value: str | None = None
    seen: tuple[Version, ...] = ()  # the session: the newest version of each key; empty without one
    passed_on: bool = False


class Reply(Message, frozen=True):
    id: int
    result: str  # done, refused (nothing happened) or unconfirmed (a write may still take effect)
    row: Row


class Ping(Message, frozen=True):
    """A member asks whether the nearest server is back. The server sends the message back."""


# One leader


class Replicate(Message, frozen=True):
    """The log after the position `after`. Without entries it is a heartbeat."""

    epoch: int
    round: int
    after: Version
    entries: tuple[Row, ...]


class WholeCopy(Message, frozen=True):
    epoch: int
    round: int
    log: tuple[Row, ...]
    store: Store


class Replicated(Message, frozen=True):
    epoch: int
    round: int
    position: Version


class AskVote(Message, frozen=True):
    epoch: int
    position: Version
    trial: bool


class Vote(Message, frozen=True):
    epoch: int
    trial: bool


class Fenced(Message, frozen=True):
    """The receiver used an old epoch. This is the current one."""

    epoch: int


# Several leaders


class Changes(Message, frozen=True):
    rows: tuple[Row, ...]
    has: tuple[Version, ...]  # of the sender's own rows


# No leader


class Put(Message, frozen=True):
    id: int
    row: Row
    home: str  # the replica that should have it


class Get(Message, frozen=True):
    id: int
    key: str


class Has(Message, frozen=True):
    id: int
    row: Row


class Repair(Message, frozen=True):
    row: Row


class HandOff(Message, frozen=True):
    row: Row


class Taken(Message, frozen=True):
    row: Row


class Hashes(Message, frozen=True):
    branches: tuple[tuple[int, str], ...]  # place in the Merkle tree, hash


class Leaf(Message, frozen=True):
    row: Row
