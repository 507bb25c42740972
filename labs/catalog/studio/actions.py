"""What a student can do to a running design. A component's id stands for all its nodes."""

from dataclasses import replace
from functools import partial
from typing import Any

from labs.catalog.studio import partitions, scenarios
from labs.catalog.studio.brief import HOSTILE_USERS, HOSTILE_USERS_MAX, SCENARIOS_MAX, Brief
from labs.catalog.studio.database import Database
from labs.catalog.studio.design import (
    COMPONENTS_MAX,
    Change,
    changed,
    normal,
    plain,
    read,
    read_design,
)
from labs.catalog.studio.free_play import FIRST_DESIGN
from labs.catalog.studio.load_generator import LoadGenerator
from labs.catalog.studio.objectives import ObjectivesMet
from labs.catalog.studio.palette import ZONES
from labs.catalog.studio.server import StudioServer
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.engine import faults, regions
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.errors import ParameterError
from labs.engine.faults import NODE, on_nodes, words
from labs.engine.process import DOWN, PAUSED, UP, Process
from labs.engine.reshape import reshape
from labs.engine.simulation import Simulation
from labs.engine.workload import Popularity

type Args = dict[str, Any]


def resolve(simulation: Simulation, name: str) -> list[str]:
    return [id for id in simulation.servers if name in (id, id.partition(".")[0])]


def edit(simulation: Simulation, args: Args) -> str:
    before, change = read_design(simulation.parameters["design"]), read(args["change"], Change)
    try:
        after = changed(before, change)
        reshape(simulation, simulation.parameters | {"design": plain(after)})
    except ParameterError as error:
        return f"Nothing changed: {str(error).removesuffix('.')}"
    old, new = (
        {one.id: one.title for one in design.boxes}
        | {wire.id: f"the wire from {wire.source} to {wire.target}" for wire in design.wires}
        for design in (before, after)
    )
    put = [*(component.id for component in change.boxes), *(wire.id for wire in change.wires)]
    done = {
        "added": [new[id] for id in new if id not in old],
        "changed": [new[id] for id in put if id in old and id in new],
        "removed": [old[id] for id in old if id not in new],
    }
    said = [
        f"{verb} {words(names) if len(names) < 4 else f'{len(names)} components and wires'}"
        for verb, names in done.items()
        if names
    ]
    return f"An edit {'; '.join(said) or 'left the drawing as it was'}"


def _set(simulation: Simulation, ids: list[str], field: str, value: int, done: str) -> str:
    def change(process: Process) -> None:
        setattr(process.node.disk, field, value)
        simulation.observe(process)

    return on_nodes(simulation, ids, (UP, PAUSED, DOWN), change, done)


def slow(simulation: Simulation, args: Args) -> str:
    times = args["times"]
    speed = {1: "as fast as usual", 2: "half as fast"}.get(times, f"{times} times as slow")
    return _set(simulation, args["node"], "slower_percent", 100 * times, f"made {speed}")


def fail(simulation: Simulation, args: Args) -> str:
    done = f"made to fail {args['percent']} % of the requests"
    return _set(simulation, args["node"], "failing_percent", args["percent"], done)


def stall(simulation: Simulation, args: Args) -> str:
    ids = [id for id in args["node"] if isinstance(simulation.processes[id].node, Database)]
    if not ids:
        return "Nothing done: only a database has replication"
    if args["replication"] == "running":
        return _set(simulation, ids, "stalled_us", 0, "made to apply the leader's log again")
    since_us = max(1, simulation.now_us)
    return _set(simulation, ids, "stalled_us", since_us, "made to stop applying the leader's log")


def skew(simulation: Simulation, args: Args) -> str:
    kinds = read(simulation.parameters["brief"], Brief).requests
    if args["request"] > len(kinds):
        return "Nothing done: the brief has no such kind of request"
    name, keys, percent = kinds[args["request"] - 1].name, args["keys"], args["percent"]
    for generator in scenarios.nodes(simulation, LoadGenerator):
        generator.memory.skews.pop(name, None)
        if keys:
            generator.memory.skews[name] = Popularity(kind="hot", keys=keys, hot_percent=percent)
    if not keys:
        return f"“{name}” requests ask for their usual keys"
    hot = f", and {percent} % of them for the same one" if percent else ""
    return f"“{name}” requests ask for {keys:,} keys{hot}"


def _load(simulation: Simulation, args: Args, field: str, usual_percent: int) -> None:
    now_us, percent = simulation.now_us, 100 * args["times"]
    end_us = now_us + args["seconds"] * 10**6
    top_us = min(end_us, now_us + args["rise_s"] * 10**6)
    curve = ((now_us, usual_percent), (top_us, percent), (end_us, percent), (end_us, usual_percent))
    for generator in scenarios.nodes(simulation, LoadGenerator):
        setattr(generator.memory, field, curve)
        process = simulation.processes[generator.config.id]
        simulation.call(process, generator.come, process.context)


def spike(simulation: Simulation, args: Args) -> str:
    _load(simulation, args, "spike", 100)
    return f"{args['times']} times as many users arrive for {args['seconds']} s"


