"""The entries of a cache: lookup with a time to live, eviction, and the hit ratio.

The cache of `labs.parts.storage.cache` and the caches and the CDN of the studio all keep their
entries here. An entry records when it was fetched rather than when it expires, so a new time to
live also applies to what is already cached.
"""

import msgspec


class CacheEntries(msgspec.Struct):
    """Changed in place. `hits` and `lookups` count since the last `close_window`."""

    fetched_us: dict[str, int] = {}  # by key, in the order of eviction
    hits: int = 0
    lookups: int = 0
    hit_percent: int = 0  # of the last window that had a lookup

    def lookup(self, key: str, ttl_us: int, now_us: int, *, lru: bool = False) -> bool:
        """Return whether a key is a hit. With `lru` a hit postpones eviction, which is otherwise
        FIFO.
        """
        self.lookups += 1
        if key not in self.fetched_us or self.fetched_us[key] + ttl_us <= now_us:
            return False
        self.hits += 1
        if lru:
            self.fetched_us[key] = self.fetched_us.pop(key)
        return True

    def store(self, key: str, fetched_us: int, keys_max: int) -> None:
        self.invalidate(key)
        self.fetched_us[key] = fetched_us
        while len(self.fetched_us) > keys_max:
            del self.fetched_us[next(iter(self.fetched_us))]

    def invalidate(self, key: str) -> None:
        self.fetched_us.pop(key, None)

    def close_window(self) -> None:
        if self.lookups:
            self.hit_percent = 100 * self.hits // self.lookups
        self.hits = self.lookups = 0
