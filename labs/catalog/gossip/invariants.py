"""What must hold at every moment. The right values are calculated from the edits that people made,
without the merge functions that the nodes use.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Any, ClassVar

import msgspec

from labs.catalog.gossip.cluster import copies, evidence, node_of
from labs.catalog.gossip.crdt import Counts, Tag
from labs.catalog.gossip.display import DATA, fields_of
from labs.catalog.gossip.document import START, Document, Edit
from labs.catalog.gossip.messages import DEAD
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.process import DOWN, PAUSED, Process
from labs.engine.simulation import Simulation

COPY = frozenset({*DATA, "changes"})


class Change(msgspec.Struct, frozen=True, array_like=True):
    """An edit, with what its node had seen when it was made."""

    edit: Edit
    tag: Tag = START
    seen: Counts = ()
    seq: int = 0

    @classmethod
    def of(cls, event: OperationEvent, simulation: Simulation) -> Change:
        """For an operation that ends at this moment."""
        copy = node_of(simulation, event.process).disk.document
        return cls(Edit(event.f, event.key, event.value), copy.newest, copy.seen, event.seq)

    def follows(self, other: Change) -> bool:
        return self.tag != other.tag and other.tag.within(self.seen)


AT_START = (
    *(Change(Edit("set", *entry)) for entry in Document().stock_by_product().items()),
    *(Change(Edit("add", item)) for item in Document().shopping_list()),
    *(Change(Edit("type", word)) for word in Document().text()),
)


def in_force(changes: list[Change], verb: str, undone_by: str) -> list[Edit]:
    """The edits of this kind that nobody has seen and then undone."""
    # A node's last change has seen all that its earlier ones have.
    last = {(c.tag.node, c.edit.name): c for c in changes if c.edit.verb == undone_by}.values()
    return [
        change.edit
        for change in changes
        if change.edit.verb == verb
        and not any(one.edit.name == change.edit.name and one.follows(change) for one in last)
    ]


class AgainstEdits(Invariant):
    """Compares a copy with the edits that have reached it."""

    verbs: ClassVar[tuple[str, ...]]
    watches = COPY
    operations = True

    class State(msgspec.Struct):
        changes: list[Change] = []  # a node makes at most CHANGES_MAX

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> None:
        if invoked.f in self.verbs:
            self.state.changes.append(Change.of(invoked, simulation))

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        copy = process.node.disk.document
        changes = [change for change in self.state.changes if change.tag.within(copy.seen)]
        for name, text in self.faults(copy, [*AT_START, *changes]):
            seqs = [change.seq for change in changes if change.edit.name == name][-5:]
            return Violation(f"{process.id} {text}.", [process.id], [*seqs, process.state_seq])
        return None

    def faults(self, copy: Document, changes: list[Change]) -> Iterator[tuple[str, str]]:
        """The name of each thing that is wrong, and the end of a sentence about it."""
        raise NotImplementedError


class LikesCountOnce(AgainstEdits):
    name = "likes-count-once"
    title = "Each like counts once"
    text = "A replica counts each like that has reached it exactly once."
    failure = "A wrong number of likes"
    verbs = ("like", "unlike")

    def faults(self, copy: Document, changes: list[Change]) -> Iterator[tuple[str, str]]:
        made = Counter(change.edit.verb for change in changes)
        right = made["like"] - made["unlike"]
        if copy.like_count() != right:
            yield "photo", f"counts {copy.like_count()}, but the likes it heard of make {right}"


class NoEditLost(AgainstEdits):
    name = "no-edit-lost"
    title = "No edit is lost"
    text = (
        "An item or a word stays until somebody who has seen it deletes it, and then it is gone. "
        "A stale stock never replaces a newer one."
    )
    failure = "An edit was lost"
    verbs = ("set", "add", "delete", "type", "erase")

    def faults(self, copy: Document, changes: list[Change]) -> Iterator[tuple[str, str]]:
        items = sorted({edit.name for edit in in_force(changes, "add", "delete")})
        words = [edit.name for edit in in_force(changes, "type", "erase")]
        for right, held in ((items, copy.shopping_list()), (words, copy.text())):
            for name in Counter(right) - Counter(held):
                yield name, f"lacks “{name}”, although nobody deleted this addition"
            for name in Counter(held) - Counter(right):
                yield name, f"shows “{name}”, although it has heard that this was deleted"
        newest, stock = in_force(changes, "set", "set"), copy.stock_by_product()
        for edit in newest:
            if Edit("set", edit.name, stock.get(edit.name)) not in newest:
                yield edit.name, f"has heard of {edit.number} {edit.name} and shows an older stock"


class SameChangesSameData(Invariant):
    name = "same-data"
    title = "Same changes, same data"
    text = "Two replicas that have the same changes are equal, in whatever order the changes came."
    failure = "Replicas with the same changes differ"
    watches = COPY

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        mine = process.node.disk.document
        for id, theirs in copies(simulation).items():
            if theirs.seen != mine.seen or theirs == mine:
                continue
            for field in DATA:
                here, there = fields_of(mine)[field], fields_of(theirs)[field]
                if here != there:
                    return Violation(
                        f"{self.failure}: {process.id} shows the {field} “{here}”, and {id} shows "
                        f"“{there}”.",
                        [process.id, id],
                        evidence(simulation, process.id, id),
                    )
        return None


class OnlyStoppedRemoved(Invariant):
    name = "only-stopped-removed"
    title = "Only stopped nodes are removed"
    text = (
        "No node removes a member whose process still exists. This holds only while pauses and "
        "partitions are clearly shorter than the suspicion timeout."
    )
    failure = "A live node was removed"
    watches = frozenset({"members"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        for id, state, incarnation in process.node.memory.members.values():
            other = simulation.processes[id]
            if state != DEAD or other.status == DOWN:
                continue
            # A lower incarnation belongs to an earlier process, which did stop.
            if incarnation >= other.node.memory.first_incarnation:
                truth = "is only paused" if other.status == PAUSED else "is running"
                text = f"{process.id} believes that {id} is dead, but {id} {truth}."
                return Violation(text, [process.id, id], [process.state_seq])
        return None
