"""What a student can do to any graph of servers: slow one down, let one fail, send more people. A
lab takes those it has a use for, beside the faults of `labs.engine.faults`.
"""

from typing import Any

from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.faults import words
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk
from labs.parts.clients.experiment import FAULTS, SLOW_BOX, Experiment
from labs.parts.clients.users import Users
from labs.parts.servers.elastic import Elastic
from labs.parts.servers.server import Server


def select_running_servers(simulation: Simulation, ids: list[str]) -> list[str]:
    """Return those of these nodes that are running servers."""
    return [
        id
        for id in ids
        if simulation.processes[id].status == UP
        and isinstance(simulation.processes[id].node, Server)
    ]


def slow_down(simulation: Simulation, args: dict[str, Any]) -> str:
    ids, times = select_running_servers(simulation, args["node"]), args["times"]
    for id in ids:
        _disturb(simulation, id, args["seconds"], slower_percent=100 * times)
    if not ids:
        return "Nothing done: no running component has this name"
    return (
        f"{words(ids)}: work takes {times} times as long{_describe_duration(args['seconds'])}"
        if times > 1
        else (f"{words(ids)}: work takes as long as before")
    )


def fail_requests(simulation: Simulation, args: dict[str, Any]) -> str:
    ids, percent = select_running_servers(simulation, args["node"]), args["percent"]
    for id in ids:
        _disturb(simulation, id, args["seconds"], failing_percent=percent)
    if not ids:
        return "Nothing done: no running component has this name"
    duration = _describe_duration(args["seconds"])
    return f"{words(ids)}: {percent} % of the requests end in an error{duration}"


def change_traffic(simulation: Simulation, args: dict[str, Any]) -> str:
    percent = args["percent"]
    for id, process in simulation.processes.items():
        if isinstance(node := process.node, Users):
            change_disk(
                simulation,
                id,
                rate_per_s=node.config.rate_per_s * percent // 100,
                people=node.config.people * percent // 100,
            )
            simulation.call(process, node.come, process.context)
    return f"The traffic is now {percent} % of normal"


def resize(simulation: Simulation, args: dict[str, Any]) -> str:
    size, done = args["workers"], []
    for id in args["node"]:
        process = simulation.processes[id]
        node = process.node
        if process.status == UP and isinstance(node, Elastic):
            before = len(node.workers())
            simulation.call(process, lambda ctx, node=node: node.resize(size, ctx), process.context)
            simulation.note(id, "resized", {"workers": size, "before": before})
            done.append(f"{id} has {size} workers now; it had {before}")
    return "; ".join(done) or "Nothing done: no running component has this name"


def run_experiment(simulation: Simulation, args: dict[str, Any]) -> str:
    ids, seconds, fault = (
        select_running_servers(simulation, args["node"]),
        args["seconds"],
        args["fault"],
    )
    if not ids:
        return "Nothing done: no running component has this name"
    for id in ids:
        _disturb(simulation, id, seconds, **FAULTS[fault])
    for process in simulation.processes.values():
        if isinstance(process.node, Users):
            process.node.memory.experiment = Experiment(
                words(ids),
                fault,
                args["kind"],
                args["percent"],
                process.context.monotonic_us + 1_000_000 * seconds,
            )
    return (
        f"Hypothesis: at least {args['percent']} % of the requests for {args['kind']} are served "
        f"while {words(ids)} is {fault} for {seconds} s"
    )


def _disturb(simulation: Simulation, id: str, seconds: int, **values: int) -> None:
    """Degrade a server for some seconds, or until the next change if `seconds` is 0."""

    def plan_end(ctx: Context) -> None:
        well_us = ctx.monotonic_us + 1_000_000 * seconds if seconds else 0
        simulation.processes[id].node.disk.well_us = well_us
        if seconds:
            ctx.set_timer("well", 1_000_000 * seconds)
        else:
            ctx.cancel_timer("well")

    change_disk(simulation, id, plan_end, **values)


def _describe_duration(seconds: int) -> str:
    return f", for {seconds} s" if seconds else ""


NODE = Arg(name="node", type="node", label="Component")
STATE = choice_arg("state", "State", ("on", "off"))
SECONDS = int_arg("seconds", "For (0: until changed)", 0, 0, 600, "s")
SLOW = Action(
    name="slow",
    title="Slow down",
    apply=slow_down,
    args=(
        NODE,
        int_arg("times", "Factor", 10, 1, 1000),
        SECONDS,
    ),
    target="node",
    when=("up",),
    help="Multiplies this component's service time. 1 restores its normal speed.",
)
FAIL = Action(
    name="fail",
    title="Let requests fail",
    apply=fail_requests,
    args=(
        NODE,
        int_arg("percent", "Error rate in %", 50, 0, 100),
        SECONDS,
    ),
    target="node",
    when=("up",),
    help="Sets this component's error rate. 0 restores it.",
)
TRAFFIC = Action(
    name="traffic",
    title="Change the traffic",
    apply=change_traffic,
    args=(int_arg("percent", "Percent of normal", 200, 0, 2000),),
    fault=False,
    help="Sets the request rate as a percentage of normal.",
)
WORKERS_MAX = 200
RESIZE = Action(
    name="resize",
    title="Change the number of workers",
    apply=resize,
    args=(
        Arg(name="node", type="node", label="Component"),
        int_arg("workers", "Workers", 20, 1, WORKERS_MAX),
    ),
    target="node",
    when=("up",),
    fault=False,
    help="Workers of the service or the database, connections of the pool, payment connections.",
)
ACTIONS = (SLOW, FAIL, TRAFFIC)


def make_experiment_action(*kinds: str) -> Action:
    """Make the action that runs a chaos experiment on requests of these kinds."""
    return Action(
        name="experiment",
        title="Run an experiment",
        apply=run_experiment,
        args=(
            int_arg("percent", "At least", 99, 0, 100, "%"),
            choice_arg("kind", "Of", kinds),
            Arg(name="node", type="node", label="Are served while"),
            choice_arg("fault", "Is", tuple(FAULTS), SLOW_BOX),
            int_arg("seconds", "For", 5, 1, 60, "s"),
        ),
        target="node",
        when=("up",),
        help="State a hypothesis. The fault then ends by itself, and the result is measured.",
    )
