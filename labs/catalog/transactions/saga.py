"""The coordinator of a saga: reserve stock, charge the card, book the parcel, send the e-mail.

The state of an order is on disk before each request. If a service refuses, the steps before it are
compensated in reverse order. If a service does not answer, its own step is compensated too, because
it may have happened. Compensations are repeated until they succeed. So is the e-mail, which cannot
be taken back: the decision to send it is the commit of the order.

Source: Garcia-Molina and Salem, "Sagas", SIGMOD 1987.
"""

from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.server import AFTER, BEFORE, HALFWAY, DataRow, Server
from labs.catalog.transactions.service import ORDERS_MAX, SERVICES, WORK
from labs.engine.node import Context

TRIES_MAX = 2
COMPLETED, CANCELLED = "completed", "cancelled"


class Order(msgspec.Struct, frozen=True, array_like=True):
    round: int
    basket: m.Basket
    step: int = 0  # the place in SERVICES of the one that it waits for
    backwards: bool = False
    tries: int = 1

    @property
    def service(self) -> str:
        """Empty if the order has ended."""
        return SERVICES[self.step] if 0 <= self.step < len(SERVICES) else ""

    @property
    def state(self) -> str:
        if not self.service:
            return CANCELLED if self.backwards else COMPLETED
        work = WORK[self.service]
        return work.compensation if self.backwards else work.step


class SagaCoordinator(Server):
    ROLE = "coordinator"

    class Disk(msgspec.Struct):
        orders: tuple[Order, ...] = ()  # the newest ones, oldest first

    disk: Disk

    def order(self, round: int) -> Order | None:
        return next((one for one in self.disk.orders if one.round == round), None)

    def on_start(self, ctx: Context) -> None:
        for order in self.disk.orders:
            if order.service:
                ctx.note("recovered", found=f"order {order.round} is at the step {order.state}")
                self.proceed(order, ctx)

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        order = self.order(body.round)
        if order is None:
            if isinstance(body, m.Start):
                self.begin(body, ctx)
            return
        match body:
            case m.Start() if not order.service:
                ctx.send(src, m.Done(order.round, order.state))
            case m.Performed() if src == order.service and not order.backwards:
                self.on_performed(order, body, ctx)
            case m.Compensated() if src == order.service and order.backwards:
                self.go_back(order, order.step - 1, "done", ctx)

    def begin(self, start: m.Start, ctx: Context) -> None:
        """A new order may not push an open one out of the list. The shop will ask again."""
        orders = self.disk.orders
        full = len(orders) == ORDERS_MAX and orders[0].service
        if full or (orders and start.round < orders[-1].round):
            return
        if not any(order.service for order in orders):
            self.memory.journal = ()
        self.proceed(Order(start.round, start.basket), ctx)

    def on_performed(self, order: Order, body: m.Performed, ctx: Context) -> None:
        if not body.accepted:
            self.go_back(order, order.step - 1, "refused", ctx)
            return
        self.record(f"order {order.round}", order.state, "done")
        point = {"payment": HALFWAY, "shipping": BEFORE, "mail": AFTER}.get(order.service)
        if not (point and self.hangs_at(point, ctx)):
            self.proceed(replace(order, step=order.step + 1, tries=1), ctx)

    def go_back(self, order: Order, step: int, result: str, ctx: Context) -> None:
        self.record(f"order {order.round}", order.state, result)
        self.proceed(replace(order, step=step, backwards=True), ctx)

    def proceed(self, order: Order, ctx: Context) -> None:
        orders = {one.round: one for one in (*self.disk.orders, order)}
        self.disk.orders = tuple(orders.values())[-ORDERS_MAX:]
        if self.follows("store_saga"):
            ctx.sync()
        round = order.round
        if order.service:
            request = m.Compensate(round) if order.backwards else m.Perform(round, order.basket)
            ctx.send(order.service, request)
            ctx.set_timer(f"order {round}", self.config.retry_us)
        else:
            ctx.cancel_timer(f"order {round}")
            ctx.note("order_cancelled" if order.backwards else "order_completed", round=round)
            ctx.send("shop", m.Done(round, order.state))

    def on_due(self, timer: str, ctx: Context) -> None:
        order = self.order(int(timer.removeprefix("order ")))
        if order is None or not order.service:
            return
        if order.backwards or not WORK[order.service].compensation:
            self.proceed(order, ctx)
        elif order.tries < TRIES_MAX:
            self.proceed(replace(order, tries=order.tries + 1), ctx)
        else:
            ctx.note("timed_out", round=order.round, service=order.service)
            step = order.step if self.follows("compensate_unanswered") else order.step - 1
            self.go_back(order, step, "no answer", ctx)

    def snapshot(self) -> dict[str, Any]:
        orders = self.disk.orders
        rows = tuple(
            DataRow(f"order {one.round}", one.state, "pending" if one.service else "final")
            for one in orders
            if one.service or one in orders[-2:]
        )
        says = f"#{orders[-1].round} {orders[-1].state}" if orders else "idle"
        return self.shown(says, rows=rows, journal=self.memory.journal)
