"""What the nodes say to each other, apart from Raft. A node's name ends with its region."""

from labs.engine.node import Message
from labs.engine.regions import PLACES

HOME, FAR = "frankfurt", "washington"
ZONES = 3  # in each region


def region_of(id: str) -> str:
    return id.partition("-")[2]


def title_of(region: str) -> str:
    return PLACES[region][0]


class Request(Message, frozen=True):
    id: int


class Response(Message, frozen=True):
    id: int
    ok: bool


class Query(Message, frozen=True):
    id: int
    left: int  # queries of this page after this one


class Rows(Message, frozen=True):
    id: int
    left: int


class NoData(Message, frozen=True):
    """The answer to a query of a machine that has no copy yet, or no longer."""

    id: int


class Probe(Message, frozen=True):
    """A health check of a server that failed to answer."""


class Ready(Message, frozen=True):
    """The answer to a probe."""


class Change(Message, frozen=True):
    """Asynchronous replication of the data."""

    made_us: int


class Removed(Message, frozen=True):
    """The committed configuration at this index of the log does not have the receiver."""

    index: int


class Capacity(Message, frozen=True):
    """A region's heartbeat to DNS."""

    rps: int


class Lookup(Message, frozen=True):
    """A DNS query for the shop."""


class Answer(Message, frozen=True):
    """Weighted records: each region is named once for each share of the requests."""

    regions: tuple[str, ...]
