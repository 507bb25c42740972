"""How the challenges are judged. After a failed try, each can be tried again in the same run."""

from typing import ClassVar

import msgspec

from labs.catalog.gossip import cluster
from labs.catalog.gossip.config import S
from labs.catalog.gossip.crdt import visible
from labs.catalog.gossip.document import Document
from labs.catalog.gossip.invariants import Change
from labs.catalog.gossip.messages import ALIVE, DEAD
from labs.engine.events import Event, NodeEvent, NoteEvent, OperationEvent
from labs.engine.goals import Goal, NoteGoal
from labs.engine.process import DOWN, PAUSED
from labs.engine.simulation import Simulation

CROWD = 30
MESSAGES_MAX = 150
PAUSE_S = 10
EDITS_KEPT = 20


def all_trust(simulation: Simulation, member: str) -> bool:
    others = (id for id in cluster.running(simulation) if id != member)
    return all(member in cluster.node_of(simulation, id).believed(ALIVE) for id in others)


class MissedNews(NoteGoal):
    start = "No rumour has missed a node yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "rumour_ended" and note.fields["informed"] < note.fields["count"]:
            self.reach(50, "The rumour has ended, and a replica is still stale.", note.seq)
        elif self.percent and len(cluster.informed(simulation)) == len(simulation.servers):
            if note.name == "repaired":
                self.reach(100, f"Anti-entropy brought the update to {note.node}.", note.seq)
            else:
                self.fall_back(0, "A rumour reached the last node before anti-entropy did.")


class FewMessages(NoteGoal):
    start = "No rumour among thirty nodes has ended yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "rumour_ended" or note.fields["count"] < CROWD:
            return
        informed, messages = note.fields["informed"], note.fields["messages"]
        result = f"Updated nodes: {informed} of {CROWD}. Messages: {messages}."
        if simulation.parameters["anti_entropy"]:
            self.fall_back(0, "Anti-entropy spreads updates too. Turn it off for this challenge.")
        elif informed == CROWD and messages <= MESSAGES_MAX:
            self.reach(100, result, note.seq)
        else:
            reason = "It missed some nodes" if informed < CROWD else f"The limit is {MESSAGES_MAX}"
            self.fall_back(informed, f"{result} {reason}. Use “Set stock” for another try.")


class SlowNode(Goal):
    watches = (NodeEvent, NoteEvent)
    start = "No paused node has been removed yet."

    class State(msgspec.Struct):
        paused_us: dict[str, int] = {}  # since when; a node that is removed leaves both fields
        resumed: dict[str, int] = {}  # after a pause that was long enough: the seq of its end

    def observe(self, event: Event, simulation: Simulation) -> None:
        if isinstance(event, NodeEvent):
            self.follow_pause(event, simulation)
            return
        assert isinstance(event, NoteEvent)
        member = event.fields.get("member", "")
        if event.name == "removed":
            self.state.paused_us.pop(member, None)
            self.state.resumed.pop(member, None)
            if simulation.processes[member].status == PAUSED:
                self.reach(
                    50, f"{member} was only paused and was removed. Now prevent this.", event.seq
                )
        elif (
            event.name == "cleared"
            and member in self.state.resumed
            and all_trust(simulation, member)
        ):
            text = f"{member} was silent for {PAUSE_S} s or more, and nobody removed it."
            self.reach(100, text, self.state.resumed[member], event.seq)

    def follow_pause(self, event: NodeEvent, simulation: Simulation) -> None:
        since_us = self.state.paused_us.pop(event.node, event.t_us)
        self.state.resumed.pop(event.node, None)
        if not self.percent or event.status == DOWN:
            return
        if event.status != PAUSED:
            if event.t_us - since_us >= PAUSE_S * S:
                self.state.resumed[event.node] = event.seq
        elif any(event.node in node.believed(DEAD) for node in cluster.nodes(simulation)):
            self.reach(50, f"{event.node} is not back on all lists yet. Resume it and wait.")
        else:
            self.state.paused_us[event.node] = event.t_us
            self.reach(75, f"Resume {event.node} after a pause of at least {PAUSE_S} s.")


class TwoTruths(NoteGoal):
    start = "No two running nodes have removed each other yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "removed" and not self.percent:
            member = note.fields["member"]
            mutual = note.node in cluster.node_of(simulation, member).believed(DEAD)
            if mutual and member in cluster.running(simulation):
                self.reach(50, f"{note.node} and {member} have removed each other.", note.seq)
        elif (
            note.name == "cleared"
            and self.percent
            and all(all_trust(simulation, id) for id in simulation.servers)
        ):
            self.reach(100, "Every node is on every list again.", note.seq)


class ConcurrentEdits(Goal):
    """Two nodes make an edit each, and neither knows of the other's. The result is judged when all
    copies have all changes.
    """

    watches = (OperationEvent, NoteEvent)
    success: ClassVar[str]

    class State(msgspec.Struct):
        changes: list[Change] = []
        pair: tuple[Change, Change] | None = None

    def observe(self, event: Event, simulation: Simulation) -> None:
        state = self.state
        if isinstance(event, OperationEvent) and event.type == "ok":
            new = Change.of(event, simulation)
            for old in state.changes:
                if not new.follows(old) and self.fit(old, new, simulation):
                    state.pair = (old, new)
                    self.reach(50, "Two replicas have different edits. Now let them meet.")
            state.changes = [*state.changes, new][-EDITS_KEPT:]
        elif isinstance(event, NoteEvent) and event.name == "converged" and state.pair:
            pair, self.state = state.pair, self.State()
            if all(self.kept(copy, pair) for copy in cluster.copies(simulation).values()):
                self.reach(100, self.success, *(change.seq for change in pair), event.seq)
            else:
                self.fall_back(0, "The replicas have met, but an edit is gone. Try again.")

    def fit(self, old: Change, new: Change, simulation: Simulation) -> bool:
        raise NotImplementedError

    def kept(self, copy: Document, pair: tuple[Change, Change]) -> bool:
        raise NotImplementedError


class OfflineWords(ConcurrentEdits):
    start = "No two devices have typed a word while they were cut off from each other."
    success = "Every replica of the text has both words."

    def fit(self, old: Change, new: Change, simulation: Simulation) -> bool:
        links = simulation.network.links
        return old.edit.verb == new.edit.verb == "type" and links[old.tag.node][new.tag.node].cut

    def kept(self, copy: Document, pair: tuple[Change, Change]) -> bool:
        return {change.tag for change in pair} <= {word.tag for word in visible(copy.words)}


class AdditionWins(ConcurrentEdits):
    start = "No deletion has missed an earlier addition yet."
    success = "The deletion came last, but it had not seen the new tag. The item is on every list."

    def fit(self, old: Change, new: Change, simulation: Simulation) -> bool:
        return (old.edit.verb, new.edit.verb, old.edit.name) == ("add", "delete", new.edit.name)

    def kept(self, copy: Document, pair: tuple[Change, Change]) -> bool:
        item = pair[0].edit.name
        return (item, pair[0].tag) in copy.items and item in copy.shopping_list()
