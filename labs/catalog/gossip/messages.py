"""What nodes say to each other: three messages about data, and three about members."""

from typing import NamedTuple

from labs.catalog.gossip.crdt import Counts
from labs.catalog.gossip.document import Document
from labs.engine.node import Message

ALIVE, SUSPECT, DEAD = "alive", "suspect", "dead"


class Belief(NamedTuple):
    member: str
    state: str
    incarnation: int


class Rumour(Message, frozen=True):
    """The sender has news, and this is its copy."""

    document: Document


class Compare(Message, frozen=True):
    """The sender has these changes. A receiver with the same changes does not answer."""

    seen: Counts


class Repair(Message, frozen=True):
    """A comparison found a difference, and this is the sender's copy."""

    document: Document
    wants_yours: bool


class Ping(Message, frozen=True):
    """`origin` wants to know whether the receiver runs. The sender may be its helper."""

    origin: str
    probe: int
    updates: tuple[Belief, ...]


class PingReq(Message, frozen=True):
    """`target` did not answer the sender, so the receiver should try."""

    target: str
    probe: int
    updates: tuple[Belief, ...]


class Ack(Message, frozen=True):
    """`target` runs. The answer goes back the way that the Ping came."""

    origin: str
    target: str
    probe: int
    updates: tuple[Belief, ...]
