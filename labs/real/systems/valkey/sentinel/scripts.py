"""The scripted scenarios. Those of the figures follow the guides in lessons 8.3 and 8.6."""

from labs.real.scripts import Operator, Script
from labs.real.systems.valkey.sentinel.system import is_settled


async def orders_arrive(user: Operator, count: int = 2) -> None:
    system = user.cluster.system
    wanted = len(system.with_outcome("acknowledged", "lost")) + count
    await user.until(lambda: len(system.with_outcome("acknowledged", "lost")) >= wanted, "orders")


async def settle(user: Operator) -> None:
    await user.until(lambda: is_settled(user.cluster), "one primary with two replicas")


async def cut_off_the_primary(user: Operator, outcome: str) -> str:
    await orders_arrive(user)
    old = await user.find("primary")
    await user.do("partition", nodes=[old])
    await user.see(outcome)
    return old


async def lost_writes(user: Operator) -> None:
    old = await cut_off_the_primary(user, "writes_lost")
    key = f"order:{user.cluster.system.with_outcome('lost')[0]}"
    await user.type(old, f"GET {key}")
    await user.type(await user.find("primary"), f"GET {key}")
    await user.do("heal")
    await user.see("discarded")
    await user.type(old, f"GET {key}")


async def min_replicas(user: Operator) -> None:
    await lost_writes(user)
    await settle(user)
    await user.do("min_replicas", state="on")
    await cut_off_the_primary(user, "writes_lost")


async def wait(user: Operator) -> None:
    await user.do("wait", state="on")
    await cut_off_the_primary(user, "nothing_lost")
    await user.do("heal")
    await settle(user)


async def failover(user: Operator) -> None:
    await orders_arrive(user)
    await user.do("crash", node="primary")
    new = (await user.see("writing_again")).node
    await user.type(new, "SENTINEL GET-PRIMARY-ADDR-BY-NAME shop")
    await user.do("restart_all")
    await user.see("demoted")
    await settle(user)


async def stopped_replica(user: Operator) -> None:
    primary = await user.find("primary")
    await user.do("crash", node="replica")
    for line in ("SET picture poster", "WAIT 2 2000", "WAIT 1 2000"):
        await user.type(primary, line)
    await user.do("restart_all")
    await settle(user)
    await user.type(primary, "WAIT 2 2000")


async def stale_replica(user: Operator) -> None:
    primary, replica = await user.find("primary"), await user.find("replica")
    await user.type(primary, "SET picture cat")
    await user.type(primary, "WAIT 2 5000")
    await user.do("partition", nodes=[replica])
    await user.type(primary, "SET picture poster")
    await user.type(replica, "GET picture")
    await user.do("heal")
    await user.type(primary, "WAIT 2 5000")
    await user.type(replica, "GET picture")


SCRIPTS: dict[str, Script] = {
    "lost-writes": lost_writes,
    "min-replicas": min_replicas,
    "wait": wait,
    "failover": failover,
    "stopped-replica": stopped_replica,
    "stale-replica": stale_replica,
}
