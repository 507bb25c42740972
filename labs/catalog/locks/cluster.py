"""The real state of a run, as checkers, goals and actions look at it."""

from labs.catalog.locks.shop import STORE
from labs.catalog.locks.store import Store
from labs.catalog.locks.worker import Worker
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes, get_node


def store_of(simulation: Simulation) -> Store:
    return get_node(simulation, STORE, Store)


def holders(simulation: Simulation) -> list[str]:
    """The workers that believe that they hold a lock."""
    return [id for id, worker in find_nodes(simulation, Worker).items() if worker.memory.held]


def runs(id: str, simulation: Simulation) -> bool:
    """The node is neither stopped, paused nor frozen."""
    process = simulation.processes[id]
    return process.status == UP and process.snapshot.get("role") != "frozen"


def links_are_healthy(simulation: Simulation) -> bool:
    return all(link.nominal for _, _, link in simulation.network.pairs())
