"""The nodes: people, a front, a controller, and places for replicas in three zones."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.simulation import Simulation
from labs.parts.access import get_node
from labs.parts.autoscaling.autoscaler import Scaler
from labs.parts.autoscaling.controller import Controller
from labs.parts.autoscaling.desired_state import Wanted
from labs.parts.autoscaling.fleet_balancer import FleetBalancer
from labs.parts.autoscaling.replica import Replica
from labs.parts.balancing import algorithms
from labs.parts.balancing.health_checks import Checks
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.load_tests import CURVES
from labs.parts.clients.users import Curve, UsersConfig
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.panels import METRICS_US

PEOPLE, FRONT, CONTROLLER = "people", "front", "control"
ZONES = ("a", "b", "c")
WORKERS = 2
RATE_MAX_PER_S = 5_000
SAMPLES_PER_S = 6
S = 1_000_000
WAVES, NONE = "waves", "none"
LOADS: dict[str, Curve] = {
    NONE: (),
    "spike": ((0, 100), (4 * S, 100), (5 * S, 300), (12 * S, 300), (13 * S, 100)),
    WAVES: ((0, 30), (3 * S, 30), (4 * S, 170), (7 * S, 170), (8 * S, 30)),
    "day": CURVES["day"],
}


class PlaceRow(NamedTuple):
    id: str
    version: int
    ready: bool


class ListingController(Controller):
    """Also publishes each replica that it knows of."""

    def snapshot(self) -> dict[str, Any]:
        places = self.memory.places.items()
        known = [PlaceRow(id, place.version, place.ready) for id, place in places if place.version]
        return super().snapshot() | {"places": known}


def list_components(p: Mapping[str, Any], prefix: str = "") -> tuple[Component, ...]:
    """Return the replicas, the balancer and the controller, whose ids begin with `prefix`."""
    zones = {
        zone: tuple(f"{prefix}{zone}{number}" for number in range(1, p["room"] + 1))
        for zone in ZONES
    }
    # one place of each zone after the other, or all of the first zone first
    ids = [ids[number] for number in range(p["room"]) for ids in zones.values()]
    every = {id: zone for zone, ids in zones.items() for id in ids}
    first = tuple(ids if p["spread"] else every)[: p["replicas"]]
    scaler = Scaler(
        busy_percent=p["busy_percent"],
        least=p["least"],
        most=p["most"],
        window_s=p["window_s"] if p["stabilisation"] else 0,
        cooldown_s=p["cooldown_s"],
    )
    timeout_us, work_us = 1000 * p["timeout_ms"], 1000 * p["work_ms"]
    starting = {"broken": p["broken_version"], "start_us": 1000 * p["start_ms"]}
    replicas = [
        Component(
            name=id,
            role="off",
            node=Replica,
            zones=(zone,),
            workers=WORKERS,
            service_us=work_us,
            queue_max=50,
            settings=starting | {"version": 1 if id in first else 0},
        )
        for id, zone in every.items()
    ]
    timeout = Policy(timeout_us=timeout_us)
    front = Component(
        name=prefix + FRONT,
        role="balancer",
        node=FleetBalancer,
        service_us=work_us,
        asks=(Arrow(to=tuple(every), rule=algorithms.LEAST_CONNECTIONS, policy=timeout),),
        settings={
            "checks": Checks(every_us=0),
            "ready": first,
            "functions": WORKERS * p["replicas"],
            "function_start_us": 1000 * p["function_start_ms"],
        },
    )
    control = Component(
        name=prefix + CONTROLLER,
        role="controller",
        node=ListingController,
        settings={
            "front": prefix + FRONT,
            "zones": zones,
            "wanted": Wanted(replicas=p["replicas"], probes=p["probes"]),
            "scaler": scaler,
            "spreads": p["spread"],
            "counts_starting": p["counts_starting"],
        },
    )
    return (*replicas, front, control)  # forms offer the first node


def graph_of(p: Mapping[str, Any]) -> Graph:
    timeout_us, curve = 1000 * p["timeout_ms"], LOADS[p["load"]]
    period_us = curve[-1][0] if p["load"] in (WAVES, "day") else 0
    people = UsersConfig(
        rate_per_s=p["rate_per_s"], curve=curve, period_us=period_us, rate_max_per_s=RATE_MAX_PER_S
    )
    return Graph(
        parts=list_components(p),
        people={PEOPLE: (people, Arrow(to=FRONT, policy=Policy(timeout_us=timeout_us + 10_000)))},
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    link, every = LinkSpec(latency_us=500), max(1, parameters["rate_per_s"] // SAMPLES_PER_S)
    return build_setup(
        graph_of(parameters),
        local=link,
        between_zones=link,
        metrics_us=METRICS_US,
        sample_every=every,
    )


def controller(simulation: Simulation) -> Controller:
    return get_node(simulation, CONTROLLER, Controller)
