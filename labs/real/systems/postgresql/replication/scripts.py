"""The scripted scenarios. Those of the figures follow the guides in lessons 8.3 and 8.6."""

from labs.real.scripts import Operator, Script
from labs.real.systems.postgresql.replication.challenges import LINK
from labs.real.systems.postgresql.replication.shop import SHOP
from labs.real.systems.postgresql.replication.system import PAIR

OLD, NEW = PAIR
BUY = "UPDATE teapot SET buyer = '{}' WHERE buyer IS NULL"
DROP = "DROP TABLE orders"


async def orders(user: Operator, count: int) -> None:
    """Wait until so many more have been acknowledged."""
    wanted = user.cluster.state(SHOP)["acknowledged"] + count
    await user.until(lambda: user.cluster.state(SHOP)["acknowledged"] >= wanted, "more orders")


async def blocked_commit(user: Operator) -> None:
    cluster = user.cluster
    await user.until(
        lambda: 0 < cluster.state(SHOP)["sent_us"] < cluster.now_us - 3_500_000,
        "a commit that waits for the standby",
    )


async def synchronous(user: Operator) -> None:
    await orders(user, 3)
    await user.do("slow_link", **LINK, ms=600)
    await orders(user, 8)
    await user.do("synchronous_commit", level="on")
    await orders(user, 4)
    await user.do("crash", node=NEW)
    await blocked_commit(user)
    await user.do("restart", node=NEW)
    await orders(user, 5)


async def stale_read(user: Operator) -> None:
    await user.do("slow_link", **LINK, ms=2000 + round(1000 * user.pause_s))
    for level, buyer in (("local", "Ana"), ("remote_apply", "Ben")):
        await user.do("synchronous_commit", level=level)
        await orders(user, 2)
        await user.type(OLD, f"UPDATE teapot SET buyer = '{buyer}'")  # noqa: S608
        await user.type(NEW, "SELECT buyer FROM teapot")
        await user.type(OLD, "SELECT buyer FROM teapot")


async def lost_commits(user: Operator) -> None:
    await orders(user, 4)
    await user.do("cut", **LINK)
    await orders(user, 5)
    await user.do("crash", node=OLD)
    await user.do("promote", node=NEW)
    await user.see("promoted")
    await orders(user, 2)


async def safe_failover(user: Operator) -> None:
    await user.do("synchronous_commit", level="on")
    await orders(user, 4)
    await user.do("cut", **LINK)
    await blocked_commit(user)
    await user.do("crash", node=OLD)
    await user.do("promote", node=NEW)
    await user.see("promoted")
    await user.do("synchronous_commit", level="local")
    await orders(user, 2)


async def two_primaries(user: Operator) -> None:
    await orders(user, 3)
    await user.do("promote", node=NEW)
    await user.see("promoted")
    await orders(user, 3)
    await user.type(NEW, BUY.format("Ana"))
    await user.type(OLD, BUY.format("Ben"))
    await orders(user, 3)
    await user.do("rebuild", node=OLD)
    await user.see("rebuilt")
    await orders(user, 3)


async def dropped_table(user: Operator) -> None:
    await orders(user, 5)
    await user.type(OLD, DROP)
    await user.see("orders_removed")
    await user.do("restore_latest")
    await user.see("restored")
    await user.type("backup", "SELECT count(*) FROM orders")
    await user.do("copy_back")
    await user.see("copied_back")
    await orders(user, 6)


SCRIPTS: dict[str, Script] = {
    "synchronous": synchronous,
    "stale-read": stale_read,
    "lost-commits": lost_commits,
    "safe-failover": safe_failover,
    "two-primaries": two_primaries,
    "dropped-table": dropped_table,
}
