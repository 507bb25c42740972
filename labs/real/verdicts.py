"""The engine's history checkers as invariants, so that a real run is judged while it goes on."""

import time
from collections.abc import Sequence
from typing import ClassVar

from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.histories import CHECKERS, Budget, Operation, Verdict, check_run
from labs.engine.simulation import Simulation
from labs.real.journal import Journal

LOOK_S, LAST_LOOK_S = 0.1, 5  # the proxy stands still meanwhile
REST_FACTOR = 20  # a checker rests so many times as long as it worked
OPERATIONS_TOLD_MAX = 4


class HistoryInvariant(Invariant):
    watches: ClassVar[frozenset[str]] = frozenset()
    every_us = 200_000

    def __init__(self) -> None:
        super().__init__()
        self.verdict: Verdict | None = None  # the latest
        self.judged = self.count = 0  # events of the history, and the operations among them
        self.rests_until = 0.0

    def tick(self, simulation: Simulation) -> Violation | None:
        assert isinstance(simulation, Journal)
        began, is_last = time.monotonic(), bool(getattr(simulation, "ending", ""))
        if not is_last and (self.judged == len(simulation.history) or began < self.rests_until):
            return None
        deadline = began + (LAST_LOOK_S if is_last else LOOK_S)
        budget = Budget(spent=lambda: time.monotonic() > deadline)
        history, effects = simulation.history, simulation.lab.effects
        self.verdict, self.count = check_run(self.name, history, effects, budget)
        self.judged = len(history)
        self.rests_until = began + REST_FACTOR * (time.monotonic() - began)
        if self.verdict.outcome != "violated":
            return None
        is_simple = self.verdict.operations and not CHECKERS[self.name].transactions
        why = _story(self.verdict.operations, simulation) if is_simple else self.verdict.text
        return Violation(
            f"{self.verdict.kind.capitalize()}: {why[:2000]}", [], self.verdict.evidence
        )


def history_invariant(checker: str) -> type[Invariant]:
    known = CHECKERS[checker]
    text = "The history of all client operations is checked as it grows."
    words = {"name": checker, "title": known.title, "failure": known.failure, "text": text}
    return type(known.title, (HistoryInvariant,), words)


def _story(operations: Sequence[Operation], journal: Journal) -> str:
    moments = {one.seq: one.t_us for one in journal.history if isinstance(one, OperationEvent)}

    def told(one: Operation) -> str:
        value, at_s = str(one.value)[:40], moments[one.completed or one.invoked] / 1e6
        if one.f == "read":
            found = "nothing" if one.value is None else value
            return f"a read of {one.key} at {moments[one.invoked] / 1e6:.1f} s returned {found}"
        outcome = "acknowledged" if one.type == "ok" else "sent"
        what = f"deleting {one.key}" if one.value is None else f"{one.key} = {value}"
        return f"{what} was {outcome} at {at_s:.1f} s"

    *before, last = map(told, operations[-OPERATIONS_TOLD_MAX:])
    return f"{', '.join(before)}, and then {last}." if before else f"{last}."
