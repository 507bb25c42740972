"""Lets any fault wait for a step of its node, so that it strikes in the middle of an operation.

A `Trigger` counts steps, so it needs neither the names of a node's messages nor its timing. The
fault begins a microsecond after the step, when that step's messages are on their way. Inside the
step it could not, because a node that wakes up from a pause is still working through its inbox.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.engine import commands
from labs.engine.definition import Action, Arg
from labs.engine.events import MessageEvent
from labs.engine.faults import words
from labs.engine.simulation import Simulation
from labs.exercises.cases import Fault, Trigger
from labs.exercises.taps import install, set_alarm

# What a trigger counts: the sentence for it, and a value that is new for each that counts.
COUNTED: dict[str, tuple[str, Callable[[MessageEvent], object]]] = {
    "steps": ("step that sends something", lambda sent: (sent.src, sent.t_us)),
    "types": ("type of message", lambda sent: sent.body.type),
    "answers": ("answer to a client", lambda sent: sent.seq),
}


def await_trigger(simulation: Simulation, args: dict[str, Any]) -> str:
    fault, command = msgspec.convert(args["fault"], Fault), simulation.applied
    assert fault.trigger
    trigger, seen = fault.trigger, set[object]()
    noun, identify = COUNTED[trigger.counts]
    nodes = commands.resolve(simulation, fault.node)

    def tap(sent: MessageEvent) -> None:
        is_answer = simulation.processes[sent.dst].node.kind == "client"
        if len(seen) < trigger.number and (is_answer or trigger.counts != "answers"):
            seen.add(identify(sent))
            if len(seen) == trigger.number:
                strike(simulation, fault, trigger, command)

    install(simulation, nodes, fault.lasts_us // 1000 - 1, tap)
    return f"A fault waits for {words(nodes)}: {noun} number {trigger.number}"


def strike(simulation: Simulation, fault: Fault, trigger: Trigger, command: int) -> None:
    at_us = simulation.now_us + 1
    left_us = fault.end_us - at_us
    lasts_us = min(left_us, trigger.lasts_us_max or left_us)
    for due_us, action, args in replace(
        fault, at_us=at_us, lasts_us=lasts_us, trigger=None
    ).script():
        entry = commands.Command(command, due_us, action, args)
        set_alarm(
            simulation, f"{action} {command}", due_us, partial(commands.apply, simulation, entry)
        )


AWAIT = Action(
    name="await",
    title="Wait for a step",
    help="Let a fault begin just after a step of its node.",
    apply=await_trigger,
    args=(Arg(name="fault", type="document", label="Fault"),),
)
