"""Load tests: how the load changes while somebody watches what the service does.

- A load test brings the load that is expected, and holds it: does the service keep its objective?
- A stress test raises the load until something gives: what gives first, and how?
- A spike test brings many times the load for a moment: does the service recover?
- An endurance test holds the expected load for long: does anything slowly run out?
- A day has a quiet night and a busy evening.
"""

from typing import Any

from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action
from labs.engine.simulation import Simulation
from labs.parts.clients.users import Curve, Users

S = 1_000_000
LOAD, STRESS, SPIKE, ENDURANCE, DAY = "load", "stress", "spike", "endurance", "day"
# percent of the usual load
CURVES: dict[str, Curve] = {
    LOAD: ((0, 20), (5 * S, 100)),
    STRESS: ((0, 100), (30 * S, 400)),
    SPIKE: ((0, 100), (2 * S, 100), (2 * S, 500), (5 * S, 500), (5 * S, 100)),
    ENDURANCE: ((0, 100),),
    DAY: ((0, 30), (6 * S, 20), (10 * S, 80), (14 * S, 70), (20 * S, 150), (24 * S, 30)),
}
SAID = {
    LOAD: "the load rises to its normal level within 5 s and stays there",
    STRESS: "the load rises to four times normal within 30 s",
    SPIKE: "in 2 s the load is five times normal, for 3 s",
    ENDURANCE: "the load stays normal, so watch for what slowly runs out",
    DAY: "a day passes in 24 s, from midnight to midnight",
}


def follow_curve(simulation: Simulation, curve: Curve) -> None:
    """Make all users follow this load curve from now on."""
    for process in simulation.processes.values():
        if isinstance(node := process.node, Users):
            simulation.call(
                process, lambda ctx, node=node: node.follow(curve, ctx), process.context
            )


def start_load_test(simulation: Simulation, args: dict[str, Any]) -> str:
    follow_curve(simulation, CURVES[args["kind"]])
    return f"A test of the kind {args['kind']} begins: {SAID[args['kind']]}"


def start_ramp(simulation: Simulation, args: dict[str, Any]) -> str:
    start = next(
        (
            process.node.percent(process.context)
            for process in simulation.processes.values()
            if isinstance(process.node, Users)
        ),
        100,
    )
    percent, seconds = args["percent"], args["seconds"]
    follow_curve(simulation, ((0, start), (seconds * S, percent)))
    return f"The load goes from {start} to {percent} % of normal within {seconds} s"


LOAD_TEST = Action(
    name="load_test",
    title="Run a load test",
    apply=start_load_test,
    args=(choice_arg("kind", "Kind", tuple(CURVES), LOAD),),
    fault=False,
    help="Runs a load, stress, spike or endurance test, or plays the traffic of a day.",
)
RAMP = Action(
    name="ramp",
    title="Ramp the load",
    apply=start_ramp,
    args=(
        int_arg("percent", "Percent of normal", 200, 0, 2000),
        int_arg("seconds", "Within", 10, 0, 600, "s"),
    ),
    fault=False,
    help="Changes the load linearly to this percentage of normal.",
)
LOAD_TESTS = (LOAD_TEST, RAMP)
