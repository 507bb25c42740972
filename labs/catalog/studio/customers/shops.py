"""A dealt shop and its fault, as the few values that a question shows, and as a run."""

from typing import Any, Literal, NamedTuple

import msgspec

from labs.catalog.studio.brief import HOURS, Brief, Crowd, Objectives, Provider, RequestKind
from labs.catalog.studio.design import Component, Design, Settings, Wire, plain
from labs.catalog.studio.palette import CORES, MAJORITY, NONE, PER_OPERATION, TIMEOUT
from labs.engine.actions import ScriptEntry
from labs.parts.balancing.algorithms import RANDOM

PAGE, ORDER = KINDS = ("page", "order")
REGION = "washington"
WORK_MS = 20  # of a core in the shop, for any request
TIMEOUT_MS = 3_000  # of a wire that names none
SLOW_MS = 500
FAULT_US = 1_450_000  # shortly before a leader sends its log, so followers lack the latest orders
KEPT_S = 3_600  # so long that hardly a page expires during a run
SIZES = {cores: size for size, cores in CORES.items()}

type Kinds = tuple[str, ...]


class Shop(msgspec.Struct, frozen=True, kw_only=True):
    """A text of zones has a letter for each machine, or is repeated until all machines have one."""

    pages_per_s: int = 10
    orders_per_s: int = 10
    has_checks: bool = True
    page_attempts: int = 1  # these four are settings of the load balancer's wires
    page_timeout_ms: int = TIMEOUT_MS
    order_attempts: int = 1
    order_timeout_ms: int = TIMEOUT_MS
    machines: int = 2
    cores: int = 4
    zones: str = "a"
    has_cache: bool = False
    cache_zone: str = "a"
    stored: Kinds = KINDS  # what uses the database. The rest has a second one
    second_zone: str = "a"
    page_ms: int = 20  # of a core in its database
    order_ms: int = 20
    database_cores: int = 2
    database_zones: str = "a"
    followers: int = 0
    reads_followers: bool = False
    is_synchronous: bool = True
    failover: str = TIMEOUT
    has_witness: bool = False
    suggested: Kinds = ()  # what calls the optional provider
    payment: Literal["", "direct", "queued"] = ""
    has_key: bool = True
    has_outbox: bool = True
    provider_ms: int = 30
    provider_timeout_ms: int = TIMEOUT_MS
    has_fallback: bool = False

    @property
    def rates(self) -> dict[str, int]:
        return {PAGE: self.pages_per_s, ORDER: self.orders_per_s}

    @property
    def data_ms(self) -> dict[str, int]:
        return {PAGE: self.page_ms, ORDER: self.order_ms}

    @property
    def retries(self) -> dict[str, tuple[int, int]]:
        """The load balancer's attempts and timeout."""
        return {
            PAGE: (self.page_attempts, self.page_timeout_ms),
            ORDER: (self.order_attempts, self.order_timeout_ms),
        }

    @property
    def stored_apart(self) -> Kinds:
        return tuple(kind for kind in KINDS if kind not in self.stored)

    @property
    def witnesses(self) -> int:
        return int(self.has_witness and self.failover == MAJORITY)

    @property
    def machine_zones(self) -> str:
        return (self.zones * self.machines)[: self.machines]

    @property
    def replica_zones(self) -> str:
        """The leader's comes first."""
        return (self.database_zones * (self.followers + 1))[: self.followers + 1]

    @property
    def provider(self) -> str:
        """A shop has at most one."""
        return "Payment" if self.payment else "Suggestions" if self.suggested else ""


class Fault(NamedTuple):
    """`name` is a key of `FAULTS`."""

    name: str
    times: int = 1
    zone: str = ""


# the sentence, the action and its target
FAULTS = {
    "rush": ("{times} times as many pages and orders arrive.", "spike", ""),
    "slow database": ("All work in Database takes {times} times as long.", "slow", "database"),
    "slow provider": ("{provider} takes {times} times as long.", "slow", "provider"),
    "dead provider": ("{provider} stops, and answers nothing.", "crash", "provider"),
    "dead cache": ("Cache stops.", "crash", "cache"),
    "dead queue": ("Queue stops, and answers nothing.", "crash", "queue"),
    "dead machine": ("One machine of Shop stops, and answers nothing.", "crash", "shop.1"),
    "errors": (
        "One machine of Shop answers every request with an error, but passes any health check.",
        "fail",
        "shop.1",
    ),
    "dead leader": ("The machine that leads Database stops.", "crash", "database.1-1"),
    "partition": (
        "The leader of Database is cut off from its followers and from any witness. Shop still "
        "reaches them all, and stays with that leader for as long as it leads.",
        "leader_cut",
        "",
    ),
    "dead zone": ("Zone {zone} loses power.", "zone_down", ""),
}


