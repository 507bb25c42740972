"""One server as the cache of a shop. The client reads products, and stores each one that it misses.

Product n is read in proportion to 1/n (Zipf). The probe uses KEYS, which neither counts as a hit
nor changes the order of eviction.
"""

import asyncio
import itertools
import random
from collections import deque
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from labs.real.cluster import Cluster
from labs.real.system import Machine
from labs.real.systems.valkey.commands import COMMON
from labs.real.systems.valkey.resp import ErrorReply, fields_of
from labs.real.systems.valkey.servers import CLIENT, NO_REPLY, Valkey
from labs.real.systems.valkey.wire import message

SERVER = "cache"
PRODUCTS, BESTSELLERS = range(1, 201), range(1, 11)
PAGE = "x" * 20_000
READS_PER_TICK, TICK_S = 8, 0.1
SCANS_PER_TICK = 8
WINDOW_PROBES = 9  # over which the rates and the hit ratio are measured
READS_SHOWN = 40
POLICIES = ("noeviction", "allkeys-random", "allkeys-lru", "allkeys-lfu", "volatile-lru")
TTLS = {"none": 0, "60s": 60, "5s": 5, "1s": 1}
MEMORIES = ("2mb", "3mb", "6mb")
COUNTERS = ("keyspace_hits", "keyspace_misses", "evicted_keys", "expired_keys")
FIRST_STATE: dict[str, Any] = {
    "cached": "",  # 1 or 0 for each product
    "bestsellers": 0,  # that are cached
    "used": 0,
    "limit": 0,
    "policy": "",
    "volatile": 0,  # keys that have a TTL
    "hit_percent": None,
    "evicted": 0,  # per second, as are the next two
    "expired": 0,
    "refused": 0,
}
FIRST_CLIENT: dict[str, Any] = {"reads": "", "scanning": 0}  # a read is h, m, or r if refused


class Cache(Valkey):
    commands = (*COMMON, "FLUSHALL", "FLUSHDB")

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.settings = {"maxmemory": MEMORIES[0], "maxmemory-policy": cluster.parameters["policy"]}
        self.ttl_s = 0
        self.samples: deque[list[int]] = deque(maxlen=WINDOW_PROBES)
        self.reads: deque[str] = deque(maxlen=READS_SHOWN)
        self.scanning = asyncio.Lock()

    def machine(self, id: str) -> Machine:
        self.samples.clear()
        self.cluster.update(id, **FIRST_STATE)
        return Machine(launches=[self.server(id)])

    async def prepare(self) -> None:
        await self.cluster.until(lambda: self.cluster.state(SERVER)["limit"])

    # Observing

    async def probe(self, id: str) -> Mapping[str, Any]:
        info, keys = await self.admin.pipeline(
            id, ("INFO", "memory", "stats", "keyspace", "errorstats"), ("KEYS", "*")
        )
        found, held = fields_of(info), set(keys)
        refused = int(found.get("errorstat_OOM", "count=0").partition("=")[2])
        self.samples.append([self.cluster.now_us, *(int(found[one]) for one in COUNTERS), refused])
        span_us, hits, misses, evicted, expired, refused = (
            now - then for then, now in zip(self.samples[0], self.samples[-1], strict=True)
        )
        keyspace = dict(one.split("=") for one in found.get("db0", "keys=0,expires=0").split(","))
        # INFO counts an expired key until it is removed, while KEYS leaves it out at once.
        persistent = int(keyspace["keys"]) - int(keyspace["expires"])
        cached = "".join(str(int(f"product:{number}" in held)) for number in PRODUCTS)
        rates = {"evicted": evicted, "expired": expired, "refused": refused}
        state = {
            "cached": cached,
            "bestsellers": cached[: len(BESTSELLERS)].count("1"),
            "used": int(found["used_memory"]),
            "limit": int(found["maxmemory"]),
            "policy": found["maxmemory_policy"][:20],
            "volatile": max(0, len(held) - persistent),
            "hit_percent": round(100 * hits / (hits + misses)) if hits + misses else None,
            **{name: -(-count * 1_000_000 // (span_us or 1)) for name, count in rates.items()},
        }
        self.report_changes(self.cluster.state(id), state)
        return state

    def report_changes(self, before: Mapping[str, Any], now: Mapping[str, Any]) -> None:
        for field, note in (("evicted", "evicting"), ("expired", "expiring")):
            if now[field] and not before[field]:
                self.cluster.report(SERVER, note, policy=now["policy"])
        if len(self.samples) == WINDOW_PROBES and now["hit_percent"] is not None:
            only_expires = bool(now["expired"] and not now["evicted"] and not now["refused"])
            self.cluster.report(
                SERVER, "measured", hits=now["hit_percent"], only_expires=only_expires
            )

    # The client

    async def workload(self) -> None:
        dice, weights = random.Random(0), list(itertools.accumulate(1 / n for n in PRODUCTS))  # noqa: S311
        while True:
            products = dice.choices(PRODUCTS, cum_weights=weights, k=READS_PER_TICK)
            outcomes, _ = await asyncio.gather(self.read(products), asyncio.sleep(TICK_S))
            if "r" in outcomes and "r" not in self.reads:
                self.cluster.report(SERVER, "out_of_memory", policy=self.policy)
            self.reads += outcomes
            self.cluster.update(CLIENT, reads="".join(self.reads))

    @property
    def policy(self) -> str:
        return self.settings["maxmemory-policy"]

    async def read(self, products: list[int] | range) -> str:
        """Cache-aside, one product after the other. Only the first request is drawn."""
        outcomes, ttl = "", ("EX", self.ttl_s) if self.ttl_s else ()
        self.cluster.message(CLIENT, SERVER, message("Request", f"GET product:{products[0]}"))
        for key in (f"product:{number}" for number in products):
            with suppress(*NO_REPLY):
                try:
                    if not (page := await self.application.call(SERVER, "GET", key)):
                        await self.application.call(SERVER, "SET", key, PAGE, *ttl)
                    outcomes += "h" if page else "m"
                except ErrorReply as error:
                    outcomes += "r" if error.code == "OOM" else "m"
        return outcomes

    # Actions

    async def scan(self) -> None:
        """An export reads every product once, beside the usual requests."""
        fewest, is_tight = len(BESTSELLERS), True  # it stays tight while it has to evict
        async with self.scanning:
            for start in range(0, len(PRODUCTS), SCANS_PER_TICK):
                products = PRODUCTS[start : start + SCANS_PER_TICK]
                self.cluster.update(CLIENT, scanning=products[0])
                outcomes, _ = await asyncio.gather(self.read(products), asyncio.sleep(TICK_S))
                fewest = min(fewest, self.cluster.state(SERVER)["bestsellers"])
                is_tight &= "r" not in outcomes and self.settings["maxmemory"] == MEMORIES[0]
            self.cluster.update(CLIENT, scanning=0)
            await asyncio.sleep(2 * self.probe_s)  # until a probe has seen the last evictions
            fewest = min(fewest, self.cluster.state(SERVER)["bestsellers"])
        self.cluster.report(SERVER, "scanned", kept=fewest, policy=self.policy, is_tight=is_tight)

    async def set_policy(self, policy: str) -> None:
        await self.change_setting("maxmemory-policy", policy)

    async def set_memory(self, memory: str) -> None:
        await self.change_setting("maxmemory", memory)

    async def set_ttl(self, ttl: str) -> None:
        self.ttl_s = TTLS[ttl]
