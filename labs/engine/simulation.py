"""The discrete-event simulator: a cluster of processes, and a queue of what will happen to them.

`run_until` takes the earliest entry from the event queue, sets the virtual clock to its time and
runs one handler of one node to completion. The handler sends messages and sets timers through its
`Context`, which adds entries to the queue. Virtual time is integer microseconds and every random
number comes from the seed, so the same lab, parameters, seed and commands give the same events.

Queue entries are never removed, because searching for them would be slow. An entry only points to
the real state, and is ignored if it is stale when its time comes:

- A message in flight is in `flights` under its seq. To drop it is to take it out of there.
- A timer's deadline is in `Process.timers`. A timer that is restarted keeps its entry, which
  queues itself again if it comes too early. An election timer therefore adds one entry per timeout
  instead of one per heartbeat.

Commands are not in the queue. A command takes effect before any entry with `t_us >= at_us` and uses
up no `order`, so adding a command to a log changes nothing before it.

Nodes do not report their state. After a handler, the simulator compares the node's snapshot with
the previous one, records the difference and runs the invariants that watch those fields.

A *full* run records every message and timer, and compares snapshots after every handler. A
*sampled* run has too much traffic for that (`labs.engine.flows`). It records only the messages of
sampled requests and compares snapshots once per flow window. Its other messages are *hidden*: they
travel in the same way, but have a negative seq and no event.
"""

from bisect import insort
from collections.abc import Mapping
from copy import copy
from functools import lru_cache
from itertools import repeat
from typing import TYPE_CHECKING, Any

import msgspec

from labs.engine import chaos, limits
from labs.engine.event_queue import CHAOS, DELIVER, DISK, FLOW, TIMER, WATCH, WINDOW, QueueEntry
from labs.engine.events import (
    CheckEvent,
    Event,
    FaultEvent,
    FlowEvent,
    GoalEvent,
    LimitEvent,
    MessageDroppedEvent,
    MessageEvent,
    MessageMovedEvent,
    MetricEvent,
    NoteEvent,
    OperationEvent,
    StateEvent,
    TimerEvent,
)
from labs.engine.flows import Flows
from labs.engine.metrics import Metrics
from labs.engine.network import Network, SparseNetwork
from labs.engine.node import Context
from labs.engine.outages import Outages
from labs.engine.process import DOWN, PAUSED, UP, Process, difference

if TYPE_CHECKING:
    from labs.engine.checkers import Invariant, Violation
    from labs.engine.definition import Lab

_encode = msgspec.msgpack.Encoder().encode


@lru_cache(maxsize=4096)
def _concerned(
    invariants: tuple[type[Invariant], ...], fields: tuple[str, ...]
) -> tuple[list[int], list[int]]:
    """The numbers of the invariants that one of these fields wakes, and of those that watch one."""
    return (
        [n for n, invariant in enumerate(invariants) if not invariant.wakes.isdisjoint(fields)],
        [n for n, invariant in enumerate(invariants) if not invariant.watches.isdisjoint(fields)],
    )


