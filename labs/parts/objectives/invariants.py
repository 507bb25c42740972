"""What holds in every graph of servers, and what its people may expect."""

from typing import Any

import msgspec

from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.faults import words
from labs.engine.simulation import Simulation
from labs.parts.balancing.balancer import Balancer
from labs.parts.clients.users import Users
from labs.parts.servers.server import Server

AMPLIFIED_US = 2_000_000  # the amplification is for so long a time
BUDGET_S = 10  # the error budget is for so long a time


class Recent(msgspec.Struct):
    """How many requests ended, and how many of them badly, in each of the last seconds."""

    second: int = -1
    ended: list[int] = []
    failed: list[int] = []

    def add(self, now_us: int, span_s: int, has_failed: bool) -> tuple[int, int]:
        """Count a request, and return how many ended in the span and how many of them failed."""
        if passed := now_us // 1_000_000 - self.second:
            self.second += passed
            self.ended = (self.ended + [0] * passed)[-span_s:]
            self.failed = (self.failed + [0] * passed)[-span_s:]
        self.ended[-1] += 1
        self.failed[-1] += has_failed
        return sum(self.ended), sum(self.failed)


def find_evidence(invoked: OperationEvent) -> list[int]:
    """Return the event of a request, which only sampled requests have."""
    return [invoked.operation] if invoked.operation > 0 else []


class Accounted(Invariant):
    """Looked at twice a second."""

    name = "accounted"
    title = "Every request is accounted for"
    failure = "A request disappeared"
    text = (
        "every request that reached a component was served, refused or failed, or is still in "
        "flight"
    )
    watches = frozenset()
    every_us = 500_000

    def tick(self, simulation: Simulation) -> Violation | None:
        for id in simulation.servers:
            process = simulation.processes[id]
            if not isinstance(process.node, Server | Balancer):
                continue
            memory = process.node.memory
            ended = memory.served + memory.refused + memory.failed
            if memory.arrived != ended + len(memory.jobs):
                text = (
                    f"{memory.arrived} requests arrived at {id}; {ended} ended and "
                    f"{len(memory.jobs)} are under way."
                )
                return Violation(text, [id], [process.state_seq])
        return None


class ErrorBudget(Invariant):
    """`parameters["budget_percent"]` of the requests of the last ten seconds may fail. It is judged
    from the first full ten seconds on.
    """

    name = "error-budget"
    title = "Error budget"
    failure = "The error budget is spent"
    text = "in any ten seconds, no more requests fail than the SLO allows"
    watches = frozenset()
    operations = True

    class State(Recent):
        pass

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        all, failed = self.state.add(simulation.now_us, BUDGET_S, outcome != "ok")
        allowed = simulation.parameters["budget_percent"]
        if self.state.second < BUDGET_S or failed * 100 <= all * allowed:
            return None
        text = (
            f"{failed} of {all} requests failed within ten seconds; the SLO allows {allowed} %. "
            f"The last reason: {value or 'no answer'}."
        )
        return Violation(text, [], find_evidence(invoked))


class Amplification(Invariant):
    """`parameters["amplification_max"]` requests reach the counted servers for each request of
    people, over two seconds.
    """

    name = "amplification"
    title = "Amplification"
    failure = "Retries multiply"
    text = "no client request causes more database queries than the limit"
    watches = frozenset()
    every_us = AMPLIFIED_US

    class State(msgspec.Struct):
        asked: int = 0
        arrived: int = 0

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        state, asked, arrived, boxes = self.state, 0, 0, []
        for id, process in simulation.processes.items():
            if isinstance(process.node, Users):
                asked += process.node.memory.arrived
            elif isinstance(process.node, Server) and process.node.config.counted:
                arrived += process.node.memory.arrived
                boxes.append(id)
        since, came = asked - state.asked, arrived - state.arrived
        state.asked, state.arrived = asked, arrived
        limit = simulation.parameters["amplification_max"]
        if since <= 0 or came <= since * limit:
            return None
        times = round(came / since, 1)
        each = f"{times:g}" if times > limit else f"just over {limit}"
        text = (
            f"Clients made {since} requests within {AMPLIFIED_US // 1_000_000} s, and {came} "
            f"arrived at {words(boxes)}: {each} for each."
        )
        return Violation(text, boxes, [])
