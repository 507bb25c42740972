"""The rules that can be turned off, each with a seed and script under which its absence shows, and
its presence does not.

Parameters make the exposure quick to see: values live long, so that a stale one is seen, and the
bound is tight.
"""

from functools import partial

from labs.catalog.caching.config import BACK
from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting, Shared

LONG_LIVED = {"ttl_ms": 600_000, "bound_ms": 400, "compare": False}
WRITE_BACK = {**LONG_LIVED, "rate_per_s": 400, "reads_percent": 80, "keys": 200, "writes": BACK}
SET_RULE = Shared("set_rule", "state", selector="rule")
counterexample = partial(Counterexample, seed=7)

# 1,200 reads a second of one key, which takes the database 100 ms: while it is fetched, 120
# more clients miss it.
SINGLE_FLIGHT = Setting(
    "single_flight",
    "Single flight",
    True,
    help="One client, or the node, fetches a missing key; the others wait for what it brings.",
    live=SET_RULE,
    without=counterexample(
        "database-overload",
        4_000_000,
        (at(1.9, "invalidate", key="k0"),),
        {
            **LONG_LIVED,
            "rate_per_s": 1_500,
            "popularity": "hot",
            "hot_percent": 80,
            "keys": 10,
            "database_ms": 100,
            "reads_percent": 100,
        },
    ),
)
JOURNAL = Setting(
    "journal",
    "Journal",
    True,
    help="Under write-back a write is on the node's disk before it is acknowledged.",
    live=SET_RULE,
    without=counterexample(
        "lost-writes",
        6_000_000,
        (
            at(2.2, "power_loss", node="dirtiest-cache"),
            at(3, "restart_all"),
        ),
        WRITE_BACK,
    ),
)
# Links that let messages overtake each other: a set that left before an invalidation arrives
# after it.
LEASES = Setting(
    "leases",
    "Leases",
    True,
    help="A value is stored only if no write came between its read and now (Nishtala et al. "
    "2013, section 3.2.1).",
    live=SET_RULE,
    without=counterexample(
        "staleness-bound",
        6_000_000,
        parameters={
            **LONG_LIVED,
            "rate_per_s": 1_000,
            "reads_percent": 90,
            "keys": 200,
            "jitter_us": 15_000,
            "workers": 32,
        },
        seed=5,
    ),
)
SWITCHES = (
    SINGLE_FLIGHT,
    LEASES,
    # Two writes of one key on their way at once: the database's answers arrive in the other order.
    Setting(
        "newest_wins",
        "Newest wins",
        True,
        help="A cache node never replaces a value by an older version of it.",
        live=SET_RULE,
        without=counterexample(
            "staleness-bound",
            6_000_000,
            parameters={
                **LONG_LIVED,
                "rate_per_s": 1_000,
                "reads_percent": 85,
                "keys": 50,
                "jitter_us": 10_000,
                "workers": 32,
                "reads": "read-through",
                "writes": "write-through",
            },
        ),
    ),
    # 600 reads a second of 200 keys that do not exist, against a database that does 270; single
    # flight alone is no help.
    Setting(
        "negative_caching",
        "Negative caching",
        True,
        help="That a key does not exist is remembered for a while, like a value.",
        live=SET_RULE,
        without=counterexample(
            "database-overload",
            4_000_000,
            (at(1, "absent", percent=60),),
            {
                **LONG_LIVED,
                "rate_per_s": 1_000,
                "reads_percent": 100,
                "keys": 50,
                "database_ms": 30,
                "negative_ttl_ms": 5_000,
                "overload_ms": 300,
            },
        ),
    ),
    Setting(
        "invalidate_after_write",
        "Invalidate after the write",
        True,
        help="A write updates the database first and then invalidates the cache. In the other "
        "order, a read in between caches the stale value again.",
        without=counterexample(
            "staleness-bound",
            6_000_000,
            parameters={
                **LONG_LIVED,
                "rate_per_s": 1_000,
                "keys": 200,
                "database_ms": 30,
                "workers": 32,
            },
        ),
    ),
    # The database is away for a second and a half: what was flushed then went nowhere.
    Setting(
        "flush_before_removal",
        "Flush before removal",
        True,
        help="Under write-back a value stays dirty until the database has acknowledged its flush.",
        live=SET_RULE,
        without=counterexample(
            "lost-writes",
            6_000_000,
            (
                at(1.9, "crash", node="database"),
                at(3.4, "restart", node="database"),
            ),
            WRITE_BACK,
        ),
    ),
    JOURNAL,
)
# The clients, not the cache nodes, invalidate after a write.
CACHE_RULES = tuple(switch.name for switch in SWITCHES if switch.live)
