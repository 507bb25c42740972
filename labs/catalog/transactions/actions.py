"""What a student can do, and the steps that lessons link to."""

from collections.abc import Callable
from typing import Any

from labs.catalog.transactions.database import LEVELS
from labs.catalog.transactions.scheduler import SCHEDULES, SERIAL, SESSIONS, Scheduler
from labs.catalog.transactions.server import AFTER, POINTS
from labs.catalog.transactions.stories import ALL_STORIES, PEOPLE
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action, Arg, step
from labs.engine.faults import CHAOS, DISK_FAULTS, LINK_FAULTS, PROCESS_FAULTS
from labs.engine.process import DOWN, UP
from labs.engine.simulation import Simulation


def those_of(*ids: str) -> Callable[[Simulation], list[str]]:
    return lambda simulation: [id for id in ids if id in simulation.processes]


# Steps are the same for all stories, so they cannot name a node that only some stories have.
SELECTORS = {"decider": those_of("database", "coordinator"), "payment-service": those_of("payment")}


def next_statement(simulation: Simulation, args: dict[str, Any]) -> str:
    process = simulation.processes.get(args["who"])
    if process is None or process.status != UP or not process.node.config.by_hand:
        return "Nothing done: this needs a running session and the setting “Step by step”"
    if process.node.disk.done or not process.node.disk.start.round:
        return f"Nothing done: {process.id} has no statement left in this round"
    simulation.call(process, process.node.on_timer, "query", process.context)
    return f"{process.id} sends the next statement"


def reorder(simulation: Simulation, args: dict[str, Any]) -> str:
    process = simulation.processes["shop"]
    if not isinstance(process.node, Scheduler):
        return "Nothing done: this needs one database and the setting “Follow a schedule”"
    simulation.call(process, process.node.reorder, args["schedule"], process.context)
    return f"The sessions take turns: {', '.join(SESSIONS[turn] for turn in args['schedule'])}"


def hang(simulation: Simulation, args: dict[str, Any]) -> str:
    process = simulation.processes[SELECTORS["decider"](simulation)[0]]
    if process.status == DOWN or process.node.memory.hangs:
        return f"Nothing done: the {process.id} does not run"
    process.node.memory.hang_at = args["point"]
    return f"The {process.id} will hang {args['point']} the next time"


def reboot(simulation: Simulation, args: dict[str, Any]) -> str:
    for id in args["node"]:
        simulation.power_loss(simulation.processes[id])
        simulation.restart(simulation.processes[id])
        return f"{id} lost power and started again"
    return "Nothing done: this workload has no such server"


ACTIONS = (
    Action(
        name="next_statement",
        title="Send the next statement",
        apply=next_statement,
        fault=False,
        args=(choice_arg("who", "Session", PEOPLE),),
        help="In a run that goes step by step, you decide how the transactions interleave.",
    ),
    Action(
        name="reorder",
        title="Reorder the statements",
        apply=reorder,
        fault=False,
        args=(choice_arg("schedule", "Schedule", SCHEDULES, "ABABAB"),),
        help="Begin a new round with this order, in which A is a statement of Ana and B of Ben.",
    ),
    Action(
        name="hang",
        title="Hang at a point",
        apply=hang,
        args=(choice_arg("point", "Point", POINTS, AFTER),),
        help="The database or the coordinator hangs there until you reboot it. Halfway is after "
        "one write, after telling one shard to commit, or after charging the card.",
    ),
    Action(
        name="reboot",
        title="Reboot",
        apply=reboot,
        target="node",
        shows=True,
        args=(Arg(name="node", type="node", label="Node", default="decider"),),
        help="Cut the power and start the server again with what is safely on its disk.",
    ),
    *PROCESS_FAULTS,
    *(fault for fault in DISK_FAULTS if fault.name == "power_loss"),  # no disk here has a copy
    *LINK_FAULTS,
    *CHAOS,
)


STEPS = (
    *(
        step(level.replace(" ", "-"), level.capitalize(), "set_isolation", level=level)
        for level in LEVELS[::-1]
    ),
    *(
        step(story.replace(" ", "-"), f'Run "{story}"', "play_story", story=story)
        for story in ALL_STORIES
    ),
    *(step(f"hang-{point.split()[0]}", f"Hang {point}", "hang", point=point) for point in POINTS),
    step("cut-power", "Cut the power of the database or coordinator", "power_loss", node="decider"),
    step("reboot", "Reboot the database or coordinator", "reboot", node="decider"),
    step("restart-all", "Start all stopped servers", "restart_all"),
    step("pause-payment", "Pause the payment service", "pause", node="payment-service"),
    step("resume-payment", "Resume the payment service", "resume", node="payment-service"),
    step("alternate", "Let Ana and Ben alternate", "reorder", schedule="ABABAB"),
    step("serial", "Run one after the other", "reorder", schedule=SERIAL),
)
