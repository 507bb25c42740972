"""The scripted scenarios. Those of the figures follow the guides in lesson 8.3."""

import asyncio

from labs.real.scripts import Operator, Script
from labs.real.systems.valkey.cluster.client import HOT_READS_PER_S
from labs.real.systems.valkey.cluster.slots import HOT_SLOT
from labs.real.systems.valkey.cluster.system import is_settled

WATCH_S = 4  # until the rates in the picture have followed a change


async def reshard(user: Operator) -> None:
    await user.type("b1", "SET price 20")
    await user.type("a1", "SET price 20")
    for shard in ("primary-b", "primary-a"):
        await user.do("move_slot", node=shard, slot=HOT_SLOT)
        await user.see("ask")
        await user.see("moved")


async def hot_key(user: Operator) -> None:
    async def overloads(id: str) -> None:
        await user.until(lambda: user.cluster.state(id)["rate"] >= HOT_READS_PER_S, "the load")

    await user.do("hot_key", state="on")
    await overloads("a1")
    await user.do("move_slot", node="primary-b", slot=HOT_SLOT)
    await user.see("moved")
    await overloads("b1")
    await asyncio.sleep(WATCH_S)
    await user.do("replica_reads", state="on")
    await asyncio.sleep(WATCH_S)


async def lost_shard(user: Operator) -> None:
    await user.do("crash", node="primary-c")
    await user.see("promoted")
    await asyncio.sleep(WATCH_S)
    await user.do("crash", node="primary-c")
    await user.see("cluster_down")
    await user.type("a1", "GET {cart1}:1")
    await user.do("full_coverage", state="off")
    await asyncio.sleep(WATCH_S)
    await user.do("restart_all")
    await user.until(lambda: is_settled(user.cluster), "all shards to serve")
    await asyncio.sleep(WATCH_S)


async def lost_writes(user: Operator) -> None:
    await user.do("partition", nodes=["primary-a"])
    await user.see("write_lost")


SCRIPTS: dict[str, Script] = {
    "reshard": reshard,
    "hot-key": hot_key,
    "lost-shard": lost_shard,
    "lost-writes": lost_writes,
}
