"""One cache node with so few entries that each can be seen to age, leave or get lost."""

from functools import partial

from labs.catalog.caching.settings import FLUSH, POLICY, TTL, WRITES
from labs.catalog.caching.switches import JOURNAL, SINGLE_FLIGHT
from labs.engine.figures import Figure, Number, button, buttons, option, readout

HERD = "Clients read one key from a cache. After a miss they wait in the queue of the database."


POWER = buttons(
    "power",
    "",
    option("Stop the cache", "crash", node="n1"),
    option("Start it", "restart", node="n1"),
)
FLUSHES = {
    ms: f"every {ms / 1000:g} s" for ms in (100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000)
}
VIEW_COUNTS = {
    "writes": "write-back",
    "journal": False,
    "flush_ms": 5_000,
    "rate_per_s": 3,
    "reads_percent": 0,
    "popularity": "uniform",
    "timeout_ms": 300,
}
QUEUE = Number(name="queue", label="Database queue", source="field", most=2)

entries = partial(
    Figure,
    picture="cache-entries",
    alt="Five keys, each with its version in the cache and its version in the database.",
    scenario="few-keys",
)
FIGURES = (
    entries(
        name="stale",
        title="Stale reads",
        task="Stop invalidating on writes. For how long does the cache serve stale data?",
        parameters={"ttl_ms": 10_000, "bound_ms": 4_000},
        controls=(
            WRITES.control(
                "writes", "On a write", {"invalidate": "Invalidate", "expire": "Do nothing"}
            ),
            TTL.control("ttl", options={10_000: "10 s", 3_000: "3 s", 1_000: "1 s"}, kind="choice"),
        ),
        numbers=(
            Number(name="stale", label="Stale reads", unit="%"),
            Number(name="reads", label="Database reads", of="databaseReads", unit="/s", decimals=1),
        ),
        status="guarantees",
    ),
    Figure(
        name="eviction",
        title="Eviction",
        adjustable={"capacity_kb": (4, 6, 8)},
        task="Find a policy that keeps the hot key in the cache, even during a scan.",
        alt="The entries of a cache in the order of eviction, and the latest hits and misses.",
        scenario="few-keys",
        parameters={
            "keys": 60,
            "capacity_kb": 8,
            "popularity": "hot",
            "reads_percent": 100,
            "rate_per_s": 5,
            "policy": "fifo",
        },
        controls=(
            POLICY.control(
                "policy",
                "Eviction policy",
                {"fifo": "FIFO", "lru": "LRU", "lfu": "LFU"},
                restarts=False,
                start="fifo",
            ),
            button("export", "Scan all keys", "scan", per_s=25),
        ),
        numbers=(
            Number(name="hits", label="Hit ratio", of="hitRatio", unit="%"),
            Number(
                name="misses",
                label="Misses of the hot key",
                of="hotMisses",
                unit="in 1.5 s",
                most=0,
            ),
        ),
        status="none",
    ),
    entries(
        name="write-back",
        title="Write-back",
        task="Stop the cache while it holds dirty values. What does a journal change?",
        parameters=VIEW_COUNTS,
        controls=(
            FLUSH.control("flush", "Flush", FLUSHES, start=5_000),
            JOURNAL.control(),
            POWER,
        ),
        numbers=(
            Number(name="dirty", label="Dirty values", source="field"),
            readout("load", "Database writes", "/s", decimals=1, most=1.1),
            readout("risk", "Most views unflushed", most=25),
        ),
        show={"products": True},
        status="guarantees",
    ),
    Figure(
        name="flushes",
        title="Write-back",
        task="Stop the cache just before a flush, and just after one. What does a journal change?",
        picture="write-back",
        alt="The view counts of five products in a cache's memory, its journal and the database.",
        scenario="few-keys",
        parameters=VIEW_COUNTS | {"flush_ms": 10_000},
        controls=(
            FLUSH.control(
                "flush", "Flush", {s * 1000: f"every {s} s" for s in (1, 2, 5, 10, 15, 30)}
            ),
            JOURNAL.control(),
            POWER,
        ),
        numbers=(
            readout("lost", "Views lost", most=0),
            readout("load", "Database writes", "/s", decimals=1),
            readout("behind", "Most views unflushed"),
        ),
        status="none",
    ),
    Figure(
        name="stampede",
        title="A cache stampede",
        adjustable={"database_ms": (250, 500, 1000)},
        task="Remove the hot key from the cache. How many queries reach the database?",
        alt=f"{HERD} A chart shows how long each read took.",
        scenario="one-key",
        controls=(
            button("remove", "Remove the hot key", "invalidate", key="k0"),
            SINGLE_FLIGHT.control(),
        ),
        numbers=(
            readout("queries", "Queries since the removal"),
            QUEUE,
            Number(
                name="p99",
                label="p99 latency",
                source="operations",
                of="p99_ms",
                unit="ms",
                span_s=2,
                most=1500,
            ),
        ),
        show={"reads": True},
        status="none",
    ),
    Figure(
        name="metastable",
        title="A stampede that never ends",
        task="Shorten the TTL. Does the database ever catch up?",
        picture="stampede",
        alt=HERD,
        scenario="one-key",
        parameters={"timeout_ms": 1_000},
        controls=(
            TTL.control("ttl", options={600_000: "10 min", 2_000: "2 s"}, kind="choice"),
            SINGLE_FLIGHT.control(),
        ),
        numbers=(
            QUEUE,
            Number(
                name="errors",
                label="Failed reads",
                source="operations",
                of="failed_percent",
                unit="%",
                span_s=2,
                most=1,
            ),
            Number(name="left", label="TTL left", of="ttlLeft", unit="s", decimals=1),
        ),
        status="none",
    ),
)
