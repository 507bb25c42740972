"""Dump and load a whole run as msgpack: nodes, event queue, network, generators and checkers.

`run(0, c) == run(0, b); load(dump()); run(b, c)`, byte for byte. Everything is decoded to the lab's
own types; what no dump needs (the last snapshot of each node) is computed again from the state.
"""

from collections.abc import Callable
from copy import copy
from functools import lru_cache
from types import GenericAlias
from typing import Any, Union

import msgspec

from labs.engine.chaos import Chaos
from labs.engine.checkers import Violation
from labs.engine.chunks import Run
from labs.engine.definition import Lab
from labs.engine.event_queue import QueueEntry
from labs.engine.events import MessageEvent, MessageMovedEvent, OperationEvent
from labs.engine.flows import FlowsDump
from labs.engine.process import Process
from labs.engine.simulation import Simulation

encode = msgspec.msgpack.Encoder().encode


class ProcessDump(msgspec.Struct, array_like=True):
    """`disk`, `memory`, message bodies and monitors' states are of the lab's own types."""

    status: str
    rng: int
    skew_us: int
    gained_us: int
    drift_ppm: int
    drift_from_us: int
    timers: dict[str, int]
    scheduled: dict[str, int]
    told: dict[str, tuple[int, int]]
    inbox: list[tuple[str, Any]]
    outbox: list[tuple[int, str, Any]]
    sync_due_us: int
    syncs: list[tuple[int, Any]]
    synced: Any  # None: the same as disk
    state_seq: int
    disk: msgspec.Raw
    memory: msgspec.Raw


class RunDump(msgspec.Struct, array_like=True):
    parameters: dict[str, Any]
    seed: int
    index: int
    frontier_us: int
    digest: str
    order: int
    seq: int
    applied: int
    halted: bool
    event_queue: list[QueueEntry]
    flights: list[MessageEvent]
    vanishing: list[MessageEvent]
    moved: list[MessageMovedEvent]
    operations: list[OperationEvent]
    links: dict[str, dict[str, tuple[int, int, dict[str, Any]]]]
    chaos: Chaos | None
    processes: dict[str, ProcessDump]
    invariants: list[tuple[msgspec.Raw, Violation | None]]
    goals: dict[str, tuple[msgspec.Raw, int, str, list[int]]]
    metrics: dict[str, list[int]]
    shares: dict[str, tuple[int, int]]
    flows: FlowsDump | None


def _raw(state: Any) -> msgspec.Raw:
    return msgspec.Raw(encode(state))


@lru_cache(maxsize=1024)
def _decoder(type: Any) -> Callable[[Any], Any]:
    return msgspec.msgpack.Decoder(type).decode


def dump(run: Run) -> bytes:
    """The run between two chunks, as bytes."""
    s = run.simulation
    return encode(
        RunDump(
            parameters=s.parameters,
            seed=s.seed,
            index=run.index,
            frontier_us=run.frontier_us,
            digest=run.digest,
            order=s.order,
            seq=s.seq,
            applied=s.applied,
            halted=s.halted,
            event_queue=s.event_queue,
            flights=list(s.flights.values()),
            vanishing=s.vanishing,
            moved=list(s.moved.values()),
            operations=list(s.operations.values()),
            links={
                src: {dst: link.dump() for dst, link in row.items()}
                for src, row in s.network.links.items()
            },
            chaos=s.chaos,
            processes={id: _dump_process(process) for id, process in s.processes.items()},
            invariants=[(_raw(invariant.state), invariant.violated) for invariant in s.invariants],
            goals={
                name: (_raw(goal.state), goal.percent, goal.text, goal.evidence)
                for name, goal in s.goals.items()
            },
            metrics=s.metrics.values,
            shares=s.metrics.shares,
            flows=None if s.flows is None else s.flows.dump(),
        )
    )


def _dump_process(p: Process) -> ProcessDump:
    return ProcessDump(
        status=p.status,
        rng=p.rng.state,
        skew_us=p.skew_us,
        gained_us=p.gained_us,
        drift_ppm=p.drift_ppm,
        drift_from_us=p.drift_from_us,
        timers=p.timers,
        scheduled=p.scheduled,
        told=p.told,
        inbox=p.inbox,
        outbox=p.outbox,
        sync_due_us=p.sync_due_us,
        syncs=p.syncs,
        synced=None if p.synced == p.node.disk else p.synced,
        state_seq=p.state_seq,
        disk=_raw(p.node.disk),
        memory=_raw(p.node.memory),
    )


