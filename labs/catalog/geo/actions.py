"""Losing zones and regions, and placing servers. Users outlive the data centres near them."""

from typing import Any

from labs.catalog.geo import messages as m
from labs.catalog.geo.placement import (
    EDGE,
    FREE,
    MACHINES,
    NOUNS,
    NOWHERE,
    PLACEMENTS,
    REPLICA,
    SWITCHED,
    VOTER,
    kind_of,
    machines,
    slots,
    zone_of,
)
from labs.catalog.geo.routing import DNS, Site
from labs.catalog.geo.voters import Voter
from labs.engine import faults
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.process import DOWN, Process
from labs.engine.simulation import Simulation
from labs.engine.tunable import change

VOTERS = 5


def running_in(region: str, simulation: Simulation) -> list[Process]:
    found = [simulation.processes[id] for id in simulation.servers if id != DNS]
    return [one for one in found if m.region_of(one.id) == region and one.status != DOWN]


def lose_region(simulation: Simulation, args: dict[str, Any]) -> str:
    running, title = running_in(args["region"], simulation), m.title_of(args["region"])
    for process in running:
        simulation.crash(process)
    return f"{title} was lost" if running else f"Nothing done: nothing runs in {title}"


def lose_zone(simulation: Simulation, args: dict[str, Any]) -> str:
    running, title = running_in(args["region"], simulation), m.title_of(args["region"])
    voters = [one for one in running if isinstance(one.node, Voter)]
    if voters:
        zone = min(zone_of(one.id) for one in voters)
        for process in (one for one in voters if zone_of(one.id) == zone):
            simulation.crash(process)
    elif running and isinstance(running[0].node, Site):
        if running[0].node.disk.zones == 1:
            return lose_region(simulation, args)
        running[0].node.disk.zones -= 1
        simulation.observe(running[0])
    else:
        return f"Nothing done: no zone of {title} is left to lose"
    return f"A zone of {title} was lost"


def repair(simulation: Simulation, args: dict[str, Any]) -> str:
    for process in simulation.processes.values():
        if isinstance(process.node, Site):
            process.node.disk.zones = m.ZONES
            simulation.observe(process)
    faults.restart_all(simulation, args)
    return "All zones and regions are back"


def place(simulation: Simulation, args: dict[str, Any]) -> str:
    counts = tuple(args[region] for region in MACHINES)
    if not any(kind_of(id) == VOTER for id in simulation.servers):
        return "Nothing done: this scenario has no voters"
    if sum(counts) != VOTERS:
        return f"Nothing done: that makes {sum(counts)} voters, and there must be {VOTERS}"
    change(simulation, "voters", " ".join(machines(counts)))
    return "The leader will move the voters, one at a time"


def row_of(kind: str, simulation: Simulation) -> list[str]:
    """No slots where the scenario does not let the student place this kind."""
    parameters = simulation.parameters
    ids = [id for id in simulation.servers if kind_of(id) == kind]
    if kind not in NOUNS or not ids or parameters["system"] in SWITCHED:
        return []
    return slots(kind, simulation.processes[ids[0]].node.disk.changed, parameters)


def put(kind: str, old: str, region: str, simulation: Simulation) -> str:
    """Gives the slot of `old` to an idle machine of the region."""
    row, noun, title = row_of(kind, simulation), NOUNS[kind], m.title_of(region)
    running = [one.id for one in running_in(region, simulation)]
    idle = [id for id in running if kind_of(id) == kind and id not in row]
    if not idle:
        return f"Nothing done: {title} has no idle machine for the {noun}"
    row[row.index(old)] = idle[0]
    change(simulation, f"{kind}s", " ".join(row))
    if kind == VOTER:
        return f"The leader will move the voter to {title}"
    return f"The {noun} is now in {title}"


def move(simulation: Simulation, args: dict[str, Any]) -> str:
    ids = args["node"]
    id = ids[0] if ids else ""
    kind = kind_of(id)
    row = row_of(kind, simulation)
    if id not in row:
        return "Nothing done: this server cannot be moved"
    if args["region"] != NOWHERE:
        return put(kind, id, args["region"], simulation)
    if kind == VOTER:
        return f"Nothing done: there must be {VOTERS} voters"
    change(simulation, f"{kind}s", " ".join(FREE if one == id else one for one in row))
    return f"The {NOUNS[kind]} was removed"


def deploy(simulation: Simulation, args: dict[str, Any]) -> str:
    kind = args["kind"]
    row = row_of(kind, simulation)
    if not row:
        return f"Nothing done: this scenario has no {NOUNS[kind]} to place"
    if FREE not in row:
        return f"Nothing done: no {NOUNS[kind]} is left to place"
    return put(kind, FREE, args["region"], simulation)


def placed(name: str) -> dict[str, Any]:
    return dict(zip(MACHINES, PLACEMENTS[name], strict=True))


REGIONS = (*MACHINES, "dallas", "tokyo", "johannesburg")
REGION = choice_arg("region", "Region", REGIONS)
ACTIONS = (
    Action(
        name="move",
        title="Move to another region",
        apply=move,
        args=(
            Arg(name="node", type="node", label="Server"),
            choice_arg("region", "Region", (*REGIONS, NOWHERE), "madrid"),
        ),
        target="node",
        fault=False,
        shows=True,
        help="For a voter, an edge function or a read replica. A voter needs a quorum to move.",
    ),
    Action(
        name="deploy",
        title="Place an edge function or a read replica",
        apply=deploy,
        args=(
            choice_arg("kind", "What", {EDGE: "Edge function", REPLICA: "Read replica"}, REPLICA),
            choice_arg("region", "Region", REGIONS, "madrid"),
        ),
        fault=False,
        shows=True,
    ),
    Action(
        name="place",
        title="Place the five voters",
        apply=place,
        args=tuple(
            int_arg(region, m.title_of(region), count, 0, MACHINES[region])
            for region, count in placed("2+2+1").items()
        ),
        fault=False,
        help="Moving a voter is a membership change, which needs a quorum.",
    ),
    Action(name="lose_zone", title="Lose a zone", apply=lose_zone, args=(REGION,), shows=True),
    Action(
        name="lose_region", title="Lose a region", apply=lose_region, args=(REGION,), shows=True
    ),
    Action(name="repair", title="Bring all regions back", apply=repair),
    *faults.PROCESS_FAULTS,
    *faults.named(faults.LINK_FAULTS, "cut", "slow_link", "mend_link", "heal"),
)
