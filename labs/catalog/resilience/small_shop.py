"""The shop with so few workers and such slow services that the eye can follow every request.

It has no stock service: a page needs the catalogue and shows reviews, and an order needs the
payment. All times are fixed, so that every wait in a figure has a visible cause.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any, NamedTuple

from labs.catalog.resilience import services
from labs.catalog.resilience.services import DATABASE, ORDER, PAGE, QUIET_PER_S, Service
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.panels import METRICS_US
from labs.parts.servers.occupancy import Occupancy
from labs.parts.servers.service_time import FIXED

BULKHEAD = 4  # places
TIMEOUT_US = 6_000_000  # of people


class BreakerRow(NamedTuple):
    callee: str
    state: str
    failures: int
    since_us: int


class WatchedService(Occupancy, Service):
    """Also publishes its timeout, its bulkhead and each of its breakers."""

    def snapshot(self) -> dict[str, Any]:
        calls = self.calls()
        if not calls:
            return super().snapshot()
        breakers = [target.breaker for target in self.memory.targets]
        return super().snapshot() | {
            "timeout_us": calls[0].policy.timeout_us,
            "bulkhead": calls[0].policy.under_way_max,
            "breakers": [
                BreakerRow(call.servers[0], breaker.state, breaker.failures, breaker.since_us)
                for call, breaker in zip(calls, breakers, strict=False)
            ],
        }


def graph_of(parameters: Mapping[str, Any]) -> Graph:
    ask = partial(Arrow, policy=services.policy_of(parameters, BULKHEAD))
    part = partial(
        Component, role="service", node=WatchedService, shape=FIXED, workers=40, queue_max=8
    )
    front = (
        ask(to="catalog", kinds=(PAGE,)),
        ask(to="reviews", kinds=(PAGE,), optional=parameters["partial"]),
        ask(to="payment", kinds=(ORDER,)),
    )
    users = UsersConfig(
        rate_per_s=parameters["rate_per_s"],
        kinds=((PAGE, 2), (ORDER, 1)),
        counted=True,
        rate_max_per_s=QUIET_PER_S,
    )
    people = Policy(timeout_us=TIMEOUT_US, passes_deadline=parameters["deadline"])
    failing_percent = parameters["payment_errors_percent"]
    return Graph(
        parts=(
            part(name="front", role="gateway", workers=parameters["workers"], asks=front),
            part(name="catalog", holds=False, asks=(ask(to=DATABASE),)),
            part(name="reviews", service_us=400_000),
            part(
                name="payment", role="outside", service_us=200_000, failing_percent=failing_percent
            ),
            part(
                name=DATABASE,
                role="database",
                workers=1,
                service_us=100_000,
                queue_max=24,
                drops_late=True,
                counted=True,
            ),
        ),
        people={"people": (users, Arrow(to="front", policy=people))},
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    """The small shop if the parameters ask for it, and otherwise the large one."""
    if not parameters["small"]:
        return services.setup(parameters)
    link = LinkSpec(latency_us=500)
    return build_setup(graph_of(parameters), local=link, metrics_us=METRICS_US, sample_every=1)
