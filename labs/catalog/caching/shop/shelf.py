"""The reader is the eviction policy, and LRU and the optimum get the same requests.

The optimum evicts the key whose next request is furthest away (Belady's algorithm).
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

from labs.catalog.caching.messages import MISS, GetReply, Invalidate, Invalidated, ReadReply, Set
from labs.catalog.caching.policies.lru import Lru
from labs.catalog.caching.shop.nodes import ShopClient
from labs.engine.node import Context

PRODUCTS = ("shirt", "mug", "shoe", "lamp", "book")
SLOTS = 3
# LRU misses nine times. The optimum misses six times, and has to give up the popular shirt.
QUEUE = tuple(PRODUCTS[index] for index in (0, 1, 2, 0, 3, 1, 0, 4, 3, 1, 2, 3))
STREAK = 6
PAUSE_US = 800_000  # between two customers of the queue


class Visit(NamedTuple):
    """One answered request, and for whom it was a hit."""

    you: bool
    lru: bool
    optimum: bool
    waited_ms: int


def fill_optimum(requests: Sequence[str], count: int) -> tuple[str, ...]:
    """Return the optimum's cache after the first `count` requests."""
    held: list[str] = []
    for index, key in enumerate(requests[:count]):
        if key in held:
            continue
        if len(held) == SLOTS:
            held.remove(max(held, key=[*requests[index:], *held].index))
        held.append(key)
    return tuple(held)


def replay_optimum(requests: Sequence[str]) -> list[bool]:
    """Return whether each request is a hit. Later requests never change an earlier answer."""
    return [key in fill_optimum(requests, index) for index, key in enumerate(requests)]


class ShelfClient(ShopClient):
    class Memory(ShopClient.Memory):
        has_queue: bool = False
        wanted: tuple[str, ...] = ()  # the round's requests, answered or not
        visits: tuple[Visit, ...] = ()
        before: tuple[bool, ...] = ()  # the hits of the last whole try at the queue
        cached: tuple[str, ...] = ()  # by slot
        lru: tuple[str, ...] = ()  # LRU's content, least recently used first
        read: int = 0  # the current customer's operation
        moved_us: int = 0  # when the current product was requested, fetched or stored
        fetched: ReadReply | None = None  # waits for a slot
        evicted: str = ""  # for the current product

    memory: Memory

    def set_queue(self, state: str, ctx: Context) -> None:
        self.memory.has_queue = state == "on"
        self.start_round(ctx)

    def start_round(self, ctx: Context) -> None:
        memory = self.memory
        if memory.wanted == QUEUE and len(memory.visits) == len(QUEUE):
            memory.before = tuple(visit.you for visit in memory.visits)
        for product in memory.cached:
            self.to_cache(Invalidate(0, product, 0), ctx)
        memory.wanted = QUEUE if memory.has_queue else ()
        memory.visits, memory.cached, memory.lru, memory.read, memory.fetched = (), (), (), 0, None
        ctx.set_timer("step", 1_000)

    def request_product(self, product: str, ctx: Context) -> None:
        memory = self.memory
        if memory.has_queue:
            return
        if len(memory.visits) == len(QUEUE):
            self.start_round(ctx)
        memory.wanted = (*memory.wanted, product)[: len(QUEUE)]
        ctx.set_timer("step", 1_000)

    def evict_product(self, product: str, ctx: Context) -> None:
        memory = self.memory
        if (reply := memory.fetched) and product in memory.cached:
            self.to_cache(Invalidate(0, product, 0), ctx)
            memory.cached = tuple(reply.key if key == product else key for key in memory.cached)
            memory.evicted = product
            ctx.note("evicted", product=product)
            self.store(reply, ctx)

    def take_step(self, ctx: Context) -> None:
        memory = self.memory
        if not memory.read and not memory.fetched and len(memory.visits) < len(memory.wanted):
            memory.read = self.send_request("read", memory.wanted[len(memory.visits)], ctx)
            memory.moved_us, memory.evicted = ctx.monotonic_us, ""

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, ReadReply):
            self.finish(body.trace, "ok", body.version, ctx)
            if body.trace == self.memory.read:
                self.on_fetched(body, ctx)
        elif not isinstance(body, Invalidated) or body.trace:
            super().on_message(src, body, ctx)

    def on_get_reply(self, body: GetReply, ctx: Context) -> None:
        super().on_get_reply(body, ctx)
        if body.trace == self.memory.read and body.status != MISS:
            self.record_visit(True, ctx)
            self.call_next(ctx)

    def on_fetched(self, reply: ReadReply, ctx: Context) -> None:
        memory = self.memory
        self.record_visit(False, ctx)
        if reply.key not in memory.cached and len(memory.cached) < SLOTS:
            memory.cached += (reply.key,)
        if reply.key in memory.cached:
            self.store(reply, ctx)
        else:
            memory.fetched, memory.moved_us = reply, ctx.monotonic_us
            ctx.note("cache_full", product=reply.key)

    def store(self, reply: ReadReply, ctx: Context) -> None:
        self.to_cache(Set(reply.trace, reply.key, reply.version, reply.token), ctx)
        self.memory.fetched, self.memory.moved_us = None, ctx.monotonic_us
        self.call_next(ctx)

    def record_visit(self, is_hit: bool, ctx: Context) -> None:
        memory, lru = self.memory, Lru(capacity=SLOTS)
        requests = memory.wanted[: len(memory.visits) + 1]
        lru_hits = [lru.request(key, 1) for key in requests]
        waited_ms = (ctx.monotonic_us - memory.moved_us) // 1000
        memory.visits += (Visit(is_hit, lru_hits[-1], replay_optimum(requests)[-1], waited_ms),)
        memory.read, memory.lru = 0, tuple(lru.order())

    def call_next(self, ctx: Context) -> None:
        memory, visits = self.memory, self.memory.visits
        ctx.set_timer("step", PAUSE_US if memory.has_queue else 1_000)
        if [visit.lru for visit in visits[-STREAK:]] == [False] * STREAK:
            ctx.note("lru_thrashed")
        if len(visits) == len(QUEUE):
            misses = sum(not visit.you for visit in visits)
            ctx.note("round_ended", misses=misses)
            if memory.has_queue and misses == sum(not visit.optimum for visit in visits):
                ctx.note("optimum_matched")

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        shown = ("has_queue", "wanted", "visits", "before", "cached", "lru", "moved_us", "evicted")
        return super().snapshot() | {
            **{name: getattr(memory, name) for name in shown},
            "incoming": memory.fetched.key if memory.fetched else "",
            # The optimum shows its choice only after the reader has made one.
            "optimum": fill_optimum(memory.wanted, len(memory.visits) - bool(memory.fetched)),
        }
