"""What clients, cache nodes and the database say to each other.

`trace` is the id of the client's operation a message belongs to, or 0 for a flush or a ping.
`token` is a lease (see `leases`), 0 for none. `waited_us` is how long the request stood in
the database's queue.
"""

from labs.engine.node import Message

HIT, STALE, MISS = "hit", "stale", "miss"


class Get(Message, frozen=True):
    """Client to cache."""

    trace: int
    key: str


class GetReply(Message, frozen=True):
    """`status` hit or stale: here it is; miss: fetch it yourself. A hit that comes with a token
    asks the client to fetch it anew all the same.
    """

    trace: int
    key: str
    status: str
    version: int
    token: int


class Set(Message, frozen=True):
    """Client to cache, after it fetched what the cache missed."""

    trace: int
    key: str
    version: int
    token: int


class Invalidate(Message, frozen=True):
    """Client to cache: forget this key. `version` is what was written; 0: it is written only
    afterwards.
    """

    trace: int
    key: str
    version: int


class Invalidated(Message, frozen=True):
    trace: int
    key: str
    version: int


class Read(Message, frozen=True):
    """To the database."""

    trace: int
    key: str
    token: int


class ReadReply(Message, frozen=True):
    trace: int
    key: str
    version: int
    token: int
    waited_us: int


class Write(Message, frozen=True):
    """To the database or a cache that writes. `version` 0: the receiver makes one."""

    trace: int
    key: str
    version: int


class WriteReply(Message, frozen=True):
    trace: int
    key: str
    version: int
    waited_us: int


class Refused(Message, frozen=True):
    """There is no room for the request: a queue or a buffer is full. It was not done."""

    trace: int
    key: str


class Ping(Message, frozen=True):
    """Client to a silent cache node, which answers at once if it is running."""

    trace: int = 0


class Pong(Message, frozen=True):
    trace: int = 0
