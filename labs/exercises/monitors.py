"""Rules as invariants of the engine, so that the player shows a violation at its moment."""

from typing import Any, ClassVar

from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation
from labs.exercises.history import History, history_of
from labs.exercises.rules import Rule, Undecided, describe, keeps_running

WATCH_US = 250_000
RUN_US_MAX = 120_000_000  # a checkpoint holds the whole history, and every input of every node


class Monitor(Invariant):
    rule: ClassVar[Rule]
    watches = frozenset[str]()
    offending: tuple[str, ...] = ()  # the operations of its violation, in words

    def tick(self, simulation: Simulation) -> Violation | None:
        if simulation.now_us >= RUN_US_MAX:
            simulation.halt(f"A run of this lab ends after {RUN_US_MAX // 1_000_000} s.")
        history = history_of(simulation)
        try:
            finding = self.rule.finding(history)
        except Undecided:
            return None
        if finding is None:
            return None
        self.offending = tuple(map(describe, finding.operations))
        nodes = {one.node for one in finding.operations} | {one.node for one in finding.facts}
        return Violation(history.hinted(finding.text), sorted(nodes), finding.evidence)

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        return None if self.violated else self.tick(simulation)


def monitor(rule: Rule, watching: bool) -> type[Monitor]:
    """One that is not watching costs nothing. That of the first rule keeps the history."""
    fields = {name: getattr(rule, name) for name in ("name", "title", "text", "failure")}
    fields |= {"rule": rule, "every_us": WATCH_US, "operations": True}
    if rule is keeps_running:
        fields |= {"State": History, "every_us": 10_000}
    if not watching:
        fields |= {"every_us": 0, "operations": False}
    return type("Monitor", (Monitor,), fields)
