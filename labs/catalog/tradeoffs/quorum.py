"""Mia writes a price to her W nearest replicas, and then Ben reads it from his R nearest.

They are at opposite ends of the row, which is the worst case: their quorums overlap only if
W + R > N (Gifford, "Weighted Voting for Replicated Data", 1979).
"""

from collections.abc import Mapping
from typing import Any, ClassVar

import msgspec

from labs.catalog.tradeoffs.rounds import (
    CUSTOMERS,
    NEARBY,
    NEW_PRICE,
    OLD_PRICE,
    Experiment,
    RoundMessage,
    RoundNode,
)
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context, Node

REPLICAS = ("s1", "s2", "s3", "s4", "s5")
NEAREST = {"writer": REPLICAS, "reader": REPLICAS[::-1]}
HOP_US = 15_000  # one way, for each place further along the row
TIMEOUT_US = 180_000
REBOOT_US = 150_000
READS_AT_US = 190_000  # after any write has ended
WRITE, READ = range(2)


class WritePrice(RoundMessage, frozen=True):
    version: int
    price: int


class ReadPrice(RoundMessage, frozen=True):
    pass


class Price(RoundMessage, frozen=True):
    version: int
    price: int


class NoQuorum(RoundMessage, frozen=True):
    pass


class PriceReplica(RoundNode):
    class Memory(msgspec.Struct):
        version: int = 1
        price: int = OLD_PRICE
        is_booting: bool = False

    memory: Memory

    def on_round(self, ctx: Context) -> None:
        if self.setting("reboot") and ctx.me == REPLICAS[-1]:
            self.memory.is_booting = True
            ctx.set_timer("boot", REBOOT_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.memory.is_booting = False

    def on_round_message(self, src: str, body: WritePrice | ReadPrice, ctx: Context) -> None:
        memory = self.memory
        if memory.is_booting:
            return
        if isinstance(body, WritePrice) and body.version > memory.version:
            memory.version, memory.price = body.version, body.price
        ctx.send(src, Price(body.round, memory.version, memory.price))


class Coordinator(RoundNode):
    """Passes a request to a quorum, and returns the newest of the answers."""

    class Memory(msgspec.Struct):
        needed: int = 0  # answers that are still missing
        answered: tuple[str, ...] = ()
        newest: tuple[int, int] = (0, 0)  # version and price

    memory: Memory

    def on_round_message(
        self, src: str, body: WritePrice | ReadPrice | Price, ctx: Context
    ) -> None:
        memory = self.memory
        if not isinstance(body, Price):
            memory.needed = self.setting("w" if isinstance(body, WritePrice) else "r")
            for replica in NEAREST[ctx.me][: memory.needed]:
                ctx.send(replica, body)
            ctx.set_timer("timeout", TIMEOUT_US)
        elif memory.needed:
            memory.needed -= 1
            memory.answered += (src,)
            memory.newest = max(memory.newest, (body.version, body.price))
            if not memory.needed:
                ctx.send(CUSTOMERS, Price(body.round, *memory.newest))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if self.memory.needed:
            self.memory.needed = 0
            ctx.send(CUSTOMERS, NoQuorum(self.disk.round))


class QuorumExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"price": NEW_PRICE, "write": 150, "read": 60}

    class Memory(Experiment.Memory):
        is_saved: bool = False
        write_ms: int = 0
        read_ms: int = 0
        price: int = 0  # that Ben sees

    memory: Memory

    def on_round(self, ctx: Context) -> None:
        self.open_request(WRITE, "write", "price", ctx)
        ctx.send("writer", WritePrice(self.disk.round, 2, NEW_PRICE))
        ctx.set_timer("step", READS_AT_US)

    def take_step(self, ctx: Context) -> None:
        self.open_request(READ, "read", "price", ctx)
        ctx.send("reader", ReadPrice(self.disk.round))

    def on_round_message(self, src: str, body: Price | NoQuorum, ctx: Context) -> None:
        memory, has_quorum = self.memory, isinstance(body, Price)
        if src == "writer":
            memory.is_saved, memory.write_ms = has_quorum, self.measure_elapsed_ms(ctx)
            self.close_request(WRITE, "ok" if has_quorum else "info", ctx)
            return
        memory.price = body.price if isinstance(body, Price) else 0
        memory.read_ms = self.measure_elapsed_ms(ctx) - READS_AT_US // 1000
        self.close_request(READ, "ok" if has_quorum else "fail", ctx)
        self.end_round(ctx, counts=memory.is_saved and self.setting("reboot"))
        if memory.is_saved and memory.price == NEW_PRICE:
            ctx.note("overlapped")

    def count_scores(self) -> dict[str, int]:
        memory = self.memory
        return {"price": memory.price, "write": memory.write_ms, "read": memory.read_ms}

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {name: self.setting(name) for name in ("w", "r", "reboot")}


def choose_link(src: str, dst: str) -> LinkSpec:
    for coordinator, replica in ((src, dst), (dst, src)):
        if replica in NEAREST.get(coordinator, ()):
            return LinkSpec(latency_us=HOP_US * (NEAREST[coordinator].index(replica) + 1))
    return NEARBY


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {id: PriceReplica(parameters) for id in REPLICAS}
    nodes |= {id: Coordinator(parameters) for id in NEAREST}
    return Setup(nodes=nodes | {CUSTOMERS: QuorumExperiment(parameters)}, link=choose_link)
