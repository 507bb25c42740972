"""The clients: application servers that read and write objects, at a rate, whether or not the
answers come.

A key's cache node is found by consistent hashing. A late reply does not show that a node is down,
because the node may be waiting for the database. So the client pings it, and suspects it only if
the ping times out. Its keys then go to the next node on the ring until it answers again. Nobody is
suspected under write-back or with a single node, where no other node can stand in.

Orders of a write without a cache that writes: first the database, then the invalidation (Nishtala
et al. 2013, section 3.2), or, with that rule off, the other way round.
"""

from typing import Any

from labs.catalog.caching.config import BACK, DATABASE, INVALIDATE, WRITE_THROUGH
from labs.catalog.caching.messages import (
    MISS,
    Get,
    GetReply,
    Invalidate,
    Invalidated,
    Ping,
    Read,
    ReadReply,
    Refused,
    Set,
    Write,
    WriteReply,
)
from labs.catalog.caching.objects import ABSENT_KEYS
from labs.engine.node import Context
from labs.engine.placement import preference
from labs.engine.rng import TAIL_PERMILLE
from labs.engine.workload import OpenLoopClient, OpenLoopConfig, Operation, Popularity

SILENT_US = 125_000  # a node that owes a reply and says nothing for so long is pinged
PING_TIMEOUT_US = 125_000  # on top of the slowest round trip
RETRY_US = 1_000_000  # between the pings to a suspected node


class CacheClientConfig(OpenLoopConfig, frozen=True, kw_only=True):
    writes: str
    invalidate_after_write: bool
    absent_percent: int
    round_trip_us_max: int = 0


