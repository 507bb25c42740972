"""What the clocks guarantee.

An event has two direct causes at most: the event before it on its server, and the sending of the
message that arrived. A clock that is right about these is right about every chain of them.
"""

from typing import cast

import msgspec

from labs.catalog.clocks.node import Server
from labs.catalog.clocks.stamps import NOTHING, SERVERS, Stamps, covers, time_text, vector_text
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import UP, Process
from labs.engine.simulation import Simulation


def server_of(process: Process) -> Server:
    return cast(Server, process.node)


class EventInvariant(Invariant):
    """Looks at a server after each of its events."""

    watches = frozenset({"event", "wall"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        server = server_of(process)
        if process.status != UP or not server.disk.history:
            return None
        text = self.fault_of(process.id, server)
        return Violation.at(process, text) if text else None

    def fault_of(self, id: str, server: Server) -> str | None:
        raise NotImplementedError


class ClockInvariant(EventInvariant):
    class State(msgspec.Struct):
        last: dict[str, Stamps] = {}

    state: State

    def fault_of(self, id: str, server: Server) -> str | None:
        previous = self.state.last.get(id, NOTHING)
        self.state.last[id] = server.clocks
        return self.compare(server.clocks, (previous, server.memory.cause.heard))

    def compare(self, now: Stamps, causes: tuple[Stamps, Stamps]) -> str | None:
        raise NotImplementedError


class LamportOrder(ClockInvariant):
    name = "lamport-order"
    title = "Lamport timestamps respect causality"
    failure = "A Lamport timestamp is too small"
    text = "an event has a higher Lamport timestamp than its causes"
    clock = "lamport"

    def compare(self, now: Stamps, causes: tuple[Stamps, Stamps]) -> str | None:
        for cause in causes:
            if getattr(now, self.clock) <= getattr(cause, self.clock):
                return (
                    f"{now.event} has the timestamp {now.in_words()[self.clock]}, but the earlier "
                    f"event {cause.event} already had {cause.in_words()[self.clock]}."
                )
        return None


class HybridOrder(LamportOrder):
    name = "hybrid-order"
    title = "Hybrid timestamps respect causality"
    failure = "A hybrid timestamp is too small"
    text = "an event has a higher hybrid timestamp than its causes"
    clock = "hybrid"


class HybridNearWall(ClockInvariant):
    name = "hybrid-near-wall"
    title = "Hybrid timestamps stay near the wall clocks"
    failure = "A hybrid clock drifted from the wall clocks"
    text = (
        "a hybrid timestamp lies between the server's wall clock and the fastest one that it heard "
        "of"
    )

    def compare(self, now: Stamps, causes: tuple[Stamps, Stamps]) -> str | None:
        highest_ms = max(now.wall_ms, *(cause.hybrid[0] for cause in causes))
        if now.wall_ms <= now.hybrid[0] <= highest_ms:
            return None
        return f"{now.event} has {time_text(now.hybrid[0])} instead of {time_text(highest_ms)}."


class VectorExact(ClockInvariant):
    name = "vector-exact"
    title = "Vectors count all causes"
    failure = "A vector clock is wrong"
    text = "a vector counts its event and exactly the events that happened before it"

    def compare(self, now: Stamps, causes: tuple[Stamps, Stamps]) -> str | None:
        right = tuple(
            max(cause.vector[i] for cause in causes) + (id == now.server)
            for i, id in enumerate(SERVERS)
        )
        if now.vector == right:
            return None
        return f"{now.event} has {vector_text(now.vector)} instead of {vector_text(right)}."


class CausalOrder(EventInvariant):
    name = "causal-order"
    title = "Causal delivery"
    failure = "A transaction overtook its cause"
    text = "no server handles a transaction before one that it depends on"

    def fault_of(self, id: str, server: Server) -> str | None:
        for booking in server.memory.just_booked:
            if not covers(server.disk.booked, booking.needs):
                return (
                    f"{id} handled {booking.text} but lacks a transaction that {booking.server} "
                    "had."
                )
        return None


CLOCK_INVARIANTS = (LamportOrder, VectorExact, HybridOrder, HybridNearWall, CausalOrder)
