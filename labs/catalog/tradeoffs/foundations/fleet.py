"""Equal servers share a steady stream of orders, and the survivors inherit a stopped one's share.

The customers' balancer knows the servers only by their heartbeats. The traffic never ends, so a
fleet is scored by its latest answers, once it has been unchanged for a while.
"""

from collections.abc import Mapping
from typing import Any, ClassVar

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

SERVERS = ("s1", "s2", "s3", "s4", "s5", "s6")
SIZES = (2, 4, 6, 8, 10, 12)  # in orders per second, each of which costs a dollar a day
BASE_PRICE = 4  # of any server
QUEUE_MAX = 5
ANSWERS_KEPT = 24
ORDERS_OPEN_MAX = 80  # an older order times out
HEARTBEAT_US = 400_000
SETTLE_US = 3_500_000
OUTBOUND = LinkSpec(latency_us=450_000)


class Heartbeat(RoundMessage, frozen=True):
    pass


class Purchase(RoundMessage, frozen=True):
    request: int


class Receipt(RoundMessage, frozen=True):
    request: int
    outcome: str


class FleetServer(RoundNode):
    class Memory(msgspec.Struct):
        orders: tuple[int, ...] = ()

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        self.send_heartbeat(ctx)

    def on_round(self, ctx: Context) -> None:
        ctx.cancel_timer("work")
        self.send_heartbeat(ctx)

    def send_heartbeat(self, ctx: Context) -> None:
        if ctx.me in SERVERS[: self.setting("servers")]:
            ctx.send(CUSTOMERS, Heartbeat(self.disk.round))
            ctx.set_timer("heartbeat", HEARTBEAT_US)

    def on_round_message(self, src: str, body: Purchase, ctx: Context) -> None:
        if len(self.memory.orders) == QUEUE_MAX:
            ctx.send(src, Receipt(body.round, body.request, "fail"))
            return
        if not self.memory.orders:
            ctx.set_timer("work", SECOND_US // self.setting("size"))
        self.memory.orders += (body.request,)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "heartbeat":
            self.send_heartbeat(ctx)
            return
        ctx.send(CUSTOMERS, Receipt(self.disk.round, self.memory.orders[0], "ok"))
        self.memory.orders = self.memory.orders[1:]
        if self.memory.orders:
            ctx.set_timer("work", SECOND_US // self.setting("size"))


class FleetExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"refused": 0, "load": 100, "rent": 30}
    rate_per_s: ClassVar[int] = 11

    class Memory(Experiment.Memory):
        healthy: tuple[str, ...] = ()
        sent: int = 0
        assigned: tuple[tuple[int, str], ...] = ()  # each open order with its server
        answered: int = 0
        outcomes: tuple[str, ...] = ("",) * ANSWERS_KEPT  # a ring buffer

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.on_round(ctx)

    def on_round(self, ctx: Context) -> None:
        ctx.set_timer("step", SECOND_US // self.rate_per_s)
        ctx.set_timer("settle", SETTLE_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not isinstance(body, Heartbeat):
            super().on_message(src, body, ctx)
        elif src in SERVERS[: self.setting("servers")]:  # a restarted one may be a round behind
            ctx.set_timer(src, HEARTBEAT_US * 5 // 4)
            self.set_health(src, True, ctx)

    def on_round_message(self, src: str, body: Receipt, ctx: Context) -> None:
        self.record_outcome(body.request, body.outcome, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer in SERVERS:
            self.set_health(timer, False, ctx)
            for request, server in self.memory.assigned:
                if server == timer:
                    self.record_outcome(request, "info", ctx)
        elif timer == "settle":
            self.end_round(ctx, counts=self.count_scores()["stopped"] > 0)
        else:
            super().on_timer(timer, ctx)

    def set_health(self, server: str, is_healthy: bool, ctx: Context) -> None:
        memory = self.memory
        if is_healthy != (server in memory.healthy):
            memory.healthy, memory.is_over = tuple(sorted({*memory.healthy} ^ {server})), False
            ctx.set_timer("settle", SETTLE_US)

    def take_step(self, ctx: Context) -> None:
        memory = self.memory
        request = memory.sent = memory.sent + 1
        self.open_request(request, "buy", "product", ctx)
        self.record_outcome(request - ORDERS_OPEN_MAX, "info", ctx)
        if memory.healthy:
            server = memory.healthy[request % len(memory.healthy)]
            memory.assigned += ((request, server),)
            ctx.send(server, Purchase(self.disk.round, request))
        else:
            self.record_outcome(request, "fail", ctx)
        ctx.set_timer("step", SECOND_US // self.rate_per_s)

    def record_outcome(self, request: int, outcome: str, ctx: Context) -> None:
        memory = self.memory
        if request in dict(memory.pending):
            self.close_request(request, outcome, ctx)
            memory.assigned = tuple(pair for pair in memory.assigned if pair[0] != request)
            memory.outcomes = replace_at(memory.outcomes, memory.answered % ANSWERS_KEPT, outcome)
            memory.answered += 1

    def count_scores(self) -> dict[str, int]:
        servers, size = self.setting("servers"), self.setting("size")
        healthy = len(self.memory.healthy)
        return {
            "refused": sum(outcome in ("fail", "info") for outcome in self.memory.outcomes),
            "load": round(100 * self.rate_per_s / (healthy * size)) if healthy else 0,
            "rent": servers * (BASE_PRICE + size),
            "stopped": servers - healthy,
        }

    def snapshot(self) -> dict[str, Any]:
        fleet = {name: self.setting(name) for name in ("servers", "size")}
        return (
            super().snapshot()
            | fleet
            | {"assigned": len(self.memory.assigned), "rate_per_s": self.rate_per_s}
        )


class RushExperiment(FleetExperiment):
    limits: ClassVar[dict[str, int]] = {"refused": 0, "load": 60, "rent": 56}
    rate_per_s: ClassVar[int] = 17


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {id: FleetServer(parameters) for id in SERVERS}
    nodes[CUSTOMERS] = (RushExperiment if parameters["rush"] else FleetExperiment)(parameters)
    return Setup(nodes=nodes, link=lambda src, dst: OUTBOUND if src == CUSTOMERS else NEARBY)
