"""Request traces: the hidden messages of a sampled run, found by replaying a part of it.

A tracer takes the place of a simulation and only listens, so the chunks and their digests stay the
same. What it finds has the form of events, with a negative seq if the run never recorded them.
"""

from typing import Any

import msgspec

from labs.engine.events import (
    Event,
    Fate,
    MessageDroppedEvent,
    MessageEvent,
    MessageMovedEvent,
    NoteEvent,
    OperationEvent,
)
from labs.engine.simulation import Simulation


class Ended(msgspec.Struct, frozen=True, array_like=True):
    """An operation that is over."""

    invoke: OperationEvent
    end: OperationEvent


class Tracer(Simulation):
    """`ended` has every operation that ended. `found` has the messages and notes that name the
    operation `traced` in `field`, and what became of these messages.
    """

    def __init__(self, simulation: Simulation, traced: int | None, field: str) -> None:
        for name in Simulation.__slots__:
            setattr(self, name, getattr(simulation, name))
        self.traced, self.field = traced, field
        self.ended: list[Ended] = []
        self.found: list[Event] = []
        self.messages: set[int] = set()  # the seqs of the recorded ones that were found
        self.hidden: dict[int, int] = {}  # seq in `flights` -> seq in `found`
        for process in self.processes.values():
            process.context = self.context_of(process)

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        invoke = self.operations[operation]
        told = invoke.value if value is None else value
        end = msgspec.structs.replace(invoke, t_us=self.now_us, type=outcome, value=told)
        self.ended.append(Ended(invoke, end))
        super().complete(operation, outcome, value)

    def fly_hidden(self, src: str, dst: str, delay_us: int, lost: bool, body: Any) -> None:
        in_flight = len(self.flights)
        super().fly_hidden(src, dst, delay_us, lost, body)
        if body.trace != self.traced:
            return
        seq = self._unrecorded_seq()
        fate: Fate = "cut" if self.network.links[src][dst].cut else "lost"
        if len(self.flights) > in_flight:
            fate = "delivered"
            self.hidden[next(reversed(self.flights))] = seq
        at_us = self.now_us + delay_us
        self.found.append(MessageEvent(seq, self.now_us, src, dst, at_us, fate, body))

    def drop(self, seq: int, reason: str) -> None:
        if seq in self.hidden:
            message = self.hidden[seq]
            self.found.append(
                MessageDroppedEvent(self._unrecorded_seq(), self.now_us, message, reason)
            )
        super().drop(seq, reason)

    def _unrecorded_seq(self) -> int:
        return -1 - len(self.found)

    def search(self, events: list[Event]) -> None:
        """Add to `found` what the run recorded by itself."""
        for event in events:
            match event:
                case MessageEvent() if getattr(event.body, self.field, 0) == self.traced:
                    self.messages.add(event.seq)
                    self.found.append(event)
                case MessageDroppedEvent() | MessageMovedEvent() if event.message in self.messages:
                    self.found.append(event)
                case NoteEvent() if event.fields.get(self.field, 0) == self.traced:
                    self.found.append(event)
