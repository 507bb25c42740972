"""The reader divides the gateway's workers into a pool for pages and a pool for orders.

Pages call the reviews, which become slow in every round, and orders call payment. The gateway has
no queue, so it refuses a request whose pool is full. Every move of the wall replays the customers.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any, ClassVar

from labs.catalog.resilience.services import ORDER, PAGE
from labs.engine.arguments import int_arg
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk
from labs.parts.calls.policy import BULKHEAD_FULL, Policy
from labs.parts.clients import rounds
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import PEOPLE, Arrow, Component, Graph
from labs.parts.messages import Request
from labs.parts.servers.occupancy import Occupancy
from labs.parts.servers.server import Job, Server

TOPIC = "wall"
GATEWAY, REVIEWS, PAYMENT = "front", "reviews", "payment"
WORKERS, NO_WALL = 10, 0
ROUND_MS, FAULT_MS = 6_000, 2_000
PAGE_GAP_MS, ORDER_GAP_MS = 125, 250
REVIEWS_MS, SLOW_REVIEWS_MS, PAYMENT_MS = 300, 4_000, 1_600
PAGES = tuple(rounds.Visit(at_ms, kind=PAGE) for at_ms in range(0, ROUND_MS, PAGE_GAP_MS))
ORDERS = tuple(rounds.Visit(at_ms, kind=ORDER) for at_ms in range(60, ROUND_MS, ORDER_GAP_MS))
# The picture follows Ana, and Ben, who comes once before the fault and once during it.
BEN, BEN_AGAIN, ANA = PAGES[5], PAGES[34], ORDERS[13]


class Reviews(Server):
    """Becomes slow at the same moment of every round."""

    class Memory(Server.Memory):
        began_us: int = 0

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.memory.began_us = ctx.monotonic_us

    def takes_us(self, request: Request, ctx: Context) -> int:
        usual_us = super().takes_us(request, ctx)
        is_slow = ctx.monotonic_us - self.memory.began_us >= 1000 * FAULT_MS
        return usual_us * SLOW_REVIEWS_MS // REVIEWS_MS if is_slow else usual_us


class Gateway(Occupancy):
    """The workers before the wall serve only pages, and the others only orders."""

    class Disk(Occupancy.Disk):
        wall: int = NO_WALL

    disk: Disk

    def list_pool(self, kind: str) -> tuple[str, ...]:
        workers, wall = self.workers(), self.disk.wall
        if wall == NO_WALL:
            return workers
        return workers[:wall] if kind == PAGE else workers[wall:]

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        memory, now_us = self.memory, ctx.monotonic_us
        memory.arrived = id = memory.arrived + 1
        for worker in self.list_pool(request.kind):
            if worker not in memory.station.busy:
                memory.jobs[id] = job = Job(src, request, now_us)
                self.begin(id, job, worker, now_us, ctx)
                return
        reason = "no free worker" if self.disk.wall == NO_WALL else BULKHEAD_FULL
        self.refuse(src, request, reason, ctx)


class Customers(rounds.RoundUsers):
    """Pages refused during the fault are not scored, because no wall can save most of them."""

    visits = tuple(sorted(PAGES + ORDERS))
    defaults: ClassVar = {"wall": NO_WALL}
    limits: ClassVar = {"orders": 0, "pages": 0}

    def send_visit(self, ctx: Context) -> None:
        """End the round with the last arrival, while the workers are still busy, because nobody
        can be refused later. If an order is overdue, wait for all answers instead.
        """
        super().send_visit(ctx)
        if self.memory.sent < len(self.visits):
            return
        pending = (self.visits[index] for index in self.memory.scored.values())
        due_ms = self.visits[-1].at_ms - PAYMENT_MS
        if all(visit.kind == PAGE or visit.at_ms > due_ms for visit in pending):
            self.end_round(ctx)

    def end_round(self, ctx: Context) -> None:
        if not self.memory.is_over:
            super().end_round(ctx)

    def count_scores(self) -> dict[str, int]:
        results = zip(self.visits, self.memory.latencies_ms, strict=False)
        lost = [visit for visit, latency_ms in results if latency_ms == rounds.LOST]
        return {
            "orders": sum(visit.kind == ORDER for visit in lost),
            "pages": sum(visit.kind == PAGE and visit.at_ms < FAULT_MS for visit in lost),
            "wall": self.choices["wall"],
        }


def setup(parameters: Mapping[str, Any]) -> Setup:
    call = partial(Arrow, policy=Policy(timeout_us=5_000_000))
    part = partial(Component, workers=WORKERS)
    calls = (call(to=REVIEWS, kinds=(PAGE,)), call(to=PAYMENT, kinds=(ORDER,)))
    parts = (
        part(name=GATEWAY, role="gateway", node=Gateway, queue_max=0, asks=calls),
        part(name=REVIEWS, role="service", node=Reviews, service_us=1000 * REVIEWS_MS),
        part(name=PAYMENT, role="outside", service_us=1000 * PAYMENT_MS),
    )
    people = (UsersConfig(), Arrow(to=GATEWAY, policy=Policy(timeout_us=6_000_000)))
    return rounds.build_round_setup(Graph(parts=parts, people={PEOPLE: people}, users=Customers))


def open_shop(simulation: Simulation, **changes: Any) -> str:
    wall = rounds.begin_round(simulation, **changes)["wall"]
    change_disk(simulation, GATEWAY, wall=wall)
    if wall == NO_WALL:
        return "The shop opened, and pages and orders share all workers"
    return f"The shop opened with pools of {wall} for pages and {WORKERS - wall} for orders"


def move_wall(simulation: Simulation, workers: int) -> str:
    return open_shop(simulation, wall=workers)


MOVES = (
    rounds.make_start(TOPIC, "Open the shop", open_shop),
    rounds.make_move(
        TOPIC,
        "Move the wall",
        move_wall,
        int_arg("workers", "Workers for pages (0: no wall)", WORKERS // 2, NO_WALL, WORKERS - 1),
    ),
)
CONSTANTS = {
    "workers": WORKERS,
    "round_ms": ROUND_MS,
    "fault_ms": FAULT_MS,
    "reviews_ms": REVIEWS_MS,
    "slow_reviews_ms": SLOW_REVIEWS_MS,
    "payment_ms": PAYMENT_MS,
    "per_s": {PAGE: 1000 // PAGE_GAP_MS, ORDER: 1000 // ORDER_GAP_MS},
    "kinds": [visit.kind for visit in Customers.visits],
    "followed": {
        PAGE: [Customers.visits.index(BEN), Customers.visits.index(BEN_AGAIN)],
        ORDER: [Customers.visits.index(ANA)],
    },
}