def load(lab: Lab, data: bytes, *, record: bool = True) -> Run:
    """The run that `dump` wrote, of the same lab in the same version. Raises msgspec.DecodeError or
    ValidationError for other bytes.
    """
    d = _decoder(RunDump)(data)
    s = Simulation(lab, d.parameters, d.seed, record=record)
    body = _list_of(tuple(lab.messages))
    s.now_us, s.order, s.seq, s.applied, s.halted = (
        d.frontier_us,
        d.order,
        d.seq,
        d.applied,
        d.halted,
    )
    s.event_queue = d.event_queue
    s.flights = {event.seq: event for event in _messages(d.flights, body)}
    s.vanishing = _messages(d.vanishing, body)
    s.moved = {moved.message: moved for moved in d.moved}
    s.operations = {event.seq: event for event in d.operations}
    for src, row in d.links.items():
        for dst, dumped in row.items():
            s.network.links[src][dst].load(*dumped)
    s.chaos = d.chaos
    shared: dict[Any, Any] = {}
    for id, process in d.processes.items():
        _load_process(s.processes[id], process, body, shared)
    for invariant, (state, violated) in zip(s.invariants, d.invariants, strict=True):
        invariant.state, invariant.violated = (
            _decoder(invariant.State)(state),
            violated,
        )
    for name, (state, percent, text, evidence) in d.goals.items():
        goal = s.goals[name]
        goal.state, goal.percent, goal.text, goal.evidence = (
            _decoder(goal.State)(state),
            percent,
            text,
            evidence,
        )
    s.metrics.values, s.metrics.shares = d.metrics, d.shares
    if s.flows is not None and d.flows is not None:
        s.flows.load(d.flows)
    return Run(s, index=d.index, frontier_us=d.frontier_us, digest=d.digest)


@lru_cache(maxsize=256)
def _list_of(messages: tuple[type, ...]) -> Any:
    return GenericAlias(list, Union[messages])  # noqa: UP007 - a union made at run time


def _bodies(plain: list[Any], body: Any) -> list[Any]:
    bodies: list[Any] = _decoder(body)(encode(plain)) if plain else []
    return bodies


def _messages(events: list[MessageEvent], body: Any) -> list[MessageEvent]:
    bodies = iter(_bodies([event.body for event in events], body))
    return [msgspec.structs.replace(event, body=next(bodies)) for event in events]


def _share(disk: Any, shared: dict[Any, Any]) -> Any:
    """Make equal entries in the logs of several nodes one object again, as before the dump.

    Shortcut: invariants then compare logs by pointer. Without it, loading five minutes of Raft
    without log compaction and computing three more chunks takes 1.6 times as long.
    """
    for name in disk.__struct_fields__:
        items = getattr(disk, name)
        if isinstance(items, tuple) and items and isinstance(items[0], msgspec.Struct):
            whole = encode(items)
            if (name, whole) not in shared:
                shared[name, whole] = tuple(map(shared.setdefault, map(encode, items), items))
            setattr(disk, name, shared[name, whole])
    return disk


def _load_process(p: Process, d: ProcessDump, body: Any, shared: dict[Any, Any]) -> None:
    node = p.node
    p.status, p.rng.state = d.status, d.rng
    p.skew_us, p.gained_us, p.drift_ppm, p.drift_from_us = (
        d.skew_us,
        d.gained_us,
        d.drift_ppm,
        d.drift_from_us,
    )
    p.timers, p.scheduled, p.told, p.sync_due_us, p.state_seq = (
        d.timers,
        d.scheduled,
        d.told,
        d.sync_due_us,
        d.state_seq,
    )
    waiting = [msgspec.convert(what, MessageEvent) for kind, what in d.inbox if kind == "message"]
    messages = iter(_messages(waiting, body))
    p.inbox = [(kind, next(messages) if kind == "message" else what) for kind, what in d.inbox]
    p.outbox = [(due_us, dst, _bodies([what], body)[0]) for due_us, dst, what in d.outbox]
    p.syncs = [(due_us, msgspec.convert(disk, node.Disk)) for due_us, disk in d.syncs]
    node.disk = _share(_decoder(node.Disk)(d.disk), shared)
    node.memory = _decoder(node.Memory)(d.memory)
    p.synced = copy(node.disk) if d.synced is None else msgspec.convert(d.synced, node.Disk)
    p.snapshot = node.snapshot() if p.state_seq else {}
