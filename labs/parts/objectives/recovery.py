"""Whether a service recovers once the cause of its trouble is gone, and how long that takes.

A service that stays down by itself is in a metastable failure: work that nobody waits for any
longer, such as retries, keeps it as busy as the fault did.

Source: Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021.
"""

from typing import Any

import msgspec

from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.clients.users import Users
from labs.parts.servers.server import Server

WELL = 100  # percent of its usual speed
BAD_PERCENT = 10  # of the requests fail: people are not served
TICKS = 2  # of half a second: people have been served for so long


def is_disturbed(simulation: Simulation) -> bool:
    """Whether a fault lasts: a server is down, slow or fails, a link is bad, or load is up."""
    if simulation.network.conditions():
        return True
    for process in simulation.processes.values():
        node = process.node
        if process.status != UP:
            return True
        if isinstance(node, Server) and (
            node.disk.slower_percent > WELL or node.disk.failing_percent
        ):
            return True
        if isinstance(node, Users) and (node.disk.rate_per_s or 0) > node.config.rate_per_s:
            return True
    return False


class Recovers(Invariant):
    """`parameters["recovery_s"]` after the last fault has ended, people are served."""

    name = "recovery"
    title = "Recovery"
    failure = "The service does not recover"
    text = "soon after a fault has ended, requests succeed again"
    watches = frozenset()
    every_us = 500_000
    operations = True

    class State(msgspec.Struct):
        ended_us: int = -1  # the last fault; -1: there was none, or all is well again
        good: int = 0  # half seconds in a row in which people were served
        served: int = 0  # in this half second
        failed: int = 0
        took_us: int = -1  # to recover, the last time

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        if outcome == "ok":
            self.state.served += 1
        else:
            self.state.failed += 1
        return None

    def tick(self, simulation: Simulation) -> Violation | None:
        state, now_us = self.state, simulation.now_us
        all = state.served + state.failed
        bad = state.failed * 100 > all * BAD_PERCENT
        failed, state.served, state.failed = state.failed, 0, 0
        if is_disturbed(simulation):
            state.ended_us, state.good = now_us, 0
            return None
        if state.ended_us < 0:
            return None
        state.good = 0 if bad or not all else state.good + 1
        since_us = now_us - state.ended_us
        if state.good >= TICKS:
            state.took_us, state.ended_us = since_us - TICKS * self.every_us, -1
            return None
        if since_us <= 1_000_000 * simulation.parameters["recovery_s"] or not bad:
            return None
        return Violation(
            f"The last fault ended {since_us // 1_000_000} s ago, and {100 * failed // all} % of "
            f"the requests still fail.",
            [],
            [],
        )

    def summary(self) -> str:
        if self.state.took_us < 0:
            return self.text
        return f"requests succeeded again {self.state.took_us / 1e6:.1f} s after the last fault"
