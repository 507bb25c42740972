"""The types of component in a design. Each is defined once, here, and the board gets it as data.

Wiring, routing and the judge treat a component by its role. So a new type in one of these roles
needs only its definition, and a class of node if none fits. It must have the settings that the
other types of its role have in common.

No setting makes work smaller: what a request needs is in the brief, and capacity has a price.
"""

from dataclasses import dataclass, replace
from functools import cache
from typing import Literal, NamedTuple

import msgspec

from labs.engine import regions
from labs.engine.definition import Parameter
from labs.engine.parameters import number, rule
from labs.parts import pricing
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
TIMEOUT, OPERATOR, MAJORITY = "timeout", "operator", "majority"
# settings that the board offers only if the brief has this objective
OFFERED_BY = {
    "idempotency_key": "no_duplicates",
    "failover": "no_split_brain",
    "witness": "no_split_brain",
    "outbox": "no_partial_writes",
}


Role = Literal[
    "people", "dns", "cdn", "proxy", "compute", "queue", "workers", "cache", "database", "objects",
    "provider",
]  # fmt: skip
FREE = pricing.Price()


class Remedy(NamedTuple):
    """A setting that the judge raises, by each factor, when a component lacks capacity."""

    setting: str
    words: str  # with a place for the new value
    factors: tuple[int, ...] = (2,)


@dataclass(frozen=True, slots=True, kw_only=True)
class ComponentType:
    name: str
    title: str
    role: Role
    group: str  # on the board
    help: str
    icon: str  # an SVG path of 24 by 24 units
    shape: str  # of its machines in the topology
    # On machines in `zones`; in a `region`, where it survives the loss of a zone; or `everywhere`
    # that users are.
    placed: Literal["zones", "region", "everywhere"]
    node: str  # module and class in this package, which import these definitions
    calls: tuple[Role, ...] = ()  # where its wires may lead
    turn: int | None = None  # its place on a request's way to a service, if it has a fixed one
    settings: tuple[Parameter, ...] = ()
    price: pricing.Price = FREE
    rented: str = ""  # what the rent pays for, unless that is its machines
    work_us: int = 1_000  # for a request, unless the brief says
    workers: int = 8  # unless its settings say
    remedies: tuple[Remedy, ...] = ()
    duty: str = "routes the requests"
    idle_hint: str = "It needs wires from a caller, and to its dependencies."

    @property
    def asks(self) -> tuple[str, ...]:
        """The types to which its wires may lead."""
        return list_types(*self.calls)


@cache
def list_types(*roles: Role) -> tuple[str, ...]:
    return tuple(one.name for role in roles for one in _TYPES if one.role == role)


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
ENTRY_POINTS: tuple[Role, ...] = ("proxy", "compute", "objects")
DOWNSTREAM: tuple[Role, ...] = (*ENTRY_POINTS, "cache", "database", "queue", "provider")
LARGER = Remedy("size", "the size {}")  # tries each larger size
MORE_MACHINES = (Remedy("machines", "{} machines", (2, 4)), LARGER)
# Of the three requests for a job, workers make two (receive and delete) for ten jobs at a time.
BATCHED_QUEUE = pricing.Price(
    request_nanodollars=pricing.QUEUE.request_nanodollars * (10 + 2) // 30
)

