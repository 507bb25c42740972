"""The boxes of all regions, rented or not, and the people of four continents."""

from collections.abc import Mapping
from itertools import product
from typing import Any

from labs.catalog.request_path.catalogue import Shopper, TimingBalancer
from labs.catalog.request_path.scrolling import ROWS, Scrollers
from labs.catalog.request_path.site import (
    CONTINENTS,
    EVERYBODY,
    HOME,
    LAYERS,
    NAME_SERVERS,
    ORDER,
    REGIONS,
    RULES,
    SLOW_LAYERS,
    Plan,
    SiteNames,
    arrows,
    configure,
    nearest,
)
from labs.catalog.request_path.visitor import Visitor
from labs.engine import regions
from labs.engine.definition import Setup
from labs.engine.workload import Popularity
from labs.parts import pricing
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.browsers import IMAGES, PAGE, BrowserConfig, Browsers
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.panels import METRICS_US
from labs.parts.servers.regional import Regional, make_failover_policy
from labs.parts.servers.service_time import HALF_FIXED
from labs.parts.storage.cache import Cache
from labs.parts.storage.store import Store

WORKERS = {"server": 2, "database": 2}  # the others have 8
OPENED = ("na", "eu", "ap", "sa")
SERVICE_US = {
    "dns": 200,
    "cdn": 200,
    "balancer": 100,
    "gateway": 1_000,
    "auth": 4_000,
    "service": 15_000,
    "cache": 300,
    "database": 10_000,
}
ALL_US = sum(SERVICE_US[layer] for layer in LAYERS)
PRICES = {"dns": pricing.NAME_SERVER, "balancer": pricing.BALANCER}  # the others are servers


def choose_browsers(parameters: Mapping[str, Any]) -> type[Browsers]:
    if parameters["visitor"] == EVERYBODY:
        return Browsers
    return Scrollers if parameters["scrolling"] else Shopper if parameters["catalogue"] else Visitor


def plan_of(parameters: Mapping[str, Any]) -> Plan:
    set_directly = {name: parameters[name] for name in (*RULES, "images_kb")}
    if choose_browsers(parameters) is Scrollers:
        set_directly["images_kb"] //= ROWS  # which are fetched one by one
    return Plan(regions=OPENED[: parameters["regions"]], **set_directly)


def part(layer: str, place: str, plan: Plan, ttl_us: int, is_timed: bool) -> Component:
    special: dict[str, tuple[type[Regional], dict[str, Any]]] = {
        "dns": (SiteNames, {}),
        "balancer": (TimingBalancer if is_timed else Regional, {}),
        "cdn": (
            Cache,
            {"keeps": (IMAGES,), "ttl_us": 60_000_000, "price": pricing.get_edge_price(place)},
        ),
        "cache": (Cache, {"keeps": (PAGE,), "writes": (ORDER,), "ttl_us": ttl_us}),
        "database": (Store, {"writes": (ORDER,)}),
    }
    node, settings = special.get(layer, (Regional, {}))
    return Component(
        name=f"{layer}-{place}",
        role=layer,
        node=node,
        region=REGIONS[place],
        zones=(CONTINENTS[place],),
        workers=WORKERS.get(layer, 8),
        service_us=SERVICE_US.get(layer, ALL_US),
        by_kind={IMAGES: 500} if layer in ("gateway", "server") else {},
        shape=HALF_FIXED,
        holds=layer in ("service", "server"),
        asks=arrows(layer, place, plan),
        settings={"price": PRICES.get(layer, pricing.SERVER)} | settings,
    )


def graph_of(parameters: Mapping[str, Any]) -> Graph:
    plan = plan_of(parameters)
    boxes = [*product(["dns"], NAME_SERVERS), *product(["cdn", *LAYERS], REGIONS)]
    if not plan.layers:
        boxes.append(("server", HOME))
    browsers, ttl_us = choose_browsers(parameters), 1000 * parameters["cache_ttl_ms"]
    parts = tuple(part(*box, plan, ttl_us, is_timed=browsers is Shopper) for box in boxes)
    entries = tuple(one.name for one in parts if one.role in ("server", "cdn", "balancer"))
    visitor = parameters["visitor"]
    is_crowd = visitor == EVERYBODY

    def people(place: str) -> tuple[BrowserConfig, Arrow, Arrow]:
        names = tuple(f"dns-{one}" for one in nearest(place, NAME_SERVERS))
        return (
            BrowserConfig(
                rate_per_s=parameters["rate_per_s"] if visitor in (EVERYBODY, place) else 0,
                rate_max_per_s=400,  # on each continent; a page takes some twenty messages
                kinds=((PAGE, 19), (ORDER, 1)) if is_crowd else ((PAGE, 1),),
                popularity=Popularity(kind="zipf", keys=200 if is_crowd else 1),
                ttl_us=1000 * parameters["dns_ttl_ms"],
                country=place,
            ),
            Arrow(to=names, policy=Policy(**make_failover_policy(1_000_000, len(names)))),
            Arrow(to=entries, policy=Policy(timeout_us=5_000_000)),
        )

    return Graph(
        parts=parts,
        people={f"people-{place}": people(place) for place in REGIONS},
        homes={f"people-{place}": region for place, region in REGIONS.items()},
        users=browsers,
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    site = build_setup(
        graph_of(parameters),
        local=regions.link(REGIONS[HOME], REGIONS[HOME]),
        metrics_us=METRICS_US,
        sample_every=parameters["rate_per_s"],
    )
    slow, times = SLOW_LAYERS[parameters["release"]]
    if slow:
        site.nodes[f"{slow}-{HOME}"].disk.slower_percent = 100 * times
    plan = plan_of(parameters)
    for id, node in site.nodes.items():
        configure(id, node, plan)
    return site
