"""The reader is a load balancer, and two algorithms get the same requests for servers of their own.

The game has turns, so that thinking costs nothing. In each turn one request arrives, and every
server does one second of work.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec

from labs.catalog.tradeoffs.rounds import CUSTOMERS, NEARBY, Experiment, RoundMessage, RoundNode
from labs.engine.definition import Setup
from labs.engine.node import Context, Node
from labs.parts.balancing.algorithms import LEAST_CONNECTIONS, ROUND_ROBIN, Backend, pick

YOU = "you"
POOLS = {
    YOU: ("s1", "s2", "s3"),
    ROUND_ROBIN: ("r1", "r2", "r3"),
    LEAST_CONNECTIONS: ("l1", "l2", "l3"),
}
SLOWDOWNS = (1, 1, 3)  # of the servers in each pool
EQUAL_S = (2,) * 9  # the work in each request, on a fast server
MIXED_S = (3, 1, 1, 1, 3, 3, 1, 3, 3)  # the goal needs the slow server, but only for small ones
TURN_US = 450_000
LAST_TURNS_US = 200_000  # once all requests have arrived
TURNS_MAX = 100  # a stopped server never answers


class Assign(RoundMessage, frozen=True):
    request: int
    work_s: int


class Turn(RoundMessage, frozen=True):
    pass


class Done(RoundMessage, frozen=True):
    request: int


class Job(NamedTuple):
    request: int
    left_s: int


class Placement(NamedTuple):
    request: int
    server: str
    took_s: int = 0  # once it is answered


class TurnServer(RoundNode):
    class Memory(msgspec.Struct):
        jobs: tuple[Job, ...] = ()  # it works on the first
        worked_us: int = 0

    memory: Memory

    def on_round_message(self, src: str, body: Assign | Turn, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, Assign):
            memory.jobs += (Job(body.request, body.work_s * self.config["slowdown"]),)
        elif memory.jobs:
            request, left_s = memory.jobs[0]
            memory.jobs, memory.worked_us = memory.jobs[1:], ctx.monotonic_us
            if left_s > 1:
                memory.jobs = (Job(request, left_s - 1), *memory.jobs)
            else:
                ctx.send(src, Done(body.round, request))


class BalancerExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {YOU: 3}

    class Memory(Experiment.Memory):
        choices: tuple[str, ...] = ()  # the reader's, which may be ahead of the turns
        placements: tuple[Placement, ...] = ()
        dealt: int = 0
        dealt_us: int = 0
        turns: int = 0
        is_turning: bool = False

    memory: Memory

    @property
    def works_s(self) -> tuple[int, ...]:
        return MIXED_S if self.setting("mixed") else EQUAL_S

    def on_round(self, ctx: Context) -> None:
        ctx.cancel_timer("step")

    def send_request(self, server: str, ctx: Context) -> None:
        memory = self.memory
        if len(memory.choices) < len(self.works_s):
            memory.choices += (server,)
            if not memory.is_turning:
                ctx.set_timer("step", 1000)

    def take_step(self, ctx: Context) -> None:
        memory = self.memory
        if memory.is_turning:
            self.end_turn(ctx)
        elif memory.dealt < len(memory.choices):
            self.deal_request(ctx)
            memory.is_turning = True
            ctx.set_timer("step", TURN_US)
        elif memory.dealt == len(self.works_s):
            self.drain_queues(ctx)

    def end_turn(self, ctx: Context) -> None:
        self.memory.is_turning = False
        self.memory.turns += 1
        for pool in POOLS.values():
            for server in pool:
                ctx.send(server, Turn(self.disk.round))
        ctx.set_timer("step", 1000)

    def drain_queues(self, ctx: Context) -> None:
        if all(placement.took_s for placement in self.memory.placements):
            self.end_round(ctx, counts=self.setting("mixed"))
            scores = self.count_scores()
            if scores[YOU] < scores["robin"]:
                ctx.note("robin_beaten")
        elif self.memory.turns < TURNS_MAX:
            self.memory.is_turning = True
            ctx.set_timer("step", LAST_TURNS_US)

    def deal_request(self, ctx: Context) -> None:
        memory, request = self.memory, self.memory.dealt
        busy = [placement.server for placement in memory.placements if not placement.took_s]
        self.open_request(request, "read", "page", ctx)
        for player, pool in POOLS.items():
            backends = {server: Backend(under_way=busy.count(server)) for server in pool}
            server = (
                memory.choices[request]
                if player == YOU
                else pick(player, backends, pool, (), request, "", ctx)
            )
            memory.placements += (Placement(request, server),)
            ctx.send(server, Assign(self.disk.round, request, self.works_s[request]))
        memory.dealt, memory.dealt_us = request + 1, ctx.monotonic_us

    def on_round_message(self, src: str, body: Done, ctx: Context) -> None:
        memory, answered = self.memory, Placement(body.request, src)
        done = answered._replace(took_s=memory.turns - body.request)
        memory.placements = tuple(
            done if other == answered else other for other in memory.placements
        )
        if src in POOLS[YOU]:
            self.close_request(body.request, "ok", ctx)

    def count_scores(self) -> dict[str, int]:
        """Return the longest response time in each pool, including those that still grow."""
        turns = self.memory.turns
        waits = [
            (server, took_s or turns - request)
            for request, server, took_s in self.memory.placements
        ]
        return {
            name: max((wait_s for server, wait_s in waits if server in pool), default=0)
            for name, pool in zip((YOU, "robin", "least"), POOLS.values(), strict=True)
        }

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"works_s": self.works_s}


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {
        server: TurnServer({**parameters, "slowdown": slowdown})
        for pool in POOLS.values()
        for server, slowdown in zip(pool, SLOWDOWNS, strict=True)
    }
    return Setup(nodes=nodes | {CUSTOMERS: BalancerExperiment(parameters)}, link=NEARBY)
