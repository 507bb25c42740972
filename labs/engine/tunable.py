"""Nodes whose settings can be changed during a run.

A node's `config` is the run's parameters. A change reaches all nodes at once, also those that are
stopped, and is kept on their disks.
"""

from collections.abc import Mapping
from typing import Any

import msgspec

from labs.engine.node import Context, Node
from labs.engine.process import UP
from labs.engine.simulation import Simulation

Changes = tuple[tuple[str, bool | int | str], ...]


class Tunable(Node):
    config: Mapping[str, Any]

    class Disk(msgspec.Struct):
        changed: Changes = ()

    def setting(self, name: str) -> Any:
        return dict(self.disk.changed).get(name, self.config[name])

    def on_setting(self, name: str, ctx: Context) -> None:
        """This setting has just been changed."""


def setting(simulation: Simulation, name: str) -> Any:
    """As all nodes have it now."""
    nodes = (process.node for process in simulation.processes.values())
    return next(node for node in nodes if isinstance(node, Tunable)).setting(name)


def change(simulation: Simulation, name: str, value: bool | int | str, tell: bool = True) -> None:
    """On every node that has `disk.changed`. Without `tell`, `on_setting` is not called."""
    for process in simulation.processes.values():
        node = process.node
        if not hasattr(node.disk, "changed"):
            continue
        node.disk.changed = tuple({**dict(node.disk.changed), name: value}.items())
        simulation.sync(process)
        if tell and process.status == UP and isinstance(node, Tunable):
            simulation.call(process, node.on_setting, name, process.context)
        else:
            simulation.observe(process)
