"""The shop: a page needs the catalogue and the stock, and shows reviews if there are any; an order
needs the stock and the payment. Catalogue and stock ask the same database.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.panels import METRICS_US
from labs.parts.servers.server import Server
from labs.parts.servers.service_time import HALF_FIXED
from labs.parts.switches import rules_off

PAGE, ORDER = "page", "order"
DATABASE = "database"
DATABASE_WORKERS = 8
BULKHEAD = 20  # places
SHORT_QUEUE, LONG_QUEUE = 20, 1_000
BUDGET_PERCENT = 10  # of the requests may be retries
TIMEOUT_US = 3_000_000  # of people
RATE_MAX_PER_S = 2_000
CALLS_MAX_PER_S = 7_000  # requests times the retries that each can cause
QUIET_PER_S = 20  # up to here every request is shown


class Service(Server):
    """A box that says which of the shop's rules it does not keep."""

    def snapshot(self) -> dict[str, Any]:
        calls = self.calls()
        if not calls:
            return super().snapshot() | rules_off(shedding=self.queue_max() < LONG_QUEUE)
        policy = calls[0].policy  # the same for all its calls
        return super().snapshot() | rules_off(
            retry_budget=policy.budget_percent,
            breaker=policy.breaker_failures,
            bulkhead=policy.under_way_max,
            deadline=policy.passes_deadline,
            partial=all(call.optional for call in calls if "reviews" in call.servers),
        )


def policy_of(parameters: Mapping[str, Any], bulkhead: int = BULKHEAD) -> Policy:
    """How the services ask each other."""
    return Policy(
        timeout_us=1000 * parameters["timeout_ms"],
        attempts_max=parameters["attempts"],
        backoff=parameters["backoff"],
        budget_percent=BUDGET_PERCENT if parameters["retry_budget"] else 0,
        breaker_failures=parameters["breaker_failures"] if parameters["breaker"] else 0,
        breaker_open_us=1000 * parameters["breaker_open_ms"],
        under_way_max=bulkhead if parameters["bulkhead"] else 0,
        passes_deadline=parameters["deadline"],
    )


def rate_max_per_s(policy: Policy) -> int:
    """Without a budget, the retries of two layers multiply what must be simulated."""
    if policy.budget_percent:
        return RATE_MAX_PER_S
    return min(RATE_MAX_PER_S, CALLS_MAX_PER_S // (1 + policy.attempts_max**2))


def graph_of(parameters: Mapping[str, Any]) -> Graph:
    policy, rate_per_s = policy_of(parameters), parameters["rate_per_s"]

    def ask(to: str, *kinds: str, **options: Any) -> Arrow:
        return Arrow(to=to, kinds=kinds, policy=policy, **options)

    # two requests for each page or order keep its workers two thirds busy
    database_us = min(20_000, DATABASE_WORKERS * 1_000_000 * 2 // 3 // (2 * rate_per_s))
    queue_max = SHORT_QUEUE if parameters["shedding"] else LONG_QUEUE
    people = Policy(
        timeout_us=TIMEOUT_US,
        passes_deadline=parameters["deadline"],
        fallback_percent=parameters["offline_percent"],
        writes=(ORDER,),
    )
    front = (
        ask("catalog", PAGE),
        ask("stock"),
        ask("reviews", PAGE, optional=parameters["partial"]),
        ask("payment", ORDER, stage=1),
    )
    part = partial(Component, role="service", node=Service, drops_late=True)
    last = partial(part, workers=20, queue_max=queue_max)  # it asks nobody
    users = UsersConfig(
        rate_per_s=rate_per_s,
        kinds=((PAGE, 9), (ORDER, 1)),
        counted=True,
        rate_max_per_s=rate_max_per_s(policy),
    )
    return Graph(
        parts=(
            part(
                name="front",
                role="gateway",
                workers=parameters["workers"],
                service_us=500,
                asks=front,
            ),
            part(name="catalog", workers=4, service_us=1_000, holds=False, asks=(ask(DATABASE),)),
            part(name="stock", workers=4, service_us=1_000, holds=False, asks=(ask(DATABASE),)),
            last(name="reviews", service_us=20_000),
            last(
                name="payment",
                role="outside",
                service_us=50_000,
                shape=HALF_FIXED,
                failing_percent=parameters["payment_errors_percent"],
            ),
            last(
                name=DATABASE,
                role="database",
                workers=DATABASE_WORKERS,
                service_us=database_us,
                counted=True,
            ),
        ),
        people={"people": (users, Arrow(to="front", policy=people))},
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    rate_per_s = parameters["rate_per_s"]
    return build_setup(
        graph_of(parameters),
        local=LinkSpec(latency_us=500, jitter_us=100),
        metrics_us=METRICS_US,
        sample_every=1 if rate_per_s <= QUIET_PER_S else rate_per_s // 5,
    )
