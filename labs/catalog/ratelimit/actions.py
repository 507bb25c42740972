"""What a student can do besides the faults: send more requests, and change the rules."""

from typing import Any

from labs.catalog.ratelimit.clients import CLIENTS, GREEDY
from labs.catalog.ratelimit.settings import SAFEGUARDS
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action
from labs.engine.simulation import Simulation
from labs.parts.access import act, change_disk, get_node
from labs.parts.clients.users import Users
from labs.parts.rate_limits.actions import BLOCK, change_rules, make_requests_arg
from labs.parts.rate_limits.invariants import get_rules


def set_switch(simulation: Simulation, args: dict[str, Any]) -> str:
    change_rules(simulation, **{args["switch"]: args["state"] == "on"})
    title = next(switch.label for switch in SAFEGUARDS if switch.name == args["switch"])
    return f"{title}: {args['state']}"


def send(simulation: Simulation, args: dict[str, Any]) -> str:
    node = get_node(simulation, args["client"], Users)
    change_disk(simulation, args["client"], node.next_arrival, rate_per_s=args["per_s"])
    return f"{args['client'].capitalize()} clients send {args['per_s']} requests per second"


def burst(simulation: Simulation, args: dict[str, Any]) -> str:
    if not act(simulation, args["client"], "begin_burst", args["requests"]):
        return "Nothing done: this client is stopped"
    return f"A {args['client']} client sends {args['requests']} requests at once"


def straddle(simulation: Simulation, args: dict[str, Any]) -> str:
    window_us = get_rules(simulation).limit.window_us
    if not act(simulation, GREEDY, "straddle", args["requests"], window_us):
        return "Nothing done: this client is stopped"
    return f"{args['requests']} requests just before the next window begins, and as many after"


CLIENT = choice_arg("client", "Client", CLIENTS, GREEDY)
STATE = choice_arg("state", "State", ("on", "off"), "off")
ACTIONS = (
    Action(
        name="burst",
        title="Send a burst",
        apply=burst,
        args=(CLIENT, make_requests_arg("Requests", 100, 500)),
        fault=False,
        help="One client sends this many requests at the same moment.",
    ),
    Action(
        name="straddle",
        title="Send two bursts around a window boundary",
        apply=straddle,
        args=(make_requests_arg("Requests in each", 10, 500),),
        fault=False,
        help="The greedy client sends a burst just before a fixed window ends, and one just after.",
    ),
    Action(
        name="send",
        title="Change the traffic",
        apply=send,
        args=(
            CLIENT,
            int_arg("per_s", "Requests", 500, 0, 2_000, "/s"),
        ),
        fault=False,
    ),
    BLOCK,
    Action(
        name="set_switch",
        title="Turn a safeguard on or off",
        apply=set_switch,
        args=(
            choice_arg("switch", "Feature", tuple(switch.name for switch in SAFEGUARDS), "shared"),
            STATE,
        ),
        fault=False,
    ),
)
