"""A fault that lets the nodes grow old, so that a node cannot pass by outlasting the tests.

Setting the clocks ahead does not catch a node that counts the ticks of its own timers, and
simulating hours of traffic would cost minutes. During a fast-forward every message is lost, so a
node needs nothing from the engine and can run its timers back to back in its own process.

A node sees only faults that it must survive anyway. Each step is an hour in which it is cut off
from everything, runs its next few hundred timers, and then freezes until the hour is over. All
nodes' clocks move by the same amount. Like a tap, this fault is for tests and not for a live lab.
"""

from typing import Any

from labs.engine.definition import Action, Arg
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.exercises.history import history_of
from labs.sandbox.student.node import StudentNode

HOUR_US = 3_600_000_000
TIMERS_PER_HOUR = 250  # few enough for the processor limit of one step
QUIET_US = 3_000_000  # rules measure leases in the run's own time, so none may still be held
GRACE_US = 1_000_000  # the nodes wake up together, which can cost Raft an extra split vote


def fast_forward(simulation: Simulation, args: dict[str, Any]) -> str:
    history, now_us = history_of(simulation), simulation.now_us
    if any(not one.outcome or one.completed_us > now_us - QUIET_US for one in history.operations):
        return "No fast-forward, because the clients are busy"
    history.interference.append((now_us, now_us + GRACE_US))
    for process in simulation.processes.values():
        if isinstance(node := process.node, StudentNode):
            for _ in range(args["hours"]):
                if process.status == UP:
                    step = (process.context, "run_alone", HOUR_US, TIMERS_PER_HOUR)
                    simulation.call(process, node.step, *step)
                node.skipped_us += HOUR_US
    return (
        f"Fast-forward by {args['hours']} hours, in which each node runs up to "
        f"{args['hours'] * TIMERS_PER_HOUR} timers and every message is lost"
    )


FAST_FORWARD = Action(
    name="fast_forward",
    title="Fast-forward",
    help="Let hours pass in which the nodes run their timers and every message is lost.",
    apply=fast_forward,
    args=(Arg(name="hours", type="int", label="For", default=8, min=1, max=24, unit="h"),),
)
