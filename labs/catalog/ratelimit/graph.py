"""The clients, the gateways, the counter that they share, and the service behind them."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.ratelimit.clients import FLOOD, GOOD, GREEDY, Clients, users
from labs.catalog.ratelimit.watched import WatchedGateway
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.parts.calls.rpc_client import Policy
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.rate_limits.gateway import COUNT, Rules
from labs.parts.rate_limits.limiter import CONCURRENCY, RULES, Limit
from labs.parts.servers.occupancy import Occupancy

METRICS_US = 250_000  # short, so that a burst at the edge of a window is seen
SAMPLES_PER_S = 5  # requests shown one by one
COUNTER_TIMEOUT_US_MIN, CLIENT_TIMEOUT_US_MIN = 50_000, 1_000_000  # slow links need more
OPEN, CLOSED = "everybody passes", "nobody passes"


def setup(parameters: Mapping[str, Any]) -> Setup:
    p = parameters
    watched = p["watched"]
    rules = Rules(
        limit=Limit(
            rule=p["rule"],
            requests=p["requests"],
            window_us=1000 * p["window_ms"],
            burst=p["burst"],
        ),
        by=p["by"],
        guests_share=p["guests_share"],
        shared=p["shared"],
        open_without_counter=p["without_counter"] == OPEN,
        compare=tuple(rule for rule in RULES if rule != CONCURRENCY) if p["compare"] else (),
    )
    link = LinkSpec(latency_us=p["latency_us"], jitter_us=p["latency_us"] // 5)
    asks = [Arrow(to="service")]
    parts = [
        Component(
            name="service",
            role="service",
            workers=p["workers"],
            service_us=1000 * p["service_ms"],
            queue_max=p["queue_max"],
            node=Occupancy if watched else None,
        )
    ]
    if p["gateways"] > 1:
        timeout_us = max(COUNTER_TIMEOUT_US_MIN, link.round_trip_us_max + 10 * p["count_us"])
        patience = Policy(timeout_us=timeout_us, breaker_failures=5, breaker_open_us=1_000_000)
        asks.append(Arrow(to="counter", kinds=(COUNT,), policy=patience))
        parts.append(
            Component(
                name="counter",
                role="counter",
                service_us=p["count_us"],
                queue_max=500,
                rules=rules,
            )
        )
    gateway = Component(
        name="gateway",
        role="gateway",
        servers=p["gateways"],
        workers=200,
        service_us=200,
        asks=tuple(asks),
        node=WatchedGateway if watched else None,
        rules=rules,
    )
    timeout_us = max(CLIENT_TIMEOUT_US_MIN, 4 * link.round_trip_us_max)
    to_gateway = Arrow(to="gateway", policy=Policy(timeout_us=timeout_us))
    rate_per_s = p["good_per_s"] + p["greedy_per_s"] + p["flood_per_s"]
    return build_setup(
        Graph(
            parts=(gateway, *parts),
            people={
                GOOD: (users(GOOD, p["good_per_s"], p["good_burst"], watched=watched), to_gateway),
                GREEDY: (users(GREEDY, p["greedy_per_s"], watched=watched), to_gateway),
                FLOOD: (users(FLOOD, p["flood_per_s"], watched=watched), to_gateway),
            },
            users=Clients,
        ),
        local=link,
        metrics_us=METRICS_US,
        sample_every=1 if watched else max(1, rate_per_s // SAMPLES_PER_S),
    )
