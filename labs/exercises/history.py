"""What clients, services and the network saw of a run. Rules read this and nothing else, so what a
node prints or shows cannot change its verdict.

Only trusted code writes the history, through a `Witness`, and in the run's true time. Clients write
the operations, services write facts, and every fault appends a `Condition`: which nodes and links
are impaired from that moment on. A fault that loses or delays single messages leaves the condition
as it is, and records a span of `interference`.

Safety rules need only operations and facts. Liveness rules also need the conditions, because they
may demand progress only where it was possible. They ask `calm` (nothing was wrong), `steady`
(nothing changed) or `reached` (these nodes could work together).
"""

from typing import Any

import msgspec

from labs.engine.events import Event, NoteEvent, OperationEvent
from labs.engine.histories.history import Outcome
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.sandbox.student.library.runtime import HINTS_MAX
from labs.sandbox.student.protocol import sanitized


def quoted(value: Any, length_max: int = 60) -> str:
    """A value that may come from a student's node, fit for a sentence."""
    return sanitized(msgspec.json.encode(value).decode(), length_max)


class Operation(msgspec.Struct, kw_only=True):
    """`fail`: it certainly had no effect. `info`: nobody knows. None: it is under way."""

    client: str
    node: str
    f: str
    key: str
    value: Any
    invoked: int  # the seq of its event
    invoked_us: int
    completed: int = 0
    completed_us: int = 0
    outcome: Outcome | None = None
    result: Any = None
    code: int | None = None  # of an error reply
    error: str = ""  # what came in place of a result, also for a key that does not exist
    malformed: bool = False

    def words(self) -> str:
        """`write x 3`"""
        value = "" if self.value is None else quoted(self.value)
        return " ".join(filter(None, (self.f, self.key, value)))

    def events(self) -> list[OperationEvent]:
        steps: list[Any] = [(self.invoked, self.invoked_us, "invoke", self.value)]
        if self.outcome:
            value = self.value if self.result is None else self.result
            steps.append((self.completed, self.completed_us, self.outcome, value))
        return [
            OperationEvent(seq, t_us, self.client, self.invoked, type, self.f, self.key, value)
            for seq, t_us, type, value in steps
        ]


class Condition(msgspec.Struct, frozen=True):
    """The state of the cluster from `from_us` until the next condition."""

    from_us: int
    away: tuple[str, ...] = ()  # stopped, paused, or with a drifting clock
    bad_links: tuple[tuple[str, str], ...] = ()


class History(msgspec.Struct):
    now_us: int = 0
    nodes: tuple[str, ...] = ()  # the student's
    operations: list[Operation] = []  # in the order of their invokes
    facts: list[NoteEvent] = []  # what trusted nodes witnessed, and overheard messages
    crashes: list[NoteEvent] = []  # of nodes that ended by their own fault
    conditions: list[Condition] = []
    interference: list[tuple[int, int]] = []  # spans in which a message or timer was moved by hand
    messages: int = 0  # that nodes sent to nodes and services
    hints: dict[str, tuple[str, ...]] = {}  # by node and life; what nodes say, so not for rules

    def hinted(self, text: str) -> str:
        """The text of a violation, followed by what may have caused it."""
        hints = dict.fromkeys(hint for some in self.hints.values() for hint in some)
        return " ".join([text, *list(hints)[:HINTS_MAX]])

    def ok(self, f: str) -> list[Operation]:
        return [one for one in self.operations if one.f == f and one.outcome == "ok"]

    def possible(self, f: str) -> list[Operation]:
        """Those that had an effect, or may have one."""
        return [one for one in self.operations if one.f == f and one.outcome != "fail"]

    def witnessed(self, name: str) -> list[NoteEvent]:
        return [fact for fact in self.facts if fact.name == name]

    def events(self) -> list[Event]:
        """For the checkers of `labs.engine.histories`."""
        steps = (event for operation in self.operations for event in operation.events())
        return sorted([*steps, *self.facts], key=lambda event: event.seq)

    def calm(self, from_us: int, to_us: int) -> bool:
        """Whether the run had begun, and nothing was wrong in all this time."""
        troubled = any(one.away or one.bad_links for one in self._during(from_us, to_us))
        return from_us >= 0 and not troubled and not self._interfered(from_us, to_us)

    def steady(self, from_us: int, to_us: int) -> bool:
        """Whether the run had begun, and no fault began or ended in all this time."""
        changed = any(from_us <= one.from_us <= to_us for one in self.conditions)
        return from_us >= 0 and not changed and not self._interfered(from_us, to_us)

    def settled_us(self, read: Operation, settle_us: int) -> int:
        """The start of the last calm span of this length before the operation, or -1 if there is
        none since its node was last away. What the cluster knew then, that node must know now.
        """
        begun = (one.from_us - 1 for one in self.conditions)
        ends = {read.invoked_us, *begun, *(begin - 1 for begin, _ in self.interference)}
        for end_us in sorted((us for us in ends if us <= read.invoked_us), reverse=True):
            if any(read.node in one.away for one in self._during(end_us, read.completed_us)):
                break
            if self.calm(end_us - settle_us, end_us):
                return end_us - settle_us
        return -1

    def reached(self, node: str, from_us: int, to_us: int) -> list[str]:
        """The nodes that ran and had good links with this one in all this time. That includes the
        node itself; if it was away, there are none.
        """
        during = self._during(from_us, to_us)
        away = {id for one in during for id in one.away}
        if node in away or self._interfered(from_us, to_us):
            return []
        far = {id for one in during for link in one.bad_links if node in link for id in link}
        return [id for id in self.nodes if id == node or id not in away | far]

    def _during(self, from_us: int, to_us: int) -> list[Condition]:
        before = [one for one in self.conditions if one.from_us < from_us]
        return before[-1:] + [one for one in self.conditions if from_us <= one.from_us <= to_us]

    def _interfered(self, from_us: int, to_us: int) -> bool:
        return any(begin <= to_us and from_us <= end for begin, end in self.interference)


def history_of(simulation: Simulation) -> History:
    """The history is the state of the lab's first invariant, so that a dump has it."""
    history: History = simulation.invariants[0].state
    history.now_us = simulation.now_us
    return history


class Witness:
    """How a trusted node writes the history: in true time, whatever its own clock says."""

    def __init__(self, ctx: Context) -> None:
        self.ctx, self.simulation = ctx, ctx._simulation
        self.history = history_of(self.simulation)

    def next_event(self, name: str, fields: dict[str, Any]) -> NoteEvent:
        """A record that points at the next event of the run."""
        return NoteEvent(self.simulation.seq + 1, self.history.now_us, self.ctx.me, name, fields)

    def saw(self, name: str, /, **fields: Any) -> None:
        """A fact for the rules, and a note on the timeline."""
        self.history.facts.append(self.next_event(name, fields))
        self.simulation.note(self.ctx.me, name, fields)

    def invoke(self, node: str, f: str, key: str, value: Any) -> int:
        """Begin an operation; returns its place in `history.operations`."""
        operation = Operation(
            client=self.ctx.me,
            node=node,
            f=f,
            key=key,
            value=value,
            invoked=self.ctx.invoke(f, key, value),
            invoked_us=self.history.now_us,
        )
        self.history.operations.append(operation)
        return len(self.history.operations) - 1

    def complete(self, operation: Operation, outcome: Outcome) -> None:
        operation.outcome = outcome
        operation.completed, operation.completed_us = self.simulation.seq + 1, self.history.now_us
        self.ctx.complete(operation.invoked, outcome, operation.result)
