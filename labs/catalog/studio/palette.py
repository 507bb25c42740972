"""The types of component in a design, and their settings. The board gets them as data.

No setting makes work smaller: what a request needs is in the brief, and capacity has a price.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Literal

from labs.engine import regions
from labs.engine.definition import Parameter
from labs.engine.parameters import number, rule
from labs.parts.balancing import algorithms
from labs.parts.calls import backoff
from labs.parts.rate_limits import limiter
from labs.parts.servers import station

ZONES = ("a", "b", "c")
CORES = {"small": 2, "medium": 4, "large": 8}
THREADS_PER_CORE = 16
KEYS_PER_CORE = 250
ALL, READS, WRITES = "all", "reads", "writes"
NAMED_BY_BRIEF = ("carries", "provider")  # settings to whose choices a brief adds
NONE, PER_ATTEMPT, PER_OPERATION = "none", "per-attempt", "per-operation"
TIMEOUT, MAJORITY = "timeout", "majority"
# settings that the board offers only if the brief has this objective
OFFERED_BY = {
    "idempotency_key": "no_duplicates",
    "failover": "no_split_brain",
    "witness": "no_split_brain",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ComponentType:
    """`placed`: on machines in `zones`; in a `region`, where it survives the loss of a zone; or
    `everywhere` that users are. `asks`: the types to which its wires may lead.
    """

    name: str
    title: str
    group: str
    help: str
    shape: str
    placed: Literal["zones", "region", "everywhere"]
    asks: tuple[str, ...] = ()
    settings: tuple[Parameter, ...] = ()


def choice(name: str, label: str, choices: tuple[str, ...], help: str) -> Parameter:
    """The first choice is the default."""
    return Parameter(
        name=name, type="choice", label=label, default=choices[0], choices=choices, help=help
    )


def option(name: str, label: str, help: str) -> Parameter:
    return replace(rule(name, label, help), default=False)


MACHINES = number(
    "machines",
    "Machines",
    1,
    1,
    16,
    help="The machines share the load, and are spread evenly over the chosen zones.",
)
SIZE = choice(
    "size", "Size", tuple(CORES), "Small has 2 cores, medium 4 and large 8. You pay for each core."
)
QUEUE = (
    number(
        "queue_max",
        "Queue",
        100,
        0,
        500,
        "requests",
        "A machine refuses new requests while this many are waiting.",
    ),
    choice(
        "order",
        "Order of the queue",
        (station.FIRST_COME, station.NEWEST_FIRST, station.BY_PRIORITY),
        "Which request is served next. By priority, writes go before reads.",
    ),
    rule("drops_late", "Skip late requests", "Drops requests whose deadline has passed."),
)
TTL = number(
    "ttl_s", "Time to live", 60, 1, 3600, "s", "No answer is kept longer than the brief allows."
)
COMPUTE = ("service", "fleet", "functions")
PROXIES = ("balancer", "gateway")
ENTRY_POINTS = (*PROXIES, *COMPUTE, "objects")
DOWNSTREAM = (*ENTRY_POINTS, "cache", "database", "queue", "provider")

_TYPES = (
    ComponentType(
        name="people",
        title="Clients",
        group="Edge",
        help="The users of the brief, in all their regions. They call one address, so several "
        "machines need a load balancer.",
        shape="circle",
        placed="everywhere",
        asks=("dns", "cdn", *ENTRY_POINTS),
        settings=(
            number(
                "load_percent",
                "Load",
                100,
                0,
                1000,
                "%",
                "Scales the traffic in your own runs. The judge always uses 100 %.",
            ),
            choice(
                "idempotency_key",
                "Idempotency key",
                (NONE, PER_ATTEMPT, PER_OPERATION),
                "Databases and providers skip a write whose key they have seen. Either every "
                "sender makes a new key for each attempt, or the client makes one for the whole "
                "operation, such as an order.",
            ),
        ),
    ),
    ComponentType(
        name="dns",
        title="DNS",
        group="Edge",
        help="Resolves the name of the site to the nearest address that answers.",
        shape="octagon",
        placed="everywhere",
        asks=("cdn", *ENTRY_POINTS),
        settings=(replace(TTL, default=30, help="Users cache an address for this long."),),
    ),
    ComponentType(
        name="cdn",
        title="CDN",
        group="Edge",
        help="Caches public responses near the users. It is paid by request and by byte.",
        shape="square",
        placed="everywhere",
        asks=ENTRY_POINTS,
        settings=(TTL,),
    ),
    ComponentType(
        name="balancer",
        title="Load balancer",
        group="Edge",
        help="One address for many machines. Its wires say how it chooses among them.",
        shape="diamond",
        placed="region",
        asks=(*ENTRY_POINTS, "cache"),
    ),
    ComponentType(
        name="gateway",
        title="Rate limiter",
        group="Edge",
        help="A gateway that refuses requests above a limit, and balances the others.",
        shape="diamond",
        placed="region",
        asks=DOWNSTREAM,
        settings=(
            choice(
                "per",
                "Limit per",
                ("user", "key", "gateway"),
                "The limit applies to each user, to each key, or to all requests together.",
            ),
            number(
                "requests",
                "Limit",
                5,
                1,
                2000,
                "requests",
                "Allows this many requests per second, or at once with a concurrency limit.",
            ),
            number(
                "burst",
                "Burst",
                5,
                1,
                500,
                "requests",
                "The bucket lets this many requests arrive together.",
            ),
            replace(
                choice("rule", "Algorithm", limiter.RULES, "A leaky bucket lets requests wait."),
                default=limiter.TOKEN_BUCKET,
            ),
        ),
    ),
    ComponentType(
        name="service",
        title="Service",
        group="Compute",
        help=f"Does the work of a request and asks for what it needs. A core has "
        f"{THREADS_PER_CORE} threads, and a request keeps its thread while it waits.",
        shape="circle",
        placed="zones",
        asks=DOWNSTREAM,
        settings=(MACHINES, SIZE, *QUEUE),
    ),
    ComponentType(
        name="fleet",
        title="Autoscaled fleet",
        group="Compute",
        help="A service that autoscales with the load. A machine takes 2 s to start.",
        shape="circle",
        placed="zones",
        asks=DOWNSTREAM,
        settings=(
            replace(MACHINES, label="Fewest machines", default=2),
            number("most", "Most machines", 6, 1, 16, help="You pay only for running machines."),
            number(
                "busy_percent",
                "Target load",
                50,
                10,
                95,
                "%",
                "More machines start when utilisation is above this level.",
            ),
            number("window_s", "Stabilization", 4, 0, 60, "s", "The delay before scaling in."),
            SIZE,
            *QUEUE,
        ),
    ),
    ComponentType(
        name="functions",
        title="Functions",
        group="Compute",
        help="A service that is paid by request and by time, waiting included. A cold start "
        "takes 400 ms.",
        shape="circle",
        placed="region",
        asks=DOWNSTREAM,
        settings=(
            number(
                "at_once",
                "Instances",
                50,
                1,
                200,
                help="Each instance serves one request at a time.",
            ),
        ),
    ),
    ComponentType(
        name="queue",
        title="Queue",
        group="Compute",
        help="Acknowledges a write at once if the brief lets it finish later, and offers it to "
        "workers until it is done.",
        shape="square",
        placed="region",
        asks=("workers", *COMPUTE),
        settings=(
            number(
                "at_once",
                "In flight",
                8,
                1,
                200,
                "jobs",
                "The workers get this many jobs at once, and the others wait.",
            ),
            number(
                "jobs_max",
                "Capacity",
                2000,
                1,
                5000,
                "jobs",
                "The queue refuses new jobs while it holds this many.",
            ),
        ),
    ),
    ComponentType(
        name="workers",
        title="Workers",
        group="Compute",
        help="Machines that do the jobs of a queue.",
        shape="circle",
        placed="zones",
        asks=DOWNSTREAM,
        settings=(MACHINES, SIZE, *QUEUE),
    ),
    ComponentType(
        name="cache",
        title="Cache",
        group="Data",
        help=f"Serves reads that may be stale. Put it beside a service's database (cache-aside), "
        f"or in front of it (read-through). It holds {KEYS_PER_CORE} keys for each core.",
        shape="square",
        placed="zones",
        asks=("database", "provider", *ENTRY_POINTS),
        settings=(
            MACHINES,
            SIZE,
            TTL,
            rule(
                "aside", "Cache-aside", "A service that calls the database itself looks here first."
            ),
        ),
    ),
    ComponentType(
        name="database",
        title="Database",
        group="Data",
        help="Keeps the data. A replica takes over when a leader is gone. A wire to another "
        "database makes that one a replica, also in another region.",
        shape="hexagon",
        placed="zones",
        asks=("database",),
        settings=(
            number(
                "shards",
                "Shards",
                1,
                1,
                8,
                help="Each shard has its own leader and holds a part of the keys.",
            ),
            number("replicas", "Replicas", 0, 0, 4, help="Each leader has this many followers."),
            option(
                "synchronous",
                "Synchronous replication",
                "Acknowledges a write once a replica has it. Otherwise a failover can lose it.",
            ),
            choice(
                "failover",
                "Failover by",
                (TIMEOUT, MAJORITY),
                "By timeout, a replica takes over when the leader is silent. By majority, most "
                "votes must elect the leader and confirm each write, which makes replication "
                "synchronous. Each machine of a shard has one vote.",
            ),
            choice(
                "witness",
                "Witness",
                (NONE, *regions.NAMES),
                "A small machine for each shard, which votes but stores no data. In the "
                "database's own region, it takes a zone that has no replica.",
            ),
            rule(
                "replica_reads",
                "Read from replicas",
                "Followers answer the reads that may be stale.",
            ),
            SIZE,
            *QUEUE,
        ),
    ),
    ComponentType(
        name="objects",
        title="Object store",
        group="Data",
        help="Keeps files. It is paid by request and by byte.",
        shape="hexagon",
        placed="region",
    ),
    ComponentType(
        name="provider",
        title="Outside provider",
        group="Data",
        help="Another company's service. You can change only the wires that call it.",
        shape="octagon",
        placed="region",
        settings=(
            choice("provider", "Provider", ("none",), "Choose a provider that the brief names."),
        ),
    ),
)
COMPONENT_TYPES = {part.name: part for part in _TYPES}

WIRE = (
    choice("carries", "Carries", (ALL, READS, WRITES), "Only these requests use the wire."),
    number(
        "timeout_ms",
        "Timeout",
        3000,
        10,
        10_000,
        "ms",
        "The caller gives up an attempt after this time.",
    ),
    option(
        "fallback",
        "Fallback",
        "If a call to an optional provider fails or times out, answer without it.",
    ),
    number("attempts", "Attempts", 1, 1, 4, help="With more than one, a failed call is retried."),
    replace(
        choice(
            "backoff",
            "Backoff",
            backoff.BACKOFFS,
            "Sets how the delay between retries grows, starting at 50 ms.",
        ),
        default=backoff.FULL_JITTER,
    ),
    number(
        "budget_percent",
        "Retry budget",
        0,
        0,
        100,
        "%",
        "Limits retries to this share of all calls. With 0, there is no limit.",
    ),
    number(
        "breaker_failures",
        "Circuit breaker",
        0,
        0,
        50,
        "failures",
        "Stops calling for 2 s after this many failures in a row. 0 turns it off.",
    ),
    number(
        "under_way_max",
        "Bulkhead",
        0,
        0,
        200,
        "calls",
        "Limits how many calls each machine has in flight. With 0, there is no limit.",
    ),
    number(
        "hedge_ms",
        "Hedge after",
        0,
        0,
        5000,
        "ms",
        "Sends a second call if the first takes longer than this. 0 turns it off.",
    ),
    rule("passes_deadline", "Deadline propagation", "The callee learns how much time is left."),
    choice(
        "rule",
        "Balancing rule",
        tuple(name for name in algorithms.RULES if name != algorithms.WEIGHTED),
        "Which machine is called. Caches and shards are always chosen by key.",
    ),
    number(
        "weight",
        "Weight",
        1,
        1,
        10,
        help="A higher weight gets more of the calls when several targets are equally near.",
    ),
    rule(
        "checks",
        "Health checks",
        "Checks each machine twice a second, and avoids those that do not answer.",
    ),
    number(
        "eject_failures",
        "Eject after",
        0,
        0,
        50,
        "failures",
        "Avoids a machine for 2 s after this many failures in a row. 0 turns it off.",
    ),
)
