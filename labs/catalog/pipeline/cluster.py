"""How actions, checkers and measures reach the nodes of a run."""

from typing import Any

from msgspec.structs import replace

from labs.catalog.pipeline.broker import Broker
from labs.catalog.pipeline.config import BROKER, SHOP, Configured, Settings, service_of
from labs.catalog.pipeline.consumer import Consumer
from labs.catalog.pipeline.messages import Event
from labs.catalog.pipeline.shop import PublishingShop
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import get_node


def settings_of(simulation: Simulation) -> Settings:
    return get_node(simulation, SHOP, Configured).settings


def broker_of(simulation: Simulation) -> Broker | None:
    """None if the shop calls its services."""
    process = simulation.processes.get(BROKER)
    return process.node if process and isinstance(process.node, Broker) else None


def under_way(simulation: Simulation, service: str) -> set[int]:
    """The ids of the events that can still reach the service's ledger without anybody's help."""
    events: list[Event] = []
    messages = list(simulation.flights.values())
    for id, process in simulation.processes.items():
        node = process.node
        messages += [message for kind, message in process.inbox if kind == "message"]
        if isinstance(node, PublishingShop):
            events += node.memory.unpublished + node.disk.outbox
        elif id == BROKER and isinstance(node, Broker):
            events += node.backlog(service)
        elif isinstance(node, Consumer) and service_of(id) == service:
            events += node.holds()
    events += [
        one.body.event
        for one in messages
        if hasattr(one.body, "event") and (one.dst == BROKER or service_of(one.dst) == service)
    ]
    return {event.id for event in events}


def configure(simulation: Simulation, **changes: Any) -> None:
    """Gives new settings to all nodes, also to those that are not running."""
    before = settings_of(simulation)
    settings = replace(before, **changes)
    if settings == before:
        return
    for process in simulation.processes.values():
        node = process.node
        assert isinstance(node, Configured)
        node.disk.settings = process.synced.settings = settings
        if process.status == UP:
            simulation.call(process, node.on_settings, before, process.context)
        simulation.observe(process)
