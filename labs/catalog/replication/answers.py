"""Guarantees about the answers that members get. They compare the versions of the rows.

The history checkers of the engine judge the same answers by their values alone.
"""

from typing import Any, ClassVar

import msgspec

from labs.catalog.replication.member import member
from labs.catalog.replication.rows import Row
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation

REMEMBERED_MAX = 16  # writes that were confirmed while one request waited


class Answer(msgspec.Struct, frozen=True, array_like=True):
    who: str
    f: str
    row: Row
    operation: int
    began_us: int
    ended_us: int

    def __str__(self) -> str:
        return f"{self.row.key} {self.row.value}" if self.row.value else f"no {self.row.key}"


class ReplicationInvariant(Invariant):
    """A rule that is shown every operation that succeeded."""

    watches = frozenset[str]()
    operations = True

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        if outcome != "ok":
            return None
        who, row = invoked.process, member(simulation, invoked.process).memory.row
        answer = Answer(who, invoked.f, row, invoked.operation, invoked.t_us, simulation.now_us)
        return self.answered(answer, simulation)

    def answered(self, answer: Answer, simulation: Simulation) -> Violation | None:
        raise NotImplementedError


def newest_before(writes: list[Answer], answer: Answer) -> Answer | None:
    """The newest of the writes that were confirmed before this operation began."""
    earlier = (write for write in writes if write.ended_us < answer.began_us)
    return max(earlier, key=lambda write: write.row.version, default=None)


def remember(writes: list[Answer], write: Answer) -> None:
    if not writes or write.row.version > writes[-1].row.version:
        writes.append(write)
        del writes[:-REMEMBERED_MAX]


class FreshReads(ReplicationInvariant):
    """It also marks every stale read on the timeline, since no node can know of one."""

    name = "fresh-reads"
    title = "Fresh reads"
    failure = "A read was stale"
    text = "a read sees every write that was acknowledged before the read began"

    class State(msgspec.Struct):
        writes: dict[str, list[Answer]] = {}  # by key

    state: State

    def answered(self, answer: Answer, simulation: Simulation) -> Violation | None:
        row = answer.row
        writes = self.state.writes.setdefault(row.key, [])
        if answer.f == "write":
            remember(writes, answer)
            return None
        write = newest_before(writes, answer)
        if write is None or write.row.version <= row.version:
            return None
        fields = {"key": row.key, "value": row.value, "saved": write.row.value}
        simulation.note(answer.who, "stale_read", fields)
        text = f"{answer.who} saw {answer} after {write.who} had saved {write}."
        return Violation(text, [answer.who], [write.operation, answer.operation])


class SessionGuarantee(ReplicationInvariant):
    """A member reads nothing older than the member's own operations of the kind `after`."""

    after: ClassVar[str]
    verb: ClassVar[str]

    class State(msgspec.Struct):
        last: dict[str, Answer] = {}  # by member and key

    state: State

    def answered(self, answer: Answer, simulation: Simulation) -> Violation | None:
        session = f"{answer.who} {answer.row.key}"
        last = self.state.last.get(session)
        if answer.f == self.after:
            self.state.last[session] = answer
        if answer.f == "write" or last is None or last.row.version <= answer.row.version:
            return None
        text = f"{answer.who} {self.verb} {last}, and then saw {answer}."
        return Violation(text, [answer.who], [last.operation, answer.operation])


class ReadYourWrites(SessionGuarantee):
    name = "read-your-writes"
    title = "Read your writes"
    failure = "A user missed their own write"
    text = "after a write, its user sees this value or a newer one"
    after, verb = "write", "saved"


class MonotonicReads(SessionGuarantee):
    name = "monotonic-reads"
    title = "Monotonic reads"
    failure = "A read went back in time"
    text = "a user who has seen a value never sees an older one"
    after, verb = "read", "saw"


class NoSplitBrain(ReplicationInvariant):
    name = "no-split-brain"
    title = "No split brain"
    failure = "Two leaders acknowledged writes"
    text = (
        "when a new leader has acknowledged a write, the leader that it replaced acknowledges no "
        "more"
    )

    class State(msgspec.Struct):
        writes: list[Answer] = []

    state: State

    def answered(self, answer: Answer, simulation: Simulation) -> Violation | None:
        old = answer.row.version
        if answer.f == "read" or not old.epoch:
            return None
        write = newest_before(self.state.writes, answer) or answer
        remember(self.state.writes, answer)
        new = write.row.version
        if new.epoch < old.epoch or new.source == old.source:
            return None
        return Violation(
            f"{old.source} acknowledged {answer} in epoch {old.epoch}, after {new.source} had "
            f"acknowledged {write} in epoch {new.epoch}.",
            [old.source, new.source],
            [write.operation, answer.operation],
        )
