"""Invariants watch a run as it goes, with access to every node's real state, and report the first
violation with its evidence.
"""

from typing import TYPE_CHECKING, Any, ClassVar

import msgspec

if TYPE_CHECKING:
    from labs.engine.events import OperationEvent
    from labs.engine.process import Process
    from labs.engine.simulation import Simulation


class Violation(msgspec.Struct, frozen=True):
    """What broke: a sentence a student can read, the nodes and the seqs of the events that prove
    it.
    """

    text: str
    nodes: list[str]
    evidence: list[int]

    @classmethod
    def at(cls, process: Process, text: str) -> Violation:
        """A violation that one node's current state proves."""
        return cls(text, [process.id], [process.state_seq])


class Invariant:
    """One rule. `state` is bounded and is dumped with the run; `watches` names the snapshot fields
    whose change can break the rule.
    """

    name: ClassVar[str]
    title: ClassVar[str]
    text: ClassVar[str]  # what the rule says
    # what its violation is called: "Two leaders in one term". A violation's text that begins with
    # better words and a colon goes before: "Term 4 has two leaders: n1 and n3."
    failure: ClassVar[str] = ""
    watches: ClassVar[frozenset[str]]
    every_us: ClassVar[int] = 0  # a liveness rule looks at the clock as well, so often
    wakes: ClassVar[frozenset[str]] = frozenset()  # snapshot fields whose change ends a rest
    operations: ClassVar[bool] = False  # whether `ended` is called

    class State(msgspec.Struct):
        pass

    state: Any

    def __init__(self) -> None:
        self.state = self.State()
        self.violated: Violation | None = None
        # `tick` sets this if further ticks would do nothing. They are left out until an action, a
        # fault or a change of a field in `wakes`. This is a shortcut and not state: without it, a
        # run has the same events, and `labs.engine.bench` takes 1.3 times as long.
        self.rests = False

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        """Called after a handler changed one of the watched fields of `process`."""
        return None

    def tick(self, simulation: Simulation) -> Violation | None:
        """Called every `every_us`: for what is wrong because nothing happened."""
        return None

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        """Called when a client's operation ends, with what it was asked for and gave. A sampled run
        reports every operation here. One outside the sample has a negative id, which cannot be
        evidence. It is also called after a violation, because a rule may measure what it sees.
        """
        return None

    def summary(self) -> str:
        """What is shown while the rule holds."""
        return self.text
