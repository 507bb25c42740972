"""A store with replicas that lag.

One store takes all writes and sends each change to its replicas. A client that reads the key from a
replica before the change has arrived gets the old value.

Source: Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 5, "Problems with
Replication Lag".
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.messages import FAILED
from labs.parts.servers.regional import Regional, RegionalConfig
from labs.parts.servers.server import Job


class Change(msgspec.Struct, frozen=True, array_like=True, tag="Change"):
    """What a store tells its replicas: this key was written at that moment."""

    trace: int
    key: str
    written_us: int


class StoreConfig(RegionalConfig, frozen=True, kw_only=True):
    """`keys_max`: so many of the last reads and writes are remembered, to find old values."""

    writes: tuple[str, ...]
    keys_max: int = 1_000


class Store(Regional):
    config: StoreConfig

    class Disk(Regional.Disk):
        replicas: tuple[str, ...] = ()

    class Memory(Regional.Memory):
        read_us: dict[str, int] = {}  # key -> when it was read last
        stale: int = 0  # writes before whose arrival somebody read the old value
        lag_ms: int = 0  # of the last change

    disk: Disk
    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is Change:
            self.on_change(body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_change(self, change: Change, ctx: Context) -> None:
        if self.disk.rented:
            lag_us = ctx.monotonic_us - change.written_us
            self.memory.lag_ms = lag_us // 1000
            ctx.measure("replica_lag_us", lag_us)
            self.memory.stale += self.memory.read_us.get(change.key, 0) > change.written_us

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        request, read_us = job.request, self.memory.read_us
        if job.status != FAILED and request.kind not in self.config.writes:
            read_us.pop(request.key, None)
            read_us[request.key] = ctx.monotonic_us
            if len(read_us) > self.config.keys_max:
                del read_us[next(iter(read_us))]
        elif job.status != FAILED:
            for replica in self.disk.replicas:
                ctx.send(replica, Change(request.trace, request.key, ctx.monotonic_us))
        super().finish(id, job, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"lag_ms": self.memory.lag_ms, "stale": self.memory.stale}
