"""A database that is the primary or the standby, and the clients that send it orders.

The primary gives each order the next number and replicates it asynchronously. With fencing, it
accepts orders only until its lease ends, so a primary that is cut off stops by itself.
"""

from typing import Any

import msgspec

from labs.catalog.failover import messages as m
from labs.engine.node import Context
from labs.engine.tunable import Tunable
from labs.parts.clients.steady_client import SteadyClient

PROMOTION_US = 1_000_000
FIRST_LEASE_US = 2_000_000
ORDERS_KEPT = 32


class Database(Tunable):
    class Disk(Tunable.Disk):
        role: str = m.STANDBY
        epoch: int = 0
        orders: tuple[m.Order, ...] = ()
        inherited: int = 0  # the number of its last order when it was promoted
        acknowledged: int = 0  # orders, including those that it no longer has

    class Memory(msgspec.Struct):
        lease_us: int = 0
        fenced: bool = False
        has_led: bool = False  # since this process started
        accepted: int = 0

    disk: Disk
    memory: Memory

    @property
    def last(self) -> int:
        return self.disk.orders[-1].number if self.disk.orders else 0

    def on_start(self, ctx: Context) -> None:
        if not self.disk.epoch:
            self.disk.epoch = 1
            if ctx.me == m.DATABASES[0]:
                self.disk.role, self.memory.has_led = m.PRIMARY, True
                self.memory.lease_us = FIRST_LEASE_US
        if self.disk.role == m.PROMOTING:
            ctx.set_timer("promotion", PROMOTION_US)
        ctx.sync()
        self.check_lease(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        disk = self.disk
        if isinstance(body, m.Request):
            self.on_order(src, body, ctx)
        elif isinstance(body, m.Probe) and body.epoch >= disk.epoch:
            self.on_probe(body, ctx)
        elif isinstance(body, m.CatchUp) and disk.role == m.PRIMARY and disk.orders:
            ctx.send(src, m.Replicate(disk.epoch, disk.orders))
        elif isinstance(body, m.Replicate) and disk.role != m.PRIMARY:
            # a new primary's history replaces whatever this database had
            newer = (body.epoch, body.orders[-1].number) > (disk.epoch, self.last)
            if newer or (body.epoch == disk.epoch and disk.role == m.STANDBY):
                disk.orders = body.orders
                ctx.sync()

    def on_order(self, client: str, body: m.Request, ctx: Context) -> None:
        disk = self.disk
        self.check_lease(ctx)
        accepts = disk.role == m.PRIMARY and not self.memory.fenced
        if accepts:
            disk.orders = (*disk.orders, m.Order(self.last + 1, client))[-ORDERS_KEPT:]
            disk.acknowledged += 1
            self.memory.accepted += 1
            ctx.sync()
            ctx.send(other(ctx.me), m.Replicate(disk.epoch, disk.orders))
        ctx.send(client, m.Response(body.id, accepts))

    def on_probe(self, body: m.Probe, ctx: Context) -> None:
        disk, memory = self.disk, self.memory
        if body.primary == ctx.me:
            memory.lease_us = max(memory.lease_us, body.lease_us)
            if disk.role == m.STANDBY:
                disk.role = m.PROMOTING
                ctx.set_timer("promotion", PROMOTION_US)
        elif disk.role != m.STANDBY:
            ctx.note("false_failover" if memory.has_led else "rejoined")
            disk.role, memory.has_led = m.STANDBY, False
            ctx.cancel_timer("promotion")
            ctx.send(other(ctx.me), m.CatchUp())
        disk.epoch = body.epoch
        ctx.sync()
        self.check_lease(ctx)
        ctx.send(m.MONITOR, m.Healthy(body.number, disk.epoch * (disk.role == m.PRIMARY)))

    def on_timer(self, timer: str, ctx: Context) -> None:
        disk = self.disk
        if timer == "promotion" and disk.role == m.PROMOTING:
            disk.role, disk.inherited, self.memory.has_led = m.PRIMARY, self.last, True
            ctx.sync()
            ctx.send(m.MONITOR, m.Healthy(0, disk.epoch))
        self.check_lease(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        self.check_lease(ctx)

    def check_lease(self, ctx: Context) -> None:
        left_us = self.memory.lease_us - ctx.now_us
        needs_lease = self.disk.role == m.PRIMARY and self.setting("fencing")
        if needs_lease and left_us > 0:
            ctx.set_timer("lease", left_us)
        elif needs_lease and not self.memory.fenced:
            ctx.note("fenced")
        self.memory.fenced = needs_lease and left_us <= 0

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": m.FENCED if self.memory.fenced else disk.role,
            "says": f"order {self.last}",
            "epoch": disk.epoch,
            "orders": disk.orders,
            "inherited": disk.inherited,
            "accepted": self.memory.accepted,
            "acknowledged": disk.acknowledged,
        }


def other(database: str) -> str:
    return m.DATABASES[1 - m.DATABASES.index(database)]


class Client(SteadyClient):
    """It caches the primary's address for the TTL. The two caches expire at different times."""

    operation = "order"

    class Memory(SteadyClient.Memory):
        primary: str = m.DATABASES[0]
        moved_us: int = 0
        served_by: str = m.DATABASES[0]

    memory: Memory

    def gap_us(self, ctx: Context) -> int:
        return 500_000

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        ctx.set_timer("ttl", self.setting("ttl_s") * 500_000 * (1 + m.CLIENTS.index(ctx.me)))

    def ask(self, id: int, ctx: Context) -> None:
        ctx.send(self.memory.primary, m.Request(id))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, m.Address):
            if body.primary != memory.primary:
                memory.primary, memory.moved_us = body.primary, ctx.now_us
        elif self.finish(body.id, "ok" if body.ok else "fail", ctx) and body.ok:
            moved, memory.served_by = src != memory.served_by, src
            if moved:
                ctx.note("rerouted", primary=src)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "ttl":
            ctx.send(m.MONITOR, m.Lookup())
            ctx.set_timer("ttl", self.setting("ttl_s") * 1_000_000)
        else:
            super().on_timer(timer, ctx)

    def snapshot(self) -> dict[str, Any]:
        return {"primary": self.memory.primary, "moved_us": self.memory.moved_us}
