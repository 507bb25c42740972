"""The guarantees of the replication lab, and what a student can be asked to make happen."""

from labs.engine.events import Event, LinksEvent, NoteEvent, OperationEvent
from labs.engine.goals import Challenge
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.real.systems.postgresql.judging import Never, NotesGoal, typed
from labs.real.systems.postgresql.replication.system import PAIR

LOST_ORDERS, NEWER_ORDERS = 5, 3
LINK = {"a": PAIR[0], "b": PAIR[1]}


class Durability(Never):
    name, title, failure, note = "durability", "Durability", "Lost commits", "orders_lost"
    text = "A commit that was acknowledged survives a restart and a failover."


class OnePrimary(Never):
    name, title, failure, note = "one-primary", "One primary", "A split brain occurred", "diverged"
    text = "After a promotion, the old primary commits no more writes."


def is_cut(simulation: Simulation) -> bool:
    return simulation.network.links[PAIR[0]][PAIR[1]].cut


class LossWithoutCut(NotesGoal):
    watches = (NoteEvent, LinksEvent)
    start = "No failover has lost an order yet"
    was_cut = False

    def observe(self, event: Event, simulation: Simulation) -> None:
        if is_cut(simulation) and not self.was_cut:
            self.was_cut = True
            self.fall_back(0, "The link was cut, so you need a new cluster")
        if not self.was_cut:
            super().observe(event, simulation)

    def on_promoted(self, note: NoteEvent) -> None:
        lost = note.fields["lost"]
        text = f"The failover lost {lost} of the acknowledged orders"
        self.reach(min(100, 100 * lost // LOST_ORDERS), text, note.seq)


class SafeFailover(NotesGoal):
    watches = (NoteEvent, OperationEvent)
    start = "The shop has not yet sent an order to a primary that is cut off"
    is_exposed = is_promoted = False

    def observe(self, event: Event, simulation: Simulation) -> None:
        if self.is_promoted:
            pass
        elif not is_cut(simulation):
            self.is_exposed = False
        elif isinstance(event, OperationEvent) and event.type == "invoke":
            self.is_exposed |= simulation.processes[PAIR[0]].status == UP
        super().observe(event, simulation)

    def on_promoted(self, note: NoteEvent) -> None:
        self.is_promoted = True
        if note.fields["lost"] or not self.is_exposed:
            self.is_exposed = False
            why = "lost orders" if note.fields["lost"] else "came without a partition"
            self.fall_back(0, f"The failover {why}, so you need a new cluster")
        else:
            self.reach(60, "Nothing was lost, but the new primary has yet to commit", note.seq)

    def on_resumed(self, note: NoteEvent) -> None:
        if self.is_promoted and self.is_exposed:
            self.reach(100, f"Nothing was lost, and {note.node} is taking orders", note.seq)


class UndoneDelete(NotesGoal):
    start = "No deleted orders have been copied back yet"

    def on_copied_back(self, note: NoteEvent) -> None:
        count, missing, newer = (note.fields[name] for name in ("count", "missing", "newer"))
        is_met = count > 0 and not missing and newer >= NEWER_ORDERS
        text = f"Orders copied back: {count}. Still missing: {missing}. Taken since: {newer}"
        self.reach(100 if is_met else 40, text, note.seq)


CHALLENGES = (
    Challenge(
        name="lose-commits",
        title="Lose commits on a healthy network",
        brief=f"Lose at least {LOST_ORDERS} acknowledged orders in a failover, without ever "
        "cutting the link.",
        goal=LossWithoutCut,
        hints=(
            "An asynchronous primary keeps acknowledging commits while its standby is away.",
            "A standby can be promoted even if it has had no chance to catch up.",
        ),
        scenario="free",
        solution=(
            (0, "crash", {"node": "pg-2"}),
            (5_000_000, "crash", {"node": "pg-1"}),
            (5_000_000, "restart", {"node": "pg-2"}),
            (9_000_000, "promote", {"node": "pg-2"}),
        ),
    ),
    Challenge(
        name="lose-nothing",
        title="Fail over without a loss",
        brief="Cut the link while the shop is sending orders to the primary. Then promote the "
        "standby without losing an acknowledged order, and get the shop working again.",
        goal=SafeFailover,
        hints=(
            "Which setting keeps the primary from acknowledging what the standby does not have?",
            "The new primary has the same setting, but it has no standby.",
        ),
        scenario="free",
        solution=(
            (0, "synchronous_commit", {"level": "on"}),
            (2_000_000, "cut", LINK),
            (4_000_000, "promote", {"node": "pg-2"}),
            (7_000_000, "synchronous_commit", {"level": "local"}),
        ),
    ),
    Challenge(
        name="undo-a-delete",
        title="Undo a DELETE",
        brief=f"Delete orders, and let the shop take at least {NEWER_ORDERS} more. Then get "
        "every deleted order back from the backup.",
        goal=UndoneDelete,
        hints=(
            "If you restore up to the last order, the recovery replays your DELETE as well.",
            "Restore up to the highest order that you have deleted.",
        ),
        scenario="archiving",
        solution=(
            typed(4, "DELETE FROM orders WHERE id <= 2", node="pg-1"),
            (6_000_000, "restore", {"order": 2}),
            (12_000_000, "copy_back", {}),
        ),
    ),
)