def write_command(fault: Fault) -> ScriptEntry:
    _, action, target = FAULTS[fault.name]
    args: dict[str, dict[str, Any]] = {
        "spike": {"times": fault.times, "seconds": 600},
        "slow": {"node": target, "times": fault.times},
        "crash": {"node": target},
        "fail": {"node": target, "percent": 100},
        "leader_cut": {},
        "zone_down": {"zone": fault.zone},
    }
    return FAULT_US, action, args[action]


def build_parameters(shop: Shop, slug: str) -> dict[str, Any]:
    return {"design": plain(build_design(shop)), "brief": plain(build_brief(shop, slug))}


def build_brief(shop: Shop, slug: str) -> Brief:
    provider, is_paid = shop.provider.lower(), bool(shop.payment)
    callers = (ORDER,) if is_paid else shop.suggested
    needs: dict[str, dict[str, Any]] = {
        # A follower answers any read that may be stale, even one that was meant for its leader.
        PAGE: {"stale_s": KEPT_S * (shop.has_cache or shop.reads_followers), "keys": 3},
        ORDER: {"writes": True} | ({"later_s": 60, "later_only": (provider,)} if is_paid else {}),
    }
    requests = (
        RequestKind(
            name=kind,
            share=shop.rates[kind],
            work_ms=WORK_MS,
            data_ms=shop.data_ms[kind],
            providers=(provider,) * (kind in callers),
            must_reach_service=True,
            **needs[kind],
        )
        for kind in KINDS
    )
    terms: dict[str, Any] = {"work_ms": shop.provider_ms, "at_once": 500, "charges": is_paid}
    return Brief(
        slug=slug,
        title="A small shop",
        users=(Crowd(region=REGION, peak_per_s=sum(shop.rates.values()), hours=(100,) * HOURS),),
        requests=tuple(requests),
        providers=(Provider(name=provider, optional=not is_paid, **terms),) if provider else (),
        objectives=Objectives(
            p99_ms=SLOW_MS, no_duplicates=is_paid, no_partial_writes=is_paid, no_split_brain=True
        ),
        budget_dollars=10_000,
    )


def build_design(shop: Shop) -> Design:
    boxes: list[Component] = []
    wires: list[Wire] = []

    def add(id: str, part: str, name: str, at: tuple[int, int], zones: str, **values: Any) -> None:
        place: dict[str, Any] = {"x": 240 * at[0], "y": 160 * at[1]}
        place["zones"] = tuple(dict.fromkeys(zones or "a"))
        boxes.append(Component(id=id, part=part, name=name, settings=values, **place))

    def join(source: str, target: str, **settings: Any) -> None:
        wires.append(Wire(id=f"w{len(wires)}", source=source, target=target, settings=settings))

    key = PER_OPERATION if shop.has_key else NONE
    add("people", "people", "Customers", (0, 0), "", idempotency_key=key)
    add("balancer", "balancer", "Load balancer", (1, 0), "")
    size = SIZES[shop.cores]
    add("shop", "service", "Shop", (2, 0), shop.zones, machines=shop.machines, size=size)
    join("people", "balancer")
    # Pages and orders arrive in turns, so round robin could keep one kind off a broken machine.
    balancing = {"rule": RANDOM, "checks": shop.has_checks}
    for kind, (attempts, timeout_ms) in shop.retries.items():
        policy = {"carries": kind, "attempts": attempts, "timeout_ms": timeout_ms}
        join("balancer", "shop", **policy, **balancing)
    if shop.has_cache:
        add("cache", "cache", "Cache", (3, -1), shop.cache_zone, ttl_s=KEPT_S)
        join("shop", "cache")
    capacity: Settings = {"size": SIZES[shop.database_cores], "queue_max": 500}
    replication = list_replication_settings(shop)
    add("database", "database", "Database", (3, 0), shop.database_zones, **capacity, **replication)
    join("shop", "database", carries=shop.stored[0] if shop.stored_apart else "all")
    for kind in shop.stored_apart:
        add("second", "database", "Second database", (3, 1), shop.second_zone, **capacity)
        join("shop", "second", carries=kind)
    if is_queued := shop.payment == "queued":
        add("queue", "queue", "Queue", (3, 1), "")
        add("workers", "workers", "Workers", (4, 1), "")
        join("shop", "queue")
        join("queue", "workers")
    if name := shop.provider:
        add("provider", "provider", name, (5 if is_queued else 3, 1), "", provider=name.lower())
        call = {"timeout_ms": shop.provider_timeout_ms, "fallback": shop.has_fallback}
        join("workers" if is_queued else "shop", "provider", **call)
    return Design(boxes=tuple(boxes), wires=tuple(wires))


def list_replication_settings(shop: Shop) -> Settings:
    return {
        "replicas": shop.followers,
        "replica_reads": shop.reads_followers,
        "synchronous": shop.is_synchronous,
        "failover": shop.failover,
        "witness": REGION if shop.witnesses else NONE,
        "outbox": shop.has_outbox and shop.payment == "queued",
    }
