"""When a challenge is met. Every goal also needs legitimate traffic to be served."""

from typing import ClassVar

import msgspec

from labs.catalog.access.invoices import BACKUP_S
from labs.catalog.access.replay import ATTACKS, USES
from labs.catalog.access.shop import ALICE, INVOICES, S
from labs.engine.events import Event, FaultEvent, NoteEvent
from labs.engine.goals import Goal, NoteGoal
from labs.engine.simulation import Simulation

CALM_INVOICES = 5


class Defended(Goal):
    """In one replay, with nothing changed meanwhile, the attacks fail and the uses succeed."""

    watches = (FaultEvent, NoteEvent)
    start = "Choose your defences, and then replay all traffic."
    probes: ClassVar[tuple[str, ...]]

    class State(msgspec.Struct):
        replay: int = -2
        passed: tuple[str, ...] = ()
        failed: tuple[str, ...] = ()

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        state = self.state
        if isinstance(event, FaultEvent):
            if event.name == "replay":
                self.state = self.State(replay=event.t_us)
                self.fall_back(0, "The replay is running.")
            elif state.replay >= 0 and not state.failed:
                self.state = self.State()
                self.fall_back(0, "Something changed during the replay, so replay it again.")
            return
        assert isinstance(event, NoteEvent)
        probe = event.fields.get("probe")
        if probe not in self.probes or event.fields["replay"] != state.replay:
            return
        if event.name in ("breached", "refused"):
            state.failed = (*state.failed, probe)
            self.fall_back(0, self.failures())
        elif not state.failed and probe not in state.passed:
            state.passed = (*state.passed, probe)
            count, wanted = len(state.passed), len(self.probes)
            self.reach(100 * count // wanted, f"{count} of {wanted} checks passed.", event.seq)

    def failures(self) -> str:
        sentences = []
        for opening, names in (("Still works for Mallory", ATTACKS), ("Fails for customers", USES)):
            if found := [words for probe, words in names.items() if probe in self.state.failed]:
                sentences.append(f"{opening}: {'; '.join(found)}.")
        return " ".join(sentences)


class ProtectOrders(Defended):
    probes = ("other-order", "old-route", "injection", "own-order", "quote")


class HardenApi(Defended):
    probes = ("price", "role", "forged", "replayed", "purchase", "payment")


class DistrustOrigins(Defended):
    probes = ("foreign-read", "foreign-form", "sibling-form", "own-order", "purchase")


class StopImpostors(Defended):
    probes = ("revoked", "code", "own-order", "login")


class DistrustInput(Defended):
    probes = ("script", "handler", "internal", "alias", "redirect", "review", "picture")


class LeastPrivilege(Defended):
    start = "Set your rules and scopes, and then replay all traffic."
    probes = ("database", "customers", "order-list", "egress", "own-order", "invoice", "picture")


def is_invoice(note: NoteEvent) -> bool:
    return note.name == "served" and note.node == ALICE and "/invoices" in note.fields["what"]


class Contain(NoteGoal):
    start = "Mallory is about to break in."

    class State(msgspec.Struct):
        calm: int = 0  # invoices served since something went wrong

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        state = self.state
        if note.name == "exfiltrated" and note.fields["addresses"] > 1:
            state.calm = 0
            self.fall_back(0, f"{note.fields['addresses']} addresses leave in each round.")
        elif note.name == "refused" and note.node == ALICE:
            state.calm = 0
            self.fall_back(0, "Alice gets no invoices.")
        elif is_invoice(note) and simulation.processes[INVOICES].node.memory.intruder:
            state.calm += 1
            if state.calm >= 3:  # fewer can fall between two rounds
                text = "Mallory is inside, but the table stays out of her reach."
                self.reach(100 * state.calm // CALM_INVOICES, text, note.seq)


class Respond(Goal):
    watches = (FaultEvent, NoteEvent)
    start = "Watch the audit log."

    class State(msgspec.Struct):
        clean_s: int = -1  # the last backup before the first break-in
        isolated: bool = False
        restored: bool = False
        kept_out: bool = False

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, FaultEvent | NoteEvent)
        state = self.state
        if event.name == "broke_in" and state.clean_s < 0:
            state.clean_s = event.t_us // S // BACKUP_S * BACKUP_S
        elif event.name == "broke_in":
            self.state = self.State(clean_s=state.clean_s)
            self.fall_back(0, "Mallory is back inside.")
        elif isinstance(event, FaultEvent):
            if event.name == "isolate" and event.args["service"] == INVOICES:
                state.isolated = state.clean_s >= 0
                self.reach(30 * state.isolated, "The invoice service is isolated.", event.seq)
            elif event.name == "isolate" and not state.isolated:
                self.fall_back(0, "Mallory is not in that service. Who read for no customer first?")
        elif event.name == "restored":
            self.on_restored(event)
        elif event.name == "kept_out":
            state.kept_out = state.restored
        elif state.kept_out and is_invoice(event):
            self.reach(100, "Mallory stays out, and Alice gets her invoices.", event.seq)

    def on_restored(self, note: NoteEvent) -> None:
        state, second = self.state, note.fields["second"]
        state.restored, state.kept_out = state.isolated and second == state.clean_s, False
        if state.restored:
            self.reach(70, "The service is restored. Will Mallory come back?", note.seq)
        elif not state.isolated:
            self.fall_back(0, "Isolate the compromised service before you rebuild it.")
        elif second < state.clean_s:
            self.fall_back(30, "That backup is clean, but a newer one would lose less data.")
        else:
            self.fall_back(30, "That backup was made after the break-in.")
