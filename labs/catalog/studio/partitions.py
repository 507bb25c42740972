"""Network partitions between the machines of a design. Users still reach both sides."""

from typing import Any

from labs.catalog.studio.database import Database
from labs.catalog.studio.scenarios import EVERY, is_regional, nodes
from labs.catalog.studio.server import StudioServer
from labs.engine import faults, regions
from labs.engine.simulation import Simulation

type Args = dict[str, Any]


def cut_zone(simulation: Simulation, args: Args) -> str:
    """What a region offers as a service, such as a balancer or a queue, reaches all its zones."""
    machines = [node.config for node in nodes(simulation, StudioServer) if node.config.zone]
    inside = (one for one in machines if one.zone == args["zone"])
    cuts = {
        one.id: [far.id for far in machines if far.region == one.region and far.zone != one.zone]
        for one in inside
        if args["region"] in (EVERY, one.region)
    }
    return _cut(simulation, cuts, f"Zone {args['zone']} was cut off from the other zones")


def cut_region(simulation: Simulation, args: Args) -> str:
    region = args["region"]
    placed = [node.config for node in nodes(simulation, StudioServer) if is_regional(node.config)]
    outside = [one.id for one in placed if one.region != region]
    cuts = {one.id: outside for one in placed if one.region == region}
    return _cut(simulation, cuts, f"{regions.PLACES[region][0]} was cut off from the other regions")


def cut_leaders(simulation: Simulation, args: Args) -> str:
    leaders = (node for node in nodes(simulation, Database) if node.leads())
    cuts = {one.config.id: [*one.others(), *one.config.witnesses] for one in leaders}
    return _cut(simulation, cuts, "The leader of each shard was cut off from its replicas")


def _cut(simulation: Simulation, cuts: dict[str, list[str]], done: str) -> str:
    """`cuts`: for each server, those that it no longer reaches."""
    cuts = {id: others for id, others in cuts.items() if others}
    if not cuts:
        return "Nothing to cut: one side of the partition would be empty"
    pairs = [pair for id, others in cuts.items() for pair in faults.both_ways([id], others)]
    simulation.worsen(pairs, cut=True)
    _mark(simulation, list(cuts), is_cut_off=True)
    return done


def heal(simulation: Simulation, args: Args) -> str:
    marked = [node.config.id for node in nodes(simulation, StudioServer) if node.disk.cut_off]
    _mark(simulation, marked, is_cut_off=False)
    return faults.heal(simulation, args)


def _mark(simulation: Simulation, ids: list[str], *, is_cut_off: bool) -> None:
    for id in ids:
        process = simulation.processes[id]
        process.node.disk.cut_off = is_cut_off
        simulation.observe(process)
