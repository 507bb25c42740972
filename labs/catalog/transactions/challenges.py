"""Things to bring about. Each goal reads the notes of the nodes."""

from typing import ClassVar

import msgspec

from labs.catalog.transactions.database import LEVELS, REPEATABLE_READ, SERIALIZABLE
from labs.catalog.transactions.server import AFTER, BEFORE, COMMITTED, HALFWAY
from labs.catalog.transactions.service import ORDERS_MAX, Service
from labs.catalog.transactions.shard import OWNERS, Shard
from labs.engine.actions import at
from labs.engine.events import NoteEvent
from labs.engine.figures import form
from labs.engine.goals import Challenge, NoteGoal
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes


class CloseTheGap(NoteGoal):
    """A story goes wrong, and later the lowest level that prevents it aborts a transaction."""

    story: ClassVar[str]
    wrong_at: ClassVar[tuple[str, ...]]
    right_at: ClassVar[str]
    accident: ClassVar[str]

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.fields.get("story") != self.story:
            return
        level = note.fields["level"]
        if note.name == "round_wrong" and level in self.wrong_at and not self.percent:
            self.reach(50, f"{self.accident} Now prevent it.", note.seq)
        elif note.name == "round_right" and note.fields["conflicts"] and self.percent:
            if level == self.right_at:
                self.reach(100, f"At {level}, one of the two was aborted and retried.", note.seq)
            elif self.percent == 50:
                self.reach(75, f"It works at {level}, but a lower level is enough.", note.seq)


class LastTicket(CloseTheGap):
    start = "The last ticket has not been sold twice yet."
    story, wrong_at, right_at = "last ticket", LEVELS, REPEATABLE_READ
    accident = "Ana and Ben both have the last ticket."


class Phantom(CloseTheGap):
    start = "The room has not been booked twice at repeatable read yet."
    story, wrong_at, right_at = "double booking", (REPEATABLE_READ,), SERIALIZABLE
    accident = "Ana and Ben both have the room."


class FreeBoth(NoteGoal):
    start = "No shard is in doubt."

    class State(msgspec.Struct):
        round: int = 0  # about which both were in doubt
        freed: int = 0

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        round = note.fields.get("round", -1)
        if note.name == "in_doubt" and round != self.state.round:
            shards = find_nodes(simulation, Shard).values()
            if all(shard.memory.in_doubt and shard.promise(round) for shard in shards):
                self.state = self.State(round)
                self.reach(50, f"Both shards are in doubt about payment {round}.", note.seq)
        elif note.name == "freed" and round == self.state.round:
            self.state.freed += 1
            if note.fields["outcome"] != COMMITTED:
                self.fall_back(0, "The payment was aborted: no commit was on disk. Try again.")
            elif self.state.freed == len(OWNERS):
                self.reach(100, "Both shards are free, and the payment is committed.", note.seq)


class WithoutCoordinator(NoteGoal):
    start = "No shard has learned of a commit from the other shard."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "freed" or note.fields["outcome"] != COMMITTED:
            return
        coordinator, by = simulation.processes["coordinator"], note.fields["by"]
        if by in OWNERS and (coordinator.status != UP or coordinator.node.memory.hangs):
            self.reach(100, f"{note.node} learned of the commit from {by}.", note.seq)


class LatePayment(NoteGoal):
    start = "The coordinator has not given up on a payment yet."

    class State(msgspec.Struct):
        given_up: list[int] = []  # orders

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        round = note.fields.get("round", 0)
        if note.name == "timed_out" and note.fields["service"] == "payment":
            self.state.given_up = [*self.state.given_up, round][-ORDERS_MAX:]
            self.reach(50, f"The coordinator gave up on the payment of order {round}.", note.seq)
        elif note.name == "order_cancelled" and round in self.state.given_up:
            entry = find_nodes(simulation, Service)["payment"].entry(round)
            if entry.done == entry.undone == 1:
                self.reach(100, f"Order {round} was charged, refunded and cancelled.", note.seq)
            else:
                self.fall_back(0, f"Order {round} ended without one charge and its refund.")


