"""The lab's settings."""

import msgspec

from labs.catalog.balancing.lanes import (
    ALL,
    CHECKS,
    HEDGING,
    LAYER_4,
    LAYER_7,
    ONE,
    PEOPLE,
    QUEUE_MAX,
    RIVALS,
    ROOM,
    SHALLOW,
    checks,
    may_hedge,
)
from labs.engine.actions import at
from labs.engine.settings import Change, Counterexample, Setting, Shared
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk, get_node
from labs.parts.balancing import algorithms
from labs.parts.balancing.actions import find_running_balancers
from labs.parts.clients.crowd import Crowd
from labs.parts.servers import service_time

SECOND = "second-server"


def set_rule(simulation: Simulation, rule: str) -> str:
    """The first balancer changes; those beside it keep their rules."""
    found = find_running_balancers(simulation)
    if not found:
        return "Nothing done: no balancer runs"
    id, node = next(iter(found.items()))
    change_disk(simulation, id, calls=(msgspec.structs.replace(node.calls()[0], rule=rule),))
    if simulation.parameters["rows"] != HEDGING:  # there, the lanes are not named after their rules
        others = get_node(simulation, PEOPLE, Crowd).lanes()[1:]
        change_disk(simulation, PEOPLE, lanes=(rule, *others))
    return f"{id} chooses by {rule}"


def set_checks(simulation: Simulation, kind: str) -> str:
    now = checks(simulation.parameters, kind)
    for id, node in find_running_balancers(simulation).items():
        change_disk(simulation, id, node.restart_checks, checks=now)
    return f"Health checks: {kind}"


def set_hedging(simulation: Simulation, ms: int) -> str:
    if simulation.parameters["layer"] == LAYER_4:
        return "Nothing done: a layer 4 balancer does not see single requests"
    for id, node in find_running_balancers(simulation).items():
        if may_hedge(simulation.parameters, id):
            call = node.calls()[0]
            policy = msgspec.structs.replace(call.policy, hedge_us=1000 * ms)
            change_disk(simulation, id, calls=(msgspec.structs.replace(call, policy=policy),))
    return f"After {ms} ms a second server is asked as well" if ms else "No request is hedged"


ALGORITHM = Setting(
    "rule",
    "Algorithm",
    algorithms.ROUND_ROBIN,
    choices=algorithms.RULES,
    help="How the balancer chooses a server. It has no effect where all algorithms are shown.",
    live=Change(
        "Change the algorithm", set_rule, arg="rule", suggested=algorithms.LEAST_CONNECTIONS
    ),
)
EJECTION = Setting(
    "ejection",
    "Passive health checks",
    True,
    help="A server whose last five requests all failed gets no requests for ten seconds.",
    live=Shared("set_ejection", "state"),
    without=Counterexample(
        "served", 12_000_000, (at(4, "break_server", node=SECOND),), {"servers": 5}
    ),
)
HEDGE = Setting(
    "hedge_ms",
    "Hedge after",
    0,
    0,
    2000,
    "ms",
    "After this long without a response, a layer 7 balancer sends the request to a second server "
    "as well. The first answer counts, and both servers do the work. 0: never.",
    live=Change("Hedge slow requests", set_hedging, action="set_hedging", arg="ms", suggested=200),
)
RATE = Setting("rate_per_s", "Requests", 100, 1, 1000, "/s", "Under each algorithm.")
SETTINGS = (
    Setting(
        "rows",
        "Side by side",
        ONE,
        choices=(ALL, ONE, RIVALS, HEDGING),
        help="All eight algorithms serve the same requests, each with its own servers; or one "
        "algorithm alone; or one algorithm against least connections; or one algorithm without "
        "and with hedged requests.",
    ),
    ALGORITHM,
    Setting(
        "servers",
        "Servers",
        4,
        2,
        12,
        help=f"For each algorithm: at most {ROOM[ALL]} if all are shown, and {ROOM[RIVALS]} if two "
        "are.",
    ),
    RATE,
    Setting(
        "work_ms",
        "Service time",
        25,
        1,
        2000,
        "ms",
        "How long a server needs for a request, on average. It serves one at a time.",
    ),
    Setting(
        "spread",
        "Distribution of service times",
        service_time.EXPONENTIAL,
        choices=service_time.SHAPES,
        help="Whether all requests are equal work. Long tail: one in ten takes eleven times as "
        "long as the others.",
    ),
    Setting(
        "same_work",
        "Same work at every server",
        True,
        help="On: a long request is long wherever it goes. Off: the delay comes from the server, "
        "so another server may answer the same request quickly.",
    ),
    Setting(
        "slow_times",
        "Slow server",
        1,
        1,
        20,
        "times as long",
        "Multiplies the first server's service time. 1: all are equal.",
    ),
    Setting(
        "office_percent",
        "From one address",
        0,
        0,
        90,
        "%",
        "The share of requests that come from one large office behind a single IP address.",
    ),
    Setting(
        "clients",
        "Clients",
        500,
        2,
        5000,
        help="The number of IP addresses that send requests. At layer 4 each has a connection.",
    ),
    Setting(
        "layer",
        "Balancer",
        LAYER_7,
        choices=(LAYER_7, LAYER_4),
        help="Layer 7 chooses a server for each request, layer 4 for each connection.",
    ),
    Setting(
        "counts_ms",
        "Age of the counts",
        0,
        0,
        2000,
        "ms",
        "Several balancers tell each other their counts this often. 0: one balancer, which "
        "knows all counts.",
    ),
    Setting(
        "checks",
        "Health checks",
        SHALLOW,
        choices=CHECKS,
        help="A shallow check asks whether the process runs. A deep check is a request like any "
        "other, and waits in the same queue.",
        live=Change("Change the health checks", set_checks, arg="checks", suggested=SHALLOW),
    ),
    Setting("check_ms", "Health check interval", 500, 100, 10_000, "ms"),
    Setting(
        "check_timeout_ms",
        "Health check timeout",
        250,
        10,
        5000,
        "ms",
        "A later answer counts as a failed check. Two in a row take a server out.",
    ),
    Setting(
        "panic",
        "Panic threshold",
        True,
        help="If more than half of the servers fail their health checks, the balancer ignores the "
        "checks.",
        without=Counterexample(
            "served",
            10_000_000,
            parameters={
                "servers": 5,
                "rule": "least-connections",
                "checks": "deep",
                "check_timeout_ms": 10,
            },
        ),
    ),
    EJECTION,
    Setting(
        "slow_start",
        "Slow start",
        True,
        help="A server that comes back gets a growing share of the requests during eight seconds.",
        without=Counterexample(
            "served",
            16_000_000,
            (
                at(1, "drain", node=SECOND),
                at(3, "crash", node=SECOND),
                at(4, "restart", node=SECOND),
                at(6, "drain", node=SECOND, state="off"),
            ),
            {"servers": 5, "rate_per_s": 120},
        ),
    ),
    Setting(
        "cold_ms",
        "Cold for",
        4000,
        0,
        30_000,
        "ms",
        "For this long after a restart, a server is four times slower.",
    ),
    Setting(
        "attempts",
        "Attempts",
        1,
        1,
        3,
        help="How often a layer 7 balancer sends a request that fails. 1: only once.",
    ),
    Setting("queue_max", "Queue of each server", QUEUE_MAX, 1, QUEUE_MAX, "requests"),
    HEDGE,
    Setting(
        "timeout_ms", "Timeout", 2000, 100, 10_000, "ms", "How long a client waits for a response."
    ),
)
