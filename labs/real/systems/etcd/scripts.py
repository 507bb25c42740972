"""The scripted scenarios. Those of the figures follow the guides in lesson 8.5."""

import asyncio

from labs.real.cluster import Cluster
from labs.real.scripts import Operator, Script
from labs.real.systems.etcd.system import LOCK_TTL_S, MEMBERS


def agree(cluster: Cluster) -> bool:
    """Whether all members have one leader, one term and the latest revision."""
    states = [cluster.state(id) for id in MEMBERS]
    return (
        sorted(one["role"] for one in states) == ["follower", "follower", "leader"]
        and len({one["term"] for one in states}) == 1
        and min(one["revision"] for one in states) >= cluster.system.revision
    )


async def isolate_the_leader(user: Operator) -> str:
    """Returns the old leader, which has missed a write."""
    old = await user.find("leader")
    await user.type(old, "etcdctl put price 20")
    await user.do("partition", nodes=[old])
    new = (await user.see("became_leader")).node
    await user.type(new, "etcdctl put price 25")
    return old


async def heal_and_read(user: Operator, node: str) -> None:
    await user.do("heal")
    await user.until(lambda: agree(user.cluster), "all members to catch up")
    await user.type(node, "etcdctl get price")


async def stale_read(user: Operator) -> None:
    old = await isolate_the_leader(user)
    await user.type(old, "etcdctl get price")
    await user.type(old, "etcdctl get price --consistency=s")
    await heal_and_read(user, old)


async def minority_write(user: Operator) -> None:
    old = await user.find("leader")
    await user.type(old, "etcdctl put price 20")
    await user.do("partition", nodes=[old])
    user.pause_s, pause_s = 0, user.pause_s  # while it still believes that it leads
    await user.type(old, "etcdctl put price 99")
    user.pause_s = pause_s
    await user.type(await user.find("leader"), "etcdctl put price 25")
    await heal_and_read(user, old)


async def election(user: Operator) -> None:
    old = await user.find("leader")
    await user.do("crash", node=old)
    await user.type((await user.see("became_leader")).node, "etcdctl put price 20")
    await user.do("restart", node=old)
    await heal_and_read(user, old)


async def quorum(user: Operator) -> None:
    first = await user.find("leader")
    await user.do("crash", node=first)
    second = (await user.see("became_leader")).node
    await user.type(second, "etcdctl lease list")
    await user.do("take_lock")
    await user.see("lock_renewed")
    await user.do("crash", node=second)
    await user.type(next(id for id in MEMBERS if id not in (first, second)), "etcdctl put price 20")
    await asyncio.sleep(LOCK_TTL_S / 2)  # with the write's timeout, the TTL is then over
    await user.do("restart_all")
    await user.see("lease_expired")


async def pre_vote(user: Operator) -> None:
    await isolate_a_follower(user, "started_election", "started_election")
    await user.do("pre_vote", setting="on")
    await user.see("became_leader")
    await isolate_a_follower(user, "started_pre_vote")


async def isolate_a_follower(user: Operator, *notes: str) -> None:
    """It comes back after it has tried to become the leader."""
    await user.until(lambda: agree(user.cluster), "one leader in one term")
    await user.do("partition", nodes=["follower"])
    for note in notes:
        await user.see(note)
    await user.do("heal")
    await user.until(lambda: agree(user.cluster), "one leader in one term")


SCRIPTS: dict[str, Script] = {
    "stale-read": stale_read,
    "minority-write": minority_write,
    "election": election,
    "quorum": quorum,
    "pre-vote": pre_vote,
}
