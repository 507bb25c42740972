"""These labs see what has happened in their servers and write it as notes, so their invariants and
goals only have to read notes.
"""

from typing import Any, ClassVar

from labs.engine.checkers import Invariant, Violation
from labs.engine.events import Event, NoteEvent
from labs.engine.goals import Goal
from labs.engine.simulation import Simulation
from labs.real.journal import Journal


class Never(Invariant):
    """Violated by the first note that is called `note`."""

    note: ClassVar[str]
    watches: ClassVar[frozenset[str]] = frozenset()
    every_us = 50_000

    def __init__(self) -> None:
        super().__init__()
        self.position = 0

    def tick(self, simulation: Simulation) -> Violation | None:
        assert isinstance(simulation, Journal)
        news, self.position = simulation.history[self.position :], len(simulation.history)
        for event in news:
            if isinstance(event, NoteEvent) and event.name == self.note:
                text = simulation.lab.notes[self.note]["text"]
                said = text.format(node=event.node, **event.fields)
                return Violation(f"{self.failure}: {said}.", [event.node], [event.seq])
        return None


class NotesGoal(Goal):
    """Passes the note `name` to the method `on_name`, if there is one."""

    watches: ClassVar[tuple[type[Event], ...]] = (NoteEvent,)

    def observe(self, event: Event, simulation: Simulation) -> None:
        if isinstance(event, NoteEvent) and (method := getattr(self, f"on_{event.name}", None)):
            method(event)


def typed(at_s: float, line: str, **where: str) -> tuple[int, str, dict[str, Any]]:
    """A console line in the solution of a challenge."""
    return round(at_s * 1e6), "console", {"line": line, **where}
