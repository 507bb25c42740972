"""Several of the lab's fleets in one run. The ids of a fleet's nodes share a prefix."""

from collections.abc import Iterable, Mapping
from typing import Any

from msgspec.structs import replace

from labs.catalog.autoscale.service import CONTROLLER, FRONT, list_components
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import act, change_disk
from labs.parts.autoscaling.desired_state import Wanted
from labs.parts.autoscaling.replica import RUNNING, Endpoints, Replica
from labs.parts.calls.policy import Policy
from labs.parts.graph import Arrow, Component
from labs.parts.servers.occupancy import Occupancy

TIMEOUT_MS = 5_000
WORK_MS = 960  # so a replica's two workers serve two requests per second, with a little to spare


class WatchedReplica(Occupancy, Replica):
    def skip_cold_start(self, ctx: Context) -> None:
        self.memory.version, self.memory.phase = 1, RUNNING


def list_fleet(parameters: Mapping[str, Any], prefix: str, **fields: Any) -> list[Component]:
    """Return a fleet's replicas with these fields, then its balancer and its controller."""
    *replicas, front, control = list_components({**parameters, "timeout_ms": TIMEOUT_MS}, prefix)
    return [*(replace(part, node=WatchedReplica, **fields) for part in replicas), front, control]


def call_fleet(prefix: str) -> Arrow:
    return Arrow(to=prefix + FRONT, policy=Policy(timeout_us=1000 * TIMEOUT_MS))


def declare_replicas(simulation: Simulation, prefix: str, count: int) -> None:
    change_disk(simulation, prefix + CONTROLLER, wanted=Wanted(replicas=count), replicas=count)


def warm_fleet(simulation: Simulation, prefix: str, ids: Iterable[str]) -> None:
    """Let these replicas serve from the first moment of a round, unless their machine is down."""
    ready = tuple(id for id in ids if act(simulation, id, "skip_cold_start"))
    act(simulation, prefix + FRONT, "on_message", prefix + CONTROLLER, Endpoints(ready))
