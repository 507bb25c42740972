"""A server of a cache, or an edge location of the CDN, with LRU eviction.

It reads through if one of its wires leads to the data. Otherwise it reports a miss to the service,
which reads the database and stores the answer here (cache-aside).
"""

from typing import Any

import msgspec

from labs.catalog.studio.server import MISS, OF, STORE, StudioServer
from labs.engine.node import Context
from labs.engine.placement import preference
from labs.parts.messages import OK
from labs.parts.servers.server import Job
from labs.parts.storage.cache_entries import CacheEntries


class CacheServer(StudioServer):
    """A run begins with warm caches. One that starts later is empty."""

    class Memory(StudioServer.Memory):
        entries: CacheEntries = msgspec.field(default_factory=CacheEntries)

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        if not ctx.monotonic_us:
            self.warm(ctx)

    def warm(self, ctx: Context) -> None:
        """Store this server's share of the most popular items, with random ages."""
        config, entries = self.config, self.memory.entries
        room = config.keys_max * len(config.group)
        for task, ttl_us in config.ttls_us.items():
            for rank in reversed(range(min(config.kinds[task].keys, room // len(config.ttls_us)))):
                if preference(config.group, f"k{rank}")[0] == ctx.me:
                    entries.store(f"{task} k{rank}", -ctx.random(0, ttl_us), config.keys_max)

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        ttl_us = self.config.ttls_us.get(job.request.kind, 0)
        if job.request.kind.startswith(STORE):
            self.memory.entries.store(_key(job), ctx.monotonic_us, self.config.keys_max)
            self.finish(id, job, ctx)
        elif self.memory.entries.lookup(_key(job), ttl_us, ctx.monotonic_us, lru=True):
            self.count("hits")
            self.finish(id, job, ctx)
        elif self.config.steps[job.request.kind]:
            self.go_on(id, job, ctx)
        else:
            job.why = MISS
            self.finish(id, job, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        if job.stage and job.status == OK and job.request.kind in self.config.ttls_us:
            self.memory.entries.store(_key(job), ctx.monotonic_us, self.config.keys_max)
        super().finish(id, job, ctx)

    def look(self, ctx: Context) -> None:
        self.memory.entries.close_window()
        super().look(ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"hit_percent": self.memory.entries.hit_percent}


def _key(job: Job) -> str:
    return f"{job.request.kind.removeprefix(STORE)} {job.request.key.partition(OF)[0]}"
