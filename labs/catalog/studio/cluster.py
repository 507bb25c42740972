"""The cluster of a design: a node for each server, with its placement, work, price and calls."""

from collections.abc import Iterator, Mapping
from functools import lru_cache
from importlib import import_module
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.brief import DATA, JOB, Brief, Provider
from labs.catalog.studio.design import CONNECTIONS_MAX, NODES_MAX, Component, Design
from labs.catalog.studio.majority import MajorityDatabase, Witness
from labs.catalog.studio.outbox import name_job
from labs.catalog.studio.palette import (
    COMPONENT_TYPES,
    CORES,
    KEYS_PER_CORE,
    MAJORITY,
    PER_OPERATION,
    QUEUE,
)
from labs.catalog.studio.placement import (
    WITNESS,
    Placement,
    one_way_us,
    placements_of,
    spread_witnesses,
)
from labs.catalog.studio.routing import Routing
from labs.catalog.studio.server import STORE, StudioServer, StudioServerConfig
from labs.catalog.studio.services import (
    Autoscaler,
    ReportingFunctions,
)
from labs.catalog.studio.stores import PaymentProvider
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
# The nodes that come with a component of some type, and what each costs.
HELPERS = {"autoscaler": (Autoscaler, pricing.Price()), WITNESS: (Witness, pricing.SERVER)}


def setup(parameters: Mapping[str, Any]) -> Setup:
    configs = read_configs(msgspec.json.encode((parameters["design"], parameters["brief"])))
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
    if config.role in HELPERS:
        return HELPERS[config.role][0](config)
    peak_per_s = sum(crowd.peak_per_s for crowd in config.brief.users)
    if config.role == "functions" and peak_per_s <= REPORTED_PER_S_MAX:
        return ReportingFunctions(config)
    if config.component.role == "provider" and _provider(config.component, config.brief).charges:
        return PaymentProvider(config)
    if config.component.role == "database" and config.component["failover"] == MAJORITY:
        return MajorityDatabase(config)
    module, name = config.component.type.node.split(".")
    node: StudioServer = getattr(import_module(f".{module}", __package__), name)(config)
    return node


@lru_cache(maxsize=64)
def read_configs(documents: bytes) -> tuple[StudioServerConfig, ...]:
    """From a design and a brief as a JSON array. The judge and each checkpoint ask again."""
    return configs_of(Wiring(*msgspec.json.decode(documents, type=tuple[Design, Brief])))


def configs_of(wiring: Wiring) -> tuple[StudioServerConfig, ...]:
    """Raises ParameterError for a design that is too large to run."""
    placements = {id: placements_of(one, wiring.brief) for id, one in wiring.components.items()}
    _check_size("machines", sum(map(len, placements.values())), NODES_MAX)
    # Only with aimed incidents, because the verdicts of other briefs depend on a witness's zone.
    for database in wiring.of_type("database") if wiring.brief.aims_incidents else ():
        ids = wiring.downstream(wiring.origin(database).id)
        family = [one for id in ids for one in placements[id]]
        placements[database.id] = spread_witnesses(placements[database.id], family)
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
    if component.role == "database":
        origin = wiring.origin(component)
        component = component.having(synchronous=origin["synchronous"], failover=origin["failover"])
    tasks = [task for task in wiring.tasks if wiring.serves(component, task, complete=False)]
    steps = {one.name: tuple(step.name for step in wiring.steps(component, one)) for one in tasks}
    if component.role == "cache":
        aside = [task for cache, task in wiring.list_lookups() if cache.id == component.id]
        steps |= {prefix + task.name: () for task in aside for prefix in ("", STORE)}
        tasks += aside
    relayed: dict[str, str] = {}
    for kind in brief.requests:
        for job, queue in wiring.list_relayed(component, kind):
            write = Task(kind, DATA).name
            relayed[write] = relayed.get(write, "") + name_job(job.name, queue.id)
            steps[kind.name] = tuple(step for step in steps[kind.name] if step != job.name)
    workers = workers_of(component, brief)
    shared: dict[str, Any] = {
        "relayed": relayed,
        "workers": station.name_workers(workers),
        "by_kind": dict.fromkeys(steps, component.type.work_us)
        | {task.name: _work_us(component, task, wiring) for task in tasks},
        "shape": service_time.HALF_FIXED,
        "holds": component.part == "functions",
        "kinds": {task.name: task.kind for task in wiring.tasks},
        "steps": {RESOLVE: ()} if component.role == "dns" else steps,
        "ttls_us": {task.name: s * 10**6 for task in tasks if (s := cache_ttl_s(component, task))},
        "keys_max": CDN_KEYS if component.role == "cdn" else KEYS_PER_CORE * workers,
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
    if component.role == "provider":
        return _provider(component, brief).at_once
    if component.part == "functions":
        return int(component["at_once"])
    return component.type.workers


def _work_us(component: Component, task: Task, wiring: Wiring) -> int:
    kind, work_ms = task.kind, 0
    if component.role == "database":
        work_ms = kind.data_ms
    elif component.role == "provider":
        work_ms = _provider(component, wiring.brief).work_ms
    elif component.part in SERVICES and task.need in ("", JOB):
        does_job = Task(kind, JOB) not in wiring.steps(component, task)
        work_ms = (0 if task.need else kind.work_ms) + (kind.job_ms if does_job else 0)
    return work_ms * 1000 or component.type.work_us


def price_of(placement: Placement, cores: int) -> pricing.Price:
    part = COMPONENT_TYPES.get(placement.role)
    if part and part.role == "cdn":
        return pricing.get_edge_price(pricing.CONTINENTS[placement.region])
    price = part.price if part else HELPERS[placement.role][1]
    if not placement.zone:
        return price
    if placement.role == WITNESS:
        cores = CORES["small"]
    return replace(price, hour_microdollars=price.hour_microdollars * cores // pricing.SERVER_CORES)