class Simulation(Outages):
    """One run of a lab. With `record=False` it keeps no events and runs no checkers or goals."""

    # Slots for speed: past 30 attributes CPython looks them up in a dict, which takes more than
    # twice as long.
    __slots__ = (
        "applied",
        "auditors",
        "chaos",
        "event_queue",
        "events",
        "flights",
        "flows",
        "goals",
        "halted",
        "invariants",
        "lab",
        "listeners",
        "metrics",
        "metrics_us",
        "moved",
        "network",
        "now_us",
        "operations",
        "order",
        "parameters",
        "processes",
        "record",
        "records_timers",
        "seed",
        "seq",
        "servers",
        "sync_us",
        "vanishing",
        "zones",
    )

    def __init__(
        self, lab: Lab, parameters: Mapping[str, Any], seed: int, *, record: bool = True
    ) -> None:
        self.lab = lab
        self.parameters = lab.fill_parameters(parameters)
        self.seed = seed
        self.record = record
        self.now_us = 0
        self.order = 0
        self.seq = 0
        self.applied = 0  # commands taken from the log so far
        self.halted = False
        self.event_queue: list[QueueEntry] = []
        self.events: list[Event] = []
        self.flights: dict[int, MessageEvent] = {}
        # lost on the way: shown until they would have arrived
        self.vanishing: list[MessageEvent] = []
        # of messages in flight whose arrival time a command has changed
        self.moved: dict[int, MessageMovedEvent] = {}
        self.operations: dict[int, OperationEvent] = {}
        self.chaos: chaos.Chaos | None = None
        setup = lab.setup(self.parameters)
        self.zones = setup.zones
        self.sync_us = setup.sync_us
        self.processes = {id: Process(id, node, seed) for id, node in setup.nodes.items()}
        self.servers = tuple(id for id, node in setup.nodes.items() if node.kind == "server")
        network = SparseNetwork if lab.resolve else Network
        self.network = network(list(self.processes), setup.link, seed)
        self.invariants = [invariant() for invariant in lab.invariants]
        self.auditors = [invariant for invariant in self.invariants if invariant.operations]
        self.goals = {challenge.name: challenge.goal() for challenge in lab.challenges}
        self.listeners = self._listeners()
        self.metrics_us = setup.metrics_us
        self.metrics = Metrics()
        self.flows = Flows(setup.sample_every, seed) if setup.sample_every > 1 else None
        self.records_timers = record and self.flows is None
        for process in self.processes.values():
            process.context = self.context_of(process)

    def context_of(self, process: Process) -> Context:
        return Context(self, process, tuple(id for id in self.servers if id != process.id))

    def start(self) -> None:
        """Start every process at time zero. Not for a simulation that is about to be loaded."""
        for number, invariant in enumerate(self.invariants):
            if invariant.every_us:
                self.push(invariant.every_us, WATCH, number)
        if self.metrics_us:
            self.push(self.metrics_us, WINDOW, None)
        if self.flows is not None:
            self.push(limits.FLOW_US, FLOW, None)
        for process in self.processes.values():
            self.call(process, process.node.on_start, process.context)
        self.observe_touched()  # the player needs every state before the first flow window ends

    def _listeners(self) -> dict[type[Event], list[str]]:
        """Event type -> the challenges whose goals watch it."""
        listeners: dict[type[Event], list[str]] = {}
        for name, goal in self.goals.items():
            for event in goal.watches:
                listeners.setdefault(event, []).append(name)
        return listeners

    # What contexts ask for

    def send(self, src: str, dst: str, body: Any) -> None:
        try:
            link = self.network.links[src][dst]
        except KeyError:
            if self.lab.resolve:
                return  # the node has left the run
            known = ", ".join(self.network.links[src])
            raise ValueError(
                f"{src} sent to {dst!r}, which is not in this cluster: {known}"
            ) from None
        delay_us, lost, duplicate_us = link.draw()
        if link.bytes_per_s:
            delay_us += link.queue_us(self.now_us, len(_encode(body)))
        flows = self.flows
        if flows is not None:
            flows.sent[src, dst].append(body)
            if lost:
                flows.failed(src, dst)
            if body.trace <= 0:
                self.fly_hidden(src, dst, delay_us, lost, body)
                return
        if lost:
            self._vanish(src, dst, delay_us, "cut" if link.cut else "lost", body)
            return
        self.fly(src, dst, delay_us, "delivered", body)
        if duplicate_us:
            self.fly(src, dst, duplicate_us, "duplicate", body)

    def fly(self, src: str, dst: str, delay_us: int, fate: Any, body: Any) -> None:
        """Put a message in flight and record it."""
        if len(self.flights) >= limits.MESSAGES_IN_FLIGHT_MAX:
            self.limit(
                "messages_in_flight",
                f"More than {limits.MESSAGES_IN_FLIGHT_MAX} messages were in flight; further ones "
                f"are lost.",
            )
            self._vanish(src, dst, delay_us, "lost", body)
            return
        self.seq = seq = self.seq + 1
        arrives_us = self.now_us + delay_us
        self.flights[seq] = event = MessageEvent(seq, self.now_us, src, dst, arrives_us, fate, body)
        self.push(arrives_us, DELIVER, seq)
        if self.record:
            self.events.append(event)
            if MessageEvent in self.listeners:
                self.notify_goals(event)

    def fly_hidden(self, src: str, dst: str, delay_us: int, lost: bool, body: Any) -> None:
        """Put a hidden message in flight, or lose it, without recording either."""
        flows, flights, now_us = self.flows, self.flights, self.now_us
        assert flows is not None
        if not lost and len(flights) < limits.MESSAGES_IN_FLIGHT_MAX:
            flows.last_id = seq = flows.last_id - 1
            at_us = now_us + delay_us
            flights[seq] = MessageEvent(seq, now_us, src, dst, at_us, "delivered", body)
            self.order = order = self.order + 1
            insort(self.event_queue, (at_us, order, DELIVER, seq, None))

    def _vanish(self, src: str, dst: str, delay_us: int, fate: Any, body: Any) -> None:
        self.seq += 1
        event = MessageEvent(self.seq, self.now_us, src, dst, self.now_us + delay_us, fate, body)
        self.vanishing.append(event)
        if self.record:
            self.events.append(event)

    def drop(self, seq: int, reason: str) -> None:
        """Take a message out of flight."""
        del self.flights[seq]
        if seq > 0:  # a hidden message has no event to refer to
            self.emit(MessageDroppedEvent, seq, reason)

    def set_timer(self, process: Process, timer: str, delay_us: int) -> None:
        if delay_us < limits.TIMER_DELAY_US_MIN:
            delay_us = limits.TIMER_DELAY_US_MIN
        if process.drift_ppm:  # a fast clock waits less true time
            delay_us = delay_us * 1_000_000 // (1_000_000 + process.drift_ppm)
        due_us = self.now_us + delay_us
        process.timers[timer] = due_us
        if self.records_timers:
            process.retimed.append(timer)
        scheduled = process.scheduled.get(timer)
        if scheduled is None or scheduled > due_us:
            self._schedule(process, timer, due_us)

    def cancel_timer(self, process: Process, timer: str) -> None:
        if process.timers.pop(timer, None) is not None and self.records_timers:
            process.retimed.append(timer)

    def _schedule(self, process: Process, timer: str, due_us: int) -> None:
        process.scheduled[timer] = due_us
        self.order = order = self.order + 1
        insort(self.event_queue, (due_us, order, TIMER, process.id, timer))

    def push(self, t_us: int, what: int, subject: Any, detail: Any = None) -> None:
        """Add an entry to the event queue. `subject` and `detail` must be plain data. Timers and
        hidden messages add theirs without this call, because they are nearly all the entries.
        """
        self.order = order = self.order + 1
        insort(self.event_queue, (t_us, order, what, subject, detail))

    def sync(self, process: Process) -> None:
        disk = copy(process.node.disk)
        if self.sync_us == 0:
            process.synced = disk
            return
        process.sync_due_us = max(self.now_us, process.sync_due_us) + self.sync_us
        process.syncs.append((process.sync_due_us, disk))
        self.push(process.sync_due_us, DISK, process.id)

    def note(self, node: str, name: str, fields: dict[str, Any]) -> None:
        self.emit(NoteEvent, node, name, fields)

    def invoke(self, process: str, f: str, key: str, value: Any) -> int:
        """The id of the operation: the seq of its event, or negative if it is not sampled."""
        if self.flows is not None and not self.flows.sample():
            id = self.flows.hidden_id()
            self.operations[id] = OperationEvent(
                id, self.now_us, process, id, "invoke", f, key, value
            )
            return id
        id = self.seq + 1
        self.operations[id] = OperationEvent(id, self.now_us, process, id, "invoke", f, key, value)
        self.emit(OperationEvent, process, id, "invoke", f, key, value)
        return id

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        invoked = self.operations.pop(operation)
        if self.metrics_us:
            self.metrics.measure(f"{outcome}.{invoked.f}_us", self.now_us - invoked.t_us)
        if operation > 0:
            value = invoked.value if value is None else value
            self.emit(
                OperationEvent, invoked.process, operation, outcome, invoked.f, invoked.key, value
            )
        if self.record:
            for auditor in self.auditors:
                violation = auditor.ended(invoked, outcome, value, self)
                if auditor.violated is None:
                    self._judge(auditor, violation)

    def emit(self, event: type[Event], *fields: Any) -> None:
        self.seq += 1
        if self.record:
            happened = event(self.seq, self.now_us, *fields)
            self.events.append(happened)
            if event in self.listeners:
                self.notify_goals(happened)

    def notify_goals(self, event: Event) -> None:
        """Show an event to the goals that watch its kind."""
        for name in self.listeners[type(event)]:
            goal = self.goals[name]
            percent, text = goal.percent, goal.text
            if percent >= 100:
                continue
            goal.observe(event, self)
            if goal.percent != percent or goal.text != text:
                goal.evidence = goal.evidence[-limits.EVIDENCE_MAX :]
                self.emit(GoalEvent, name, goal.percent / 100, goal.text, list(goal.evidence))

    def limit(self, name: str, text: str) -> None:
        """Say that a limit was reached, once in a chunk."""
        if not any(isinstance(event, LimitEvent) and event.name == name for event in self.events):
            self.emit(LimitEvent, name, text)

    # The loop

    def run_until(self, until_us: int, events_max: int = limits.CHUNK_EVENTS_MAX) -> bool:
        """Process every entry that is due before `until_us`. Returns False if it stopped early
        because `events_max` events were recorded.
        """
        queue, events = self.event_queue, self.events
        for _ in repeat(None, limits.CHUNK_STEPS_MAX):
            if not queue or (t_us := queue[0][0]) >= until_us or len(events) >= events_max:
                break
            self.now_us = t_us
            self.step(queue.pop(0))
        if queue and queue[0][0] < until_us:
            if len(events) >= events_max:
                return False
            self.halt(
                f"More than {limits.CHUNK_STEPS_MAX} steps in one chunk: the run ends here."
                if self.flows is None
                else "The load is too high to simulate, so the run ends here. Start again with "
                "fewer requests or fewer retries."
            )
        return True

    def step(self, entry: QueueEntry) -> None:
        """Process one entry. Its time is `now_us`, unless the host follows a real clock."""
        t_us, _, what, subject, detail = entry
        if what == DELIVER:
            event = self.flights.get(subject)
            if event is not None and event.arrives_us <= t_us:  # neither dropped nor delayed
                self.deliver(event)
        elif what == TIMER:
            process = self.processes[subject]
            if process.scheduled.get(detail) != t_us:
                return  # an earlier entry replaced this one, or the process crashed
            del process.scheduled[detail]
            due_us = process.timers.get(detail)
            if due_us is None:
                return  # cancelled
            if due_us > self.now_us:
                self._schedule(process, detail, due_us)
            else:
                self.fire(process, detail)
        else:
            self._step_engine(what, subject, detail)

    def _step_engine(self, what: int, subject: Any, detail: Any) -> None:
        """Process an entry that is neither a message nor a timer."""
        if what == FLOW and self.flows is not None:
            self.push(self.now_us + limits.FLOW_US, FLOW, None)
            if not self.record:
                self.seq += self.flows.discard_window()  # as if it had emitted their events
                return
            for src, dst, *totals in self.flows.close_window():
                self.emit(FlowEvent, src, dst, limits.FLOW_US, *totals)
            self.observe_touched()
        elif what == WATCH:
            invariant = self.invariants[subject]
            self.push(self.now_us + invariant.every_us, WATCH, subject)
            if not invariant.rests and self.record and invariant.violated is None:
                self._judge(invariant, invariant.tick(self))
        elif what == DISK:
            self.disk_done(self.processes[subject])
        elif what == CHAOS:
            chaos.act(self, subject, detail)
        elif what == WINDOW:
            self.push(self.now_us + self.metrics_us, WINDOW, None)
            for name, number in self.metrics.close_window():
                self.emit(MetricEvent, name, number, {})

    def wake(self) -> None:
        for invariant in self.invariants:
            invariant.rests = False

    def halt(self, text: str) -> None:
        self.halted = True
        self.event_queue.clear()
        self.flights = {seq: event for seq, event in self.flights.items() if seq > 0}
        self.emit(LimitEvent, "halted", text)

    def deliver(self, event: MessageEvent) -> None:
        """Hand a message in flight to its receiver now."""
        process = self.processes[event.dst]
        if process.status == UP:
            del self.flights[event.seq]
            try:
                process.node.on_message(event.src, event.body, process.context)
            except Exception as error:
                self._failed(process, error)
            else:
                if self.record:
                    self._handled(process)
        elif process.status == DOWN or len(process.inbox) >= limits.INBOX_MAX:
            self.drop(event.seq, "down" if process.status == DOWN else "overflow")
        else:
            del self.flights[event.seq]
            process.inbox.append(("message", event))

    def fire(self, process: Process, timer: str) -> None:
        """Let a running timer expire now."""
        del process.timers[timer]
        if self.records_timers:
            process.retimed.append(timer)
        if process.status == PAUSED:
            process.inbox.append(("timer", timer))
        else:
            try:
                process.node.on_timer(timer, process.context)
            except Exception as error:
                self._failed(process, error)
            else:
                if self.record:
                    self._handled(process)

    def disk_done(self, process: Process) -> None:
        while process.syncs and process.syncs[0][0] <= self.now_us:
            process.synced = process.syncs.pop(0)[1]
        while process.outbox and process.outbox[0][0] <= self.now_us and process.status != PAUSED:
            _, dst, body = process.outbox.pop(0)
            self.send(process.id, dst, body)

    def call(self, process: Process, handler: Any, *args: Any) -> None:
        """Run one handler to completion and record what it changed. Node code that fails takes its
        process down, never the run.
        """
        try:
            handler(*args)
        except Exception as error:
            self._failed(process, error)
        else:
            if self.record:
                self._handled(process)

    def _handled(self, process: Process) -> None:
        if self.flows is None:
            self.observe(process)
        else:
            self.flows.touched[process.id] = None
        if process.retimed:
            self._record_timers(process)

    def _failed(self, process: Process, error: Exception) -> None:
        self.note(process.id, "failed", {"error": f"{type(error).__name__}: {error}"[:300]})
        self.crash(process)

    def _record_timers(self, process: Process) -> None:
        """Record the timers whose deadline a handler has changed. An expired timer needs no event,
        because the player knows its deadline.
        """
        told, now_us = process.told, self.now_us
        due_us: int | None
        for timer in process.retimed:
            if timer in process.timers:
                due_us = process.timers[timer]
                if timer in told and told[timer][1] == due_us:
                    continue
                told[timer] = (now_us, due_us)
            elif timer in told and told.pop(timer)[1] > now_us:
                due_us = None
            else:
                continue
            self.seq = seq = self.seq + 1
            self.events.append(TimerEvent(seq, now_us, process.id, timer, due_us))
        process.retimed = []

    def observe_touched(self) -> None:
        """In a sampled run, observe the nodes that ran a handler since the last call. This happens
        once per flow window, and at the end of a chunk so that the next keyframe is up to date.
        """
        if self.flows is not None:
            for id in self.flows.take_touched():
                if self.record:
                    self.observe(self.processes[id])

    def observe(self, process: Process) -> None:
        """Record what changed in a node since it was last seen, and let the invariants look."""
        before = process.snapshot
        process.snapshot = snapshot = process.node.snapshot()
        if snapshot is before or snapshot == before:
            return
        changed = difference(before, snapshot)
        process.state_seq = self.seq + 1
        self.emit(StateEvent, process.id, changed)
        invariants: tuple[Any, ...] = tuple(self.lab.invariants)  # mypy cannot hash these classes
        woken, watching = _concerned(invariants, tuple(changed))
        for number in woken:
            self.invariants[number].rests = False
        for number in watching:
            invariant = self.invariants[number]
            if invariant.violated is not None:
                continue
            violation = invariant.check(process, self)
            if violation is not None:
                self._judge(invariant, violation)

    def _judge(self, invariant: Invariant, violation: Violation | None) -> None:
        if violation is not None:
            invariant.violated = violation
            evidence = sorted(violation.evidence)[: limits.EVIDENCE_MAX]
            self.emit(CheckEvent, invariant.name, False, violation.text, violation.nodes, evidence)

    def enact(self, action: str, args: dict[str, Any], command: int) -> None:
        """Let an action take effect now, selectors resolved; `command` is the seq of the command it
        belongs to.
        """
        self.wake()
        at = len(self.events)
        # the fault comes before what it causes, but its words are known only afterwards
        self.seq += 1
        seq = self.seq
        text = self.lab.action(action).apply(self, args)
        for process in self.processes.values():
            if process.retimed:  # by the action itself, outside any handler
                self._record_timers(process)
        if self.record:
            fault = FaultEvent(seq, self.now_us, action, args, command, text)
            self.events.insert(at, fault)
            if FaultEvent in self.listeners:
                self.notify_goals(fault)
