"""A run as steps: one input of one node with all that came of it, or a fault.

Events do not say which input caused them. A trace does, for the student's nodes. For services, and
in a run without a trace, the inputs follow from when messages arrive and timers are due.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.engine.events import (
    CheckEvent,
    Event,
    FaultEvent,
    LinksEvent,
    MessageDroppedEvent,
    MessageEvent,
    MessageMovedEvent,
    NodeEvent,
    NoteEvent,
    OperationEvent,
    StateEvent,
    TimerEvent,
)
from labs.sandbox.student.messages import ErrorReply, Message, Reply, Request
from labs.sandbox.student.tracing import TracedStep

FATES = {"lost": "lost", "cut": "cut off", "down": "the receiver is down"}


@dataclass(eq=False, slots=True, kw_only=True)
class Step:
    t_us: int
    kind: str  # start, restart, message, timer, run_alone or fault
    node: str = ""
    order: float = 0  # within its moment: about the seq of its first event, else higher
    name: str = ""  # of a timer; the words of a fault
    message: MessageEvent | None = None  # that began it
    cause: Step | None = None  # which sent that message
    events: list[Event] = field(default_factory=list)
    traced: TracedStep | None = None

    @property
    def sent(self) -> list[MessageEvent]:
        return [event for event in self.events if isinstance(event, MessageEvent)]

    @property
    def trigger(self) -> tuple[str, str]:
        return self.kind, self.message.body.type if self.message else self.name.rstrip(
            " 0123456789"
        )

    @property
    def lines(self) -> list[int]:
        return self.traced.detail.lines if self.traced else []


def read_body(event: MessageEvent) -> MessageEvent:
    """In a recording, the body is a list."""
    if isinstance(event.body, Message):
        return event
    return replace(event, body=msgspec.convert(event.body, Message | Request | Reply | ErrorReply))


class Run:
    """`events` end with the violation."""

    def __init__(self, events: Sequence[Event], traced: Sequence[TracedStep] = ()) -> None:
        self.events = [read_body(one) if isinstance(one, MessageEvent) else one for one in events]
        self.messages = {one.seq: one for one in self.events if isinstance(one, MessageEvent)}
        self.clients = {one.process for one in events if isinstance(one, OperationEvent)}
        self.statuses = [one for one in events if isinstance(one, NodeEvent)]
        self.fates = self._find_fates()  # of the messages that never arrived
        self.originals = self._find_originals()
        traced_nodes = {one.node for one in traced}
        last = events[-1]
        assert isinstance(last, CheckEvent)
        self.check = last
        inputs = [step for step in self._infer_inputs() if step.t_us <= last.t_us]
        self.steps = [step for step in inputs if step.node not in traced_nodes]
        self.steps += self._adopt([one for one in traced if one.after_seq < last.seq], inputs)
        self._assign_events()
        self.steps.sort(key=lambda step: (step.t_us, step.order))
        self.owners = {event.seq: step for step in self.steps for event in step.events}
        for step in self.steps:
            if step.message:
                step.cause = self.owners.get(self.originals[step.message.seq].seq)

    def _find_fates(self) -> dict[int, str]:
        fates = {seq: FATES[one.fate] for seq, one in self.messages.items() if one.fate in FATES}
        for event in self.events:
            if isinstance(event, MessageDroppedEvent):
                fates[event.message] = FATES.get(event.reason, "lost")
        return fates

    def _find_originals(self) -> dict[int, MessageEvent]:
        """Of each message: itself, unless it is a duplicate. In a recording, that shares no body
        with its original, so the last equal message counts.
        """
        originals, last = {}, dict[Any, MessageEvent]()
        for seq, one in self.messages.items():
            same, equal = (one.dst, id(one.body)), (one.dst, one.src, one.body)
            if one.fate != "duplicate":
                last[same] = last[equal] = one
            originals[seq] = last.get(same) or last.get(equal, one)
        return originals

    def _infer_inputs(self) -> Iterator[Step]:
        arrivals = {seq: (one.arrives_us, seq) for seq, one in self.messages.items()}
        for event in self.events:
            if isinstance(event, MessageMovedEvent):
                arrivals[event.message] = (event.arrives_us, event.seq)
        for seq, message in self.messages.items():
            if seq not in self.fates and message.dst not in self.clients:
                t_us = self._find_resumption(message.dst, arrivals[seq][0])
                order = self.check.seq + arrivals[seq][0] + arrivals[seq][1] / self.check.seq
                yield Step(
                    t_us=t_us, kind="message", node=message.dst, order=order, message=message
                )
        down: set[str] = set()
        for status in self.statuses:
            if status.status == "up" and status.node in down:
                yield Step(t_us=status.t_us, kind="restart", node=status.node, order=status.seq)
            (down.add if status.status == "down" else down.discard)(status.node)

    def _find_resumption(self, node: str, t_us: int) -> int:
        """When the node handles what arrives at this time."""
        own = [one for one in self.statuses if one.node == node]
        earlier = [one for one in own if one.t_us <= t_us]
        if not earlier or earlier[-1].status != "paused":
            return t_us
        end = next((one for one in own[len(earlier) :] if one.status != "paused"), None)
        return end.t_us if end and end.status == "up" else self.events[-1].t_us + 1

    def _adopt(self, traced: Sequence[TracedStep], inferred: list[Step]) -> Iterator[Step]:
        arrivals: dict[tuple[Any, ...], list[MessageEvent]] = defaultdict(list)
        for step in inferred:
            if one := step.message:
                arrivals[one.dst, one.src, *msgspec.structs.astuple(one.body)].append(one)
        for copies in arrivals.values():
            copies.sort(key=lambda one: one.arrives_us)
        for number, known in enumerate(traced):
            order = known.after_seq + (number + 1) / (len(traced) + 1)
            step = Step(t_us=known.t_us, kind=known.kind, node=known.node, order=order)
            step.traced = known
            if step.kind == "start" and step.t_us:
                step.kind = "restart"
            elif step.kind == "timer":
                step.name = known.arguments[0]
            elif step.kind == "message":
                copies = arrivals[step.node, *known.arguments]
                if not copies:
                    continue
                step.message = copies.pop(0)
            yield step

    def _assign_events(self) -> None:
        moments: dict[tuple[str, int], list[Step]] = defaultdict(list)
        for step in sorted(self.steps, key=lambda step: step.order):
            moments[step.node, step.t_us].append(step)
        timers: dict[str, dict[str, int | None]] = defaultdict(dict)  # their due times, by node
        fault = None
        for event in self.events:
            if isinstance(event, FaultEvent):
                fault = Step(t_us=event.t_us, kind="fault", name=event.text, order=event.seq)
                self.steps.append(fault)
                fault.events.append(event)
            elif isinstance(event, NodeEvent | LinksEvent):
                if fault and fault.t_us == event.t_us:
                    fault.events.append(event)
            elif isinstance(event, TimerEvent):
                timers[event.node].pop(event.name, None)
                timers[event.node][event.name] = event.due_us
            elif node := self._find_author(event):
                steps = moments[node, event.t_us]
                if not steps:
                    kind = "timer" if event.t_us else "start"
                    due = [name for name, us in timers[node].items() if us == event.t_us]
                    name = due[0] if len(due) == 1 else ""
                    steps.append(
                        Step(t_us=event.t_us, kind=kind, node=node, name=name, order=event.seq)
                    )
                    self.steps += steps
                step = find_owner(event, steps)
                step.events.append(event)
                if not step.traced:
                    step.order = min(step.order, event.seq)

    def _find_author(self, event: Event) -> str:
        """The node whose step recorded the event, unless that is a client."""
        node = ""
        if isinstance(event, MessageEvent) and event.fate != "duplicate":
            node = event.src
        elif isinstance(event, NoteEvent) or (
            isinstance(event, StateEvent) and event.changed.get("shown")
        ):
            node = event.node
        return "" if node in self.clients else node


def find_owner(event: Event, steps: list[Step]) -> Step:
    """Which of a node's steps in one moment recorded the event. Without a trace, a reply belongs
    to its request, and anything else to the last step that has events.
    """
    if steps[0].traced:
        return next((one for one in reversed(steps) if one.order < event.seq), steps[0])
    if isinstance(event, MessageEvent):
        for step in steps:
            asked = step.message
            fits = asked and (asked.src, asked.body.msg_id) == (event.dst, event.body.in_reply_to)
            if fits and not any(one.dst == event.dst for one in step.sent):
                return step
    return next((one for one in reversed(steps) if one.events), steps[0])
