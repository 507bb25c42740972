"""The reader's settings and moves. Nearly all of them begin a new round."""

from typing import Any

from labs.catalog.tradeoffs import balancer, basket, partition, quorum
from labs.catalog.tradeoffs.rounds import CUSTOMERS
from labs.engine import faults, tunable
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation
from labs.parts.access import act

OTHER_TOPIC = "Nothing done: this run has another topic"


def begin_round(simulation: Simulation) -> str:
    number = simulation.processes[CUSTOMERS].node.disk.round + 1
    for id in (*simulation.servers, CUSTOMERS):
        act(simulation, id, "begin_round", number)
    return "A new round began"


def make_setting(topic: str, name: str, label: str, default: int, **fields: Any) -> Setting:
    def apply(simulation: Simulation, value: int) -> str:
        if simulation.parameters["topic"] != topic:
            return OTHER_TOPIC
        tunable.change(simulation, name, value, tell=False)
        return f"{begin_round(simulation)} with “{label}” set to {setting.words(value)}"

    setting: Setting = Setting(
        name, label, default, live=Change(apply=apply, topic=topic), **fields
    )
    return setting


def make_move(
    topic: str, name: str, title: str, result: str, *args: Arg, replays: bool = True
) -> Action:
    """Return the action that calls the method `name` of the topic's experiment."""

    def apply(simulation: Simulation, values: dict[str, Any]) -> str:
        if simulation.parameters["topic"] != topic:
            return OTHER_TOPIC
        act(simulation, CUSTOMERS, name, *(values[arg.name] for arg in args))
        if replays:
            begin_round(simulation)
        return result.format(**values)

    return Action(name=name, title=title, apply=apply, args=args, fault=False, topic=topic)


def set_link(simulation: Simulation, args: dict[str, Any]) -> str:
    if simulation.parameters["topic"] != "partition":
        return OTHER_TOPIC
    change = faults.partition if args["state"] == "cut" else faults.heal
    change(simulation, {"nodes": [partition.FOLLOWER]})
    return f"{begin_round(simulation)} with the link {args['state']}"


SESSIONS = make_setting("basket", "sessions", "Session guarantees", False)
W = make_setting("quorum", "w", "Write quorum", 1, min=1, max=len(quorum.REPLICAS))
R = make_setting("quorum", "r", "Read quorum", 1, min=1, max=len(quorum.REPLICAS))
REBOOT = make_setting("quorum", "reboot", "s5 reboots", False)
RETRIES = make_setting("storm", "retries", "Retries", 0, min=0, max=3)
BACKOFF = make_setting("storm", "backoff_s", "Backoff", 0, min=0, max=6, unit="s")
MIXED = make_setting("balancer", "mixed", "Mixed sizes", False)
SETTINGS = (SESSIONS, W, R, REBOOT, RETRIES, BACKOFF, MIXED)

MOVES = (
    Action(
        name="start_round",
        starts_round=True,
        title="Start a round",
        apply=lambda simulation, args: begin_round(simulation),
        fault=False,
    ),
    make_move(
        "basket",
        "route_reload",
        "Route a reload",
        "Reload {number} now goes to {replica}",
        int_arg("number", "Reload", 1, 1, basket.RELOADS),
        choice_arg("replica", "Replica", tuple(basket.LAGS_MS)),
    ),
    Action(
        name="set_link",
        title="Cut or connect the cities",
        apply=set_link,
        args=(choice_arg("state", "Link", ("cut", "connected")),),
        topic="partition",
    ),
    make_move(
        "partition",
        "set_answer",
        "Choose who answers",
        "Washington now uses the {source} replica for the {record}",
        choice_arg("record", "Record", tuple(partition.RECORDS)),
        choice_arg("source", "Replica", ("local", "leader")),
    ),
    make_move(
        "balancer",
        "send_request",
        "Send the next request",
        "You chose {server}",
        choice_arg("server", "Server", balancer.POOLS[balancer.YOU]),
        replays=False,
    ),
)
