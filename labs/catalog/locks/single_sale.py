"""A single sale, in which Ana pauses before her write and each node keeps its own history.

The nodes follow the lab's usual rules. Their histories are in their snapshots, so that the timeline
is complete after a reload, and they cover only the time that the timeline shows.
"""

from typing import Any, NamedTuple

from labs.catalog.locks import messages as m
from labs.catalog.locks.lock_server import LockServer
from labs.catalog.locks.shop import WORKERS
from labs.catalog.locks.store import Store
from labs.catalog.locks.worker import Worker
from labs.engine.node import Context

TIMELINE_US = 12_000_000
IDLE_US = 1_000_000  # the store's timer goes on after its only round, so that no chunk is empty


class Phase(NamedTuple):
    name: str
    from_us: int


class Lease(NamedTuple):
    holder: str
    token: int
    from_us: int
    due_us: int  # when it expires unless it is renewed
    to_us: int  # 0 while it lasts
    renewals_us: tuple[int, ...] = ()


class Request(NamedTuple):
    at_us: int
    worker: str
    kind: str  # read or write
    token: int  # 0 without a lock
    is_refused: bool
    stock: int  # afterwards
    highest: int  # the highest token that the store has seen, afterwards


class SaleWorker(Worker):
    class Disk(Worker.Disk):
        phases: tuple[Phase, ...] = ()

    disk: Disk

    def on_start(self, ctx: Context) -> None:
        if ctx.me == WORKERS[0] and not self.disk.serial:
            self.memory.freeze_us = self.config.pause_us
        super().on_start(ctx)
        self.record_phase(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        super().on_message(src, body, ctx)
        self.record_phase(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        super().on_timer(timer, ctx)
        self.record_phase(ctx)

    def record_phase(self, ctx: Context) -> None:
        phases, name = self.disk.phases, self.memory.phase
        if ctx.monotonic_us < TIMELINE_US and not (phases and phases[-1].name == name):
            self.disk.phases += (Phase(name, ctx.monotonic_us),)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"phases": self.disk.phases}


class SaleLockServer(LockServer):
    class Disk(LockServer.Disk):
        leases: tuple[Lease, ...] = ()

    disk: Disk

    def hand_over(self, key: str, ctx: Context) -> None:
        self.disk.leases = tuple(
            lease._replace(to_us=lease.to_us or ctx.monotonic_us) for lease in self.disk.leases
        )
        super().hand_over(key, ctx)

    def extend(self, key: str, ctx: Context) -> None:
        super().extend(key, ctx)
        lock, leases, now_us = self.disk.locks[key], self.disk.leases, ctx.monotonic_us
        due_us = now_us + self.lease_us
        if leases and not leases[-1].to_us:
            renewals_us = leases[-1].renewals_us + ((now_us,) if now_us < TIMELINE_US else ())
            renewed = leases[-1]._replace(due_us=due_us, renewals_us=renewals_us)
            self.disk.leases = (*leases[:-1], renewed)
        elif now_us < TIMELINE_US:
            self.disk.leases += (Lease(lock.holder, lock.token, now_us, due_us, 0),)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"leases": self.disk.leases}


class SaleStore(Store):
    class Disk(Store.Disk):
        requests: tuple[Request, ...] = ()

    disk: Disk

    def on_read(self, src: str, body: m.Read, ctx: Context) -> m.Value | m.Refused:
        answer = super().on_read(src, body, ctx)
        self.record_request(src, body, isinstance(answer, m.Refused), ctx)
        return answer

    def on_write(self, src: str, body: m.Write, ctx: Context) -> m.Written | m.Refused:
        answer = super().on_write(src, body, ctx)
        self.record_request(src, body, isinstance(answer, m.Refused), ctx)
        return answer

    def on_timer(self, timer: str, ctx: Context) -> None:
        if not self.disk.round:
            super().on_timer(timer, ctx)
        ctx.set_timer("round", IDLE_US)

    def record_request(
        self, src: str, body: m.Read | m.Write, is_refused: bool, ctx: Context
    ) -> None:
        now_us, row = ctx.monotonic_us, self.disk.rows[body.keys[0]]
        kind, token = type(body).__name__.lower(), body.tokens[0] if body.tokens else 0
        if now_us < TIMELINE_US:
            request = Request(now_us, src, kind, token, is_refused, row.value, row.token)
            self.disk.requests += (request,)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"requests": self.disk.requests}
