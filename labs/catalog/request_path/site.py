"""The site: which boxes there are, where they stand, and whom each asks under a plan."""

from collections.abc import Iterable
from typing import Any

import msgspec

from labs.engine import regions
from labs.engine.node import Node
from labs.engine.simulation import Simulation
from labs.parts.access import get_node
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.browsers import IMAGES, PAGE, Browsers, NameServer
from labs.parts.graph import Arrow
from labs.parts.servers.regional import Regional, make_failover_policy
from labs.parts.storage.cache import Cache
from labs.parts.storage.store import Store
from labs.parts.switches import rules_off

ORDER, STOCK = "order", "stock"
REGIONS = {"na": "washington", "eu": "frankfurt", "ap": "tokyo", "sa": "sao-paulo"}
CONTINENTS = {"na": "North America", "eu": "Europe", "ap": "Asia", "sa": "South America"}
HOME = "na"
SERVER = f"server-{HOME}"  # the one that does everything, in a plan without others
NAME_SERVERS = ("na", "eu")
# from the front to the back, and how long the box before waits for an answer
LAYERS = {
    "balancer": 2_500_000,
    "gateway": 2_000_000,
    "auth": 800_000,
    "service": 1_500_000,
    "cache": 1_000_000,
    "database": 700_000,
}
RULES = ("layers", "cdn", "cache", "compression", "lazy_loading", "failover")
TEXT_BYTES, COMPRESSED_BYTES = 56_000, 14_000
# release -> the layer that is slow in it, and how many times as long its work takes
SLOW_LAYERS = {
    "stable": ("", 1),
    "amber": ("auth", 30),
    "blue": ("database", 5),
    "green": ("gateway", 100),
}
EVERYBODY = "everybody"
VISIBLE = 4  # one image in so many is on the first screen


class Plan(msgspec.Struct, frozen=True, kw_only=True):
    """What a student can change while the site runs."""

    regions: tuple[str, ...] = (HOME,)
    layers: bool = True  # else one server does everything
    cdn: bool = True
    cache: bool = True
    compression: bool = True
    lazy_loading: bool = True
    failover: bool = True
    images_kb: int = 600


class SiteNames(NameServer):
    """A name server, which also remembers the plan."""

    class Disk(NameServer.Disk):
        plan: Plan = Plan()

    disk: Disk

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | rules_off(**msgspec.structs.asdict(self.disk.plan))


def country(id: str) -> str:
    return id.rpartition("-")[2]


def nearest(place: str, places: Iterable[str]) -> tuple[str, ...]:
    """These countries, in the order of their distance from a place."""
    here = REGIONS[place]
    return tuple(sorted(places, key=lambda one: regions.one_way_us(here, REGIONS[one])))


def ask(
    layer: str, place: str, plan: Plan, kinds: tuple[str, ...] = (), stage: int = 0
) -> tuple[Arrow, ...]:
    """A call to the boxes of a layer, the nearest first."""
    found = nearest(place, plan.regions)[: None if plan.failover else 1]
    policy = Policy(**make_failover_policy(LAYERS[layer], len(found)))
    servers = tuple(f"{layer}-{one}" for one in found)
    return (Arrow(to=servers, kinds=kinds, stage=stage, policy=policy),)


def arrows(layer: str, place: str, plan: Plan) -> tuple[Arrow, ...]:
    """Whom a box asks."""
    dynamic = (PAGE, ORDER, STOCK)
    if layer == "dns":
        return (Arrow(to=entry_points(plan)),)
    if layer == "cdn":
        return ask("balancer", place, plan) if plan.layers else (Arrow(to=(SERVER,)),)
    if layer == "balancer":
        return ask("gateway", place, plan)
    if layer == "gateway":
        return ask("auth", place, plan, dynamic) + ask("service", place, plan, dynamic, 1)
    if layer == "service":
        return ask("cache", place, plan)
    if layer == "cache":
        return ask("database", place, plan)
    if layer == "database" and place != HOME:  # one database takes all writes
        policy = Policy(timeout_us=600_000)
        return (Arrow(to=(f"database-{HOME}",), kinds=(ORDER,), policy=policy),)
    return ()


def entry_points(plan: Plan) -> tuple[str, ...]:
    """Where browsers can go."""
    if plan.cdn:
        return tuple(f"cdn-{one}" for one in REGIONS)
    if not plan.layers:
        return (SERVER,)
    return tuple(f"balancer-{one}" for one in plan.regions)


def sizes(plan: Plan) -> dict[str, int]:
    """What a page weighs, in bytes."""
    return {
        PAGE: COMPRESSED_BYTES if plan.compression else TEXT_BYTES,
        IMAGES: plan.images_kb * 1000 // (VISIBLE if plan.lazy_loading else 1),
    }


def configure(id: str, node: Node, plan: Plan) -> None:
    """Make a node work as planned."""
    layer, _, place = id.rpartition("-")
    weights = sizes(plan)
    if isinstance(node, Browsers):
        node.disk.page_bytes, node.disk.images_bytes = weights[PAGE], weights[IMAGES]
        return
    assert isinstance(node, Regional)
    node.rewire(tuple(arrow.call(arrow.names()) for arrow in arrows(layer, place, plan)))
    disk = node.disk
    if isinstance(node, SiteNames):
        of = entry_points(plan)
        node.disk.near = {
            f"people-{one}": tuple(sorted(of, key=lambda entry_point: _distance(one, entry_point)))
            for one in REGIONS
        }
        node.disk.watches, node.disk.plan = plan.failover, plan
        return
    disk.rented = is_rented(layer, place, plan)
    disk.sizes = weights if id in entry_points(plan) else {}
    if isinstance(node, Cache) and layer == "cache":
        node.disk.on = plan.cache
    if isinstance(node, Store) and place == HOME:
        node.disk.replicas = tuple(f"database-{one}" for one in plan.regions if one != HOME)


def is_rented(layer: str, place: str, plan: Plan) -> bool:
    if layer == "cdn":
        return plan.cdn
    return place in plan.regions and plan.layers != (layer == "server")


def plan_now(simulation: Simulation) -> Plan:
    node = get_node(simulation, f"dns-{NAME_SERVERS[0]}", SiteNames)
    return node.disk.plan


def _distance(place: str, id: str) -> int:
    return regions.one_way_us(REGIONS[place], REGIONS[country(id)])
