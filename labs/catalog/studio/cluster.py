"""The cluster of a design: a node for each server, with its placement, work, price and calls."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.brief import JOB, Brief, Provider
from labs.catalog.studio.cache import CacheServer
from labs.catalog.studio.database import Database
from labs.catalog.studio.design import CONNECTIONS_MAX, NODES_MAX, Component, Design
from labs.catalog.studio.edge import NameServer, RateLimiter
from labs.catalog.studio.load_generator import LoadGenerator
from labs.catalog.studio.majority import MajorityDatabase, Witness
from labs.catalog.studio.palette import CORES, KEYS_PER_CORE, MAJORITY, PER_OPERATION, QUEUE
from labs.catalog.studio.placement import WITNESS, Placement, one_way_us, placements_of
from labs.catalog.studio.routing import Routing
from labs.catalog.studio.server import STORE, StudioServer, StudioServerConfig
from labs.catalog.studio.services import (
    Autoscaler,
    FleetServer,
    Functions,
    ReportingFunctions,
    Service,
)
from labs.catalog.studio.stores import ObjectStore, PaymentProvider, Queue
from labs.catalog.studio.wiring import SERVICES, Task, Wiring, cache_ttl_s
from labs.engine.definition import Setup
from labs.engine.errors import ParameterError
from labs.engine.network import LinkSpec
from labs.parts import pricing
from labs.parts.clients.browsers import RESOLVE
from labs.parts.panels import METRICS_US
from labs.parts.servers import service_time, station

SAMPLE_EVERY = 10
REPORTED_PER_S_MAX = 2  # up to this peak of a brief, functions report each invocation
CDN_KEYS = 2_000  # at each edge location
# Of the three requests for a job, workers make two (receive and delete) for ten jobs at a time.
BATCHED_QUEUE = pricing.Price(
    request_nanodollars=pricing.QUEUE.request_nanodollars * (10 + 2) // 30
)


class NodeSpec(NamedTuple):
    """`work_us`: unless the brief says how long it takes. `workers`: unless settings do."""

    node: type[StudioServer]
    price: pricing.Price = pricing.Price()
    work_us: int = 1_000
    workers: int = 8


NODE_SPECS = {
    "people": NodeSpec(LoadGenerator),
    "dns": NodeSpec(NameServer, pricing.NAME_SERVER),
    "cdn": NodeSpec(CacheServer),
    "balancer": NodeSpec(StudioServer, pricing.BALANCER, 500),
    "gateway": NodeSpec(RateLimiter, pricing.GATEWAY),
    "service": NodeSpec(Service, pricing.SERVER),
    "fleet": NodeSpec(FleetServer, pricing.SERVER),
    "autoscaler": NodeSpec(Autoscaler),
    "functions": NodeSpec(
        Functions, replace(pricing.FUNCTION, byte_picodollars=pricing.SERVER.byte_picodollars)
    ),
    "queue": NodeSpec(Queue, BATCHED_QUEUE, 5_000, 32),
    "workers": NodeSpec(Service, pricing.SERVER),
    "cache": NodeSpec(CacheServer, pricing.SERVER),
    "database": NodeSpec(Database, pricing.DATABASE),
    WITNESS: NodeSpec(Witness, pricing.SERVER),
    "objects": NodeSpec(ObjectStore, pricing.OBJECT_STORE, 30_000, 100),
    "provider": NodeSpec(StudioServer),
}


def setup(parameters: Mapping[str, Any]) -> Setup:
    configs = _cached_configs(msgspec.json.encode((parameters["design"], parameters["brief"])))
    placements = {one.id: Placement(one.id, one.role, one.region, one.zone) for one in configs}
    zones: dict[str, tuple[str, ...]] = {}
    for id, _, region, zone in placements.values():
        name = f"{region} {zone}".strip()
        zones[name] = (*zones.get(name, ()), id)
    return Setup(
        nodes={config.id: create_node(config) for config in configs},
        link=lambda src, dst: LinkSpec(latency_us=one_way_us(placements[src], placements[dst])),
        zones=zones,
        metrics_us=METRICS_US,
        sample_every=SAMPLE_EVERY,
    )


def create_node(config: StudioServerConfig) -> StudioServer:
    peak_per_s = sum(crowd.peak_per_s for crowd in config.brief.users)
    if config.role == "functions" and peak_per_s <= REPORTED_PER_S_MAX:
        return ReportingFunctions(config)
    if config.role == "provider" and _provider(config.component, config.brief).charges:
        return PaymentProvider(config)
    if config.role == "database" and config.component["failover"] == MAJORITY:
        return MajorityDatabase(config)
    return NODE_SPECS[config.role].node(config)


@lru_cache(maxsize=64)
def _cached_configs(documents: bytes) -> tuple[StudioServerConfig, ...]:
    """Each load of a checkpoint asks again."""
    return configs_of(Wiring(*msgspec.json.decode(documents, type=tuple[Design, Brief])))


def configs_of(wiring: Wiring) -> tuple[StudioServerConfig, ...]:
    """Raises ParameterError for a design that is too large to run."""
    placements = {id: placements_of(one, wiring.brief) for id, one in wiring.components.items()}
    _check_size("machines", sum(map(len, placements.values())), NODES_MAX)
    components = wiring.components.values()
    configs = tuple(config for one in components for config in _configs(one, wiring, placements))
    connections = sum(len(call.servers) for config in configs for call in config.calls)
    _check_size("connections between machines", connections, CONNECTIONS_MAX)
    return configs


def _check_size(what: str, count: int, most: int) -> None:
    if count > most:
        raise ParameterError(f"This design has {count:,} {what}, and a run can have {most:,}.")


def _configs(
    component: Component, wiring: Wiring, placements: dict[str, list[Placement]]
) -> Iterator[StudioServerConfig]:
    brief = wiring.brief
    component = replace(component, name="", x=0, y=0)  # these mean nothing to a run
    if component.part == "database":
        origin = wiring.origin(component)
        component = component.having(synchronous=origin["synchronous"], failover=origin["failover"])
    tasks = [task for task in wiring.tasks if wiring.serves(component, task, complete=False)]
    steps = {one.name: tuple(step.name for step in wiring.steps(component, one)) for one in tasks}
    if component.part == "cache":
        aside = [task for cache, task in wiring.list_lookups() if cache.id == component.id]
        steps |= {prefix + task.name: () for task in aside for prefix in ("", STORE)}
        tasks += aside
    workers = workers_of(component, brief)
    shared: dict[str, Any] = {
        "workers": station.name_workers(workers),
        "by_kind": dict.fromkeys(steps, NODE_SPECS[component.part].work_us)
        | {task.name: _work_us(component, task, wiring) for task in tasks},
        "shape": service_time.HALF_FIXED,
        "holds": component.part == "functions",
        "kinds": {task.name: task.kind for task in wiring.tasks},
        "steps": {RESOLVE: ()} if component.part == "dns" else steps,
        "ttls_us": {task.name: s * 10**6 for task in tasks if (s := cache_ttl_s(component, task))},
        "keys_max": CDN_KEYS if component.part == "cdn" else KEYS_PER_CORE * workers,
        "deduplicates": any(
            users["idempotency_key"] == PER_OPERATION for users in wiring.of_type("people")
        ),
        "people": tuple(
            one.id for users in wiring.of_type("people") for one in placements[users.id]
        ),
    } | {one.name: component[one.name] for one in QUEUE if one in component.type.settings}
    for placement in placements[component.id]:
        routing = Routing(component, placement, wiring, placements)
        yield StudioServerConfig(
            **placement._asdict(),
            **shared,
            component=component,
            brief=brief,
            price=price_of(placement, workers),
            calls=tuple(routing.calls),
            routes=tuple(routing.routes),
            ways=routing.ways,
            lookups=routing.lookups,
            group=routing.group,
            witnesses=routing.witnesses,
            ttl_us=routing.ttl_us,
        )


def _provider(component: Component, brief: Brief) -> Provider:
    named = (one for one in brief.providers if one.name == component["provider"])
    return next(named, Provider(name="none"))


def workers_of(component: Component, brief: Brief) -> int:
    if component.type.placed == "zones":
        return CORES[component["size"]]
    if component.part == "provider":
        return _provider(component, brief).at_once
    if component.part == "functions":
        return int(component["at_once"])
    return NODE_SPECS[component.part].workers


def _work_us(component: Component, task: Task, wiring: Wiring) -> int:
    kind, work_ms = task.kind, 0
    if component.part == "database":
        work_ms = kind.data_ms
    elif component.part == "provider":
        work_ms = _provider(component, wiring.brief).work_ms
    elif component.part in SERVICES and task.need in ("", JOB):
        does_job = Task(kind, JOB) not in wiring.steps(component, task)
        work_ms = (0 if task.need else kind.work_ms) + (kind.job_ms if does_job else 0)
    return work_ms * 1000 or NODE_SPECS[component.part].work_us


def price_of(placement: Placement, cores: int) -> pricing.Price:
    if placement.role == "cdn":
        return pricing.get_edge_price(pricing.CONTINENTS[placement.region])
    price = NODE_SPECS[placement.role].price
    if not placement.zone:
        return price
    if placement.role == WITNESS:
        cores = CORES["small"]
    return replace(price, hour_microdollars=price.hour_microdollars * cores // pricing.SERVER_CORES)
