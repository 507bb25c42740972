"""The names of the nodes, and what they say to each other."""

from typing import NamedTuple

from labs.engine.node import Message

MONITOR, BALANCER = "monitor", "balancer"
DATABASES = ("db1", "db2")
CLIENTS = ("A", "B")
SERVERS = ("s1", "s2", "s3", "s4")
PRIMARY, STANDBY, PROMOTING, FENCED = "primary", "standby", "promoting", "fenced"


class Order(NamedTuple):
    number: int
    client: str


class Request(Message, frozen=True):
    id: int


class Response(Message, frozen=True):
    id: int
    ok: bool


class Probe(Message, frozen=True):
    """A health check. The monitor's also names the primary, and extends its lease."""

    number: int
    primary: str = ""
    epoch: int = 0  # rises with each promotion
    lease_us: int = 0  # when the lease ends


class Healthy(Message, frozen=True):
    number: int
    serves: int = 0  # the epoch in which the sender is the primary, or 0


class Replicate(Message, frozen=True):
    """The newest orders."""

    epoch: int
    orders: tuple[Order, ...]


class CatchUp(Message, frozen=True):
    """A former primary asks for the orders that its successor has accepted."""


class Lookup(Message, frozen=True):
    """A DNS query for the primary."""


class Address(Message, frozen=True):
    primary: str
