"""What a server keeps, and how it stamps an event and tells the others.

An event is a change, the arrival of a message, or sending everything again. A change and the
sending of it are one event. A handler makes one event at most.
"""

from dataclasses import dataclass
from typing import Any

import msgspec

from labs.catalog.clocks import stamps
from labs.catalog.clocks.messages import Booking, Update
from labs.catalog.clocks.stamps import NOTHING, SERVERS, ZERO, Stamps, Vector
from labs.catalog.clocks.versions import Version
from labs.engine.node import Context, Node

HISTORY_MAX = 60  # events of one server that can still be compared


@dataclass(frozen=True, slots=True, kw_only=True)
class Config:
    """The lab's parameters say what each setting means."""

    ahead_ms: int
    resend_us: int
    write_every_ms: int
    conflicts: str
    clock: str
    lamport_catches_up: bool
    vector_catches_up: bool
    hybrid_catches_up: bool
    sync_events: bool
    resend: bool
    check_version: bool
    causal_delivery: bool


class Cause(msgspec.Struct, frozen=True):
    """What went into the newest event. The checkers compare it with what came out."""

    heard: Stamps = NOTHING
    versions: tuple[Version, ...] = ()
    added: str = ""
    removed: str = ""
    if_version: int | None = None


class ClockedNode(Node):
    class Disk(msgspec.Struct):
        history: tuple[Stamps, ...] = ()  # the newest event is the last
        versions: tuple[Version, ...] = ()
        known: tuple[Vector, ...] = (ZERO, ZERO)  # for each key, all changes heard of
        balance: int = 0
        booked: Vector = ZERO  # bookings of each server that are done here
        unconfirmed: tuple[Booking, ...] = ()  # own ones, until all others have them
        clock: str = ""  # for last write wins, if it was changed during the run

    class Memory(msgspec.Struct):
        cause: Cause = Cause()
        waiting: tuple[Booking, ...] = ()
        just_booked: tuple[Booking, ...] = ()
        confirmed: dict[str, int] = {}
        refused: int = 0
        merging: bool = False
        answer: str = ""  # to the last question about the order of events

    config: Config
    disk: Disk
    memory: Memory

    @property
    def clocks(self) -> Stamps:
        return self.disk.history[-1] if self.disk.history else NOTHING

    @property
    def lww_clock(self) -> str:
        """The clock whose timestamps last write wins compares."""
        return self.disk.clock or self.config.clock

    def tick(self, ctx: Context, heard: Stamps = NOTHING) -> Stamps:
        """Begin an event. `heard` are the stamps of the message that arrived."""
        own, config = self.clocks, self.config
        wall_ms = ctx.now_us // 1000 + config.ahead_ms
        lamport = (heard if config.lamport_catches_up else NOTHING).lamport
        vector = (heard if config.vector_catches_up else NOTHING).vector
        hybrid = (heard if config.hybrid_catches_up else NOTHING).hybrid
        now = Stamps(
            ctx.me,
            wall_ms,
            stamps.next_lamport(own.lamport, lamport),
            stamps.next_vector(own.vector, vector, ctx.me),
            stamps.next_hybrid(own.hybrid, hybrid, wall_ms),
        )
        self.disk.history = (*self.disk.history, now)[-HISTORY_MAX:]
        self.memory.cause = Cause(heard)
        return now

    def record_cause(self, **parts: Any) -> None:
        self.memory.cause = msgspec.structs.replace(self.memory.cause, **parts)

    def save(self, ctx: Context) -> None:
        if self.config.sync_events:
            ctx.sync()

    def broadcast(self, ctx: Context) -> None:
        self.save(ctx)
        disk, now = self.disk, self.clocks
        for peer in ctx.peers:
            confirms = disk.booked[SERVERS.index(peer)]
            ctx.send(peer, Update(now.event, now, disk.versions, disk.unconfirmed, confirms))
        self.resend_later(ctx)

    def resend_later(self, ctx: Context) -> None:
        if self.config.resend:
            ctx.set_timer("resend", self.config.resend_us)
