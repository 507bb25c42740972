"""The service: workers that ask a database through a pool of connections, and a payment company.

A worker is taken until its request is answered, and so is a connection. An image needs a worker
alone, a page the database as well, and an order the payment too.
"""

from collections.abc import Mapping
from typing import Any

from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.load_tests import CURVES, DAY
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.panels import METRICS_US
from labs.parts.servers.elastic import Elastic
from labs.parts.servers.occupancy import Occupancy
from labs.parts.servers.scalability_law import Scaling

IMAGE, PAGE, ORDER = "image", "page", "order"
KINDS = (IMAGE, PAGE, ORDER)
SERVICE, POOL, DATABASE, PAYMENT = "service", "pool", "database", "payment"
BOXES = (SERVICE, POOL, DATABASE, PAYMENT)
RATE_MAX_PER_S = 5_000
WATCHED_MAX_PER_S = 50  # while every request is shown
SAMPLES_PER_S = 8  # requests shown one by one
TIMEOUT_US = 3_600_000_000  # of a box for the next one: only people give up


class WatchedElastic(Occupancy, Elastic):
    """For runs that show every request."""


def build_graph(p: Mapping[str, Any]) -> Graph:
    kinds = tuple((kind, p[f"{kind}s_percent"]) for kind in KINDS if p[f"{kind}s_percent"]) or (
        (PAGE, 1),
    )
    waits = Policy(timeout_us=TIMEOUT_US)

    def part(name: str, role: str, workers: int, service_ms: int, **options: Any) -> Component:
        contention_ppm = 10_000 * p.get(f"{name}_contention_percent", 0)
        return Component(
            name=name,
            role=role,
            workers=workers,
            service_us=service_ms * 1000,
            shape=p["shape"],
            queue_max=p["queue_max"],
            drops_late=p["drop_late"],
            node=WatchedElastic if p["watched"] else Elastic,
            settings={
                "scaling": Scaling(contention_ppm, p.get(f"{name}_coherence_ppm", 0)),
                "keeps_failed": name == POOL and not p["close_failed"],
                "patient": name == POOL,
                "silent": not p["monitoring"],
            },
            **options,
        )

    return Graph(
        parts=(
            part(
                SERVICE,
                "service",
                p["workers"],
                p["service_ms"],
                asks=(
                    Arrow(to=POOL, kinds=(PAGE, ORDER), policy=waits),
                    Arrow(to=PAYMENT, kinds=(ORDER,), stage=1, policy=waits),
                ),
            ),
            part(POOL, "pool", p["connections"], 0, asks=(Arrow(to=DATABASE, policy=waits),)),
            part(DATABASE, "database", p["database_workers"], p["database_ms"]),
            part(PAYMENT, "outside", p["payment_lines"], p["payment_ms"]),
        ),
        people={
            "people": (
                UsersConfig(
                    rate_per_s=p["rate_per_s"],
                    people=p["people"] if p["load"] == "closed" else 0,
                    think_us=p["think_ms"] * 1000,
                    rate_max_per_s=WATCHED_MAX_PER_S if p["watched"] else RATE_MAX_PER_S,
                    kinds=kinds,
                    curve=CURVES.get(p["test"], ()),
                    period_us=CURVES[DAY][-1][0] if p["test"] == DAY else 0,
                ),
                Arrow(to=SERVICE, policy=Policy(timeout_us=p["timeout_ms"] * 1000)),
            )
        },
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    p = parameters
    usual = p["rate_per_s"]
    if p["load"] == "closed":
        usual = min(1_000, p["people"] * 1_000 // p["think_ms"])
    return build_setup(
        build_graph(p),
        local=LinkSpec(latency_us=p["latency_us"]),
        metrics_us=METRICS_US,
        sample_every=1 if p["watched"] else max(1, usual // SAMPLES_PER_S),
    )
