"""The nodes of each system."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.geo import page, routing, voters
from labs.catalog.geo.placement import EDGE, LAYOUTS, REPLICA
from labs.engine.node import Node

SYSTEMS = (*LAYOUTS, "regions")


def nodes(parameters: Mapping[str, Any]) -> dict[str, Node]:
    system = parameters["system"]
    if system not in LAYOUTS:
        return routing.nodes(parameters)
    layout = LAYOUTS[system]
    found: dict[str, Node] = (
        voters.nodes(parameters)
        if layout.has_voters
        else {f"database-{layout.database}": page.Database(parameters)}
    )
    replicas = [f"{REPLICA}-{region}" for region in layout.elsewhere]
    found |= {id: page.Replica(parameters, id) for id in replicas}
    if layout.users:
        apps = [f"origin-{layout.origin}", *(f"{EDGE}-{region}" for region in layout.elsewhere)]
        user = page.User if system == "page" else page.Customer
        found |= {id: page.App(parameters, id) for id in apps}
        found |= {f"user-{city}": user(parameters) for city in layout.users}
    return found
