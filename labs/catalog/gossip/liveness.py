"""What must become true when the cluster is left alone for long enough."""

import msgspec

from labs.catalog.gossip import cluster
from labs.catalog.gossip.config import S, Settings
from labs.catalog.gossip.crdt import has_more
from labs.catalog.gossip.messages import ALIVE, DEAD
from labs.engine.checkers import Invariant, Violation
from labs.engine.simulation import Simulation

type Difference = tuple[str, str, str]  # two nodes, and a sentence about them


class Eventually(Invariant):
    """A difference may last for a limited time. The time begins again while a link is not as set
    up, and whenever the `situation` changes.
    """

    watches = frozenset[str]()
    every_us = S // 2

    class State(msgspec.Struct):
        since_us: int = 0
        situation: tuple[list[str], int] | None = None
        allowed_us: int = 0  # the longest so far: timers of earlier settings may still run

    def tick(self, simulation: Simulation) -> Violation | None:
        state, up = self.state, cluster.running(simulation)
        settings = cluster.node_of(simulation, simulation.servers[0]).settings
        state.allowed_us = max(state.allowed_us, self.allowed_us(settings))
        situation = (up, self.disturbances(simulation))
        found = self.difference(simulation, up)
        if not found or situation != state.situation or simulation.network.conditions():
            state.since_us, state.situation = simulation.now_us, situation
            return None
        waited_us = simulation.now_us - state.since_us
        if waited_us < state.allowed_us:
            return None
        one, other, text = found
        return Violation(
            f"All links have worked for {waited_us // S} s, but {text}.",
            [one, other],
            cluster.evidence(simulation, one, other),
        )

    def allowed_us(self, settings: Settings) -> int:
        raise NotImplementedError

    def disturbances(self, simulation: Simulation) -> int:
        """A number that changes when the nodes get something new to agree on."""
        raise NotImplementedError

    def difference(self, simulation: Simulation, up: list[str]) -> Difference | None:
        raise NotImplementedError


class Convergence(Eventually):
    name = "convergence"
    title = "The replicas converge"
    text = "When edits stop and all links work, all running nodes get the same changes."
    failure = "A replica stays stale"

    def allowed_us(self, settings: Settings) -> int:
        """In this time a node compares its copy with each of the others."""
        return (settings.nodes * settings.compare_ms + 4 * settings.latency_ms) * 1000

    def disturbances(self, simulation: Simulation) -> int:
        return cluster.changes_made(simulation)

    def difference(self, simulation: Simulation, up: list[str]) -> Difference | None:
        if simulation.parameters["phones"]:
            return None  # they are offline between two syncs, although their link works
        copies = cluster.copies(simulation)
        for one, other in zip(up, up[1:] + up[:1], strict=True):
            if has_more(copies[other].seen, copies[one].seen):
                return one, other, f"{one} still lacks a change that {other} has"
        return None


class MembersAgree(Eventually):
    name = "members-agree"
    title = "The membership lists converge"
    text = "When all links work, each node removes the silent members and keeps the running ones."
    failure = "A membership list stays wrong"

    def allowed_us(self, settings: Settings) -> int:
        """A node probes each member within two passes. A late update can restart a suspicion."""
        return 2 * (settings.nodes * settings.probe_us + settings.suspect_ms * 1000)

    def disturbances(self, simulation: Simulation) -> int:
        return sum(node.memory.first_incarnation for node in cluster.nodes(simulation))

    def difference(self, simulation: Simulation, up: list[str]) -> Difference | None:
        for id in up:
            for member, state, _ in cluster.node_of(simulation, id).memory.members.values():
                if state != (ALIVE if member in up else DEAD):
                    return id, member, f"{id} still believes that {member} is {state}"
        return None
