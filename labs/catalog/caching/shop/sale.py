"""A price is cut just after it was cached, and the same customers read it under each TTL."""

from typing import Any, NamedTuple

from labs.catalog.caching.config import INVALIDATE, Settings
from labs.catalog.caching.messages import MISS, GetReply
from labs.catalog.caching.shop.nodes import OLD_PRICE, ShopClient, add_try, read_price
from labs.engine.node import Context

CUSTOMERS = 24
GAP_US = 505_000  # a little over half a second, so that no read ties with an expiry
STALE_GOAL, READS_GOAL = 5, 4


class Purchase(NamedTuple):
    price: int
    is_miss: bool
    at_us: int


class Sale(NamedTuple):
    ttl_ms: int
    invalidates: bool
    stale: int
    reads: int


class SaleClient(ShopClient):
    class Memory(ShopClient.Memory):
        purchases: tuple[Purchase, ...] = ()
        sales: tuple[Sale, ...] = ()
        read: int = 0  # the current customer's operation
        missed: int = 0  # the latest operation that missed

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.memory.read = self.send_request("read", self.key, ctx)

    def on_settings(self, cache: Settings, ctx: Context) -> None:
        super().on_settings(cache, ctx)
        self.start_sale(ctx)

    def start_sale(self, ctx: Context) -> None:
        self.memory.rounds += 1
        self.memory.purchases = ()
        ctx.set_timer("cut", GAP_US // 2)
        self.take_step(ctx)

    def take_step(self, ctx: Context) -> None:
        if len(self.memory.purchases) < CUSTOMERS:
            self.memory.read = self.send_request("read", self.key, ctx)
            ctx.set_timer("step", GAP_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "cut":
            self.send_request("write", self.key, ctx)
        else:
            super().on_timer(timer, ctx)

    def on_get_reply(self, body: GetReply, ctx: Context) -> None:
        if body.status == MISS:
            self.memory.missed = body.trace
        super().on_get_reply(body, ctx)

    def finish(self, id: int, outcome: str, value: Any, ctx: Context) -> None:
        super().finish(id, outcome, value, ctx)
        memory = self.memory
        if id != memory.read or outcome != "ok":
            return
        memory.read = 0
        memory.purchases += (Purchase(read_price(value), id == memory.missed, ctx.monotonic_us),)
        if len(memory.purchases) == CUSTOMERS:
            self.end_sale(ctx)

    def end_sale(self, ctx: Context) -> None:
        memory = self.memory
        stale = sum(purchase.price == OLD_PRICE for purchase in memory.purchases[1:])
        reads = sum(purchase.is_miss for purchase in memory.purchases)
        sale = Sale(self.cache.ttl_us // 1000, self.writes == INVALIDATE, stale, reads)
        memory.sales = add_try(memory.sales, sale)
        ctx.note("sale_ended", stale=stale, reads=reads)
        if stale <= STALE_GOAL and reads <= READS_GOAL and not sale.invalidates:
            ctx.note("ttl_balanced")
        if not stale and reads < READS_GOAL:
            ctx.note("fresh_and_cheap")

    def snapshot(self) -> dict[str, Any]:
        shown = {
            "rounds": self.memory.rounds,
            "key": self.key,
            "purchases": self.memory.purchases,
            "sales": self.memory.sales,
        }
        return super().snapshot() | shown
