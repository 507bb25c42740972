"""The caching lab: its nodes, and the parts that the modules beside this one declare."""

from collections.abc import Mapping
from typing import Any

from msgspec.structs import asdict, replace

from labs.catalog.caching import free_play
from labs.catalog.caching.actions import ACTIONS, SELECTORS
from labs.catalog.caching.challenges import CHALLENGES
from labs.catalog.caching.client import CacheClient, CacheClientConfig
from labs.catalog.caching.config import DATABASE, CacheConfig, Settings
from labs.catalog.caching.database import Database, DatabaseConfig
from labs.catalog.caching.figures import FIGURES
from labs.catalog.caching.invariants import INVARIANTS
from labs.catalog.caching.labels import LABELS, OUTCOMES
from labs.catalog.caching.measures import GIVENS, MEASURES
from labs.catalog.caching.node import CacheNode
from labs.catalog.caching.panels import MESSAGES, METRICS_US, NOTES, PANELS, TOPOLOGY
from labs.catalog.caching.puzzles import PUZZLES
from labs.catalog.caching.scenarios import SCENARIOS
from labs.catalog.caching.settings import SETTINGS
from labs.catalog.caching.shop.actions import SHOP_ACTIONS
from labs.catalog.caching.shop.figures import SHOP_FIGURES
from labs.catalog.caching.shop.nodes import ShopCache, ShopConfig, SteadyDatabase
from labs.catalog.caching.shop.topics import SHOP_CLIENTS, SHOP_CONSTANTS, SHOP_NOTES, SHOP_ROWS
from labs.catalog.caching.switches import CACHE_RULES
from labs.catalog.caching.watched import Held, WatchedCache, WatchedClient, WatchedDatabase, Written
from labs.engine.definition import Lab, Objective, Setup, step
from labs.engine.faults import CHAOS, DISK_FAULTS, DUPLICATION, PROCESS_FAULTS, SAMPLED_LINK_FAULTS
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require
from labs.engine.workload import Popularity
from labs.parts.servers.station import name_workers

SAMPLES_PER_S = 10  # requests shown one by one
# beside the real one; without writes TTL is FIFO, and both forms of CLOCK are near LRU
COMPARED = ("fifo", "lru", "lfu", "sieve", "wtinylfu")


def setup(p: Mapping[str, Any]) -> Setup:
    servers = tuple(f"n{i + 1}" for i in range(p["nodes"]))
    settings = Settings(
        policy=p["policy"],
        capacity_bytes=p["capacity_kb"] * 1000,
        refresh=p["refresh"],
        **{name: p[name] for name in CACHE_RULES},
    )
    cache = CacheConfig(
        servers=servers,
        settings=settings,
        reads=p["reads"],
        writes=p["writes"],
        ttl_us=p["ttl_ms"] * 1000,
        jitter_percent=p["jitter_percent"],
        negative_ttl_us=p["negative_ttl_ms"] * 1000,
        stale_us=p["stale_ms"] * 1000,
        lease_us=2 * p["timeout_ms"] * 1000,
        flush_us=p["flush_ms"] * 1000,
        dirty_max=p["dirty_max"],
        mixed_sizes=p["sizes"] == "mixed",
        compare=COMPARED if p["compare"] else (),
        warm_keys=p["keys"] if p["warm"] else 0,
        fetch_us=p["database_ms"] * 1000,
    )
    database = DatabaseConfig(
        workers=name_workers(p["workers"]),
        service_us=p["database_ms"] * 1000,
        queue_max=p["queue_max"],
    )
    link = LinkSpec(latency_us=p["latency_us"], jitter_us=p["jitter_us"])
    asking = CacheClientConfig(
        servers=servers,
        rate_per_s=max(1, p["rate_per_s"] // p["clients"]),
        timeout_us=p["timeout_ms"] * 1000,
        popularity=Popularity(kind=p["popularity"], keys=p["keys"], hot_percent=p["hot_percent"]),
        reads_percent=p["reads_percent"],
        writes=p["writes"],
        invalidate_after_write=p["invalidate_after_write"],
        absent_percent=p["absent_percent"],
        round_trip_us_max=link.round_trip_us_max,
    )
    node, store, client = (
        (WatchedCache, WatchedDatabase, WatchedClient)
        if p["watched"]
        else (CacheNode, Database, CacheClient)
    )
    nodes: dict[str, Node] = {id: node(cache) for id in servers}
    nodes[DATABASE] = store(database)
    nodes |= {f"c{i + 1}": client(asking) for i in range(p["clients"])}
    if shop := SHOP_CLIENTS.get(p["topic"]):
        nodes |= {id: ShopCache(cache) for id in servers}
        nodes[DATABASE] = SteadyDatabase(database)
        nodes["c1"] = shop(
            ShopConfig(**asdict(asking), cache=replace(settings, ttl_us=cache.ttl_us))
        )
    return Setup(
        nodes=nodes,
        link=link,
        sync_us=p["sync_us"],
        metrics_us=METRICS_US,
        sample_every=1 if p["watched"] else max(1, p["rate_per_s"] // SAMPLES_PER_S),
    )


LAB = Lab(
    title="Caching",
    version=8,
    summary="Clients, a tier of cache nodes and a database that gets slow under load: what a "
    "cache saves, and what it can get wrong.",
    lessons=("8.1", "8.9"),
    settings=SETTINGS,
    scenarios=(*SCENARIOS, free_play.SCENARIO),
    free_play=free_play.FIGURE,
    actions=(*PROCESS_FAULTS, *DISK_FAULTS, *SAMPLED_LINK_FAULTS, *CHAOS, *ACTIONS, *SHOP_ACTIONS),
    retired_actions=DUPLICATION,
    requirements=(
        require(
            "flush scan crash-cache popularity absent",
            "This experiment has no steady traffic on many keys.",
            topic=("traffic", free_play.TOPIC),
        ),
        require("flush invalidate", "No cache node is running.", node={"role": "cache"}),
        require(
            "set_writes",
            "In this run, writes go through the cache.",
            writes=("invalidate", "expire"),
        ),
    ),
    steps=(
        step("flush", "Empty the caches", "flush"),
        step("scan", "Scan all keys", "scan"),
        step("crash-cache", "Stop a cache node", "crash", node="any-cache"),
        step(
            "crash-dirtiest",
            "Stop the cache node with the most dirty keys",
            "crash",
            node="dirtiest-cache",
        ),
        step("kill-database", "Stop the database", "crash", node="database"),
        step("restart-all", "Start all stopped nodes", "restart_all"),
        step("shift", "Let other keys become popular", "popularity", kind="zipf", shift=300),
        step("change-price", "Change a price", "write", key="k0"),
        step("expire-hot", "Invalidate the hottest key", "invalidate", key="k0"),
    ),
    figures=(*SHOP_FIGURES, *FIGURES),
    rows={"held": list[Held], "written": dict[str, Written], **SHOP_ROWS},
    constants=SHOP_CONSTANTS | free_play.CONSTANTS,
    invariants=INVARIANTS,
    transient=("database-overload",),
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    puzzles=PUZZLES,
    messages=MESSAGES,
    labels=LABELS,
    outcomes=OUTCOMES,
    notes={**NOTES, **SHOP_NOTES},
    topology=TOPOLOGY,
    panels=PANELS,
    selectors=SELECTORS,
    setup=setup,
    objective=Objective(p99_ms=200, failures_percent=1),
)