class CacheClient(OpenLoopClient):
    """Timers besides those of its base: `scan`, and one named after each node that it pings."""

    config: CacheClientConfig

    class Memory(OpenLoopClient.Memory):
        """The first four are the configuration's until a student changes them."""

        popularity: Popularity | None = None
        shift: int = 0  # how far the ranks are turned: the key of rank r is r + shift
        absent_percent: int = 0
        rate_per_s: int = 0
        writes: str = ""  # "": as configured
        scan_next: int = 0  # keys read in order, until
        scan_end: int = 0
        scan_us: int = 0  # one each so long
        # node -> its first request that needs a reply since it last said something
        silent_since_us: dict[str, int] = {}
        pinged: list[str] = []  # the silent nodes that owe a Pong
        suspected: list[str] = []  # the pinged nodes whose Pong is overdue
        refusals: int = 0  # counted here, because a server that stops forgets its own count

    memory: Memory

    @property
    def writes(self) -> str:
        return self.memory.writes or self.config.writes

    def on_start(self, ctx: Context) -> None:
        config, memory = self.config, self.memory
        memory.popularity, memory.absent_percent, memory.rate_per_s = (
            config.popularity,
            config.absent_percent,
            config.rate_per_s,
        )
        self.next_arrival(ctx)

    def next_arrival(self, ctx: Context) -> None:
        ctx.set_timer(
            "arrive",
            1_000_000 * TAIL_PERMILLE[ctx.random(0, 63)] // (1000 * self.memory.rate_per_s),
        )

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "scan":
            self.scan(ctx)
        elif timer in self.config.servers:
            self.suspect(timer, ctx)
        else:
            super().on_timer(timer, ctx)

    def begin_scan(self, keys: int, every_us: int, ctx: Context) -> None:
        """Read every key once, in order. A scan that is under way begins anew."""
        self.memory.scan_next, self.memory.scan_end, self.memory.scan_us = 0, keys, every_us
        ctx.note("scan_began", keys=keys)
        self.scan(ctx)

    def scan(self, ctx: Context) -> None:
        """Read the next key of a scan."""
        memory = self.memory
        if memory.scan_next == memory.scan_end:
            ctx.note("scan_ended")
            return
        self.begin(Operation("read", f"k{memory.scan_next}", None), ctx)
        memory.scan_next += 1
        ctx.set_timer("scan", memory.scan_us)

    def draw(self, ctx: Context) -> Operation:
        memory, popularity = self.memory, self.memory.popularity
        assert popularity is not None
        if memory.absent_percent and ctx.random(1, 100) <= memory.absent_percent:
            return Operation("read", f"x{ctx.random(0, ABSENT_KEYS - 1)}", None)
        key = f"k{(popularity.draw(ctx) + memory.shift) % popularity.keys}"
        if ctx.random(1, 100) <= self.config.reads_percent:
            return Operation("read", key, None)
        return Operation("write", key, None)

    def ask(self, id: int, operation: Operation, ctx: Context) -> None:
        key = operation.key
        if operation.f == "read":
            self.to_cache(Get(id, key), ctx)
        elif self.writes in (WRITE_THROUGH, BACK):
            self.to_cache(Write(id, key, 0), ctx)
        elif self.writes == INVALIDATE and not self.config.invalidate_after_write:
            self.to_cache(Invalidate(id, key, 0), ctx)
        else:
            ctx.send(DATABASE, Write(id, key, 0))

    def to_cache(self, body: Get | Set | Write | Invalidate | Refused, ctx: Context) -> None:
        server = self.find_owner(body.key)
        ctx.send(server, body)
        if self.writes == BACK or len(self.config.servers) == 1:
            return
        self.ping_silent_nodes(ctx)
        if not isinstance(body, (Set, Refused)):  # which have no reply
            self.memory.silent_since_us.setdefault(server, ctx.monotonic_us)

    def find_owner(self, key: str) -> str:
        """The first node on the ring that is not suspected, or the very first if all are."""
        servers = preference(self.config.servers, key)
        for server in servers:
            if server not in self.memory.suspected:
                return server
        return servers[0]

    def ping_silent_nodes(self, ctx: Context) -> None:
        memory = self.memory
        for server, since_us in memory.silent_since_us.items():
            if ctx.monotonic_us - since_us >= SILENT_US and server not in memory.pinged:
                memory.pinged.append(server)
                ctx.send(server, Ping())
                ctx.set_timer(server, self.config.round_trip_us_max + PING_TIMEOUT_US)

    def suspect(self, server: str, ctx: Context) -> None:
        memory = self.memory
        if server not in memory.suspected:
            memory.suspected.append(server)
            ctx.note("suspected", server=server)
        ctx.send(server, Ping())
        ctx.set_timer(server, RETRY_US)

    def trust(self, server: str, ctx: Context) -> None:
        memory = self.memory
        memory.silent_since_us.pop(server, None)
        if server in memory.pinged:
            memory.pinged.remove(server)
            ctx.cancel_timer(server)
        if server in memory.suspected:
            memory.suspected.remove(server)
            ctx.note("cleared", server=server)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        self.trust(src, ctx)
        if isinstance(body, GetReply):
            self.on_get_reply(body, ctx)
        elif isinstance(body, ReadReply):
            if body.token:
                self.to_cache(Set(body.trace, body.key, body.version, body.token), ctx)
            self.finish(body.trace, "ok", body.version, ctx)
        elif isinstance(body, WriteReply):
            self.on_write_reply(body, ctx)
        elif isinstance(body, Invalidated):
            if body.version:
                self.finish(body.trace, "ok", body.version, ctx)
            else:
                ctx.send(DATABASE, Write(body.trace, body.key, 0))
        elif isinstance(body, Refused):
            self.on_refused(src, body, ctx)

    def on_refused(self, src: str, body: Refused, ctx: Context) -> None:
        operation = self.memory.waiting.get(body.trace)  # None for a refresh
        if src == DATABASE and (operation is None or operation.f == "read"):
            self.to_cache(body, ctx)  # which gives the lease back
        self.memory.refusals += 1
        self.finish(body.trace, "fail", None, ctx)

    def on_get_reply(self, body: GetReply, ctx: Context) -> None:
        if body.token:
            ctx.send(DATABASE, Read(body.trace, body.key, body.token))
        if body.status != MISS:
            self.finish(body.trace, "ok", body.version, ctx)

    def on_write_reply(self, body: WriteReply, ctx: Context) -> None:
        if self.writes == INVALIDATE and self.config.invalidate_after_write:
            self.to_cache(Invalidate(body.trace, body.key, body.version), ctx)
        else:
            self.finish(body.trace, "ok", body.version, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"refusals": self.memory.refusals}
