"""A cache in front of a store.

It keeps the response for a key until the time to live expires, and the next request for that key
then goes on to the store. A write invalidates the key in the cache that it passes through, while
copies in other caches stay until they expire.
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.messages import FAILED
from labs.parts.servers.regional import Regional, RegionalConfig
from labs.parts.servers.server import Job
from labs.parts.storage.cache_entries import CacheEntries


class CacheConfig(RegionalConfig, frozen=True, kw_only=True):
    """`keeps`: kinds of requests whose answers are kept. `writes`: kinds that change a key."""

    keeps: tuple[str, ...]
    writes: tuple[str, ...] = ()
    ttl_us: int = 10_000_000
    keys_max: int = 1_000


class Cache(Regional):
    config: CacheConfig

    class Disk(Regional.Disk):
        on: bool = True

    class Memory(Regional.Memory):
        entries: CacheEntries = msgspec.field(default_factory=CacheEntries)

    disk: Disk
    memory: Memory

    def go_on(self, id: int, job: Job, ctx: Context) -> None:
        request, entries = job.request, self.memory.entries
        may_hit = job.stage == 0 and request.kind in self.config.keeps and self.disk.on
        key = f"{request.kind} {request.key}"
        if may_hit and entries.lookup(key, self.config.ttl_us, ctx.monotonic_us):
            self.finish(id, job, ctx)
        else:
            super().go_on(id, job, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        request, entries, config = job.request, self.memory.entries, self.config
        if job.stage and job.status != FAILED:  # it was at the store
            if request.kind in config.keeps and self.disk.on:
                entries.store(f"{request.kind} {request.key}", ctx.monotonic_us, config.keys_max)
            elif request.kind in config.writes:
                for kind in config.keeps:
                    entries.invalidate(f"{kind} {request.key}")
        super().finish(id, job, ctx)

    def look(self, ctx: Context) -> None:
        super().look(ctx)
        self.memory.entries.close_window()

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"hit_percent": self.memory.entries.hit_percent}
