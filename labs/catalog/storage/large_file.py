"""A file of many blocks, placed once at random and once with rack awareness.

A file of eight blocks usually survives the loss of a rack by luck, and one of this size does not.
Only the placement is simulated, so nothing is copied after a loss.
"""

from typing import Any

import msgspec

from labs.catalog.storage import placement
from labs.catalog.storage.placement import DATA_NODES, REPLICAS, rack_of
from labs.engine.node import Context
from labs.engine.tunable import Tunable

CLUSTER = "cluster"
LARGE_BLOCKS = 1000
CHECK_US = 1_000_000
POLICIES = {"random": False, "aware": True}

type Holders = tuple[str, ...]


def place_block(rack_aware: bool, ctx: Context) -> Holders:
    holders: list[str] = []
    while len(holders) < REPLICAS:
        nodes = placement.candidates(holders, DATA_NODES, rack_aware)
        holders.append(nodes[ctx.random(0, len(nodes) - 1)])
    return tuple(holders)


class Cluster(Tunable):
    """Reports the lost blocks at intervals, as `hdfs fsck` would."""

    class Memory(msgspec.Struct):
        files: dict[str, tuple[Holders, ...]] = {}

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        for policy, rack_aware in POLICIES.items():
            blocks = (place_block(rack_aware, ctx) for _ in range(LARGE_BLOCKS))
            self.memory.files[policy] = tuple(blocks)
        self.on_timer("check", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        ctx.note("checked", **{policy: self.count_replicas(policy).count(0) for policy in POLICIES})
        ctx.set_timer("check", CHECK_US)

    def count_replicas(self, policy: str) -> list[int]:
        """Count for each block how many of its replicas still exist."""
        left = {id for id in DATA_NODES if rack_of(id) > self.setting("racks_lost")}
        return [len(left.intersection(one)) for one in self.memory.files.get(policy, ())]

    def snapshot(self) -> dict[str, Any]:
        """The example of each policy is the first block with the fewest replicas left."""
        racks = self.setting("racks_lost")
        shown: dict[str, Any] = {"role": "data", "says": f"{racks} of 3 lost", "racks_lost": racks}
        for policy in POLICIES:
            counts = self.count_replicas(policy)
            example = counts.index(min(counts)) if counts else 0
            shown |= {
                f"{policy}_gone": tuple(i + 1 for i, count in enumerate(counts) if not count),
                f"{policy}_lost": counts.count(0),
                f"{policy}_example": example + 1,
                f"{policy}_holders": self.memory.files[policy][example] if counts else (),
            }
        return shown
