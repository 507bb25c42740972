"""The nodes that the shop's experiments share. None uses chance, so tries can be compared."""

from typing import Any

from msgspec.structs import replace

from labs.catalog.caching.client import CacheClient, CacheClientConfig
from labs.catalog.caching.config import Settings
from labs.catalog.caching.watched import WatchedCache, WatchedDatabase
from labs.engine.node import Context
from labs.engine.workload import Operation

OLD_PRICE, NEW_PRICE = 80, 60
TRIES_KEPT = 8


def read_price(version: int) -> int:
    return NEW_PRICE if version else OLD_PRICE


def add_try[T](tries: tuple[T, ...], latest: T) -> tuple[T, ...]:
    return (*(earlier for earlier in tries if earlier != latest), latest)[-TRIES_KEPT:]


class SteadyDatabase(WatchedDatabase):
    def draw_service_us(self, mean_us: int, ctx: Context) -> int:
        return mean_us


class ShopCache(WatchedCache):
    class Memory(WatchedCache.Memory):
        rejected: str = ""  # the latest key whose fetched value was not stored

    memory: Memory

    def fill(self, key: str, version: int, token: int, ctx: Context) -> None:
        super().fill(key, version, token, ctx)
        if key not in self.memory.entries:
            self.memory.rejected = key

    def expire(self, key: str, ctx: Context) -> None:
        if entry := self.memory.entries.get(key):
            self.memory.entries[key] = replace(entry, expires_us=ctx.monotonic_us)

    def discard(self, key: str, ctx: Context) -> None:
        self.invalidate(key)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"rejected": self.memory.rejected}


class ShopConfig(CacheClientConfig, frozen=True, kw_only=True):
    cache: Settings


class ShopClient(CacheClient):
    """Makes the requests of one experiment, whose pace the timer `step` sets."""

    config: ShopConfig

    class Memory(CacheClient.Memory):
        cache: Settings | None = None  # None: as configured
        rounds: int = 0

    memory: Memory

    @property
    def cache(self) -> Settings:
        return self.memory.cache or self.config.cache

    @property
    def key(self) -> str:
        """Each round has its own key, so it begins uncached and at the old price."""
        return f"k{self.memory.rounds}"

    def next_arrival(self, ctx: Context) -> None:
        """Nobody arrives at random."""

    def on_settings(self, cache: Settings, ctx: Context) -> None:
        self.memory.cache = replace(cache, ttl_us=cache.ttl_us or self.config.cache.ttl_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "step":
            self.take_step(ctx)
        else:
            super().on_timer(timer, ctx)

    def take_step(self, ctx: Context) -> None:
        raise NotImplementedError

    def send_request(self, verb: str, key: str, ctx: Context) -> int:
        """Begin an operation, and return its id."""
        self.begin(Operation(verb, key, None), ctx)
        return next(reversed(self.memory.waiting))
