"""When each challenge is met."""

from typing import ClassVar

import msgspec

from labs.catalog.pipeline.cluster import broker_of, settings_of
from labs.catalog.pipeline.config import BANK, LOG, PAYMENT
from labs.catalog.pipeline.consumer import AFTER_CHARGE, BEFORE_CHARGE
from labs.catalog.pipeline.messages import UNREADABLE
from labs.engine.events import CheckEvent, Event, NoteEvent
from labs.engine.goals import Goal
from labs.engine.process import DOWN
from labs.engine.simulation import Simulation

MISSED = 3  # orders while mail is stopped
SALE_PER_MINUTE, LAG_MAX, CHARGES = 150, 6, 20


class OfNotes(Goal):
    """Follows the notes of the nodes, as long as the guarantees in `keeps` hold."""

    watches = (NoteEvent, CheckEvent)
    keeps: ClassVar[tuple[str, ...]] = ()

    def observe(self, event: Event, simulation: Simulation) -> None:
        for invariant in simulation.invariants:
            if invariant.violated and invariant.name in self.keeps:
                self.fall_back(0, f"{invariant.failure}. Go back in time, or begin again.")
                return
        if isinstance(event, NoteEvent):
            self.noted(event, simulation)

    def noted(self, note: NoteEvent, simulation: Simulation) -> None:
        raise NotImplementedError


class MailCatchesUp(OfNotes):
    start = "The shop has accepted no order while mail was stopped."
    keeps = ("nothing-lost",)

    class State(msgspec.Struct):
        missed: int = 0
        unmailed: list[int] = []

    state: State

    def noted(self, note: NoteEvent, simulation: Simulation) -> None:
        state, mail = self.state, simulation.processes.get("mail")
        if note.name == "announced" and note.fields["trace"] and mail and mail.status == DOWN:
            state.missed += 1
            state.unmailed.append(note.fields["id"])
            self.reach(
                20 * min(state.missed, MISSED),
                f"Orders while mail was stopped: {state.missed}.",
                note.seq,
            )
        elif note.name == "mailed" and note.fields["id"] in state.unmailed:
            state.unmailed.remove(note.fields["id"])
            if state.missed >= MISSED and not state.unmailed:
                self.reach(100, "Every customer got the mail, only later.", note.seq)


class PaymentFirst(OfNotes):
    start = "No payment has overtaken its account yet."

    def noted(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "no_account":
            self.reach(50, "The bank refused a good customer. Now prevent this.", note.seq)
        elif note.name == "welcomed" and self.percent:
            settings = settings_of(simulation)
            if settings.check_sequence or (settings.by_key and settings.transport == LOG):
                self.reach(100, "The payment had to wait for its account.", note.seq)
            else:
                self.reach(50, "This payment came second, but no rule makes sure of it.")


class ExactlyOnce(OfNotes):
    start = "No consumer has crashed in an order yet."
    keeps = ("nothing-lost", "effect-once")
    RECOVERY: ClassVar[dict[str, str]] = {"charged": BEFORE_CHARGE, "skipped": AFTER_CHARGE}

    class State(msgspec.Struct):
        crashed: dict[str, int] = {}  # moment -> the id of the order
        survived: list[str] = []

    state: State

    def noted(self, note: NoteEvent, simulation: Simulation) -> None:
        state, moment = self.state, self.RECOVERY.get(note.name)
        if note.name == "crashed":
            state.crashed[note.fields["moment"]] = note.fields["id"]
            self.reach(
                max(10, self.percent),
                f"{note.node} crashed. Will the order be redelivered?",
                note.seq,
            )
        elif moment and note.node == BANK and state.crashed.get(moment) == note.fields["id"]:
            if moment not in state.survived:
                state.survived.append(moment)
            text = f"One charge in spite of a crash {' and '.join(state.survived)}."
            self.reach(50 * len(state.survived), text, note.seq)


class DrainPoison(OfNotes):
    start = "No poison message is in the dead-letter queue."
    keeps = ("nothing-lost", "effect-once", "in-order")

    class State(msgspec.Struct):
        poison: int = 0  # its id

    state: State

    def noted(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "dead_letter" and note.fields["reason"] == UNREADABLE:
            self.state.poison = note.fields["id"]
            self.reach(40, "The poison message is put aside, and Ana has not paid.", note.seq)
        elif note.name == "charged" and note.fields["id"] == self.state.poison:
            self.reach(80, "The bank charged the order that had failed.", note.seq)
        elif note.name == "drained" and self.percent == 80:
            self.reach(100, "No dead letter is left, and Ana's orders kept their order.", note.seq)


class FewestConsumers(OfNotes):
    start = f"This needs {SALE_PER_MINUTE} orders per minute."
    keeps = ("nothing-lost", "effect-once")

    def noted(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name not in ("charged", "turned_away"):
            return
        if obstacle := self.obstacle(note, simulation):
            self.fall_back(0, obstacle)
        else:
            count = self.percent * CHARGES // 100 + 1
            self.reach(
                100 * count // CHARGES,
                f"{count} of {CHARGES} charges with a short backlog.",
                note.seq,
            )

    def obstacle(self, note: NoteEvent, simulation: Simulation) -> str:
        settings, broker = settings_of(simulation), broker_of(simulation)
        if broker is None or settings.orders_per_minute != SALE_PER_MINUTE:
            return self.start
        if note.name == "turned_away" or len(broker.backlog(PAYMENT)) > LAG_MAX:
            return f"More than {LAG_MAX} events wait for payment."
        order_ms = settings.work_ms + 4 * simulation.parameters["latency_ms"]
        needed = -(-SALE_PER_MINUTE * order_ms // 60_000)
        consumers = len(broker.memory.groups[PAYMENT].members)
        if consumers < needed:
            return "The backlog is short now, but it grows."
        return "Fewer consumers would be enough." if consumers > needed else ""
