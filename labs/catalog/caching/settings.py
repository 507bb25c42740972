"""The settings of the caching lab, and how those that are live reach the nodes."""

from labs.catalog.caching.cluster import clients, configure, notify_shop, on_caches
from labs.catalog.caching.config import (
    ASIDE,
    BACK,
    EARLY,
    EXPIRE,
    INVALIDATE,
    NONE,
    THROUGH,
    WHILE_REVALIDATE,
    WRITE_THROUGH,
)
from labs.catalog.caching.node import CacheNode
from labs.catalog.caching.policies import POLICIES
from labs.catalog.caching.switches import SWITCHES
from labs.engine.settings import Change, Setting, Shared
from labs.engine.simulation import Simulation

NODES_MAX = 5


def set_rate(simulation: Simulation, per_s: int) -> str:
    asking = clients(simulation)
    for client in asking:
        client.memory.rate_per_s = max(1, per_s // len(asking))
    return f"The clients now send {per_s} requests per second"


def set_absent(simulation: Simulation, percent: int) -> str:
    for client in clients(simulation):
        client.memory.absent_percent = percent
    return f"{percent} % of the requests are now for keys that do not exist"


def set_capacity(simulation: Simulation, kb: int) -> str:
    configure(simulation, capacity_bytes=kb * 1000)
    return f"Each cache node now holds {kb} kB"


def set_policy(simulation: Simulation, policy: str) -> str:
    configure(simulation, policy=policy)
    return f"The caches now evict by {policy}"


def set_writes(simulation: Simulation, writes: str) -> str:
    if simulation.parameters["writes"] not in (INVALIDATE, EXPIRE):
        return "Nothing done: in this run, writes go through the cache"
    for client in clients(simulation):
        client.memory.writes = writes
    notify_shop(simulation)
    if writes == INVALIDATE:
        return "A write now invalidates the cached value"
    return "A write now leaves the cached value until it expires"


def set_refresh(simulation: Simulation, refresh: str) -> str:
    configure(simulation, refresh=refresh)
    return f"Refresh is now: {refresh}"


def set_ttl(simulation: Simulation, ms: int) -> str:
    configure(simulation, ttl_us=ms * 1000)
    on_caches(simulation, CacheNode.cap_lifetimes)
    return f"The TTL is now {ms:,} ms"


RATE = Setting(
    "rate_per_s",
    "Requests",
    200,
    1,
    5_000,
    "per second",
    help="How many requests arrive, however slow the answers are.",
    live=Change("Change load", set_rate, action="rate", arg="per_s", suggested=1_000),
)
POPULARITY = Setting(
    "popularity",
    "Popularity",
    "zipf",
    choices=("uniform", "zipf", "hot"),
    live=Shared("popularity", "kind"),
)
ABSENT = Setting(
    "absent_percent",
    "Reads of missing keys",
    0,
    0,
    100,
    "%",
    help="A share of reads for keys that do not exist.",
    live=Change("Ask for missing keys", set_absent, action="absent", arg="percent", suggested=20),
)
CAPACITY = Setting(
    "capacity_kb",
    "Capacity",
    100,
    1,
    10_000,
    "kB",
    help="The size of each cache node.",
    live=Change("Set capacity", set_capacity, action="set_capacity", arg="kb", suggested=100),
)
POLICY = Setting(
    "policy",
    "Eviction",
    "lru",
    choices=tuple(POLICIES),
    help="Which object a full cache evicts. clock counts the arrival of an object as a use. "
    "clock-clear does not.",
    live=Change("Set the eviction policy", set_policy, arg="policy", suggested="sieve"),
)
WRITES = Setting(
    "writes",
    "Writes",
    INVALIDATE,
    choices=(INVALIDATE, EXPIRE, WRITE_THROUGH, BACK),
    help="With invalidate and expire, writes go only to the database. With expire, the cache "
    "is told nothing.",
    live=Change(
        "Set what a write does",
        set_writes,
        arg="writes",
        suggested=EXPIRE,
        help="Whether a write to the database invalidates the cached value or lets it expire.",
        form={"choices": (INVALIDATE, EXPIRE)},
    ),
)
REFRESH = Setting(
    "refresh",
    "Refresh",
    NONE,
    choices=(NONE, EARLY, WHILE_REVALIDATE),
    help="When a cached value is fetched again.",
    live=Change("Set refresh", set_refresh, arg="refresh"),
)
TTL = Setting(
    "ttl_ms",
    "TTL",
    3_000,
    10,
    600_000,
    "ms",
    help="How long a value stays fresh. Values that are already cached expire no later.",
    live=Change("Set the TTL", set_ttl, action="set_ttl", arg="ms", suggested=3_000),
)
FLUSH = Setting("flush_ms", "Flush every", 500, 10, 60_000, "ms", "Write-back.")
SETTINGS = (
    RATE,
    Setting("clients", "Clients", 2, 1, 4),
    Setting("reads_percent", "Reads", 95, 0, 100, "%"),
    Setting("keys", "Keys", 1_000, 5, 10_000),
    POPULARITY,
    Setting(
        "hot_percent", "Share of the hot key", 50, 1, 100, "%", "Used when the popularity is hot."
    ),
    ABSENT,
    Setting(
        "sizes", "Sizes", "equal", choices=("equal", "mixed"), help="1 kB, or 250 to 3,500 bytes."
    ),
    Setting("nodes", "Cache nodes", 2, 1, NODES_MAX),
    CAPACITY,
    POLICY,
    Setting(
        "compare", "Compare policies", True, help="Simulate other policies on the same requests."
    ),
    Setting("warm", "Begin warm", False, help="The first keys are in the caches at the start."),
    Setting("reads", "Reads", ASIDE, choices=(ASIDE, THROUGH)),
    WRITES,
    REFRESH,
    TTL,
    Setting(
        "jitter_percent",
        "TTL jitter",
        10,
        0,
        100,
        "%",
        "It keeps keys that were cached together from expiring together.",
    ),
    Setting("negative_ttl_ms", "TTL of missing keys", 1_000, 10, 60_000, "ms"),
    Setting(
        "stale_ms",
        "Stale for",
        1_000,
        0,
        60_000,
        "ms",
        "How long an expired value is given out while it is revalidated.",
    ),
    FLUSH,
    Setting(
        "dirty_max",
        "Dirty keys at most",
        500,
        1,
        10_000,
        help="Under write-back, a cache node that has this many dirty keys refuses further writes.",
    ),
    Setting(
        "database_ms", "Database takes", 8, 1, 1_000, "ms", "Mean of one request, on one worker."
    ),
    Setting("workers", "Database workers", 8, 1, 64),
    Setting(
        "queue_max",
        "Database queue",
        1_000,
        1,
        5_000,
        help="A request that finds the queue full is refused.",
    ),
    Setting("sync_us", "Disk sync", 500, 0, 100_000, "µs"),
    Setting("latency_us", "Link latency", 500, 10, 100_000, "µs"),
    Setting(
        "jitter_us", "Jitter", 100, 0, 100_000, "µs", "Mean of a long tail on top of the latency."
    ),
    Setting("timeout_ms", "Client timeout", 1_000, 10, 10_000, "ms"),
    Setting(
        "bound_ms",
        "Staleness bound",
        5_000,
        0,
        600_000,
        "ms",
        "The checker reports reads that are older than this.",
    ),
    Setting(
        "overload_ms",
        "Wait limit of the database",
        500,
        1,
        10_000,
        "ms",
        "The checker reports requests that wait longer than this.",
    ),
    Setting(
        "watched",
        "Show every entry",
        False,
        help="For small runs: every request and every change of an entry is recorded.",
    ),
    Setting(
        "topic",
        "Topic",
        "traffic",
        choices={
            "traffic": "Random traffic",
            "sale": "A price cut",
            "race": "A read races a write",
            "shelf": "Eviction by hand",
            "crowd": "A crowd on one key",
            "free-play": "Free play",
        },
        help="Every topic but random traffic is an experiment with a scenario of its own.",
    ),
    *SWITCHES,
)
