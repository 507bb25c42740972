"""Named starts, each with a seed that shows the typical case. Two nodes at 2,000 requests a second,
if nothing else is said.
"""

from functools import partial

from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario

BUSY = {
    "rate_per_s": 2_000,
    "keys": 2_000,
    "capacity_kb": 300,
    "ttl_ms": 10_000,
    "bound_ms": 12_000,
    "workers": 16,
}
HOT = {
    "rate_per_s": 1_500,
    "popularity": "hot",
    "hot_percent": 80,
    "keys": 50,
    "database_ms": 120,
    "workers": 8,
    "ttl_ms": 60_000,
    "bound_ms": 70_000,
    "reads_percent": 100,
    "compare": False,
    "warm": True,
}
WATCHED = {
    "watched": True,
    "nodes": 1,
    "clients": 1,
    "compare": False,
    "warm": True,
    "ttl_ms": 600_000,
    "jitter_percent": 0,
}
SHOP = {
    **WATCHED,
    "warm": False,
    "keys": 5,
    "writes": "expire",
    "single_flight": False,
    "leases": False,
    "database_ms": 1,
    "jitter_us": 0,
    "timeout_ms": 10_000,
    "overload_ms": 10_000,
    "bound_ms": 600_000,
}
LONG_TTL = {"ttl_ms": 60_000, "bound_ms": 62_000}
scenario = partial(Scenario, seed=7)

SCENARIOS = (
    scenario(
        name="steady",
        title="A cache at work",
        parameters=BUSY,
        why="Zipf's law and a cache that holds a third of the keys: seven reads in ten never "
        "reach the database.",
    ),
    scenario(
        name="small",
        title="A cache that is too large",
        parameters={
            **BUSY,
            **LONG_TTL,
            "capacity_kb": 400,
            "policy": "fifo",
            "reads_percent": 99,
        },
        why="FIFO with 800 kB. The simulated policies beside it show how much of that is not "
        "needed.",
    ),
    scenario(
        name="stampede",
        title="Everybody misses at once",
        parameters={**HOT, "single_flight": False},
        opens_at_us=5_500_000,
        why="One key takes 80 % of the reads, and the database needs 120 ms for it. At 6 s the "
        "key is invalidated, and nothing protects the database.",
        script=(at(6, "invalidate", key="k0"),),
    ),
    scenario(
        name="expiry",
        title="The hot key expires",
        opens_at_us=1_500_000,
        parameters={
            **HOT,
            "single_flight": False,
            "ttl_ms": 2_000,
            "jitter_percent": 0,
            "bound_ms": 5_000,
            "keys": 20,
        },
        why="A time to live of two seconds without jitter causes the same stampede every two "
        "seconds.",
    ),
    scenario(
        name="write-back",
        title="Acknowledged, not yet saved",
        parameters={
            **BUSY,
            "rate_per_s": 1_000,
            "reads_percent": 80,
            "writes": "write-back",
            "journal": False,
            "flush_ms": 1_000,
        },
        why="Two hundred writes per second, flushed once a second: at any moment dozens are in the "
        "caches alone.",
    ),
    scenario(
        name="scan",
        title="A scan comes by",
        parameters={
            **BUSY,
            **LONG_TTL,
            "reads_percent": 100,
            "capacity_kb": 200,
            "workers": 32,
        },
        opens_at_us=7_500_000,
        script=(at(8, "scan", per_s=1_000),),
        why="The LRU cache is warm after 8 s. Then a scan reads every key once, and useful keys "
        "make room for keys that are not requested again.",
    ),
    scenario(
        name="missing",
        title="Requests for missing keys",
        opens_at_us=3_500_000,
        parameters={
            **BUSY,
            **LONG_TTL,
            "reads_percent": 100,
            "negative_caching": False,
            "workers": 8,
            "database_ms": 28,
            "capacity_kb": 600,
            "warm": True,
        },
        script=(at(4, "absent", percent=60),),
        why="From 4 s on, six reads in ten are for keys that do not exist. No cache remembers "
        "that, so these reads all reach the database.",
    ),
    scenario(
        name="lost-node",
        title="A cache node stops",
        opens_at_us=5_500_000,
        parameters={**BUSY, "nodes": 4, "capacity_kb": 150},
        script=(at(6, "crash", node="any-cache"), at(12, "restart_all")),
        why="One of four nodes stops at 6 s: its quarter of the keys moves on along the ring, "
        "cold, and comes back cold at 12 s.",
    ),
    scenario(
        name="few-keys",
        title="Five keys",
        parameters={**WATCHED, "keys": 5, "rate_per_s": 12, "reads": "read-through"},
        why="One cache node and so few requests that the eye can follow each one.",
    ),
    scenario(
        name="one-key",
        title="One hot key, one slow database",
        parameters={
            **WATCHED,
            "keys": 5,
            "popularity": "hot",
            "hot_percent": 100,
            "reads_percent": 100,
            "rate_per_s": 20,
            "database_ms": 500,
            "workers": 1,
            "queue_max": 20,
            "timeout_ms": 10_000,
            "single_flight": False,
        },
        objective=Objective(p99_ms=1500, failures_percent=1),
        why="About ten reads arrive while the database answers one, so a stampede can be counted.",
    ),
    scenario(
        name="sale",
        title="A price cut",
        parameters={**SHOP, "topic": "sale", "ttl_ms": 8_000},
        speed=2,
        why="The price changes just after it was cached, which is the worst case for a TTL.",
    ),
    scenario(
        name="race",
        title="A read races a write",
        parameters={**SHOP, "topic": "race"},
        why="A read and a write have two steps each, and you choose their order.",
    ),
    scenario(
        name="shelf",
        title="Eviction by hand",
        parameters={**SHOP, "topic": "shelf", "capacity_kb": 3, "database_ms": 98},
        why="The cache has room for three of five products, and you choose which to evict.",
    ),
    scenario(
        name="crowd",
        title="A crowd on one key",
        parameters={
            **SHOP,
            "topic": "crowd",
            "warm": True,
            "leases": True,
            "rate_per_s": 10,
            "database_ms": 395,
            "workers": 1,
        },
        objective=Objective(p99_ms=1000, failures_percent=1),
        why="Shoppers arrive at an even pace, so a stampede's size depends only on the crowd.",
    ),
)
