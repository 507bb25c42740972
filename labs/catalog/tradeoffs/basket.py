"""Ana adds a mug to her basket, and reloads it from replicas that lag behind the leader.

With session guarantees, a read names the newest version that she has written. A replica that is
behind holds the read until it has caught up (Terry et al., "Session Guarantees for Weakly
Consistent Replicated Data", 1994).
"""

from collections.abc import Mapping
from itertools import pairwise
from typing import Any, ClassVar, NamedTuple

import msgspec

from labs.catalog.tradeoffs.rounds import (
    CUSTOMERS,
    NEARBY,
    SECOND_US,
    Experiment,
    RoundMessage,
    RoundNode,
    replace_at,
)
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context, Node

LEADER = "s1"
LAGS_MS = {LEADER: 0, "s2": 2500, "s3": 4500}
RELOADS = 6  # one a second
FIRST_VISIT = -1  # the request that loads the basket before any round


class AddMug(RoundMessage, frozen=True):
    pass


class Saved(RoundMessage, frozen=True):
    version: int


class Replicate(RoundMessage, frozen=True):
    version: int


class ReadBasket(RoundMessage, frozen=True):
    request: int
    least_version: int


class Basket(RoundMessage, frozen=True):
    request: int
    version: int


class Reload(NamedTuple):
    replica: str
    outcome: str  # waiting, fresh or stale
    sent_ms: int
    waited_ms: int = 0


class BasketReplica(RoundNode):
    class Memory(msgspec.Struct):
        version: int = 0  # 1 has the mug
        applied_us: int = 0
        heard_us: int = 0  # from the leader
        held: tuple[tuple[int, int], ...] = ()  # reads, each with the version that it needs

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        if ctx.me == LEADER:
            self.replicate(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.replicate(ctx)

    def replicate(self, ctx: Context) -> None:
        for follower in ctx.peers:
            ctx.send(follower, Replicate(self.disk.round, self.memory.version))
        ctx.set_timer("heartbeat", SECOND_US)

    def on_round_message(
        self, src: str, body: AddMug | Replicate | ReadBasket, ctx: Context
    ) -> None:
        memory = self.memory
        if src == LEADER:
            memory.heard_us = ctx.monotonic_us
        match body:
            case AddMug():
                memory.version, memory.applied_us = memory.version + 1, ctx.monotonic_us
                ctx.send(src, Saved(body.round, memory.version))
                self.replicate(ctx)
            case Replicate() if body.version > memory.version:
                memory.version, memory.applied_us = body.version, ctx.monotonic_us
            case ReadBasket():
                memory.held += ((body.request, body.least_version),)
        held, memory.held = memory.held, ()
        for request, needed in held:
            if needed <= memory.version:
                ctx.send(CUSTOMERS, Basket(body.round, request, memory.version))
            else:
                memory.held += ((request, needed),)


class BasketExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"stale": 0, "leader": 1, "waited": 1000}

    class Disk(Experiment.Disk):
        routes: tuple[str, ...] = ("s3",) * RELOADS

    class Memory(Experiment.Memory):
        written: int = 0
        reloads: tuple[Reload, ...] = ()

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.read_basket(FIRST_VISIT, LEADER, ctx)

    def route_reload(self, number: int, replica: str, ctx: Context) -> None:
        self.disk.routes = replace_at(self.disk.routes, number - 1, replica)

    def on_round(self, ctx: Context) -> None:
        ctx.send(LEADER, AddMug(self.disk.round))
        ctx.set_timer("step", SECOND_US)

    def take_step(self, ctx: Context) -> None:
        request = len(self.memory.reloads)
        if request < RELOADS and self.memory.written:
            replica = self.disk.routes[request]
            self.memory.reloads += (Reload(replica, "waiting", self.measure_elapsed_ms(ctx)),)
            self.read_basket(request, replica, ctx)
            ctx.set_timer("step", SECOND_US)

    def read_basket(self, request: int, replica: str, ctx: Context) -> None:
        needed = self.memory.written if self.setting("sessions") else 0
        self.open_request(request, "read", "basket", ctx)
        ctx.send(replica, ReadBasket(self.disk.round, request, needed))

    def on_round_message(self, src: str, body: Saved | Basket, ctx: Context) -> None:
        if isinstance(body, Saved):
            self.memory.written = body.version
            return
        self.close_request(body.request, "ok", ctx)
        if body.request != FIRST_VISIT:
            self.show_basket(src, body, ctx)

    def show_basket(self, src: str, body: Basket, ctx: Context) -> None:
        memory = self.memory
        sent_ms = memory.reloads[body.request].sent_ms
        outcome = "stale" if body.version < memory.written else "fresh"
        reload = Reload(src, outcome, sent_ms, self.measure_elapsed_ms(ctx) - sent_ms)
        memory.reloads = replace_at(memory.reloads, body.request, reload)
        if len(memory.reloads) == RELOADS and not memory.pending:
            self.end_round(ctx)
            if ("fresh", "stale") in pairwise(reload.outcome for reload in memory.reloads):
                ctx.note("went_back")

    def count_scores(self) -> dict[str, int]:
        reloads = self.memory.reloads
        return {
            "stale": sum(reload.outcome == "stale" for reload in reloads),
            "leader": sum(reload.replica == LEADER for reload in reloads),
            "waited": sum(reload.waited_ms for reload in reloads),
        }

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"routes": self.disk.routes}


def choose_link(src: str, dst: str) -> LinkSpec:
    lag_ms = LAGS_MS.get(dst, 0) if src == LEADER else 0
    return LinkSpec(latency_us=lag_ms * 1000) if lag_ms else NEARBY


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {id: BasketReplica(parameters) for id in LAGS_MS}
    return Setup(nodes=nodes | {CUSTOMERS: BasketExperiment(parameters)}, link=choose_link)
