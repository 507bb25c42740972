"""A saga in which the student makes a service fail, and then chooses the compensations.

The coordinator runs forwards as usual, but halts at a failure. A service that hangs keeps its
requests, and works through them once the student has closed the order, which is how a step takes
effect after its timeout. The order is judged when every request has been answered.

A step needs its compensation if it has happened or may have. The exception is a failure of the
e-mail: the order has committed by then, so the saga must go forwards and compensate nothing.
"""

from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.saga import TRIES_MAX, Order, SagaCoordinator
from labs.catalog.transactions.server import Server
from labs.catalog.transactions.service import SERVICES, WORK, Entry, Service, Work
from labs.catalog.transactions.shop import Shop
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation

PRICE = 40
REVERSIBLE = tuple(id for id in SERVICES if WORK[id].compensation)
REFUSES, HANGS, NO_FAILURE = "refuses", "hangs", "none"
FAILURES = (*(f"{id} {REFUSES}" for id in REVERSIBLE), *(f"{id} {HANGS}" for id in SERVICES))
BACKLOG_LATENCIES = 3  # from one held request to the next, so that each can be seen
VERDICTS_KEPT = 4
NOT_BY_HAND = "Nothing done: this needs a saga and the setting “Compensate by hand”"


class Verdict(NamedTuple):
    round: int
    service: str
    timed_out: bool
    chosen: tuple[str, ...]  # the services that were asked to compensate, in that order
    left: tuple[str, ...]  # those whose step is still in effect in a cancelled order
    needless: tuple[str, ...]


class Recovery(msgspec.Struct, frozen=True):
    """What has happened to an order since it halted."""

    service: str
    timed_out: bool
    performed: tuple[str, ...]
    is_answered: bool
    chosen: tuple[str, ...] = ()
    compensated: tuple[str, ...] = ()
    stage: str = "choosing"  # then "closing" and "closed"

    @property
    def needed(self) -> tuple[str, ...]:
        if self.service not in REVERSIBLE:
            return ()
        return SERVICES[: SERVICES.index(self.service) + self.timed_out]

    @property
    def cancels(self) -> bool:
        return self.service in REVERSIBLE or bool(self.chosen)

    @property
    def unconfirmed(self) -> tuple[str, ...]:
        return tuple(id for id in self.chosen if id not in self.compensated)

    def judge(self, round: int) -> Verdict:
        chosen = self.chosen
        left = tuple(id for id in self.performed if self.cancels and id not in chosen)
        needless = tuple(id for id in chosen if id not in self.needed)
        return Verdict(round, self.service, self.timed_out, chosen, left, needless)