_TYPES = (
    ComponentType(
        name="people",
        title="Clients",
        role="people",
        group="Edge",
        help="The users of the brief, in all their regions. They call one address, so several "
        "machines need a load balancer.",
        icon="M9 5a3 3 0 1 0 .01 0M3 20c0-8 12-8 12 0M16 5c3.5 0 3.5 6 0 6M18 14.5c2 1 3 3 3 5.5",
        shape="circle",
        placed="everywhere",
        node="load_generator.LoadGenerator",
        turn=0,
        calls=("dns", "cdn", *ENTRY_POINTS),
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
        role="dns",
        group="Edge",
        help="Resolves the name of the site to the nearest address that answers.",
        icon="M12 3v3M12 13v8M5 6h12l3.5 3.5L17 13H5zM9 21h6",
        shape="octagon",
        placed="everywhere",
        node="edge.NameServer",
        turn=1,
        price=pricing.NAME_SERVER,
        calls=("cdn", *ENTRY_POINTS),
        settings=(replace(TTL, default=30, help="Users cache an address for this long."),),
    ),
    ComponentType(
        name="cdn",
        title="CDN",
        role="cdn",
        group="Edge",
        help="Caches public responses near the users, and sends other requests to the nearest "
        "region that answers. It is paid by request and by byte.",
        icon="M12 3a9 9 0 1 0 .01 0M3 12h18M12 3c-5 5-5 13 0 18M12 3c5 5 5 13 0 18",
        shape="square",
        placed="everywhere",
        node="cache.CacheServer",
        turn=2,
        calls=ENTRY_POINTS,
        settings=(TTL,),
    ),
    ComponentType(
        name="balancer",
        title="Load balancer",
        role="proxy",
        group="Edge",
        help="One address for many machines. It spreads the requests over them.",
        icon="M3 12h18M7 12c6 0 4-7 10-7h4M7 12c6 0 4 7 10 7h4",
        shape="diamond",
        placed="region",
        node="server.StudioServer",
        turn=4,
        price=pricing.BALANCER,
        rented="one balancer",
        work_us=500,
        calls=(*ENTRY_POINTS, "cache"),
    ),
    ComponentType(
        name="gateway",
        title="Rate limiter",
        role="proxy",
        group="Edge",
        help="A gateway that refuses requests above a limit, and balances the others.",
        icon="M4 5h16l-6 8v5l-4 2v-7z",
        shape="diamond",
        placed="region",
        node="edge.RateLimiter",
        turn=3,
        price=pricing.GATEWAY,
        rented="one balancer and two small machines",
        calls=DOWNSTREAM,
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
                "Allows this many requests per second.",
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
                choice(
                    "rule",
                    "Algorithm",
                    limiter.RULES,
                    "A leaky bucket lets requests wait. A concurrency limit applies the limit to "
                    "the requests in flight.",
                ),
                default=limiter.TOKEN_BUCKET,
            ),
        ),
    ),
    ComponentType(
        name="service",
        title="Service",
        role="compute",
        group="Compute",
        help=f"Does the work of a request and asks for what it needs. A core has "
        f"{THREADS_PER_CORE} threads, and a request keeps its thread while it waits.",
        icon="M4 4h16v7H4zM4 13h16v7H4zM7.5 7.5h1M7.5 16.5h1",
        shape="circle",
        placed="zones",
        node="services.Service",
        price=pricing.SERVER,
        remedies=MORE_MACHINES,
        duty="does the work",
        calls=DOWNSTREAM,
        settings=(MACHINES, SIZE, *QUEUE),
    ),
    ComponentType(
        name="fleet",
        title="Autoscaled fleet",
        role="compute",
        group="Compute",
        help="A service that autoscales with the load. A machine takes 2 s to start.",
        icon="M3 15h4v5H3zM10 10h4v10h-4zM17 4h4v16h-4z",
        shape="circle",
        placed="zones",
        node="services.FleetServer",
        price=pricing.SERVER,
        remedies=(Remedy("most", "up to {} machines"), Remedy("machines", "at least {} machines")),
        duty="does the work",
        calls=DOWNSTREAM,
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
        role="compute",
        group="Compute",
        help="A service that is paid by request and by time, waiting included. A cold start "
        "takes 400 ms.",
        icon="M13 3 5 14h6l-1 7 9-11h-6z",
        shape="circle",
        placed="region",
        node="services.Functions",
        price=msgspec.structs.replace(
            pricing.FUNCTION, byte_picodollars=pricing.SERVER.byte_picodollars
        ),
        remedies=(Remedy("at_once", "{} instances"),),
        duty="does the work",
        calls=DOWNSTREAM,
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
        role="queue",
        group="Compute",
        help="Acknowledges a write at once if the brief lets it finish later, and offers it to "
        "workers until it is done.",
        icon="M3 7h18v10H3M9 7v10M13 7v10M17 7v10",
        shape="square",
        placed="region",
        node="stores.Queue",
        price=BATCHED_QUEUE,
        work_us=5_000,
        workers=32,
        remedies=(Remedy("jobs_max", "room for {} jobs"),),
        idle_hint="A queue takes writes that may finish later, if the workers behind it can do "
        "them.",
        calls=("workers", "compute"),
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
        role="workers",
        group="Compute",
        help="Machines that do the jobs of a queue.",
        icon="M12 6a6 6 0 1 0 .01 0M12 10a2 2 0 1 0 .01 0M12 3v3M12 18v3"
        "M4 7.5 6.8 9M17.2 15l2.8 1.5M4 16.5 6.8 15M17.2 9 20 7.5",
        shape="circle",
        placed="zones",
        node="services.Service",
        price=pricing.SERVER,
        remedies=MORE_MACHINES,
        duty="does the queued jobs",
        calls=DOWNSTREAM,
        settings=(MACHINES, SIZE, *QUEUE),
    ),
    ComponentType(
        name="cache",
        title="Cache",
        role="cache",
        group="Data",
        help=f"Serves reads that may be stale. Put it beside a service's database (cache-aside), "
        f"or in front of it (read-through). It holds {KEYS_PER_CORE} keys for each core.",
        icon="M6 6h12v12H6zM10 3v3M14 3v3M10 18v3M14 18v3M3 10h3M3 14h3M18 10h3M18 14h3",
        shape="square",
        placed="zones",
        node="cache.CacheServer",
        price=pricing.SERVER,
        remedies=MORE_MACHINES,
        idle_hint="A service must call it, for reads that the brief allows to be stale.",
        calls=("database", "provider", *ENTRY_POINTS),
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
        role="database",
        group="Data",
        help="Keeps the data. A wire to another database makes that one its replica, also in "
        "another region.",
        icon="M5 6c0-4 14-4 14 0S5 10 5 6v12c0 4 14 4 14 0V6M5 12c0 4 14 4 14 0",
        shape="hexagon",
        placed="zones",
        node="database.Database",
        price=pricing.DATABASE,
        remedies=(Remedy("shards", "{} shards", (2, 3, 4)), LARGER),
        duty="keeps the data",
        calls=("database",),
        settings=(
            number(
                "shards",
                "Shards",
                1,
                1,
                8,
                help="Each shard has its own leader and holds a part of the keys.",
            ),
            number(
                "replicas",
                "Followers",
                0,
                0,
                4,
                help="Each leader has this many. A leader and two followers are three replicas.",
            ),
            option(
                "synchronous",
                "Synchronous replication",
                "Each write waits for a round trip to a follower before it is acknowledged.",
            ),
            choice(
                "failover",
                "Failover by",
                (TIMEOUT, OPERATOR, MAJORITY),
                "By timeout, a replica takes over when the leader is silent. An operator looks "
                "first, which takes minutes. By majority, each machine of a shard has one vote, "
                "and most must elect the leader and confirm each write, as if synchronous.",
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
                "Read from followers",
                "Followers answer the reads that may be stale.",
            ),
            option(
                "outbox",
                "Transactional outbox",
                "Stores each job for a queue in the same transaction as its write, and relays it "
                "until the queue has it. Otherwise the service writes to both in turn.",
            ),
            SIZE,
            *QUEUE,
        ),
    ),
    ComponentType(
        name="objects",
        title="Object store",
        role="objects",
        group="Data",
        help="Keeps files. It is paid by request and by byte.",
        icon="M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9",
        shape="hexagon",
        placed="region",
        node="stores.ObjectStore",
        price=pricing.OBJECT_STORE,
        work_us=30_000,
        workers=100,
        duty="keeps the files",
    ),
    ComponentType(
        name="provider",
        title="Outside provider",
        role="provider",
        group="Data",
        help="Another company's service. You can change only the wires that call it.",
        icon="M7 18a4 4 0 0 1-.5-8 5.5 5.5 0 0 1 10.7-1A4.5 4.5 0 0 1 17 18z",
        shape="octagon",
        placed="region",
        node="server.StudioServer",
        duty="does the provider's part",
        idle_hint="Its setting must name a provider of the brief.",
        settings=(
            choice("provider", "Provider", ("none",), "Choose a provider that the brief names."),
        ),
    ),
)
COMPONENT_TYPES = {part.name: part for part in _TYPES}
COMPUTE, PROXIES = list_types("compute"), list_types("proxy")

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
