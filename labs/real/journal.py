"""What is observed of a real cluster, written as the simulator's events.

A journal is a `Simulation` whose clock is the machine's, and whose nodes only mirror what the real
servers report. Invariants, goals, keyframes and the player therefore work as for any other lab.
Much of what is written here comes from a server that a student can influence, so all is bounded.
"""

import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from hashlib import blake2b
from typing import Any

import msgspec

from labs.engine.chunks import Chunk, keyframe_of
from labs.engine.definition import Lab, Setup
from labs.engine.events import Event, MessageEvent, NoteEvent, OperationEvent
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.simulation import Simulation
from labs.real import limits

encode = msgspec.json.Encoder().encode


class Mirror(Node):
    """`config` has the fields of its state as they are at first."""

    def __init__(self, config: Mapping[str, Any]) -> None:
        super().__init__(config)
        self.fields = dict(config)

    def snapshot(self) -> dict[str, Any]:
        return self.fields


class ClientMirror(Mirror):
    kind = "client"


def nodes(
    servers: Mapping[str, Mapping[str, Any]], clients: Mapping[str, Mapping[str, Any]] | None = None
) -> Setup:
    """The `setup` of a real lab, from the first state of each node by its id."""
    mirrors: dict[str, Node] = {id: Mirror(state) for id, state in servers.items()}
    mirrors |= {id: ClientMirror(state) for id, state in (clients or {}).items()}
    return Setup(nodes=mirrors, link=LinkSpec(latency_us=0), metrics_us=0)


class Journal(Simulation):
    def __init__(self, lab: Lab, parameters: Mapping[str, Any]) -> None:
        self.began_ns = time.monotonic_ns()
        self.frozen_us: int | None = 0
        self.index, self.frontier_us, self.digest = 0, 0, ""
        self.history: list[Event] = []  # the operations and notes so far
        self.drawn = limits.Allowance(limits.MESSAGES_PER_S, limits.MESSAGES_BURST)
        super().__init__(lab, parameters, seed=0)
        self.keyframe = encode(keyframe_of(self, 0))
        self.start()
        self.frozen_us = None

    @property
    def now_us(self) -> int:
        if self.frozen_us is not None:
            return self.frozen_us
        return max((time.monotonic_ns() - self.began_ns) // 1000, self.frontier_us)

    @now_us.setter
    def now_us(self, value: int) -> None:
        """The simulator sets its clock, but nobody can set this one."""

    @contextmanager
    def instant(self) -> Iterator[None]:
        """All events of the block have the same time."""
        self.frozen_us = self.now_us
        try:
            yield
        finally:
            self.frozen_us = None

    def state(self, id: str) -> Mapping[str, Any]:
        return self.processes[id].snapshot

    def status(self, id: str) -> str:
        """up, paused or down."""
        return self.processes[id].status

    def update(self, id: str, /, **fields: Any) -> None:
        """Change some fields of a node's state."""
        process = self.processes[id]
        assert isinstance(process.node, Mirror)
        if self._fits(changed := process.node.fields | fields):
            process.node.fields = changed
            self.observe(process)

    def report(self, node: str, name: str, /, **fields: Any) -> None:
        """Write one of the lab's notes."""
        if self._fits(fields):
            self.note(node, name, fields)

    def message(self, src: str, dst: str, body: msgspec.Struct) -> None:
        """Show a message that is being sent."""
        if not self.drawn.take() or len(encode(body)) > limits.MESSAGE_BYTES_MAX:
            self.limit("messages", "Some messages are not drawn. They are still delivered.")
            return
        link, now_us = self.network.links[src][dst], self.now_us
        self.seq += 1
        fate: Any = "cut" if link.cut else "delivered"
        event = MessageEvent(self.seq, now_us, src, dst, now_us + link.latency_us, fate, body)
        self.events.append(event)
        self.vanishing.append(event)  # which keyframes list until they arrive
        if MessageEvent in self.listeners:
            self.notify_goals(event)

    def emit(self, event: type[Event], *fields: Any) -> None:
        at = len(self.events)
        super().emit(event, *fields)
        if event is OperationEvent or (event is NoteEvent and fields[1] != "log"):
            self.history.append(self.events[at])

    def cut_chunk(self) -> Chunk:
        """The chunk that ends now."""
        while self.event_queue and self.event_queue[0][0] <= self.now_us:
            self.step(self.event_queue.pop(0))
        from_us, self.frontier_us = self.frontier_us, self.now_us + 1
        events, self.events = encode(self.events), []
        self.index += 1
        self.digest = blake2b(self.digest.encode() + events, digest_size=16).hexdigest()
        self.vanishing = [one for one in self.vanishing if one.arrives_us > self.frontier_us]
        keyframe, self.keyframe = self.keyframe, encode(keyframe_of(self, self.frontier_us))
        return Chunk(self.index, from_us, self.frontier_us, keyframe, events, self.digest)

    def _fits(self, fields: Mapping[str, Any]) -> bool:
        fits = len(encode(fields)) <= limits.FIELDS_BYTES_MAX
        if not fits:
            self.limit("fields", "A server reported more than can be shown.")
        return fits
