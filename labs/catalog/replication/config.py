"""How the servers are configured. The policy can change during a run; the rest cannot."""

import msgspec

ONE_LEADER, SEVERAL_LEADERS, NO_LEADER = DESIGNS = ("one leader", "several leaders", "no leader")
REPLICATIONS = ("asynchronous", "semi-synchronous", "majority", "synchronous")
READS = ("leader", "own copy")

BEAT_US = 1_000_000  # between two heartbeats, which also carry asynchronous writes
TIMEOUT_US = 2_000_000  # a server gives up a request after this time


class Policy(msgspec.Struct, frozen=True, kw_only=True):
    replication: str
    reads: str
    n: int
    r: int  # r <= n
    w: int  # w <= n

    @property
    def overlaps(self) -> bool:
        return self.r + self.w > self.n


class Config(msgspec.Struct, frozen=True, kw_only=True):
    me: str
    servers: tuple[str, ...]
    policy: Policy  # at the start
    rules: frozenset[str]  # names of the switches that are on

    @property
    def rank(self) -> int:
        return self.servers.index(self.me)

    @property
    def majority(self) -> int:
        return len(self.servers) // 2 + 1
