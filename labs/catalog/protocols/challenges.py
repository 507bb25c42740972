"""Three challenges, and the goals that recognise them."""

from typing import Any

import msgspec

from labs.catalog.protocols import settings
from labs.catalog.protocols.call import LISTENER
from labs.catalog.protocols.loader import BROWSER
from labs.catalog.protocols.schema import PRICE_CENTS
from labs.engine.actions import at
from labs.engine.events import Event, NoteEvent, StateEvent
from labs.engine.goals import Challenge, Goal, NoteGoal
from labs.engine.simulation import Simulation

DELAY_MS_MAX = 150  # ITU-T G.114: up to this, most conversations are not affected
AFTERMATH_US = 400_000


class Unblocked(NoteGoal):
    start = "No packet has been lost yet"

    class State(msgspec.Struct):
        lossy_load: int = 0

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if simulation.parameters["topic"] != "page":
            return
        if note.name == "packet_lost":
            self.state.lossy_load = note.fields["load"]
        browser = simulation.processes[BROWSER].node
        if note.name != "loaded" or browser.disk.load != self.state.lossy_load:
            return
        limit_us = browser.memory.began_us + simulation.parameters["rtt_ms"] * 2500
        early = sum(one.done_us <= limit_us for one in browser.memory.downloads)
        if early >= 2:
            self.reach(100, f"A packet was lost, yet {early} images came in time", note.seq)
        else:
            self.fall_back(50, f"A packet was lost, and {early} of the images came in time")


class ClearCall(Goal):
    watches = (NoteEvent, StateEvent)
    start = "No packet has been lost yet"

    class State(msgspec.Struct):
        loss: int = 0  # the seq of its note, while its effect is being watched
        lost_us: int = 0
        silent: int = 0
        delay_ms: int = 0  # the highest since then

    def observe(self, event: Event, simulation: Simulation) -> None:
        if simulation.parameters["topic"] != "call":
            return
        state, name = self.state, event.name if isinstance(event, NoteEvent) else ""
        if name == "packet_lost":
            self.state = self.State(loss=event.seq, lost_us=event.t_us)
        elif name in ("silence", "blocked"):
            state.silent += 1
        elif state.loss and isinstance(event, StateEvent) and event.node == LISTENER:
            listener = simulation.processes[LISTENER].snapshot
            state.delay_ms = max(state.delay_ms, listener["delay_ms"])
            if event.t_us >= state.lost_us + AFTERMATH_US and listener["played"]:
                self.judge()

    def judge(self) -> None:
        state, self.state = self.state, self.State()
        if state.silent > 1:
            self.fall_back(30, f"One lost packet silenced {state.silent} frames")
        elif state.delay_ms > DELAY_MS_MAX:
            self.fall_back(60, f"The call went on, but with a delay of {state.delay_ms} ms")
        else:
            self.reach(100, "The lost packet silenced no other frame", state.loss)


class BreaksOnlyProtobuf(NoteGoal):
    start = "The schema has not changed yet"

    class State(msgspec.Struct):
        changes: dict[str, str] = {}  # by ticket, until its receipt
        fine_in_json: dict[str, int] = {}  # the seq of a receipt for each such change
        broken_in_protobuf: dict[str, int] = {}

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        state, ticket = self.state, str(note.fields.get("ticket"))
        if note.name == "ticket_sold":
            state.changes[ticket] = note.fields["change"]
        if note.name != "receipt" or (change := state.changes.pop(ticket)) == "unchanged":
            return
        is_json, is_right = note.fields["format"] == "json", note.fields["cents"] == PRICE_CENTS
        if is_json != is_right:
            verdict = "breaks JSON" if is_json else "does not break Protocol Buffers"
            self.fall_back(0, f"“{settings.CHANGE.words(change)}” {verdict}, so try another change")
            return
        (state.fine_in_json if is_json else state.broken_in_protobuf).setdefault(change, note.seq)
        if change in state.fine_in_json and change in state.broken_in_protobuf:
            receipts = sorted((state.fine_in_json[change], state.broken_in_protobuf[change]))
            self.reach(100, "JSON survived the change that broke Protocol Buffers", *receipts)
        else:
            self.fall_back(50, "Now try the same change in the other format")


LOSE: tuple[int, str, dict[str, Any]] = at(2, "lose_packet")
CHALLENGES = (
    Challenge(
        name="unblock",
        title="Lose a packet without blocking the others",
        goal=Unblocked,
        scenario="images",
        brief="Lose a packet of a page load, and still get two of the three images within two and "
        "a half round trips.",
        hints=(
            "Drop packet 2 of every load, and see which images wait for it.",
            "One HTTP version saves a handshake and keeps order only within each stream.",
        ),
        solution=(settings.DROP.at(1, "on"), settings.HTTP.at(2, "http3")),
        near_miss=(settings.DROP.at(1, "on"), settings.HTTP.at(2, "http2")),
    ),
    Challenge(
        name="clear-call",
        title="Keep a call going through a loss",
        goal=ClearCall,
        scenario="call",
        brief="Lose a packet of the call so that at most one frame is silent, with a delay of at "
        f"most {DELAY_MS_MAX} ms.",
        hints=(
            "A larger jitter buffer leaves time for a retransmission, but it adds to the delay.",
            "Change the transport, and then use “Lose the next packet”.",
        ),
        solution=(settings.TRANSPORT.at(1, "udp"), LOSE),
        near_miss=(settings.BUFFER.at(1, 170), LOSE),
    ),
    Challenge(
        name="break-protobuf",
        title="Break only Protocol Buffers",
        goal=BreaksOnlyProtobuf,
        scenario="schema",
        brief="Find a schema change after which the receipt is right with JSON but wrong with "
        "Protocol Buffers. Show both.",
        hints=(
            "What does each format send to identify a field?",
            "Change the schema, wait for a receipt, and then choose the other message format.",
        ),
        solution=(settings.CHANGE.at(1, "renumber"), settings.FORMAT.at(3, "protobuf")),
        near_miss=(settings.CHANGE.at(1, "euros"), settings.FORMAT.at(3, "protobuf")),
    ),
)
