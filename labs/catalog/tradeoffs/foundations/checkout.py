"""The checkout calls some services in turn, confirms the order, and queues jobs for the others.

A call needs its service to be up, and makes the customer wait. A queued job is delivered until it
is acknowledged, but a refusal then comes after the confirmation.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec

from labs.catalog.tradeoffs.rounds import CUSTOMERS, Experiment, RoundMessage, RoundNode, replace_at
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context, Node

BROKER, MAIL = "broker", "mail"
WORK_MS = {"stock": 40, "payment": 140, "shipping": 840, MAIL: 40}
REFUSALS = {("payment", 1): "bad card", ("stock", 3): "sold out"}  # by service and order
ORDERS = 6
GAP_US = 500_000
TIMEOUT_US = 1_500_000
LINK = LinkSpec(latency_us=180_000)


class Task(RoundMessage, frozen=True):
    order: int
    service: str


class TaskDone(RoundMessage, frozen=True):
    order: int
    service: str
    refusal: str


class Checkout(NamedTuple):
    began_us: int
    calling: str = ""
    outcome: str = "waiting"  # or confirmed, refused, failed, revoked
    refusal: str = ""
    waited_ms: int = 0


class Worker(RoundNode):
    class Memory(msgspec.Struct):
        working: tuple[int, ...] = ()
        caller: str = ""

    memory: Memory

    def on_round_message(self, src: str, body: Task, ctx: Context) -> None:
        self.memory.working += (body.order,)
        self.memory.caller = src
        ctx.set_timer(f"work {body.order}", WORK_MS[ctx.me] * 1000)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory, order = self.memory, int(timer.split()[1])
        if order in memory.working:
            memory.working = tuple(other for other in memory.working if other != order)
            refusal = REFUSALS.get((ctx.me, order), "")
            ctx.send(memory.caller, TaskDone(self.disk.round, order, ctx.me, refusal))


class Broker(RoundNode):
    class Memory(msgspec.Struct):
        backlog: tuple[str, ...] = ()  # jobs such as "mail 2", which also name their timers

    memory: Memory

    def on_round_message(self, src: str, body: Task | TaskDone, ctx: Context) -> None:
        memory, job = self.memory, f"{body.service} {body.order}"
        if isinstance(body, Task):
            memory.backlog += (job,)
            self.on_timer(job, ctx)
        elif job in memory.backlog:
            memory.backlog = tuple(other for other in memory.backlog if other != job)
            ctx.send(CUSTOMERS, body)
            if not memory.backlog:
                ctx.note("queues_drained")

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer in self.memory.backlog:
            service, order = timer.split()
            ctx.send(service, Task(self.disk.round, int(order), service))
            ctx.set_timer(timer, TIMEOUT_US)


class CheckoutExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"errors": 0, "revoked": 0, "slowest": 1000}

    class Disk(Experiment.Disk):
        queued: tuple[str, ...] = ()

    class Memory(Experiment.Memory):
        checkouts: tuple[Checkout, ...] = ()
        mails: int = 0

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.on_round(ctx)

    def toggle_queue(self, service: str, ctx: Context) -> None:
        self.disk.queued = tuple(sorted({*self.disk.queued} ^ {service}))

    def on_round(self, ctx: Context) -> None:
        for order in range(ORDERS):
            ctx.cancel_timer(f"timeout {order}")
        self.take_step(ctx)

    def take_step(self, ctx: Context) -> None:
        memory, order = self.memory, len(self.memory.checkouts)
        if order < ORDERS:
            memory.checkouts += (Checkout(ctx.monotonic_us),)
            self.open_request(order, "buy", "mug", ctx)
            self.call_next(order, ctx)
        elif not memory.pending:
            self.end_round(ctx, counts=not memory.mails)
            return
        ctx.set_timer("step", GAP_US)

    def update_order(self, order: int, **changes: Any) -> None:
        orders = self.memory.checkouts
        self.memory.checkouts = replace_at(orders, order, orders[order]._replace(**changes))

    def call_next(self, order: int, ctx: Context) -> None:
        calls = ["", *(service for service in WORK_MS if service not in self.disk.queued), ""]
        if service := calls[calls.index(self.memory.checkouts[order].calling) + 1]:
            self.update_order(order, calling=service)
            ctx.send(service, Task(self.disk.round, order, service))
            ctx.set_timer(f"timeout {order}", TIMEOUT_US)
            return
        for service in self.disk.queued:
            ctx.send(BROKER, Task(self.disk.round, order, service))
        self.answer_customer(order, "confirmed", ctx)

    def answer_customer(self, order: int, outcome: str, ctx: Context) -> None:
        waited_ms = (ctx.monotonic_us - self.memory.checkouts[order].began_us) // 1000
        self.update_order(order, calling="", outcome=outcome, waited_ms=waited_ms)
        ctx.cancel_timer(f"timeout {order}")
        self.close_request(order, "info" if outcome == "failed" else "ok", ctx)
        if len(self.memory.checkouts) == ORDERS:
            ctx.set_timer("step", GAP_US)  # so that the last jobs reach their queues

    def on_round_message(self, src: str, body: TaskDone, ctx: Context) -> None:
        self.memory.mails += body.service == MAIL
        if src == BROKER and body.refusal:
            self.update_order(body.order, outcome="revoked", refusal=body.refusal)
        elif src == self.memory.checkouts[body.order].calling:
            if body.refusal:
                self.update_order(body.order, refusal=body.refusal)
                self.answer_customer(body.order, "refused", ctx)
            else:
                self.call_next(body.order, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer.startswith("timeout"):
            self.answer_customer(int(timer.split()[1]), "failed", ctx)
        else:
            super().on_timer(timer, ctx)

    def count_scores(self) -> dict[str, int]:
        orders = self.memory.checkouts
        return {
            "errors": sum(order.outcome == "failed" for order in orders),
            "revoked": sum(order.outcome == "revoked" for order in orders),
            "slowest": max((order.waited_ms for order in orders), default=0),
        }

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"queued": self.disk.queued}


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {id: Worker(parameters) for id in WORK_MS}
    nodes |= {BROKER: Broker(parameters), CUSTOMERS: CheckoutExperiment(parameters)}
    return Setup(nodes=nodes, link=LINK)
