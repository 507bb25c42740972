"""Nodes that publish every entry and version, for the small runs of figures."""

from typing import Any, NamedTuple

from labs.catalog.caching.client import CacheClient
from labs.catalog.caching.database import Database
from labs.catalog.caching.node import CacheNode
from labs.engine.node import Context

VERSIONS_KEPT = 32  # for each key


class Held(NamedTuple):
    key: str
    version: int
    expires_us: int
    uses: int


class Written(NamedTuple):
    writes: int
    versions: tuple[int, ...]  # the latest ones


class WatchedCache(CacheNode):
    def snapshot(self) -> dict[str, Any]:
        """`held` begins with the entry that is evicted next."""
        memory, entries = self.memory, self.memory.entries
        order = () if memory.policy is None else memory.policy.order()
        return super().snapshot() | {
            "held": tuple(
                Held(key, entries[key].version, entries[key].expires_us, memory.uses[key])
                for key in order
            ),
            "unsaved": dict(memory.dirty),
            "ttl_us": self.ttl_us,
            "journal": self.disk.journal,
            "parked": sum(map(len, memory.waiting.values())),
        }


class WatchedDatabase(Database):
    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"versions": self.disk.versions}


class WatchedClient(CacheClient):
    """A version is a timestamp. Counting the acknowledged writes lets a figure call it "v3"."""

    class Memory(CacheClient.Memory):
        written: dict[str, Written] = {}  # by key; replaced, since it is shown

    memory: Memory

    def finish(self, id: int, outcome: str, value: Any, ctx: Context) -> None:
        memory = self.memory
        operation = memory.waiting.get(id)
        if operation is not None and operation.f == "write" and outcome == "ok":
            count, versions = memory.written.get(operation.key, (0, ()))
            latest = (*versions, value)[-VERSIONS_KEPT:]
            memory.written = {**memory.written, operation.key: Written(count + 1, latest)}
        super().finish(id, outcome, value, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"written": self.memory.written}
