"""Faults that wait for a node to send something. They reach an exact interleaving whatever the
node's timers are, which faults at fixed times cannot.

A tap is a function in the node, so a run with taps has no checkpoints: they are for tests, and not
for the live lab of a planted bug.
"""

from collections.abc import Callable, Iterable
from typing import Any

from labs.engine.definition import Action, Arg
from labs.engine.event_queue import DELIVER
from labs.engine.events import MessageEvent
from labs.engine.faults import NODE, words
from labs.engine.simulation import Simulation
from labs.engine.stepping import reschedule
from labs.exercises.clients import Client
from labs.exercises.history import history_of
from labs.exercises.tapped import Tap, Tapped

SPAN = Arg(name="ms", type="int", label="For", default=1000, min=1, max=60_000, unit="ms")
LATER = Arg(name="later", type="int", label="After", default=1000, min=1, max=60_000, unit="ms")
TYPE = Arg(name="type", type="text", label="Type of message", default="")
VICTIM = Arg(name="kills", type="choice", label="Kills", default="all", choices=("all", "sender"))


def install(simulation: Simulation, senders: Iterable[str], ms: int, tap: Tap) -> None:
    for id in senders:
        if isinstance(node := simulation.processes[id].node, Tapped):
            node.taps += ((simulation.now_us + ms * 1000, tap),)


def set_alarm(simulation: Simulation, name: str, at_us: int, ring: Callable[[], None]) -> None:
    """The engine has timers only for nodes, so a client keeps this one."""
    host = simulation.processes["c1"]
    assert isinstance(host.node, Client)
    host.node.alarms = {**host.node.alarms, name: ring}
    host.context.set_timer(name, at_us - simulation.now_us)


def lose(simulation: Simulation, ms: int, is_lost: Callable[[MessageEvent], bool]) -> None:
    """No rule demands progress in this time."""
    history = history_of(simulation)
    history.interference.append((simulation.now_us, simulation.now_us + ms * 1000))

    def tap(sent: MessageEvent) -> None:
        if sent.dst in history.nodes and is_lost(sent):
            simulation.drop(sent.seq, "cut")

    install(simulation, history.nodes, ms, tap)


def deliver_at(simulation: Simulation, sent: MessageEvent, at_us: int) -> None:
    simulation.flights[sent.seq] = reschedule(simulation, sent, at_us)
    simulation.push(at_us, DELIVER, sent.seq)


def repeat(simulation: Simulation, args: dict[str, Any]) -> str:
    def tap(sent: MessageEvent) -> None:
        if sent.dst in simulation.servers:
            simulation.fly(sent.src, sent.dst, args["later"] * 1000, "duplicate", sent.body)

    install(simulation, simulation.servers, args["ms"], tap)
    return f"The messages of the next {args['ms']} ms will arrive again {args['later']} ms later"


def hold(simulation: Simulation, args: dict[str, Any]) -> str:
    until_us = simulation.now_us + args["ms"] * 1000
    history_of(simulation).interference.append((simulation.now_us, until_us))

    def tap(sent: MessageEvent) -> None:
        chosen = sent.body.type == args["type"] if args["type"] else sent.dst in simulation.servers
        if chosen and sent.arrives_us < until_us:
            deliver_at(simulation, sent, until_us)

    install(simulation, args["node"], args["ms"], tap)
    kind = args["type"] or "message"
    return f"Each {kind} of {words(args['node'])} is held up until {until_us / 1e6:g} s"


def crash_on(simulation: Simulation, args: dict[str, Any], fits: Callable[[str], bool]) -> None:
    """Kill each of the nodes once, when it sends a message whose type fits."""
    command, armed = simulation.applied, set(args["node"])

    def tap(sent: MessageEvent) -> None:
        if fits(sent.body.type) and sent.src in armed:
            victims = args["node"] if args.get("kills") == "all" else [sent.src]
            armed.difference_update(victims)
            simulation.enact("crash", {"node": victims}, command)

    install(simulation, args["node"], args["ms"], tap)


def ambush(simulation: Simulation, args: dict[str, Any]) -> str:
    crash_on(simulation, args, lambda type: type == args["type"])
    return f"A crash waits for the next {args['type']}"


REPEAT = Action(
    name="repeat",
    title="Repeat later",
    help="Deliver the next messages between nodes a second time, much later.",
    apply=repeat,
    args=(SPAN, LATER),
)
HOLD = Action(
    name="hold",
    title="Hold up",
    help="Let a node's messages, or those of one type, arrive only at the end of this time.",
    apply=hold,
    args=(NODE, TYPE, SPAN),
)
AMBUSH = Action(
    name="ambush",
    title="Crash on sending",
    help="Kill nodes at the moment at which one sends a message of this type.",
    apply=ambush,
    args=(NODE, TYPE, VICTIM, SPAN),
)
