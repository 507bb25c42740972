"""Builds the servers, members and links of a run, and finds them in it."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.replication import config
from labs.catalog.replication.leaderless import Leaderless
from labs.catalog.replication.member import MEMBERS, Member, MemberConfig
from labs.catalog.replication.multi_leader import MultiLeader
from labs.catalog.replication.server import Server
from labs.catalog.replication.single_leader import SingleLeader
from labs.engine import regions
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes

KINDS: dict[str, type[Server]] = {
    config.ONE_LEADER: SingleLeader,
    config.SEVERAL_LEADERS: MultiLeader,
    config.NO_LEADER: Leaderless,
}
REGIONS, ZONES = ("Frankfurt", "Washington", "London"), ("Zone A", "Zone B", "Zone C")
PLACES = {
    "one place": ("",),
    "three zones": ZONES,
    "two regions": REGIONS[:2],
    "three regions": REGIONS,
}
NEAREST = {"Ben": -1, "Ana": 0, "Eva": 1}  # in this order, each is drawn on its server's side
STRETCH = 3  # distances take so many times their published latency, so that one can see them


def setup(parameters: Mapping[str, Any]) -> Setup:
    """Ana is near the first server, Ben near the last, and Eva near the second."""
    ids = tuple(f"s{i + 1}" for i in range(parameters["servers"]))
    n = min(parameters["n"], len(ids))
    policy = config.Policy(
        replication=parameters["replication"],
        reads=parameters["reads"],
        n=n,
        r=min(parameters["r"], n),
        w=min(parameters["w"], n),
    )
    rules = frozenset(name for name, value in parameters.items() if value is True)
    kind, places = KINDS[parameters["design"]], PLACES[parameters["places"]]
    nodes: dict[str, Node] = {
        id: kind(config.Config(me=id, servers=ids, policy=policy, rules=rules)) for id in ids
    }
    place = {id: places[i * len(places) // len(ids)] for i, id in enumerate(ids)}
    zones = {zone: tuple(id for id in ids if place[id] == zone) for zone in place.values() if zone}
    for name, at in NEAREST.items():
        if name in MEMBERS[: parameters["members"]]:
            nodes[name], place[name] = member_near(ids[at], ids, parameters), place[ids[at]]

    def link(src: str, dst: str) -> LinkSpec:
        latency_us = parameters["latency_ms"] * 1000 + STRETCH * distance_us(place[src], place[dst])
        return LinkSpec(latency_us=latency_us, jitter_us=latency_us // 50)

    return Setup(nodes=nodes, link=link, zones=zones, metrics_us=2_000_000)


def member_near(server: str, ids: tuple[str, ...], parameters: Mapping[str, Any]) -> Member:
    return Member(
        MemberConfig(
            servers=ids,
            think_us=parameters["think_ms"] * 1000,
            timeout_us=config.TIMEOUT_US + 800_000,
            retry_us=0,
            nearest=server,
            roams=parameters["asks"] == "any server",
            sessions=parameters["sessions"],
            workload=parameters["workload"],
        )
    )


def distance_us(a: str, b: str) -> int:
    if a == b:
        return 0
    if a in ZONES:
        return regions.ZONE_ROUND_TRIP_US // 2
    return regions.one_way_us(a.lower(), b.lower())


def servers(simulation: Simulation) -> dict[str, Server]:
    """Stopped servers too."""
    return find_nodes(simulation, Server)


def any_server(simulation: Simulation) -> Server:
    """For what all servers share: the policy and the homes."""
    return next(iter(servers(simulation).values()))


def leader(simulation: Simulation) -> list[str]:
    """The leader of the highest epoch, if the design has one leader and a server leads."""
    leading = [
        (node.disk.epoch, id)
        for id, node in servers(simulation).items()
        if isinstance(node, SingleLeader) and node.memory.role == "leader"
    ]
    return [max(leading)[1]] if leading else []
