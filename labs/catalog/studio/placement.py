"""The region and zone of each server of a component, and the latency between servers."""

from typing import NamedTuple

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Component
from labs.catalog.studio.palette import NONE, ZONES
from labs.engine import regions

LAST_MILE_US = 10_000  # from people to the network of their region: our choice
WITNESS = "witness"


class Placement(NamedTuple):
    """What is rented as a service has no zone."""

    id: str
    role: str
    region: str
    zone: str = ""


def placements_of(component: Component, brief: Brief) -> list[Placement]:
    """Those of a database are in the order of its shards, and its witnesses come last."""

    def machine(name: object, turn: int) -> Placement:
        return Placement(
            f"{component.id}.{name}",
            component.part,
            component.region,
            component.zones[turn % len(component.zones)],
        )

    if component.type.placed == "everywhere":
        homes = (crowd.region for crowd in brief.users)
        return [Placement(f"{component.id}.{home.title()}", component.part, home) for home in homes]
    if component.type.placed == "region":
        return [Placement(component.id, component.part, component.region)]
    if component.role == "database":
        copies = range(component["replicas"] + 1)
        shards = [
            [machine(f"{shard + 1}-{copy + 1}", shard + copy) for copy in copies]
            for shard in range(component["shards"])
        ]
        return [*(one for shard in shards for one in shard), *_place_witnesses(component, shards)]
    if component.part == "fleet":
        machines = [machine(n + 1, n) for n in range(max(component["machines"], component["most"]))]
        return [*machines, Placement(f"{component.id}.Autoscaler", "autoscaler", component.region)]
    return [machine(n + 1, n) for n in range(component["machines"])]


def _place_witnesses(database: Component, shards: list[list[Placement]]) -> list[Placement]:
    """Each goes to the zone that has the fewest replicas of its shard. That holds in another region
    too, because an incident takes the same zone from every region.
    """
    region, witnesses = database["witness"], []
    for number, shard in enumerate(shards if region != NONE else (), 1):
        zone = min(ZONES, key=[one.zone for one in shard].count)
        witnesses.append(Placement(f"{database.id}.{number}-Witness", WITNESS, region, zone))
    return witnesses


def spread_witnesses(placed: list[Placement], family: list[Placement]) -> list[Placement]:
    """Moves a database's witnesses away from the zones of replicas in other components too.
    `family`: the servers of all components that hold its data.
    """

    def move(witness: Placement) -> Placement:
        shard = (one for one in family if _get_shard(one) == _get_shard(witness))
        zones = [one.zone for one in shard if one.role != WITNESS]
        return witness._replace(zone=min(ZONES, key=zones.count))

    return [move(one) if one.role == WITNESS else one for one in placed]


def _get_shard(server: Placement) -> str:
    return server.id.partition(".")[2].partition("-")[0]


def one_way_us(src: Placement, dst: Placement) -> int:
    if src.zone and (src.region, src.zone) == (dst.region, dst.zone):
        return regions.LOCAL_ROUND_TRIP_US // 2
    last_mile_us = LAST_MILE_US if "people" in (src.role, dst.role) else 0
    return regions.one_way_us(src.region, dst.region) + last_mile_us
