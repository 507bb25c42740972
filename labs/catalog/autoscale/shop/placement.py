"""The reader places the containers of three services in three zones, and cuts each zone's power.

An order passes through all the services. A round begins at the moment of the power cut, which the
balancers notice at once. The controllers then start replacements in the other zones.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

from msgspec.structs import replace

from labs.catalog.autoscale.service import PEOPLE, ZONES
from labs.catalog.autoscale.shop import fleets
from labs.engine import faults
from labs.engine.arguments import choice_arg
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk
from labs.parts.balancing.algorithms import ROUND_ROBIN
from labs.parts.clients import rounds
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Component, Graph

TOPIC = "placement"
ORDERS, GAP_MS = 36, 125
PRESET = {"work_ms": fleets.WORK_MS, "start_ms": 2_400, "busy_percent": 0}


class Service(NamedTuple):
    name: str
    prefix: str
    needed: int  # containers for the load; each zone has room for as many

    def list_places(self, *zones: str) -> list[str]:
        return [f"{self.prefix}{zone}{n + 1}" for zone in zones for n in range(self.needed)]


SERVICES = (Service("Web", "", 4), Service("Basket", "basket-", 2), Service("Payment", "pay-", 1))
PLACES = tuple(id for service in SERVICES for id in service.list_places(*ZONES))


class Buyers(rounds.RoundUsers):
    visits = tuple(rounds.Visit(GAP_MS * number) for number in range(ORDERS))
    defaults: ClassVar = {
        "placed": [id for service in SERVICES for id in service.list_places(ZONES[0])],
        "cut": "",
    }
    limits: ClassVar = {"lost": 0, "containers": 11, "unproven": 0}

    class Disk(rounds.RoundUsers.Disk):
        drills: dict[str, int] = {}  # zone -> the orders that this placement lost without it

    disk: Disk

    def count_scores(self) -> dict[str, int]:
        return {
            "lost": self.memory.latencies_ms.count(rounds.LOST),
            "containers": len(self.choices["placed"]),
            "unproven": sum(self.disk.drills.get(zone) != 0 for zone in ZONES),
        }

    def end_round(self, ctx: Context) -> None:
        if zone := self.choices["cut"]:
            lost = self.count_scores()["lost"]
            self.disk.drills = self.disk.drills | {zone: lost}
            ctx.note("zone_missed" if lost else "zone_survived", zone=zone.upper())
            if zone == ZONES[0] and not lost:
                ctx.note("first_zone_survived")
        super().end_round(ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"drills": self.disk.drills}


def setup(parameters: Mapping[str, Any]) -> Setup:
    parts: list[Component] = []
    for index, (_, prefix, needed) in enumerate(SERVICES):
        work_ms = fleets.WORK_MS * needed // SERVICES[0].needed
        sizes = {"room": needed, "replicas": needed, "spread": False, "work_ms": work_ms}
        onward = tuple(fleets.call_fleet(later.prefix) for later in SERVICES[index + 1 :])
        *replicas, front, control = fleets.list_fleet(
            {**parameters, **PRESET, **sizes}, prefix, queue_max=1, holds=False, asks=onward[:1]
        )
        parts += [
            *replicas,
            replace(front, asks=(replace(front.asks[0], rule=ROUND_ROBIN),)),
            replace(control, settings=control.settings | {"spreads": True}),
        ]
    people = (UsersConfig(), fleets.call_fleet(SERVICES[0].prefix))
    graph = Graph(parts=tuple(parts), people={PEOPLE: people}, users=Buyers)
    return rounds.build_round_setup(graph)


def replay_orders(simulation: Simulation, **changes: Any) -> None:
    choices = rounds.begin_round(simulation, **changes)
    if choices["cut"]:
        faults.zone_down(simulation, {"zone": choices["cut"]})
    for service in SERVICES:
        ids = [id for id in service.list_places(*ZONES) if id in choices["placed"]]
        fleets.declare_replicas(simulation, service.prefix, len(ids))
        fleets.warm_fleet(simulation, service.prefix, ids)


def toggle_container(simulation: Simulation, place: str) -> str:
    placed = rounds.choose(simulation)["placed"]
    replay_orders(simulation, cut="", placed=sorted({*placed} ^ {place}))
    change_disk(simulation, PEOPLE, drills={})
    return f"The container at {place} was {'removed' if place in placed else 'added'}"


def cut_power(simulation: Simulation, zone: str) -> str:
    replay_orders(simulation, cut=zone)
    return f"Zone {zone.upper()} lost power"


def restore_power(simulation: Simulation) -> str:
    replay_orders(simulation, cut="")
    return "All zones have power"


MOVES = (
    rounds.make_move(
        TOPIC, "Add or remove a container", toggle_container, choice_arg("place", "Place", PLACES)
    ),
    rounds.make_move(TOPIC, "Test a power cut", cut_power, choice_arg("zone", "Zone", ZONES)),
    rounds.make_move(TOPIC, "Restore the power", restore_power),
)
CONSTANTS = {"orders": ORDERS, "services": [service._asdict() for service in SERVICES]}
