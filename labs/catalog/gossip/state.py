"""What a node keeps. Its copy of the data is on disk; what it believes of others is in memory."""

from collections.abc import Iterable

import msgspec

from labs.catalog.gossip.config import Settings
from labs.catalog.gossip.document import Document
from labs.catalog.gossip.messages import DEAD, Belief
from labs.engine.node import Context, Node


class GossipState(Node):
    class Disk(msgspec.Struct):
        document: Document = Document()
        incarnation: int = 0  # rises with each start, and with each answer to a suspicion
        rumours_sent: int = 0
        settings: Settings | None = None  # if they were changed during the run
        # For a panel only: `spread` writes it at the first node, and the protocol never reads it.
        fan_out_times: tuple[tuple[int, str, str, int], ...] | None = None

    class Memory(msgspec.Struct):
        rounds_left: int = 0  # in so many more rounds the node tells its news
        partners: tuple[str, ...] = ()  # for comparisons, the next one first
        members: dict[str, Belief] = {}  # all other nodes; empty without probes
        times_told: dict[str, int] = {}  # of the beliefs that are still passed on, by member
        to_probe: list[str] = []  # the rest of this pass through the members
        probe: int = 0  # the number of the newest probe
        awaited: Belief | None = None  # its target as it was known then, until the Ack comes
        first_incarnation: int = 0  # since the process started

    config: Settings
    disk: Disk
    memory: Memory

    @property
    def settings(self) -> Settings:
        return self.disk.settings or self.config

    def believed(self, state: str) -> list[str]:
        return [member for member, held, _ in self.memory.members.values() if held == state]

    def living_peers(self, ctx: Context) -> list[str]:
        dead = self.believed(DEAD)
        return [peer for peer in ctx.peers if peer not in dead]


def pick(names: Iterable[str], count: int, ctx: Context) -> list[str]:
    """So many different names at random, or all in a random order if there are no more."""
    left = list(names)
    return [left.pop(ctx.random(0, len(left) - 1)) for _ in range(min(count, len(left)))]
