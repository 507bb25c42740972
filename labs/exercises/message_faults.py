"""Faults that lose, hold back or repeat some messages while everything else goes on.

They choose messages by their link and never by their content, so they act on any design. The
services' messages are among them. No rule demands progress until such a fault has ended.
"""

from collections.abc import Callable
from typing import Any

from labs.engine.definition import Action, Arg
from labs.engine.events import MessageEvent
from labs.engine.faults import NODE, words
from labs.engine.limits import RUN_US_MAX
from labs.engine.simulation import Simulation
from labs.exercises.history import history_of
from labs.exercises.taps import deliver_at, install

ARGS = (
    NODE,
    Arg(name="way", type="choice", label="Direction", default="from", choices=("from", "to")),
    Arg(name="peer", type="text", label="Only on the link with", default=""),
    Arg(name="every", type="int", label="Not only the next on each link", default=False, max=1),
    Arg(name="until_us", type="int", label="Until", default=0, max=RUN_US_MAX, unit="µs"),
)

Effect = Callable[[Simulation, MessageEvent, int], None]  # with the fault's end


def lose(simulation: Simulation, sent: MessageEvent, until_us: int) -> None:
    """One that is held back stays, so that a single old message can outlive an outage."""
    if sent.seq not in simulation.moved:
        simulation.drop(sent.seq, "lost")


def hold(simulation: Simulation, sent: MessageEvent, until_us: int) -> None:
    if sent.arrives_us < until_us:
        deliver_at(simulation, sent, until_us)


def repeat(simulation: Simulation, sent: MessageEvent, until_us: int) -> None:
    if sent.arrives_us < until_us and sent.fate != "duplicate":
        simulation.fly(sent.src, sent.dst, until_us - simulation.now_us, "duplicate", sent.body)


def disturb(simulation: Simulation, args: dict[str, Any], effect: Effect) -> None:
    """It begins with the messages that are on their way."""
    peers = [id for id in simulation.servers if args["peer"] in ("", id)]
    senders, receivers = (args["node"], peers) if args["way"] == "from" else (peers, args["node"])
    links, until_us = {(src, dst) for src in senders for dst in receivers}, args["until_us"]

    def tap(sent: MessageEvent) -> None:
        if (sent.src, sent.dst) in links:
            if not args["every"]:
                links.remove((sent.src, sent.dst))
            effect(simulation, sent, until_us)

    history_of(simulation).interference.append((simulation.now_us, until_us))
    for sent in list(simulation.flights.values()):
        tap(sent)
    install(simulation, senders, (until_us - simulation.now_us) // 1000, tap)


def name_messages(args: dict[str, Any]) -> str:
    """`The next message from n1 to each server`"""
    ends = (words(args["node"]), args["peer"] or ("any server" if args["every"] else "each server"))
    src, dst = ends if args["way"] == "from" else reversed(ends)
    return f"{'Every' if args['every'] else 'The next'} message from {src} to {dst}"


def define_fault(effect: Effect, title: str, text: str) -> Action:
    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        disturb(simulation, args, effect)
        end = f"{args['until_us'] / 1e6:.3f} s"
        return f"{name_messages(args)} {text.format(end)}"

    help = f"A message {text.format('the end of the fault')}."
    return Action(
        name=f"{effect.__name__}_messages", title=title, help=help, apply=apply, args=ARGS
    )


MESSAGE_FAULTS = (
    define_fault(lose, "Lose messages", "is lost if it is sent before {}"),
    define_fault(hold, "Hold messages back", "is held back until {}"),
    define_fault(repeat, "Repeat messages", "arrives a second time at {}"),
)
