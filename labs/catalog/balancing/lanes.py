"""The nodes: one lane for each rule that is shown, with a balancer and servers of its own."""

from collections.abc import Mapping
from typing import Any

import msgspec

from labs.catalog.balancing.hedging import (
    HEDGED,
    PLAIN,
    ComparingCrowd,
    CountingBalancer,
    ServerWithOwnDelay,
)
from labs.engine.definition import Setup
from labs.engine.errors import ParameterError
from labs.engine.network import LinkSpec
from labs.engine.simulation import Simulation
from labs.engine.workload import Popularity
from labs.parts.access import find_nodes
from labs.parts.balancing import algorithms
from labs.parts.balancing.actions import EJECT_FAILURES
from labs.parts.balancing.balancer import Balancer
from labs.parts.balancing.health_checks import Checks
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.crowd import Crowd, CrowdConfig
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.servers.watched import WatchedServer

ALL, ONE, RIVALS, HEDGING = "all-rules", "one-rule", "two-rivals", "hedging-or-not"
LAYER_7, LAYER_4 = "layer-7", "layer-4"
NO_CHECKS, SHALLOW, DEEP = "none", "shallow", "deep"
CHECKS = (NO_CHECKS, SHALLOW, DEEP)
ROOM = {ALL: 5, RIVALS: 8, HEDGING: 8, ONE: 12}  # for so many servers of each rule
QUEUE_MAX = 100
PEOPLE = "people"
METRICS_US = 2_000_000
EJECT_US = 10_000_000
SLOW_START_US = 8_000_000
RATE_MAX_PER_S = 5_000  # of all lanes together
SHOWN_PER_S = 3  # requests, whatever their number
ALL_SHOWN_PER_S = 20  # fewer than this, and the run shows every request


class Lane(msgspec.Struct, frozen=True):
    """A balancer with servers of its own."""

    balancer: str
    rule: str
    servers: tuple[str, ...]


def may_hedge(parameters: Mapping[str, Any], balancer: str) -> bool:
    return parameters["rows"] != HEDGING or balancer != "A"


def lanes(parameters: Mapping[str, Any]) -> tuple[Lane, ...]:
    """What stands side by side. Raises ParameterError for more servers than there is room for."""
    show, count = parameters["rows"], parameters["servers"]
    if count > ROOM[show]:
        raise ParameterError(
            f"Side by side there is room for {ROOM[show]} servers of each algorithm; got {count}. "
            f"Show one algorithm alone to have more."
        )
    if show == ONE:
        servers = tuple(f"s{number}" for number in range(1, count + 1))
        return (Lane("lb", parameters["rule"], servers),)
    rule = parameters["rule"]
    rival = rule if show == HEDGING else algorithms.LEAST_CONNECTIONS
    rules = algorithms.RULES if show == ALL else (rule, rival)
    return tuple(
        Lane(letter, rule, tuple(f"{letter}{number}" for number in range(1, count + 1)))
        for letter, rule in zip("ABCDEFGH", rules, strict=False)
    )


def checks(parameters: Mapping[str, Any], kind: str) -> Checks:
    return Checks(
        every_us=0 if kind == NO_CHECKS else 1000 * parameters["check_ms"],
        timeout_us=1000 * parameters["check_timeout_ms"],
        deep=kind == DEEP,
    )


def balancer_of(lane: Lane, p: Mapping[str, Any]) -> Component:
    is_layer_4 = p["layer"] == LAYER_4
    policy = Policy(
        timeout_us=1000 * p["timeout_ms"],
        attempts_max=1 if is_layer_4 else p["attempts"],
        pause_us=1_000,
        hedge_us=0 if is_layer_4 or not may_hedge(p, lane.balancer) else 1000 * p["hedge_ms"],
        eject_failures=EJECT_FAILURES if p["ejection"] else 0,
        eject_us=EJECT_US,
    )
    weights = (1, *(p["slow_times"] for _ in lane.servers[1:]))
    return Component(
        name=lane.balancer,
        role="",
        node=CountingBalancer if p["rows"] == HEDGING else Balancer,
        asks=(Arrow(to=lane.servers, rule=lane.rule, weights=weights, policy=policy),),
        settings={
            "checks": checks(p, p["checks"]),
            "layer": 4 if is_layer_4 else 7,
            "slow_start_us": SLOW_START_US if p["slow_start"] else 0,
            "counts_us": 1000 * p["counts_ms"],
            "panics": p["panic"],
        },
    )


def load_per_s(p: Mapping[str, Any]) -> int:
    return int(p["rate_per_s"]) * len(lanes(p))


def shows_all(p: Mapping[str, Any]) -> bool:
    return load_per_s(p) < ALL_SHOWN_PER_S


def graph_of(p: Mapping[str, Any]) -> Graph:
    shown, office = lanes(p), p["office_percent"]
    compares = p["rows"] == HEDGING
    server = WatchedServer if shows_all(p) else None
    servers = [
        Component(
            name=id,
            role=f"server-{number}" if len(shown) > 2 else "server",
            node=ServerWithOwnDelay if compares and not p["same_work"] else server,
            queue_max=p["queue_max"],
            service_us=1000 * p["work_ms"] * (p["slow_times"] if number == 1 else 1),
            shape=p["spread"],
            settings={"cold_us": 1000 * p["cold_ms"]},
        )
        for lane in shown
        for number, id in enumerate(lane.servers, 1)
    ]
    clients = Popularity(kind="hot" if office else "uniform", keys=p["clients"], hot_percent=office)
    people = CrowdConfig(
        lanes=(PLAIN, HEDGED) if compares else tuple(lane.rule for lane in shown),
        rate_per_s=p["rate_per_s"],
        rate_max_per_s=RATE_MAX_PER_S // len(shown),
        shape=p["spread"],
        same_work=p["same_work"] or compares,
        popularity=clients,
    )
    timeout = Policy(timeout_us=1000 * p["timeout_ms"] + 10_000)
    arrows = tuple(Arrow(to=lane.balancer, policy=timeout) for lane in shown)
    return Graph(
        parts=(*(balancer_of(lane, p) for lane in shown), *servers),
        people={PEOPLE: (people, *arrows)},
        users=ComparingCrowd if compares else Crowd,
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    return build_setup(
        graph_of(parameters),
        local=LinkSpec(latency_us=500),
        metrics_us=METRICS_US,
        sample_every=1 if shows_all(parameters) else load_per_s(parameters) // SHOWN_PER_S,
    )


def balancers(simulation: Simulation) -> list[tuple[str, Balancer]]:
    return list(find_nodes(simulation, Balancer).items())


def number(id: str) -> str:
    """Of a server in its lane; "" for a balancer."""
    return id[1:] if id[1:].isdigit() else ""


def twins(simulation: Simulation, ids: list[str]) -> list[str]:
    """These nodes, and the servers with the same number under the other rules."""
    numbers = {number(id) for id in ids} - {""}
    return [id for id in simulation.servers if id in ids or number(id) in numbers]
