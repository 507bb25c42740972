"""The rules by which gateways limit requests, changed while a run plays."""

from typing import Any

import msgspec

from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.node import Context
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation
from labs.parts.rate_limits.invariants import find_gateways, get_rules
from labs.parts.rate_limits.keys import COUNTED_BY, USER
from labs.parts.rate_limits.limiter import RULES, TOKEN_BUCKET


def change_rules(simulation: Simulation, **values: Any) -> None:
    """Change the rules of all gateways and the counter, which resets their counts."""
    for id, node in find_gateways(simulation).items():
        process = simulation.processes[id]

        def set_rules(ctx: Context, node: Any = node) -> None:
            node.change_rules(msgspec.structs.replace(node.rules(), **values), ctx)

        simulation.call(process, set_rules, process.context)


def change_limit(simulation: Simulation, **values: Any) -> None:
    now = get_rules(simulation).limit
    change_rules(simulation, limit=msgspec.structs.replace(now, **values))


def change_algorithm(simulation: Simulation, rule: str) -> str:
    change_limit(simulation, rule=rule)
    return f"The algorithm is now: {rule.replace('-', ' ')}"


def change_requests(simulation: Simulation, requests: int) -> str:
    change_limit(simulation, requests=requests)
    return f"The limit is now {requests}"


def change_bucket(simulation: Simulation, capacity: int) -> str:
    change_limit(simulation, burst=capacity)
    return f"The bucket capacity is now {capacity}"


def change_key(simulation: Simulation, by: str) -> str:
    change_rules(simulation, by=by)
    return "All clients share one limit" if by == "everybody" else f"Each {by} has its own limit"


def block(simulation: Simulation, args: dict[str, Any]) -> str:
    number, blocked = str(args["network"]), args["state"] == "blocked"
    now = get_rules(simulation).blocked
    networks = {*now, number} if blocked else {*now} - {number}
    change_rules(simulation, blocked=tuple(sorted(networks)))
    return f"Network {number} is {args['state']}"


def make_requests_arg(label: str, default: int, high: int = 2_000, low: int = 1) -> Arg:
    return int_arg("requests", label, default, low, high)


ALGORITHM = Setting(
    "rule",
    "Algorithm",
    TOKEN_BUCKET,
    choices=RULES,
    help="How a gateway decides which requests pass.",
    live=Change("Set the algorithm", change_algorithm, arg="rule", suggested=TOKEN_BUCKET),
)
LIMIT = Setting(
    "requests",
    "Limit",
    20,
    1,
    2_000,
    "requests",
    "In each window, or in flight at once.",
    live=Change("Set the limit", change_requests, action="set_limit", arg="requests", suggested=20),
)
BUCKET = Setting(
    "burst",
    "Bucket capacity",
    20,
    1,
    2_000,
    "requests",
    "The capacity of a token or leaky bucket sets the largest burst, but not the sustained rate.",
    live=Change(
        "Set the bucket capacity", change_bucket, action="set_bucket", arg="requests", suggested=20
    ),
)
LIMIT_KEY = Setting(
    "by",
    "Limit per",
    USER,
    choices=COUNTED_BY,
    help="Either everybody shares one limit, or each user, API key or IP address has its own.",
    live=Change(
        "Choose the rate limit key", change_key, action="count_by", arg="by", suggested=USER
    ),
)
BLOCK = Action(
    name="block",
    title="Block a network",
    apply=block,
    args=(
        int_arg("network", "Network", 4, 1, 9),
        choice_arg("state", "State", ("blocked", "open")),
    ),
    fault=False,
    help="Requests from its addresses are refused. 4.23 is an address of network 4.",
)
