"""What a ticket office guarantees."""

from typing import Any

import msgspec

from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation

REMEMBERED_MAX = 256
TIMEOUT_US = 12_000_000  # without a single ticket, although somebody wants one


class OneBuyer(Invariant):
    """Judged by what the customers were told."""

    name = "one-buyer"
    title = "One buyer for each seat"
    failure = "A seat was sold twice"
    text = "no seat is sold to two customers"
    watches = frozenset()
    operations = True

    class State(msgspec.Struct):
        buyers: dict[int, tuple[str, int]] = {}  # seat -> who bought it, and the event that told

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        if outcome != "ok":
            return None
        told = (invoked.process, invoked.operation)
        buyer, operation = self.state.buyers.setdefault(value, told)
        while len(self.state.buyers) > REMEMBERED_MAX:
            del self.state.buyers[next(iter(self.state.buyers))]
        if buyer == invoked.process:
            return None
        return Violation(
            f"Seat {value} was sold twice: to {buyer} and to {invoked.process}.",
            [buyer, invoked.process],
            [operation, invoked.operation],
        )


class TicketsAreSold(Invariant):
    name = "tickets-are-sold"
    title = "Tickets can be bought"
    failure = "Nobody can buy a ticket"
    text = "a customer who wants a ticket gets one within a few seconds"
    watches = frozenset()
    operations = True
    every_us = 500_000

    class State(msgspec.Struct):
        sold_us: int = 0
        wanted: list[int] = []  # operations that ended without a ticket since the last was sold

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        if outcome == "ok":
            self.state.sold_us, self.state.wanted = simulation.now_us, []
        elif len(self.state.wanted) < REMEMBERED_MAX:
            self.state.wanted.append(invoked.operation)
        return None

    def tick(self, simulation: Simulation) -> Violation | None:
        state = self.state
        if not state.wanted or simulation.now_us - state.sold_us < TIMEOUT_US:
            return None
        return Violation(
            f"Nobody could buy a ticket for {TIMEOUT_US // 1_000_000} s.",
            [],
            state.wanted[-2:],
        )


INVARIANTS = (OneBuyer, TicketsAreSold)
