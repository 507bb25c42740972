"""What the registers guarantee.

The checkers do not trust version vectors or tags. Every message carries all versions, so the vector
clocks of two writes say whether one writer could know the other.
"""

from itertools import permutations

import msgspec

from labs.catalog.clocks.clock_invariants import EventInvariant, server_of
from labs.catalog.clocks.node import Server
from labs.catalog.clocks.stamps import Stamps, before, covers
from labs.catalog.clocks.versions import CART, TITLE, Version, Versions
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import UP
from labs.engine.simulation import Simulation

SETTLE_US = 8_000_000  # longer than the wait before sending again, and the slowest link


def named(version: Version) -> str:
    return f"“{version.text}” ({version.stamps.event})"


def knew(writer: Version, other: Version) -> bool:
    return writer.key == other.key and covers(writer.stamps.vector, other.stamps.vector)


class VersionInvariant(EventInvariant):
    class State(msgspec.Struct):
        held: dict[str, tuple[Version, ...]] = {}

    state: State

    def fault_of(self, id: str, server: Server) -> str | None:
        earlier = self.state.held.get(id, ())
        self.state.held[id] = server.disk.versions
        return self.compare(id, server, earlier) if server.config.vector_catches_up else None

    def compare(self, id: str, server: Server, earlier: Versions) -> str | None:
        raise NotImplementedError


class NoLostWrite(VersionInvariant):
    name = "no-lost-write"
    title = "No write is lost"
    failure = "A saved write was lost"
    text = "a version is only replaced by a write that knew it"

    def compare(self, id: str, server: Server, earlier: Versions) -> str | None:
        for version in (*earlier, *server.memory.cause.versions):
            if not any(knew(kept, version) for kept in server.disk.versions):
                return f"{id} dropped {named(version)} and keeps no version whose writer knew it."
        return None


class LaterWriteWins(VersionInvariant):
    name = "later-write-wins"
    title = "A later write replaces an earlier one"
    failure = "A later write lost to an earlier one"
    text = "no server keeps a version after it got a write that knew this version"

    def compare(self, id: str, server: Server, earlier: Versions) -> str | None:
        for old, new in permutations(dict.fromkeys((*earlier, *server.memory.cause.versions)), 2):
            if old in server.disk.versions and knew(new, old):
                return f"{id} keeps {named(old)}, although {named(new)} was written to replace it."
        return None


class NoStaleWrite(VersionInvariant):
    name = "no-stale-write"
    title = "Version numbers are checked"
    failure = "A write with a wrong version number was saved"
    text = "a write that names a version is only saved if its server still has this version"

    def compare(self, id: str, server: Server, earlier: Versions) -> str | None:
        read = server.memory.cause.if_version
        number = max((one.number for one in earlier if one.key == TITLE), default=0)
        if read in (None, number):
            return None
        return f"The writer had read version {read}, but {id} had version {number}."


class RemovedStaysRemoved(EventInvariant):
    name = "removed-stays-removed"
    title = "Removed items stay removed"
    failure = "A removed item is back"
    text = "an item that was removed is not in the cart until somebody adds it again"

    class State(msgspec.Struct):
        # item, whether it was added, the event. Each takes a command, and commands are limited.
        changes: list[tuple[str, bool, Stamps]] = []

    state: State

    def fault_of(self, id: str, server: Server) -> str | None:
        cause = server.memory.cause
        if name := cause.added or cause.removed:
            self.state.changes.append((name, bool(cause.added), server.clocks))
        if len(server.read(CART)) != 1 or not server.config.vector_catches_up:
            return None
        return self.compare(id, {item.name for item in server.cart()}, self.wanted(server.clocks))

    def wanted(self, now: Stamps) -> set[str]:
        """The items with an addition that no other change of the item has followed by now."""
        newest = {
            (name, at.server): (name, added, at.vector)
            for name, added, at in self.state.changes
            if covers(now.vector, at.vector)
        }.values()
        return {
            name
            for name, added, at in newest
            if added and not any(other == name and before(at, then) for other, _, then in newest)
        }

    def compare(self, id: str, found: set[str], wanted: set[str]) -> str | None:
        back = found - wanted
        return f"The cart at {id} has {min(back)}, although it was removed." if back else None


class AddedStaysAdded(RemovedStaysRemoved):
    name = "added-stays-added"
    title = "Added items stay"
    failure = "An added item is gone"
    text = "an item stays in the cart until somebody who has seen it removes it"

    def compare(self, id: str, found: set[str], wanted: set[str]) -> str | None:
        gone = wanted - found
        return f"The cart at {id} lacks {min(gone)}, which nobody removed." if gone else None


class Convergence(Invariant):
    name = "convergence"
    title = "The replicas converge"
    failure = "The replicas do not converge"
    text = "without new writes and faults, all servers soon have the same versions and transactions"
    watches = frozenset({"versions", "balance"})
    every_us = 500_000

    class State(msgspec.Struct):
        quiet_from_us: int = 0

    state: State

    def check(self, process: object, simulation: Simulation) -> None:
        self.state.quiet_from_us = simulation.now_us

    def tick(self, simulation: Simulation) -> Violation | None:
        processes = simulation.processes.values()
        running = all(process.status == UP and process.drift_ppm >= 0 for process in processes)
        # a timer that a slow clock has set still runs long after the clock was corrected
        overdue = any(
            p.timers.get("resend", 0) > simulation.now_us + server_of(p).config.resend_us
            for p in processes
        )
        if not running or overdue or simulation.network.conditions():
            self.state.quiet_from_us = simulation.now_us
        if simulation.now_us - self.state.quiet_from_us < SETTLE_US:
            return None
        if len({(p.node.disk.versions, p.node.disk.booked) for p in processes}) == 1:
            return None
        shown = "; ".join(f"{p.id} has {p.snapshot['shows']}" for p in processes)
        return Violation(
            f"Nothing has changed for {SETTLE_US // 1_000_000} s. {shown}.",
            list(simulation.servers),
            [process.state_seq for process in processes],
        )


DATA_INVARIANTS = (
    LaterWriteWins,
    NoLostWrite,
    NoStaleWrite,
    RemovedStaysRemoved,
    AddedStaysAdded,
    Convergence,
)
