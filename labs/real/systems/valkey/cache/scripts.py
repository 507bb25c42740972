"""The scripted scenarios, which follow the guides in lesson 8.9."""

import asyncio
from collections.abc import Callable

from labs.real.scripts import Operator, Script
from labs.real.systems.valkey.cache.system import SERVER

SCANS_MAX = 4
LEARNING_S = 12  # until LFU's counters tell the bestsellers from the rest
WATCH_S = 6  # until the hit ratio has followed a change


async def scan_until(user: Operator, is_enough: Callable[[int], bool]) -> int:
    """Valkey evicts from a random sample, so the guide may ask for another scan."""
    for _ in range(SCANS_MAX):
        await user.do("scan")
        kept: int = (await user.see("scanned")).fields["kept"]
        if is_enough(kept):
            break
    return kept


async def evict(user: Operator) -> None:
    await user.see("out_of_memory")
    await asyncio.sleep(WATCH_S / 2)
    await user.do("policy", policy="allkeys-lru")
    await asyncio.sleep(WATCH_S)
    with_lru = await scan_until(user, lambda kept: kept < 9)
    await user.do("policy", policy="allkeys-lfu")
    await asyncio.sleep(LEARNING_S)
    await scan_until(user, lambda kept: kept > with_lru)
    await user.type(SERVER, "OBJECT FREQ product:1")


async def expire(user: Operator) -> None:
    await user.see("out_of_memory")
    await asyncio.sleep(WATCH_S / 2)
    await user.do("ttl", ttl="60s")
    await asyncio.sleep(WATCH_S / 2)
    await user.type(SERVER, "FLUSHALL")
    await user.see("evicting")
    await asyncio.sleep(WATCH_S)
    await user.do("ttl", ttl="1s")
    await user.type(SERVER, "FLUSHALL")
    await user.until(lambda: user.cluster.state(SERVER)["expired"], "keys to expire")
    await asyncio.sleep(WATCH_S)


SCRIPTS: dict[str, Script] = {"eviction": evict, "ttl": expire}
