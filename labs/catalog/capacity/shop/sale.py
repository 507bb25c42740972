"""The reader spends a budget on the lab's service, so that it can take ten orders per second.

The pool has a connection for every worker, so it is never the bottleneck here.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

from msgspec.structs import replace

from labs.catalog.capacity.service import DATABASE, ORDER, PAYMENT, SERVICE, build_graph
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Setup
from labs.engine.simulation import Simulation
from labs.parts.access import act
from labs.parts.clients import rounds

TOPIC = "sale"
ORDERS, GAP_MS, UNITS_MAX = 60, 100, 12
DOOR_QUEUE = 3


class Resource(NamedTuple):
    id: str
    label: str
    dollars: int  # for one unit and one day
    work_ms: int
    first: int  # units at the start


WEB, QUERIES, PAYMENTS = RESOURCES = (
    Resource(SERVICE, "Web workers", 3, 99, 8),
    Resource(DATABASE, "Database cores", 10, 399, 2),
    Resource(PAYMENT, "Payment connections", 4, 499, 2),
)
PRESET = {
    "watched": True,
    "monitoring": True,
    "timeout_ms": 20_000,
    "slo_ms": 2_000,
    "queue_max": UNITS_MAX,
    "connections": UNITS_MAX,
    "workers": WEB.first,
    "service_ms": WEB.work_ms,
    "database_workers": QUERIES.first,
    "database_ms": QUERIES.work_ms,
    "payment_lines": PAYMENTS.first,
    "payment_ms": PAYMENTS.work_ms,
}


class Buyers(rounds.RoundUsers):
    visits = tuple(rounds.Visit(GAP_MS * number, kind=ORDER) for number in range(ORDERS))
    period_ms = GAP_MS * ORDERS
    defaults: ClassVar = {resource.id: resource.first for resource in RESOURCES}
    limits: ClassVar = {"lost": 0, "cost": 95}

    def count_scores(self) -> dict[str, int]:
        return {
            "lost": self.memory.latencies_ms.count(rounds.LOST),
            "cost": sum(resource.dollars * self.choices[resource.id] for resource in RESOURCES),
        }


def setup(parameters: Mapping[str, Any]) -> Setup:
    graph = build_graph({**parameters, **PRESET})
    service, *others = graph.parts
    parts = (replace(service, queue_max=DOOR_QUEUE), *others)
    return rounds.build_round_setup(replace(graph, parts=parts, users=Buyers))


def start_sale(simulation: Simulation) -> str:
    rounds.begin_round(simulation)
    return "The sale began"


def rent(simulation: Simulation, resource: str, units: int) -> str:
    rounds.begin_round(simulation, **{resource: units})
    act(simulation, resource, "resize", units)
    return f"The sale began with the size of the {resource} set to {units}"


MOVES = (
    rounds.make_start(TOPIC, "Start the sale", start_sale),
    rounds.make_move(
        TOPIC,
        "Rent capacity",
        rent,
        choice_arg("resource", "Resource", tuple(Buyers.defaults)),
        int_arg("units", "Units", 10, 1, UNITS_MAX),
    ),
)
CONSTANTS = {
    "orders": ORDERS,
    "rate_per_s": 1000 // GAP_MS,
    "units_max": UNITS_MAX,
    "resources": [resource._asdict() for resource in RESOURCES],
}
