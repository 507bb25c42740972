"""How actions, checkers and goals reach the nodes of a run."""

from collections.abc import Callable
from typing import Any

from msgspec.structs import replace

from labs.catalog.caching.client import CacheClient
from labs.catalog.caching.config import DATABASE
from labs.catalog.caching.database import Database
from labs.catalog.caching.node import CacheNode
from labs.catalog.caching.shop.nodes import ShopClient
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import act, find_nodes, get_node


def database(simulation: Simulation) -> Database:
    return get_node(simulation, DATABASE, Database)


def caches(simulation: Simulation) -> list[tuple[str, CacheNode]]:
    return list(find_nodes(simulation, CacheNode).items())


def clients(simulation: Simulation) -> list[CacheClient]:
    return list(find_nodes(simulation, CacheClient).values())


def on_caches(simulation: Simulation, handler: Callable[[CacheNode, Context], None]) -> int:
    """Run the handler on each cache node that is up, and return how many those were."""
    running = [
        (id, node) for id, node in caches(simulation) if simulation.processes[id].status == UP
    ]
    for id, node in running:
        process = simulation.processes[id]
        simulation.call(process, handler, node, process.context)
    return len(running)


def configure(simulation: Simulation, **settings: Any) -> None:
    """Give every cache node new settings. One that is running acts on them at once."""
    for id, node in caches(simulation):
        process = simulation.processes[id]
        node.disk.settings = process.synced.settings = replace(node.settings, **settings)
        if process.status != UP and simulation.record:
            simulation.observe(process)  # no handler runs that would show the change
    on_caches(simulation, CacheNode.resettle)
    notify_shop(simulation)


def notify_shop(simulation: Simulation) -> None:
    """Tell an experiment that the settings have changed, so that it can run again."""
    for id in find_nodes(simulation, ShopClient):
        act(simulation, id, "on_settings", get_node(simulation, "n1", CacheNode).settings)
