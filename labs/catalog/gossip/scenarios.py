"""Named starts. Each shows one protocol and keeps the others quiet."""

from typing import Any

from labs.catalog.gossip.steps import script
from labs.engine.definition import Scenario

SHOP: dict[str, Any] = {"shown": "stock", "editing_ms": 0, "probes": False, "latency_ms": 400}
MEMBERS: dict[str, Any] = {"shown": "members", "editing_ms": 0, "compare_ms": 60_000}
HOME: dict[str, Any] = SHOP | {"nodes": 3, "devices": True, "shown": "list"}
OFFLINE = script((0, "cut-off-first"), (0, "cut-off-second"))

SCENARIOS = (
    Scenario(
        name="news",
        title="The last jacket is sold",
        seed=5,
        parameters=SHOP | {"nodes": 12, "fan_out": 1, "rounds": 5, "compare_ms": 60_000},
        script=script((0.5, "sell")),
        why="Only n1 knows of the sale. In each round, every node with the update tells one other "
        "node. With this seed all twelve know after six rounds, which is typical.",
    ),
    Scenario(
        name="thirty",
        panel="Spread",
        title="Thirty nodes",
        parameters=SHOP | {"nodes": 30, "fan_out": 3, "rounds": 3, "anti_entropy": False},
        script=script((0.5, "sell")),
        why="Only rumours carry the update. They reach all thirty nodes, but most of the 270 "
        "messages go to nodes that know already. A circle has jackets, a square has none, and a "
        "hexagon is gossiping.",
    ),
    Scenario(
        name="shop",
        title="Five replicas of the stock",
        parameters=SHOP,
        why="All replicas say that one jacket is left. The nodes compare them and find no "
        "difference, until you set the stock at one node.",
    ),
    Scenario(
        name="missed",
        title="One node misses the update",
        parameters=SHOP | {"nodes": 4, "fan_out": 3, "rounds": 1},
        script=script((0, "cut-off-last"), (0.5, "sell")),
        why="The rumour ends while n4 is cut off. Only anti-entropy can repair its state, after "
        "you have repaired the links.",
    ),
    Scenario(
        name="members",
        panel="Members",
        title="Failure detection",
        parameters=MEMBERS,
        why="Each of five nodes probes one other node every second. All answer, until you stop or "
        "pause one.",
    ),
    Scenario(
        name="likes",
        title="Likes at three servers",
        parameters=SHOP | {"nodes": 3, "shown": "likes", "editing_ms": 5000},
        why="For 5 s each server gets likes, and the replicas differ. Then they converge.",
    ),
    Scenario(
        name="offline",
        title="A shopping list, offline",
        parameters=HOME,
        script=OFFLINE,
        why="Ana's phone and laptop are offline, and both lists say tuna. Change them, and then "
        "repair the links.",
    ),
    Scenario(
        name="text",
        title="Two people edit one text",
        parameters=HOME | {"shown": "text"},
        why="All devices are online and say “Feed cat”. Cut one off, and type on both sides.",
    ),
    Scenario(
        name="phones",
        title="One list on two phones",
        parameters=SHOP
        | {"phones": True, "shown": "list", "latency_ms": 800}
        | {"anti_entropy": False, "merge_changes": False},
        script=(
            (0, "add", {"node": "first", "name": "milk"}),
            (0, "add", {"node": "second", "name": "rice"}),
        ),
        why="Both phones are offline. Ana has added milk, and then Ben has added rice. When you "
        "sync them, the last write wins.",
    ),
    Scenario(
        name="sold-out",
        title="Thirty replicas and one owner",
        parameters=SHOP
        | {"nodes": 30, "rounds": 5, "trace_sales": True}
        | {"anti_entropy": False, "compare_ms": 6000},
        speed=2,
        why="All replicas offer the last jacket until you set the stock at its owner, n1. Each "
        "node then sends ten messages, which is more than the rumour needs.",
    ),
)
