"""How actions, checkers and goals reach the nodes of a run."""

from collections.abc import Callable

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.coordinator import Coordinator
from labs.catalog.sharding.layout import Layout, Refusal
from labs.catalog.sharding.shard import Shard
from labs.engine.node import Context
from labs.engine.process import UP, Process
from labs.engine.simulation import Simulation


def shards(simulation: Simulation) -> list[tuple[Process, Shard]]:
    return [(p, p.node) for p in simulation.processes.values() if isinstance(p.node, Shard)]


def clients(simulation: Simulation) -> list[tuple[Process, ShardingClient]]:
    return [
        (p, p.node) for p in simulation.processes.values() if isinstance(p.node, ShardingClient)
    ]


def coordinator(simulation: Simulation) -> tuple[Process, Coordinator]:
    process = simulation.processes["m1"]
    assert isinstance(process.node, Coordinator)
    return process, process.node


def order(
    simulation: Simulation, what: Callable[[Layout], Layout], done: str, not_done: str
) -> str:
    """Ask the coordinator for another layout, as from a console on that machine."""
    process, node = coordinator(simulation)
    if process.status != UP:
        return f"{not_done}: the coordinator is not running"
    refused = ""

    def handler(ctx: Context) -> None:
        nonlocal refused
        try:
            refused = node.change(what(node.disk.map.layout), ctx)
        except Refusal as refusal:
            refused = str(refusal)

    simulation.call(process, handler, process.context)
    return f"{not_done}: {refused}" if refused else done