TICKET = at(1, "play_story", story="last ticket")
ROOM = at(1, "play_story", story="double booking")
CHALLENGES = (
    Challenge(
        name="last-ticket",
        title="Sell the last ticket twice",
        goal=LastTicket,
        scenario="lost-sale",
        brief='Run the workload "last ticket", and let Ana and Ben both buy it. Then prevent that, '
        "at the lowest isolation level that does.",
        hints=(
            "Run the workload, and wait for the end of the round.",
            "Both transactions write the same row. Set the isolation level one step higher.",
        ),
        solution=(TICKET, at(6, "set_isolation", level=REPEATABLE_READ)),
        near_miss=(TICKET, at(6, "set_isolation", level=SERIALIZABLE)),
        panels=("Steps", "Data"),
        controls=(form("Run “last ticket”", TICKET[1], **TICKET[2]), "isolation"),
    ),
    Challenge(
        name="phantom",
        title="Catch a phantom",
        goal=Phantom,
        scenario="lost-sale",
        brief='Run the workload "double booking". Show that repeatable read lets Ana and Ben book '
        "the same room. Then prevent it.",
        hints=(
            "Run the workload, choose the level, and wait for the end of a round.",
            "Each adds a row of their own. Which level notices a row that a search did not find?",
        ),
        solution=(
            ROOM,
            at(3, "set_isolation", level=REPEATABLE_READ),
            at(8, "set_isolation", level=SERIALIZABLE),
        ),
        near_miss=(ROOM, at(8, "set_isolation", level=SERIALIZABLE)),
        panels=("Steps", "Data"),
        controls=(form("Run “double booking”", ROOM[1], **ROOM[2]), "isolation"),
    ),
    Challenge(
        name="free-the-shards",
        title="Free the shards that are in doubt",
        goal=FreeBoth,
        scenario="two-shards",
        brief="Leave both shards in doubt about a payment. Then free them, so that it commits.",
        hints=(
            'Use "Hang at a point". What must be on the disk of the coordinator by then?',
            "Let it hang after the commit. When both shards are in doubt, reboot it.",
        ),
        solution=(at(2, "hang", point=AFTER), at(8, "reboot", node="coordinator")),
        near_miss=(at(2, "hang", point=BEFORE), at(8, "reboot", node="coordinator")),
        figure="two-phase-commit",
        controls=("hang", form("Reboot the coordinator", "reboot", node="coordinator")),
    ),
    Challenge(
        name="without-coordinator",
        title="Commit without the coordinator",
        goal=WithoutCoordinator,
        scenario="two-shards",
        brief="Let a shard that is in doubt commit while the coordinator hangs or is stopped.",
        hints=(
            "A shard in doubt asks the other shard too. When does that one know the answer?",
            "Let the coordinator hang halfway, when it has told only one shard.",
        ),
        solution=(at(2, "hang", point=HALFWAY),),
        near_miss=(at(2, "hang", point=AFTER),),
        figure="two-phase-commit",
        controls=("hang",),
    ),
    Challenge(
        name="late-payment",
        title="Compensate a late payment",
        goal=LatePayment,
        scenario="order",
        brief="Let a payment go through so late that the coordinator has given up on it. The order "
        "must end as cancelled, with the card charged and refunded.",
        hints=(
            "A stopped service loses its requests. A paused service does them later.",
            "Pause the payment service. Resume it when the coordinator asks for the refund.",
        ),
        solution=(at(2, "pause", node="payment"), at(11, "resume", node="payment")),
        near_miss=(at(2, "crash", node="payment"), at(11, "restart", node="payment")),
        figure="saga",
        controls=("crash", "restart", "pause", "resume"),
    ),
)
