"""A cache-aside read and a write, whose four steps happen in the order that the reader chooses.

Ana reads the database (r) and stores its value in the cache (s). The shop writes the database (w)
and deletes the cache entry (d). Ben then makes an ordinary read.
"""

from itertools import permutations
from typing import Any, NamedTuple

from labs.catalog.caching.config import Settings
from labs.catalog.caching.messages import Invalidate, Invalidated, ReadReply, Set
from labs.catalog.caching.shop.nodes import OLD_PRICE, ShopClient, add_try, read_price
from labs.engine.node import Context

STEPS = {"r": "read", "s": "store", "w": "write", "d": "delete"}
ORDERS = {
    "".join(order): ", ".join(STEPS[step] for step in order)
    for order in permutations(STEPS)
    if order.index("r") < order.index("s")
}
SLOW_READER = "rwds"
STEP_US = 700_000
FIRST_STEP_US = 200_000  # the first order has played by the time that the reader looks


class Race(NamedTuple):
    order: str
    leases: bool
    price: int


class RaceClient(ShopClient):
    class Memory(ShopClient.Memory):
        order: str = "rswd"
        steps_us: tuple[int, ...] = ()  # when each step so far was taken
        ana: int = 0  # her operation
        ben: int = 0
        fetched: ReadReply | None = None  # by Ana
        price: int = 0  # that Ben saw
        races: tuple[Race, ...] = ()

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.order_steps(self.memory.order, ctx)

    def on_settings(self, cache: Settings, ctx: Context) -> None:
        super().on_settings(cache, ctx)
        self.order_steps(self.memory.order, ctx)

    def order_steps(self, order: str, ctx: Context) -> None:
        memory = self.memory
        memory.rounds += 1
        memory.order, memory.steps_us, memory.fetched = order, (), None
        memory.ana = memory.ben = memory.price = 0
        ctx.set_timer("step", FIRST_STEP_US)

    def take_step(self, ctx: Context) -> None:
        memory = self.memory
        if len(memory.steps_us) == len(STEPS):
            memory.ben = self.send_request("read", self.key, ctx)
            return
        match memory.order[len(memory.steps_us)]:
            case "r":
                memory.ana = self.send_request("read", self.key, ctx)
            case "s" if reply := memory.fetched:
                self.to_cache(Set(reply.trace, reply.key, reply.version, reply.token), ctx)
            case "w":
                self.send_request("write", self.key, ctx)
            case "d":
                self.to_cache(Invalidate(0, self.key, 0), ctx)
        memory.steps_us += (ctx.monotonic_us,)
        ctx.set_timer("step", STEP_US if memory.rounds > 1 else FIRST_STEP_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, ReadReply) and body.trace == self.memory.ana:
            self.memory.fetched = body
            self.finish(body.trace, "ok", body.version, ctx)
        elif not isinstance(body, Invalidated) or body.trace:
            super().on_message(src, body, ctx)

    def finish(self, id: int, outcome: str, value: Any, ctx: Context) -> None:
        super().finish(id, outcome, value, ctx)
        if id == self.memory.ben and outcome == "ok":
            self.end_race(Race(self.memory.order, self.cache.leases, read_price(value)), ctx)

    def end_race(self, race: Race, ctx: Context) -> None:
        self.memory.price = race.price
        self.memory.races = add_try(self.memory.races, race)
        ctx.note("race_ended", price=race.price)
        if race.price == OLD_PRICE:
            ctx.note("stale_despite_lease" if race.leases else "stayed_stale")
        if race.order == SLOW_READER:
            ctx.note("late_store_won" if race.price == OLD_PRICE else "late_store_rejected")

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "key": self.key,
            "leases": self.cache.leases,
            "order": memory.order,
            "steps_us": memory.steps_us,
            "fetched": read_price(memory.fetched.version) if memory.fetched else 0,
            "price": memory.price,
            "races": memory.races,
        }
