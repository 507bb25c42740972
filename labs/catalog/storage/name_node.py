"""The name node learns where blocks are from heartbeats, and repairs their replication.

It never carries data. Its map is only in memory, so after a restart it waits for the data nodes'
reports before it changes anything, which HDFS calls safe mode.
"""

from typing import Any

import msgspec

from labs.catalog.storage import messages as m
from labs.catalog.storage import placement
from labs.catalog.storage.placement import DATA_NODES, REPLICAS, holders_of, racks_of
from labs.engine.node import Context
from labs.engine.tunable import Tunable

NAME_NODE = "namenode"
MONITOR_US, SAFE_MODE_US = 500_000, 1_000_000
DEAD_AFTER_US = 2_500_000  # HDFS waits ten and a half minutes
COPY_TIMEOUT_US = 2_500_000
COPIES_MAX = 3  # at a time, so that repairs leave bandwidth for clients


class Copy(msgspec.Struct, frozen=True):
    block: int
    target: str
    expires_us: int
    replaces: str = ""  # the source, if the balancer is moving the replica


class NameNode(Tunable):
    class Disk(Tunable.Disk):
        blocks: tuple[int, ...] = ()

    class Memory(msgspec.Struct):
        reports: dict[str, tuple[int, ...]] = {}
        heard_us: dict[str, int] = {}
        copies: list[Copy] = []
        under_replicated: int = 0

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("monitor", SAFE_MODE_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Heartbeat):
            self.memory.reports[src], self.memory.heard_us[src] = body.blocks, ctx.now_us
            self.disk.blocks = tuple(sorted({*self.disk.blocks, *body.blocks}))
        elif isinstance(body, m.Locate):
            nodes = [] if body.to_write else holders_of(body.block, self.memory.reports)
            while body.to_write and len(nodes) < min(REPLICAS, len(self.memory.reports)):
                nodes.append(self.choose(nodes, ctx))
            ctx.send(src, m.Locations(body.block, body.to_write, tuple(nodes)))

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        ctx.set_timer("monitor", MONITOR_US)
        for node in [*memory.reports]:
            if ctx.now_us - memory.heard_us[node] > DEAD_AFTER_US:
                del memory.reports[node]
                ctx.note("declared_dead", data_node=node)
        self.finish_copies(ctx)
        holders = {block: holders_of(block, memory.reports) for block in self.disk.blocks}
        for block in sorted(holders, key=lambda block: len(holders[block])):
            if holders[block] and all(copy.block != block for copy in memory.copies):
                self.repair(block, holders[block], ctx)
        short = sum(len(nodes) < REPLICAS for nodes in holders.values())
        if memory.under_replicated and not short:
            ctx.note("restored")
        memory.under_replicated = short
        is_idle = not memory.copies and self.setting("balancer") == "on"
        if is_idle and (move := placement.move(memory.reports)):
            self.copy(*move, ctx, is_move=True)

    def finish_copies(self, ctx: Context) -> None:
        memory = self.memory
        for copy in [*memory.copies]:
            holders = holders_of(copy.block, memory.reports)
            if copy.target in holders or ctx.now_us >= copy.expires_us:
                memory.copies.remove(copy)
            if copy.target in holders and copy.replaces in holders and len(holders) > REPLICAS:
                self.delete(copy.block, copy.replaces, ctx)

    def repair(self, block: int, holders: list[str], ctx: Context) -> None:
        reports = self.memory.reports
        shares_a_rack = len(racks_of(holders)) == 1 < len(racks_of(reports))
        is_misplaced = shares_a_rack and self.setting("rack_aware") == "on"
        if len(holders) < min(REPLICAS, len(reports)) or is_misplaced:
            if len(self.memory.copies) < COPIES_MAX:
                source = holders[ctx.random(0, len(holders) - 1)]
                self.copy(block, source, self.choose(holders, ctx), ctx)
        elif len(holders) > REPLICAS:
            self.delete(block, placement.surplus(holders, reports), ctx)

    def choose(self, holders: list[str], ctx: Context) -> str:
        rack_aware = self.setting("rack_aware") == "on"
        nodes = placement.candidates(holders, self.memory.reports, rack_aware)
        return nodes[ctx.random(0, len(nodes) - 1)]

    def copy(
        self, block: int, source: str, target: str, ctx: Context, is_move: bool = False
    ) -> None:
        expires_us = ctx.now_us + COPY_TIMEOUT_US
        self.memory.copies.append(Copy(block, target, expires_us, source if is_move else ""))
        ctx.note("moving" if is_move else "copying", block=block, source=source, target=target)
        ctx.send(source, m.Replicate(block, target))

    def delete(self, block: int, node: str, ctx: Context) -> None:
        reports = self.memory.reports
        reports[node] = tuple(one for one in reports[node] if one != block)
        ctx.send(node, m.Delete(block))

    def snapshot(self) -> dict[str, Any]:
        reports = self.memory.reports
        loads = [len(blocks) for blocks in reports.values()]
        return {
            "role": "name",
            "says": f"{len(reports)} live nodes",
            "live": tuple(node for node in DATA_NODES if node in reports),
            "under_replicated": self.memory.under_replicated,
            "imbalance": max(loads, default=0) - min(loads, default=0),
            "locations": tuple((one, tuple(holders_of(one, reports))) for one in self.disk.blocks),
        }
