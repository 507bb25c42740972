"""For each chapter of the shop: how its shops vary, what is undone, and which faults follow.

Every pair of a change and a fault should have several outcomes, depending on the rest of the shop.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from labs.catalog.studio.customers.shops import KINDS, ORDER, PAGE, Fault
from labs.catalog.studio.palette import MAJORITY, OPERATOR, TIMEOUT

type Choices = dict[str, tuple[Any, ...]]  # for fields of `Shop`


class Change(NamedTuple):
    """`values` maps each value that the field may have to its new one, which is `{}` in `text`.
    `needs` is what the rest of the shop must have.
    """

    field: str
    values: Mapping[Any, Any]
    text: str
    needs: Choices = {}


class Pair(NamedTuple):
    change: Change
    faults: tuple[Fault, ...]
    choices: Choices = {}  # in place of the topic's


class Topic(NamedTuple):
    title: str
    choices: Choices
    pairs: tuple[Pair, ...]


EITHER, OFF = (False, True), {True: False}
USERS = (KINDS, KINDS, (PAGE,), (ORDER,))
ZONES = ("a", "b", "c")
SPREADS = ("abc", "bca", "cab", "ab", "bc", "ca")
ONE_ZONE = {"abc": "a", "bca": "b", "ab": "a", "ac": "a", "ba": "b", "bc": "b"}
TWO_ZONES = {"abc": "ab", "acb": "ac", "bac": "ba", "bca": "bc"}
BY_MAJORITY: Choices = {"failover": (MAJORITY,)}
QUEUED: Choices = {"payment": ("queued",)}

NO_CACHE = Change("has_cache", OFF, "Cache is removed.")
FEWER_CORES = Change("database_cores", {8: 2, 4: 2}, "Every database machine gets only {} cores.")
NO_FALLBACK = Change("has_fallback", OFF, "The fallback for Suggestions is turned off.")
LONG_TIMEOUT = Change(
    "provider_timeout_ms", {150: 2_500, 200: 2_500}, "The timeout for Suggestions becomes {:,} ms."
)
NO_FOLLOWERS = Change("followers", {1: 0, 2: 0}, "The followers of Database are removed.")
ONE_FOLLOWER = Change("followers", {2: 1}, "One follower of Database is removed.")
ASYNCHRONOUS = Change("is_synchronous", OFF, "Synchronous replication is turned off.")
LEADER_READS = Change(
    "reads_followers",
    OFF,
    "Only the leader of Database may answer pages.",
    {"stored": (KINDS, KINDS, (PAGE,))},
)
NO_QUEUE = Change(
    "payment",
    {"queued": "direct"},
    "Queue, Workers and any outbox are removed. Shop calls Payment itself, with the same timeout.",
)
NO_KEY = Change("has_key", OFF, "Orders no longer carry an idempotency key.")
NO_OUTBOX = Change("has_outbox", OFF, "The outbox is turned off.", QUEUED)
SHORT_TIMEOUT = Change(
    "provider_timeout_ms", {2_500: 400}, "The timeout for Payment becomes {:,} ms."
)
BY_TIMEOUT = Change("failover", {MAJORITY: TIMEOUT}, "Database fails over by timeout.")
BY_OPERATOR = Change("failover", {MAJORITY: OPERATOR}, "Database fails over only by operator.")
NO_WITNESS = Change("has_witness", OFF, "The witness of Database is removed.", BY_MAJORITY)
NO_CHECKS = Change("has_checks", OFF, "The load balancer's health checks are turned off.")
NO_RETRIES = [
    Change(f"{kind}_attempts", {2: 1, 3: 1}, f"The load balancer no longer retries {kind}s.")
    for kind in KINDS
]
LATE_RETRIES = [
    Change(
        f"{kind}_timeout_ms",
        {150: 1_000, 200: 1_500},
        f"The load balancer's timeout for {kind}s becomes {{:,}} ms.",
    )
    for kind in KINDS
]
SHOP_IN_ONE_ZONE = Change("zones", ONE_ZONE, "All machines of Shop move to zone {}.")
DATA_IN_ONE_ZONE = Change("database_zones", ONE_ZONE, "All machines of Database move to zone {}.")
DATA_IN_TWO_ZONES = Change(
    "database_zones",
    TWO_ZONES,
    "The second follower of Database moves to zone {0[0]}.",
    {"followers": (2,)},
)

RUSH = (Fault("rush", 3), Fault("rush", 4))
SLOW_DATABASE = (Fault("slow database", 10), Fault("slow database", 20))
SLOW_PROVIDER = (Fault("slow provider", 10), Fault("slow provider", 20))
SLOW_PAYMENT = (Fault("slow provider", 20), Fault("slow provider", 50))
DEAD_LEADER, PARTITION = (Fault("dead leader"),), (Fault("partition"),)
DEAD_MACHINE = (Fault("dead machine"),)
DEAD_ZONE = (Fault("dead zone", zone="a"), Fault("dead zone", zone="b"))

DATA: Choices = {
    "pages_per_s": (8, 10, 12),
    "orders_per_s": (8, 10, 12),
    "has_cache": EITHER,
    "stored": USERS,
    "page_ms": (10, 20, 40),
    "order_ms": (10, 20, 40),
}
BUSY_DATA: Choices = DATA | {
    "cores": (8,),
    "pages_per_s": (5, 8, 10, 12),
    "orders_per_s": (5, 8, 10),
    "page_ms": (10, 20, 100, 120),
    "order_ms": (10, 20, 100, 120),
}
QUIET_DATA: Choices = DATA | {
    "pages_per_s": (3, 4, 5),
    "orders_per_s": (3, 4, 5),
    "page_ms": (5, 10, 40, 50, 80, 100),
    "order_ms": (5, 10, 40, 50, 80, 100),
    "database_cores": (2, 4, 8, 8),
}
PROVIDER: Choices = {
    "pages_per_s": (6, 8, 10, 12, 15),
    "orders_per_s": (6, 8, 10, 12),
    "machines": (1, 2, 3),
    "cores": (2, 4),
    "provider_ms": (5, 10, 40, 50, 80, 100),
}

TOPICS = {
    "shop-1": Topic(
        "A cache and its database",
        BUSY_DATA,
        (
            Pair(NO_CACHE, RUSH, {"database_cores": (2, 2, 4)}),
            Pair(NO_CACHE, SLOW_DATABASE, QUIET_DATA),
            Pair(FEWER_CORES, RUSH),
        ),
    ),
    "shop-2": Topic(
        "An optional provider",
        PROVIDER
        | {
            "suggested": USERS,
            "has_fallback": (False, True, True),
            "provider_timeout_ms": (150, 200, 2_500),
        },
        (
            Pair(NO_FALLBACK, SLOW_PROVIDER),
            Pair(NO_FALLBACK, (Fault("dead provider"),)),
            Pair(LONG_TIMEOUT, SLOW_PROVIDER),
            Pair(LONG_TIMEOUT, (Fault("dead provider"),)),
        ),
    ),
    "shop-3": Topic(
        "A replicated database",
        DATA | {"followers": (1, 2), "reads_followers": EITHER, "is_synchronous": EITHER},
        (
            Pair(NO_FOLLOWERS, DEAD_LEADER),
            Pair(ASYNCHRONOUS, DEAD_LEADER),
            Pair(NO_CACHE, DEAD_LEADER, {"followers": (0, 1, 2)}),
            Pair(
                LEADER_READS,
                RUSH,
                {**BUSY_DATA, "followers": (2, 3, 3), "has_cache": (False, False, True)},
            ),
        ),
    ),
    "shop-4": Topic(
        "Payments and a queue",
        PROVIDER
        | {
            "orders_per_s": (8, 10, 20, 25, 30),
            "machines": (1, 1, 2),
            "payment": ("queued", "direct"),
            "has_key": EITHER,
            "has_outbox": EITHER,
            "provider_ms": (3, 5, 20, 40, 50, 100, 150),
            "provider_timeout_ms": (400, 2_500),
        },
        (
            Pair(NO_QUEUE, SLOW_PAYMENT),
            Pair(NO_KEY, SLOW_PAYMENT),
            Pair(SHORT_TIMEOUT, SLOW_PAYMENT[:1]),
            Pair(NO_OUTBOX, (Fault("dead queue"),)),
        ),
    ),
    "shop-5": Topic(
        "Failover and majorities",
        DATA
        | {
            "followers": (1, 2),
            "reads_followers": EITHER,
            "failover": (MAJORITY, MAJORITY, TIMEOUT),
            "has_witness": EITHER,
        },
        (
            Pair(BY_TIMEOUT, PARTITION),
            Pair(BY_OPERATOR, DEAD_LEADER),
            Pair(NO_WITNESS, PARTITION),
            Pair(ONE_FOLLOWER, PARTITION),
            Pair(ONE_FOLLOWER, DEAD_LEADER, {"is_synchronous": EITHER}),
        ),
    ),
    "shop-6": Topic(
        "Timeouts and retries",
        {
            "pages_per_s": (8, 10, 12),
            "orders_per_s": (6, 8, 10),
            "has_checks": (False, False, True),
            **{f"{kind}_attempts": (1, 2, 3) for kind in KINDS},
            **{f"{kind}_timeout_ms": (200, 1_000, 1_500) for kind in KINDS},
        },
        (
            Pair(NO_CHECKS, DEAD_MACHINE),
            *(Pair(change, DEAD_MACHINE) for change in (*NO_RETRIES, *LATE_RETRIES)),
            *(Pair(change, (Fault("errors"),)) for change in NO_RETRIES),
        ),
    ),
    "shop-7": Topic(
        "Zones",
        DATA
        | BY_MAJORITY
        | {
            "machines": (3, 4),
            "zones": SPREADS,
            "cache_zone": ZONES,
            "second_zone": ZONES,
            "database_zones": SPREADS,
            "followers": (2,),
        },
        tuple(
            Pair(change, DEAD_ZONE)
            for change in (SHOP_IN_ONE_ZONE, DATA_IN_ONE_ZONE, DATA_IN_TWO_ZONES)
        ),
    ),
}
