"""What a student can be asked to make happen on etcd."""

from typing import Any, ClassVar

from labs.engine.events import Event, LinksEvent, NodeEvent, NoteEvent
from labs.engine.goals import Challenge, Goal
from labs.engine.simulation import Simulation

STALE_REVISIONS = 3


class NoteGoal(Goal):
    watches: ClassVar[tuple[type[Event], ...]] = (NoteEvent,)

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, NoteEvent)
        self.look(event, simulation)

    def look(self, note: NoteEvent, simulation: Simulation) -> None:
        raise NotImplementedError


class StaleRead(NoteGoal):
    start = "No member has served a stale read yet"

    def look(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "stale_read":
            behind = note.fields["latest"] - note.fields["revision"]
            percent = min(100, 100 * behind // STALE_REVISIONS)
            writes = "write" if behind == 1 else "writes"
            if percent > self.percent:
                text = f"{note.node} answered a read although it had missed {behind} {writes}"
                self.reach(percent, text, note.seq)


class DeposedLeader(NoteGoal):
    """The leader itself must never have been touched, and must not have handed over."""

    watches = (NoteEvent, NodeEvent, LinksEvent)
    start = "No healthy leader has been deposed yet"

    def __init__(self) -> None:
        super().__init__()
        self.disturbed: set[str] = set()  # since they were last elected

    def observe(self, event: Event, simulation: Simulation) -> None:
        for id, process in simulation.processes.items():
            links = simulation.network.links[id].values()
            if process.status != "up" or not any(link.nominal for link in links):
                self.disturbed.add(id)
        if isinstance(event, NoteEvent):
            self.look(event, simulation)

    def look(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "became_leader":
            self.disturbed.discard(note.node)
        elif note.name == "transferring":
            self.disturbed.add(note.node)
        elif note.name == "deposed" and note.node not in self.disturbed:
            text = f"{note.node} had a quorum, but it stepped down for term {note.fields['term']}"
            self.reach(100, text, note.seq)


class LongLease(NoteGoal):
    start = "No lease has expired yet"

    def look(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "lease_expired":
            age, ttl = note.fields["age"], note.fields["ttl"]
            text = f"A lease with a TTL of {ttl} s expired {age} s after it was last renewed"
            self.reach(100 if ttl >= 10 and age >= 2 * ttl else 30, text, note.seq)


def typed(at_s: int, node: str, line: str) -> tuple[int, str, dict[str, Any]]:
    return at_s * 1_000_000, "console", {"node": node, "line": line}


CHALLENGES = (
    Challenge(
        name="read-the-past",
        title="Read the past",
        brief=f"Get an answer from a member that has missed {STALE_REVISIONS} acknowledged writes.",
        goal=StaleRead,
        hints=(
            "A member that is cut off receives no new entries, but clients can still reach it.",
            "A linearizable read needs a quorum. Type help to find the other kind.",
        ),
        scenario="free",
        solution=(
            (0, "partition", {"nodes": ["follower"]}),
            *(typed(1, "leader", f"etcdctl put price {price}") for price in (20, 25, 30)),
            typed(2, "isolated", "etcdctl get price --consistency=s"),
        ),
    ),
    Challenge(
        name="depose-a-leader",
        title="Depose a healthy leader",
        brief="Pre-vote is off. Make the leader step down, although it keeps running, can always "
        "reach a follower, and does not hand over with move-leader.",
        goal=DeposedLeader,
        hints=(
            "A leader steps down as soon as it sees a higher term.",
            "What happens to the term of a follower that hears from nobody?",
        ),
        scenario="free",
        parameters={"pre_vote": False},
        solution=((0, "partition", {"nodes": ["follower"]}), (7_000_000, "heal", {})),
    ),
    Challenge(
        name="outlive-the-ttl",
        title="Outlive the TTL",
        brief="Grant a lease of at least 10 seconds, and do not renew it. Make it expire only "
        "after twice its TTL or more.",
        goal=LongLease,
        hints=(
            "Only the leader counts down the leases.",
            "A new leader does not know how much time was left, so it starts again at the TTL.",
        ),
        scenario="free",
        solution=(
            typed(0, "leader", "etcdctl lease grant 10"),
            (8_000_000, "crash", {"node": "leader"}),
        ),
    ),
)