class ManualSaga(SagaCoordinator):
    class Disk(SagaCoordinator.Disk):
        recovery: Recovery | None = None  # of the only order
        verdicts: tuple[Verdict, ...] = ()

    disk: Disk

    def begin(self, start: m.Start, ctx: Context) -> None:
        """Each order is a try of its own, so an unfinished one is dropped."""
        if all(order.round < start.round for order in self.disk.orders):
            self.disk.orders, self.disk.recovery = (), None
            super().begin(start, ctx)

    def go_back(self, order: Order, step: int, result: str, ctx: Context) -> None:
        self.record(f"order {order.round}", order.state, result)
        is_refused = result == "refused"
        ctx.note("halted", round=order.round, service=order.service)
        if is_refused and order.service == "shipping":
            ctx.note("parcel_refused", round=order.round)
        self.update(
            Recovery(order.service, not is_refused, SERVICES[: order.step], is_refused), ctx
        )

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        recovery = self.disk.recovery
        if recovery is None or isinstance(body, m.Start):
            super().on_received(src, body, ctx)
        elif not self.order(body.round):
            return
        elif isinstance(body, m.Compensated) and src in recovery.unconfirmed:
            self.record(f"order {body.round}", WORK[src].compensation, "done")
            self.update(replace(recovery, compensated=(*recovery.compensated, src)), ctx)
        elif isinstance(body, m.Performed) and src == recovery.service and not recovery.is_answered:
            performed = (*recovery.performed, src) if body.accepted else recovery.performed
            self.update(replace(recovery, performed=performed, is_answered=True), ctx)

    def on_due(self, timer: str, ctx: Context) -> None:
        order, recovery = self.order(int(timer.removeprefix("order "))), self.disk.recovery
        if order is None or not order.service:
            return
        if recovery:
            self.repeat_requests(order, recovery, ctx)
        elif order.tries < TRIES_MAX:
            self.proceed(replace(order, tries=order.tries + 1), ctx)
        else:
            self.go_back(order, order.step, "no answer", ctx)

    def repeat_requests(self, order: Order, recovery: Recovery, ctx: Context) -> None:
        if recovery.stage == "closing":
            if not recovery.is_answered:
                ctx.send(recovery.service, m.Perform(order.round, order.basket))
            for id in recovery.unconfirmed:
                ctx.send(id, m.Compensate(order.round))
        self.update(recovery, ctx)

    def compensate(self, recovery: Recovery, service: str, ctx: Context) -> None:
        ctx.send(service, m.Compensate(self.disk.orders[-1].round))
        self.update(replace(recovery, chosen=(*recovery.chosen, service)), ctx)

    def update(self, recovery: Recovery, ctx: Context) -> None:
        """Stores the recovery, and ends an order that is closing once all answers have come."""
        order, self.disk.recovery = self.disk.orders[-1], recovery
        if recovery.stage == "closing" and recovery.is_answered and not recovery.unconfirmed:
            self.end(order, recovery, ctx)
        elif recovery.stage == "closing":
            ctx.set_timer(f"order {order.round}", 2 * self.config.retry_us)
        ctx.sync()

    def end(self, order: Order, recovery: Recovery, ctx: Context) -> None:
        verdict = recovery.judge(order.round)
        self.disk.recovery = replace(recovery, stage="closed")
        self.disk.verdicts = (*self.disk.verdicts, verdict)[-VERDICTS_KEPT:]
        step = -1 if recovery.cancels else len(SERVICES)
        self.proceed(replace(order, step=step, backwards=recovery.cancels), ctx)
        if verdict.left or verdict.needless:
            ctx.note("mishandled", round=order.round)
        elif verdict.timed_out:
            ctx.note(f"{verdict.service}_timeout_handled", round=order.round)
        else:
            ctx.note("refusal_handled", round=order.round)

    def snapshot(self) -> dict[str, Any]:
        orders, recovery = self.disk.orders, self.disk.recovery
        return super().snapshot() | {
            "round": orders[-1].round if orders else 0,
            "waits_for": orders[-1].service if orders else "",
            "stage": recovery.stage if recovery else "",
            "timed_out": bool(recovery and recovery.timed_out),
            "chosen": recovery.chosen if recovery else (),
            "verdicts": self.disk.verdicts,
        }


