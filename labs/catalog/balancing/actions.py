"""What a student can do. What is done to a server is done to its twins under the other rules as
well, so that the comparison stays fair.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from labs.catalog.balancing.lanes import number, twins
from labs.engine.definition import Action, Arg
from labs.engine.faults import PROCESS_FAULTS
from labs.engine.simulation import Simulation
from labs.parts.balancing.actions import BREAK_SERVER, DRAIN, SET_EJECTION
from labs.parts.servers import actions

# else a form would offer the first node, which is a balancer
SERVER = Arg(name="node", type="node", label="Server", default="first-server")


def for_twins(action: Action) -> Action:
    """The same action, done to all servers with the number of the one that is named."""
    if "node" not in {arg.name for arg in action.args}:
        return action
    apply = action.apply
    if action.name in ("slow", "fail", "drain", "break_server"):
        action = replace(action, args=(SERVER, *action.args[1:]))

    def act(simulation: Simulation, args: dict[str, Any]) -> str:
        return apply(simulation, {**args, "node": twins(simulation, args["node"])})

    return replace(action, apply=act)


OWN = (DRAIN, BREAK_SERVER, SET_EJECTION)
ACTIONS = tuple(for_twins(action) for action in (*PROCESS_FAULTS, *actions.ACTIONS, *OWN))


def numbered(wanted: str) -> Callable[[Simulation], list[str]]:
    """The server with this number; under several rules, each one's."""

    def select(simulation: Simulation) -> list[str]:
        return [id for id in simulation.servers if number(id) == wanted]

    return select


SELECTORS = {"first-server": numbered("1"), "second-server": numbered("2")}
