"""A run takes other parameters while it goes on: nodes join, leave, or get another `config`.

This is for a lab with `Lab.resolve`. A dump holds the parameters of its moment, so a load builds
the cluster as it is then. A node whose class or zone changes leaves, and a new one joins.
"""

from collections.abc import Mapping
from typing import Any

from labs.engine.event_queue import DISK, TIMER
from labs.engine.events import LinksEvent
from labs.engine.network import SparseNetwork
from labs.engine.process import DOWN, UP, Process
from labs.engine.simulation import Simulation

GONE = "gone"


def reshape(simulation: Simulation, parameters: Mapping[str, Any]) -> None:
    """Raises ParameterError, before anything has changed, if the lab refuses the parameters."""
    checked = simulation.lab.check_parameters(parameters)
    setup = simulation.lab.setup(checked)
    network, before = simulation.network, simulation.processes
    assert isinstance(network, SparseNetwork)
    old_zone, new_zone = (
        {id: zone for zone, ids in zones.items() for id in ids}
        for zones in (simulation.zones, setup.zones)
    )
    staying = {
        id: process
        for id, process in before.items()
        if type(process.node) is type(setup.nodes.get(id)) and old_zone.get(id) == new_zone.get(id)
    }
    for id, process in before.items():
        if id not in staying:
            _leave(simulation, process)
    conditions = network.conditions()
    network.reshape(staying, setup.nodes, setup.link)
    if network.conditions() != conditions:
        simulation.emit(LinksEvent, network.conditions())
    simulation.parameters, simulation.zones = checked, setup.zones
    simulation.servers = tuple(id for id, node in setup.nodes.items() if node.kind == "server")
    simulation.processes = {
        id: staying.get(id) or Process(id, node, simulation.seed)
        for id, node in setup.nodes.items()
    }
    for id, process in simulation.processes.items():
        process.context = simulation.context_of(process)
        if id not in staying:
            simulation.set_status(process, UP)
    for id, process in simulation.processes.items():
        node, old = process.node, process.node.config
        node.config = setup.nodes[id].config
        if id not in staying:
            simulation.call(process, node.on_start, process.context)
        elif node.config == old:
            continue
        elif process.status != DOWN:
            simulation.call(process, node.on_reconfigure, old, process.context)
        if simulation.record:
            simulation.observe(process)


def _leave(simulation: Simulation, process: Process) -> None:
    """Nothing that is still to come names this node."""
    id = process.id
    for seq, message in list(simulation.flights.items()):
        if id in (message.src, message.dst):
            simulation.drop(seq, "down")
    for number, operation in list(simulation.operations.items()):
        if operation.process == id:
            simulation.complete(number, "info", None)
    queue = simulation.event_queue
    queue[:] = [entry for entry in queue if entry[2] not in (TIMER, DISK) or entry[3] != id]
    if simulation.flows is not None:
        simulation.flows.forget(id)
    simulation.set_status(process, GONE)
