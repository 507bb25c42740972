"""How actions, checkers and goals reach the nodes of a run."""

from collections.abc import Callable
from typing import Any

from labs.engine.node import Context, Node
from labs.engine.process import UP
from labs.engine.simulation import Simulation


def find_nodes[N: Node](simulation: Simulation, kind: type[N]) -> dict[str, N]:
    """Return all nodes of this class by id, including those that are stopped."""
    return {id: p.node for id, p in simulation.processes.items() if isinstance(p.node, kind)}


def get_node[N: Node](simulation: Simulation, id: str, kind: type[N]) -> N:
    node = simulation.processes[id].node
    assert isinstance(node, kind)
    return node


def change_disk(
    simulation: Simulation, id: str, then: Callable[[Context], None] | None = None, **disk: object
) -> None:
    """Write values to a node's disk, call `then` and sync, all in one handler."""
    process = simulation.processes[id]

    def handler(ctx: Context) -> None:
        for name, value in disk.items():
            setattr(process.node.disk, name, value)
        if then:
            then(ctx)
        ctx.sync()

    simulation.call(process, handler, process.context)


def act(simulation: Simulation, id: str, method: str, *args: Any, **named: Any) -> bool:
    """Call a node's method with its context as the last positional argument, if the node is up."""
    process = simulation.processes[id]
    if process.status == UP:
        handler = getattr(process.node, method)
        simulation.call(process, lambda: handler(*args, process.context, **named))
    return process.status == UP