class FailingService(Service):
    class Memory(Service.Memory):
        round: int = 0  # earlier orders have been dropped
        fault: str = ""
        is_hung: bool = False
        backlog: tuple[m.Perform | m.Compensate, ...] = ()
        changed_us: int = 0

    memory: Memory

    @property
    def work(self) -> Work:
        work = super().work
        if self.memory.fault != REFUSES:
            return work
        return work._replace(accepts=lambda basket: False, refusal="you made it refuse")

    def prepare(self, round: int, fault: str, ctx: Context) -> None:
        memory = self.memory
        memory.round, memory.fault, memory.is_hung = round, fault, fault == HANGS
        memory.backlog = ()

    def wake(self, ctx: Context) -> None:
        self.memory.is_hung = False
        ctx.set_timer("backlog", self.config.latency_us)

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if body.round < memory.round:
            return
        if body.round > memory.round:
            self.prepare(body.round, "", ctx)
        if not (memory.is_hung or memory.backlog):
            super().on_received(src, body, ctx)
        elif body not in memory.backlog:
            memory.backlog = (*memory.backlog, body)

    def on_due(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        if memory.backlog and not memory.is_hung:
            body, memory.backlog = memory.backlog[0], memory.backlog[1:]
            super().on_received("coordinator", body, ctx)
            ctx.set_timer(timer, BACKLOG_LATENCIES * self.config.latency_us)

    def store(self, entry: Entry, ctx: Context) -> None:
        self.memory.changed_us = ctx.now_us
        super().store(entry, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        entry = self.entry(max((memory.round, *(one.round for one in self.disk.ledger))))
        return super().snapshot() | {
            "fault": memory.fault,
            "is_hung": memory.is_hung,
            "backlog": tuple(type(body).__name__ for body in memory.backlog),
            "done": entry.done,
            "undone": entry.undone,
            "closed": entry.closed,
            "changed_us": memory.changed_us,
        }


class JacketShop(Shop):
    """Ana orders once, and again only when the student says so."""

    def on_timer(self, timer: str, ctx: Context) -> None:
        if self.memory.waits_for or not self.memory.start.round:
            super().on_timer(timer, ctx)
        else:
            ctx.set_timer(timer, self.config.pause_us)  # so that an idle run still has events

    def basket(self, story: str, ctx: Context) -> m.Basket:
        return replace(super().basket(story, ctx), euros=PRICE)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"round": self.memory.start.round}


SAGA_SERVERS: dict[str, type[Server]] = {
    "coordinator": ManualSaga,
    **dict.fromkeys(SERVICES, FailingService),
}


def is_manual(simulation: Simulation) -> bool:
    return isinstance(simulation.processes["shop"].node, JacketShop)


def find_open_recovery(simulation: Simulation) -> Recovery | None:
    process = simulation.processes["coordinator"]
    recovery: Recovery | None = process.node.disk.recovery if process.status == UP else None
    if recovery is None or recovery.stage != "choosing":
        return None
    assert isinstance(process.node, ManualSaga)
    is_current = process.node.order(simulation.processes["shop"].node.memory.start.round)
    return recovery if is_current else None


def place_order(simulation: Simulation, args: dict[str, Any]) -> str:
    if not is_manual(simulation):
        return NOT_BY_HAND
    services, shop = [simulation.processes[id] for id in SERVICES], simulation.processes["shop"]
    if any(process.status != UP for process in (*services, shop)):
        return "Nothing done: the shop and all four services must be running"
    assert isinstance(shop.node, JacketShop)
    start = shop.node.memory.start
    failing, _, how = args["failure"].partition(" ")
    for service in services:
        assert isinstance(service.node, FailingService)
        fault = how if service.id == failing else ""
        simulation.call(service, service.node.prepare, start.round + 1, fault, service.context)
    simulation.call(shop, shop.node.begin, start.story, start.level, shop.context)
    return f"Ana orders the jacket, and {args['failure'] if how else 'every service works'}"


def compensate(simulation: Simulation, args: dict[str, Any]) -> str:
    if not is_manual(simulation):
        return NOT_BY_HAND
    recovery, process = find_open_recovery(simulation), simulation.processes["coordinator"]
    if recovery is None or args["service"] in recovery.chosen:
        return "Nothing done: this needs a halted order that has not had this compensation"
    assert isinstance(process.node, ManualSaga)
    simulation.call(process, process.node.compensate, recovery, args["service"], process.context)
    return f"The coordinator sends a compensation: {WORK[args['service']].compensation}"


def close_order(simulation: Simulation, args: dict[str, Any]) -> str:
    if not is_manual(simulation):
        return NOT_BY_HAND
    recovery, process = find_open_recovery(simulation), simulation.processes["coordinator"]
    if recovery is None:
        return "Nothing done: no order has halted"
    service = simulation.processes[recovery.service]
    assert isinstance(process.node, ManualSaga) and isinstance(service.node, FailingService)
    if service.status == UP:
        simulation.call(service, service.node.wake, service.context)
    closing = replace(recovery, stage="closing")
    simulation.call(process, process.node.update, closing, process.context)
    return "The order is closed, and is judged when all services have answered"


SAGA_ACTIONS = (
    Action(
        name="place_order",
        title="Order the jacket",
        apply=place_order,
        fault=False,
        args=(choice_arg("failure", "Failure", (*FAILURES, NO_FAILURE), "shipping refuses"),),
        help="Begin a new order with fresh data, in which one service refuses or hangs.",
    ),
    Action(
        name="compensate",
        title="Compensate a step",
        apply=compensate,
        fault=False,
        args=(choice_arg("service", "Service", REVERSIBLE),),
        help="Ask a service to reverse its step of the order that has halted.",
    ),
    Action(
        name="close_order",
        title="Close the order",
        apply=close_order,
        fault=False,
        help="Send no more compensations. A service that hangs then catches up with its requests.",
    ),
)
