"""The customers order at a steady pace, whatever becomes of earlier orders. In each round every
regular customer orders once, in a random order.
"""

from typing import Any

import msgspec

from labs.catalog.pipeline.config import SHOP, Configured, Settings
from labs.catalog.pipeline.messages import ACCOUNT, ORDER, REGULARS, Answer, Request, name_of
from labs.engine.node import Context

FIRST_ORDER_US = 300_000
TIMEOUT_US = 10_000_000


class People(Configured):
    kind = "client"

    class Memory(msgspec.Struct):
        round: list[int] = []  # who has not ordered in this round
        customers: int = REGULARS
        waiting: dict[int, int] = {}  # request -> when its customer gives up
        turned_away: int = 0

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("order", FIRST_ORDER_US)

    def on_settings(self, before: Settings, ctx: Context) -> None:
        if before.orders_per_minute != self.settings.orders_per_minute:
            self.on_start(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Answer) and body.trace in self.memory.waiting:
            self.finish(body.trace, "ok" if body.accepted else "fail", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        if timer == "patience":
            if memory.waiting:
                self.finish(next(iter(memory.waiting)), "info", ctx)
        else:
            self.place_order(ctx)

    def place_order(self, ctx: Context) -> None:
        memory = self.memory
        if self.settings.orders_per_minute:
            memory.round = memory.round or list(range(REGULARS))
            customer = memory.round.pop(ctx.random(0, len(memory.round) - 1))
            self.ask(customer, ORDER, ctx.random(10, 99), ctx)
            ctx.set_timer("order", 60_000_000 // self.settings.orders_per_minute)

    def sign_up(self, ctx: Context) -> None:
        """A new customer creates an account and orders at once."""
        self.ask(self.memory.customers, ACCOUNT, 0, ctx)
        self.ask(self.memory.customers, ORDER, 40, ctx)
        self.memory.customers += 1

    def ask(self, customer: int, kind: str, euros: int, ctx: Context, format: int = 1) -> int:
        trace = ctx.invoke("order" if kind == ORDER else "account", name_of(customer), None)
        self.memory.waiting[trace] = ctx.now_us + TIMEOUT_US
        ctx.send(SHOP, Request(trace, customer, kind, euros, format))
        self.watch_oldest(ctx)
        return trace

    def finish(self, trace: int, outcome: str, ctx: Context) -> None:
        del self.memory.waiting[trace]
        self.memory.turned_away += outcome != "ok"
        ctx.complete(trace, outcome)
        self.watch_oldest(ctx)

    def watch_oldest(self, ctx: Context) -> None:
        if self.memory.waiting:
            ctx.set_timer("patience", min(self.memory.waiting.values()) - ctx.now_us)
        else:
            ctx.cancel_timer("patience")

    def snapshot(self) -> dict[str, Any]:
        return {"waiting": len(self.memory.waiting), "turned_away": self.memory.turned_away}
