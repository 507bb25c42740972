"""What a nemesis or a student can do to a cluster. Every fault leaves its trace in the history, so
that rules demand progress only where it is possible.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from labs.engine.definition import Action, Arg
from labs.engine.faults import CLOCK_FAULTS, LINK_FAULTS, NODE, PROCESS_FAULTS, STEPPING
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.exercises.cases import Call
from labs.exercises.clients import Client, Function
from labs.exercises.history import Condition, history_of


def bad_network(simulation: Simulation, args: dict[str, Any]) -> str:
    servers = simulation.servers
    simulation.worsen(
        [(a, b) for a in servers for b in servers if a != b],
        loss_ppm=args["loss"] * 10_000,
        duplicate_ppm=args["double"] * 10_000,
        jitter_us=args["ms"] * 1000,
    )
    return (
        f"The network loses {args['loss']} % of the messages, doubles {args['double']} % and "
        f"delays them by {args['ms']} ms on average"
    )


BAD_NETWORK = Action(
    name="bad_network",
    title="Bad network",
    apply=bad_network,
    help="Let all links between servers lose, double and reorder messages.",
    shows=True,
    args=(
        Arg(name="loss", type="int", label="Lost", default=20, max=100, unit="%"),
        Arg(name="double", type="int", label="Doubled", default=20, max=100, unit="%"),
        Arg(name="ms", type="int", label="Delayed by", default=50, max=2000, unit="ms"),
    ),
)
FAULTS = (*PROCESS_FAULTS, *LINK_FAULTS, BAD_NETWORK, *CLOCK_FAULTS, *STEPPING)


def recorded(action: Action) -> Action:
    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        history, now_us = history_of(simulation), simulation.now_us
        if action in STEPPING:  # first, since it may end an operation
            flight = simulation.flights.get(args.get("message", 0))
            due_us = flight.arrives_us if flight else now_us
            history.interference.append((now_us, due_us + args.get("ms", 0) * 1000))
        text = action.apply(simulation, args)
        processes, links = simulation.processes.values(), simulation.network.pairs()
        away = tuple(one.id for one in processes if one.status != UP or one.drift_ppm)
        bad_links = tuple((src, dst) for src, dst, link in links if not link.nominal)
        history.conditions.append(Condition(now_us, away, bad_links))
        return text

    return replace(action, apply=apply)


def asking(function: Function) -> Action:
    """The action by which a student lets a client make a call."""

    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        if not args["node"]:
            return "Nothing sent: that names no node at this moment"
        values = [args[name] for name in function.sends]
        value = values if len(values) > 1 else next(iter(values), None)
        for process in simulation.processes.values():
            client = process.node
            if isinstance(client, Client) and client.idle:
                node, key = args["node"][0], args.get("key", "")
                call = Call(simulation.now_us, process.id, node, function.name, key, value)
                simulation.call(process, client.ask, call, process.context)
                return f"{process.id} sends {function.name} to {node}"
        return "Nothing sent: all clients are busy"

    key = [Arg(name="key", type="text", label="Key", default="x")] if function.keyed else []
    values = (
        Arg(name=name, type="int", label=name.capitalize(), default=1, min=-9999, max=9999)
        for name in function.sends
    )
    return Action(
        name=f"ask_{function.name}",
        title=f"Send {function.name.replace('_', ' ')}",
        help="Let a client send this request to the node.",
        apply=apply,
        args=(NODE, *key, *values),
        target="node",
        fault=False,
        shows=True,
    )


def leaders(simulation: Simulation) -> list[str]:
    """By what nodes show, which may be a lie: good for aiming a fault, not for a rule."""
    running = (one for one in simulation.processes.values() if one.status == UP)
    return [one.id for one in running if one.snapshot.get("role") == "leader"]


SELECTORS: dict[str, Callable[[Simulation], list[str]]] = {
    "all": lambda simulation: list(history_of(simulation).nodes),
    "leader": leaders,
}
