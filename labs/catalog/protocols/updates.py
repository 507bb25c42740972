"""A page learns of sold seats by polling, long polling, server-sent events or a WebSocket.

The TCP connection is already open. Every request names the last sale that the page knows, as the
header Last-Event-ID does, so no sale is skipped. Now and then the user clicks on a seat, which
takes a request of its own unless there is a WebSocket.
"""

from typing import Any

import msgspec

from labs.catalog.protocols import messages as m
from labs.catalog.protocols.loader import BROWSER, SERVER
from labs.engine.node import Context
from labs.engine.tunable import Tunable

SALE_GAP_US = (1_200_000, 1_950_000)
CLICK_US, RECONNECT_US = 7_000_000, 10_000_000
SALES_KEPT, DELAYS_KEPT = 20, 3


class SeatServer(Tunable):
    class Disk(Tunable.Disk):
        sales: tuple[tuple[int, int], ...] = ()

    class Memory(msgspec.Struct):
        open: m.Ask | None = None  # the request whose response has not ended

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("sale", SALE_GAP_US[0])

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Ask):
            self.memory.open = body
            if body.method != "long-polling" or self.news(body):
                self.respond(body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        number = self.disk.sales[-1][0] + 1 if self.disk.sales else 1
        self.disk.sales = (*self.disk.sales, (number, ctx.now_us))[-SALES_KEPT:]
        ctx.note("sold", sale=number)
        ctx.set_timer("sale", ctx.random(*SALE_GAP_US))
        if self.memory.open:
            self.respond(self.memory.open, ctx)

    def news(self, ask: m.Ask) -> tuple[tuple[int, int], ...]:
        return tuple(sale for sale in self.disk.sales if sale[0] > ask.after)

    def respond(self, ask: m.Ask, ctx: Context) -> None:
        news = self.news(ask)
        ctx.send(BROWSER, m.Sales(ask.session, news))
        stays_open, after = ask.method in ("sse", "websocket"), news[-1][0] if news else ask.after
        self.memory.open = m.Ask(ask.session, ask.method, after) if stays_open else None

    def snapshot(self) -> dict[str, Any]:
        says = "response open" if self.memory.open else "idle"
        return {"role": "server", "says": says}


class SeatMap(Tunable):
    class Memory(msgspec.Struct):
        session: int = 0  # when it began
        known: int = 0
        delays_ms: tuple[int, ...] = ()  # of the latest sales since then

    def on_start(self, ctx: Context) -> None:
        self.subscribe(ctx)
        ctx.set_timer("click", CLICK_US)

    def on_setting(self, name: str, ctx: Context) -> None:
        self.subscribe(ctx)

    def subscribe(self, ctx: Context) -> None:
        self.memory.session, self.memory.delays_ms = ctx.now_us, ()
        self.ask(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if not isinstance(body, m.Sales) or body.session != memory.session:
            return
        for sale, sold_us in (one for one in body.sales if one[0] > memory.known):
            memory.known, delay_ms = sale, (ctx.now_us - sold_us) // 1000
            ctx.note("shown", sale=sale, delay_ms=delay_ms)
            if sold_us >= memory.session:
                memory.delays_ms = (*memory.delays_ms, delay_ms)[-DELAYS_KEPT:]
        if self.setting("method") == "long-polling":
            self.ask(ctx)
        elif self.setting("method") != "polling":
            ctx.set_timer("ask", RECONNECT_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "click":
            ctx.send(SERVER, m.Click(self.setting("method") != "websocket"))
            ctx.set_timer("click", CLICK_US)
        else:
            self.ask(ctx)

    def ask(self, ctx: Context) -> None:
        method = self.setting("method")
        ctx.send(SERVER, m.Ask(self.memory.session, method, self.memory.known))
        is_polling = method == "polling"
        ctx.set_timer("ask", self.setting("interval_ms") * 1000 if is_polling else RECONNECT_US)

    def snapshot(self) -> dict[str, Any]:
        delays_ms = self.memory.delays_ms
        return {
            "role": "client",
            "says": f"knows {self.memory.known} sales",
            "delay_ms": sum(delays_ms) // len(delays_ms) if delays_ms else None,
        }
