"""The view of all nodes at once, which checkers and goals have and no node has."""

from typing import Any, cast

from msgspec.structs import replace

from labs.catalog.gossip.crdt import count_of, total
from labs.catalog.gossip.document import Document
from labs.catalog.gossip.node import GossipNode
from labs.engine.process import UP
from labs.engine.simulation import Simulation


def node_of(simulation: Simulation, id: str) -> GossipNode:
    return cast(GossipNode, simulation.processes[id].node)


def nodes(simulation: Simulation) -> list[GossipNode]:
    return [node_of(simulation, id) for id in simulation.servers]


def copies(simulation: Simulation) -> dict[str, Document]:
    return {id: node_of(simulation, id).disk.document for id in simulation.servers}


def running(simulation: Simulation) -> list[str]:
    return [id for id, process in simulation.processes.items() if process.status == UP]


def changes_made(simulation: Simulation) -> int:
    return sum(count_of(copy.seen, id) for id, copy in copies(simulation).items())


def informed(simulation: Simulation) -> list[str]:
    """The nodes whose copies have every change."""
    made = changes_made(simulation)
    return [id for id, copy in copies(simulation).items() if total(copy.seen) == made]


def evidence(simulation: Simulation, *ids: str) -> list[int]:
    return [simulation.processes[id].state_seq for id in ids]


def configure(simulation: Simulation, **values: Any) -> None:
    """Stopped nodes find the new settings when they start."""
    for id, process in simulation.processes.items():
        node = node_of(simulation, id)
        node.disk.settings = replace(node.settings, **values)
        simulation.sync(process)