def flood(simulation: Simulation, args: Args) -> str:
    for generator in scenarios.nodes(simulation, LoadGenerator):
        generator.memory.hostile_users = args.get("users", HOSTILE_USERS)
    _load(simulation, args, "flood", 0)
    return f"Hostile users send {args['times']} times the usual load for {args['seconds']} s"


def _within(simulation: Simulation, args: Args) -> Args:
    """The nodes of a region, or of a zone."""
    configs = [node.config for node in scenarios.nodes(simulation, StudioServer)]
    here = [one for one in configs if args["region"] in (scenarios.EVERY, one.region)]
    if "zone" in args:
        here = [one for one in here if one.zone and one.zone == args["zone"]]
    return {"node": [one.id for one in here if scenarios.is_regional(one)]}


def outage(simulation: Simulation, args: Args) -> str:
    return faults.crash(simulation, _within(simulation, args))


def recovery(simulation: Simulation, args: Args) -> str:
    return faults.restart(simulation, _within(simulation, args))


def rehearse(simulation: Simulation, args: Args) -> str:
    brief = read(simulation.parameters["brief"], Brief)
    if args["day"] > len(brief.days):
        return "Nothing done: the brief has no such open scenario"
    scenario = (ORDINARY_DAY, *brief.days)[args["day"]]
    if args["day"]:
        turn = args["turn"] - 1 if args.get("turn") else simulation.seed
        scenarios.begin(simulation, scenario, turn)
    invariant = next(one for one in simulation.invariants if isinstance(one, ObjectivesMet))
    invariant.rehearse(simulation, brief, scenario)
    return f"“{scenario.title or scenario.name}” begins, and lasts {scenario.seconds} s"


LOAD = (
    int_arg("times", "Load", 4, 1, 50, "times"),
    int_arg("seconds", "For", 10, 1, 600, "s"),
    int_arg("rise_s", "Rises within", 0, 0, 60, "s"),
)
ZONE = (
    choice_arg("zone", "Zone", ZONES, "b"),
    choice_arg("region", "Region", (scenarios.EVERY, *regions.NAMES), scenarios.EVERY),
)
REGION = (choice_arg("region", "Region", regions.NAMES, "washington"),)
CHANGE = Arg(
    name="change",
    type="document",
    label="Change",
    default=plain(Change(boxes=(FIRST_DESIGN.boxes[-1].having(replicas=1),))),
    read=partial(normal, kind=Change),
)
ACTIONS = (
    Action(name="edit", title="Change the drawing", apply=edit, args=(CHANGE,), fault=False),
    Action(
        name="rehearse",
        title="Rehearse a scenario",
        apply=rehearse,
        args=(
            int_arg("day", "Open scenario", 1, 0, SCENARIOS_MAX),
            int_arg("turn", "Turn", 0, 0, COMPONENTS_MAX),
        ),
        fault=False,
        help="Play a scenario that the brief does not hide, where 0 is an ordinary day. The turn "
        "chooses the zone, region or machine that is lost; with 0, the seed does.",
    ),
    Action(
        name="slow",
        title="Slow down",
        apply=slow,
        args=(NODE, int_arg("times", "Slower", 2, 1, 50, "times")),
        target="node",
        help="Multiplies its service time. 1 restores it.",
    ),
    Action(
        name="fail",
        title="Let requests fail",
        apply=fail,
        args=(NODE, int_arg("percent", "Share", 50, 0, 100, "%")),
        target="node",
        help="It answers with errors, and still passes its health checks. 0 ends that.",
    ),
    Action(
        name="stall",
        title="Stall replication",
        apply=stall,
        args=(NODE, choice_arg("replication", "Replication", ("stalled", "running"), "stalled")),
        target="node",
        help="The followers of a database keep answering reads, with ever older data.",
    ),
    Action(
        name="skew",
        title="Change the popular keys",
        apply=skew,
        args=(
            int_arg("request", "Kind of request", 1, 1, 12),
            int_arg("keys", "Keys", 1_000, 0, 10_000),
            int_arg("percent", "Share of the hot key", 90, 0, 100, "%"),
        ),
        help="The other requests are spread evenly. With 0 keys, the brief applies again.",
    ),
    Action(name="spike", title="Spike", apply=spike, args=LOAD, help="More users arrive."),
    Action(
        name="flood",
        title="Flood",
        apply=flood,
        args=(*LOAD, int_arg("users", "Hostile users", HOSTILE_USERS, 1, HOSTILE_USERS_MAX)),
        help="A few hostile users send many requests.",
    ),
    Action(name="zone_down", title="Lose a zone", apply=outage, args=ZONE),
    Action(name="zone_up", title="Bring a zone back", apply=recovery, args=ZONE),
    Action(name="region_down", title="Lose a region", apply=outage, args=REGION),
    Action(name="region_up", title="Bring a region back", apply=recovery, args=REGION),
    Action(name="zone_cut", title="Cut a zone off", apply=partitions.cut_zone, args=ZONE),
    Action(name="region_cut", title="Cut a region off", apply=partitions.cut_region, args=REGION),
    Action(name="leader_cut", title="Cut the leaders off", apply=partitions.cut_leaders),
)
LINK_FAULTS = tuple(
    replace(fault, apply=partitions.heal) if fault.name == "heal" else fault
    for fault in faults.SAMPLED_LINK_FAULTS
)
