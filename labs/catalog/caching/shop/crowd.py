"""A crowd reads one hot key. Just after it expires, Ana's payment needs the same database."""

from typing import Any, NamedTuple

from labs.catalog.caching.config import WHILE_REVALIDATE
from labs.catalog.caching.messages import MISS, GetReply, ReadReply
from labs.catalog.caching.shop.nodes import ShopClient, add_try
from labs.engine.node import Context

HOT_KEY, ORDER_KEY = "k0", "k1"
CROWDS = (5, 10, 20, 30, 40, 50)  # each shopper reads once a second
PAYS_AFTER_US = 400_000  # from the first query
NOTICED_US = 5_000  # a longer read was no plain hit
STRIDE = 13  # shares no factor with a crowd, so the shoppers take turns in a scattered order


class Waiter(NamedTuple):
    operation: int
    seat: int  # in the crowd
    since_us: int
    kind: str  # cache, or at the database: query, refresh or payment


class Stampede(NamedTuple):
    crowd: int
    defence: str
    queries: int = 0
    delayed: int = 0  # shoppers
    payment_ms: int = 0
    has_failed: bool = False


class CrowdClient(ShopClient):
    class Memory(ShopClient.Memory):
        waiters: tuple[Waiter, ...] = ()
        stampede: Stampede | None = None  # under way
        stampedes: tuple[Stampede, ...] = ()
        delayed_seats: tuple[int, ...] = ()  # in the latest stampede
        served_us: int = 0  # when the database last answered a query

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        ctx.set_timer("step", 1_000)

    def take_step(self, ctx: Context) -> None:
        memory = self.memory
        memory.arrived += 1
        read = self.send_request("read", HOT_KEY, ctx)
        seat = memory.arrived * STRIDE % memory.rate_per_s
        memory.waiters += (Waiter(read, seat, ctx.monotonic_us, "cache"),)
        ctx.set_timer("step", 1_000_000 // memory.rate_per_s)

    def watch_expiry(self, has_old_page: bool, ctx: Context) -> None:
        defence = "single flight" if self.cache.single_flight else ""
        if self.cache.refresh == WHILE_REVALIDATE and has_old_page:
            defence = "serve stale"
        self.memory.stampede = Stampede(self.memory.rate_per_s, defence)
        self.memory.delayed_seats = ()

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "pay":
            payment = self.send_request("write", ORDER_KEY, ctx)
            self.memory.waiters += (Waiter(payment, -1, ctx.monotonic_us, "payment"),)
        else:
            super().on_timer(timer, ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, ReadReply):
            self.memory.served_us = ctx.monotonic_us
        super().on_message(src, body, ctx)

    def on_get_reply(self, body: GetReply, ctx: Context) -> None:
        memory = self.memory
        waiter = self.remove_waiter(body.trace) if body.token else None
        super().on_get_reply(body, ctx)
        if waiter:
            memory.waiters += (waiter._replace(kind="query" if body.status == MISS else "refresh"),)
            if stampede := memory.stampede:
                memory.stampede = stampede._replace(queries=stampede.queries + 1)
                if not stampede.queries:
                    ctx.set_timer("pay", PAYS_AFTER_US)

    def remove_waiter(self, operation: int) -> Waiter | None:
        waiters = self.memory.waiters
        self.memory.waiters = tuple(waiter for waiter in waiters if waiter.operation != operation)
        return next((waiter for waiter in waiters if waiter.operation == operation), None)

    def finish(self, id: int, outcome: str, value: Any, ctx: Context) -> None:
        super().finish(id, outcome, value, ctx)
        waiter, stampede = self.remove_waiter(id), self.memory.stampede
        if not waiter or not stampede:
            return
        waited_us = ctx.monotonic_us - waiter.since_us
        if waiter.kind == "payment":
            ended = stampede._replace(payment_ms=waited_us // 1000, has_failed=outcome != "ok")
            self.end_stampede(ended, ctx)
        elif waiter.kind != "refresh" and waited_us > NOTICED_US:
            self.memory.stampede = stampede._replace(delayed=stampede.delayed + 1)
            self.memory.delayed_seats += (waiter.seat,)

    def end_stampede(self, stampede: Stampede, ctx: Context) -> None:
        self.memory.stampede = None
        self.memory.stampedes = add_try(self.memory.stampedes, stampede)
        if stampede.has_failed:
            return
        ctx.note("paid", seconds=f"{stampede.payment_ms / 1000:.1f}")
        if stampede.crowd >= CROWDS[-1] and stampede.queries == 1:
            ctx.note("query_shared" if stampede.delayed else "nobody_waited")

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "crowd": memory.rate_per_s,
            "waiters": memory.waiters,
            "stampede": memory.stampede,
            "stampedes": memory.stampedes,
            "delayed_seats": memory.delayed_seats,
            "served_us": memory.served_us,
        }
