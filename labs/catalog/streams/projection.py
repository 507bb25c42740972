"""A projection: balances that are calculated from the log and live in memory only.

After a restart it loads its newest snapshot and replays the rest. A replay uses nothing but the
events and sends no receipts. Time travel is a second replay that stops at an earlier event.

Source: Fowler, "Event Sourcing", martinfowler.com, 2005.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

import msgspec

from labs.catalog.streams import messages as m
from labs.catalog.streams.ledger import LAST_WEEK, TODAY, Ledger, fee_today
from labs.catalog.streams.log import fetch
from labs.engine.node import Context, Node

SNAPSHOTS_MAX = 6
BEGINNING, SNAPSHOT = STARTS = ("beginning", "snapshot")


@dataclass(frozen=True, slots=True, kw_only=True)
class ProjectionConfig:
    code: str
    page: int
    snapshot_every: int  # 0: never
    fee_from_event: bool
    quiet_replay: bool
    snapshot_position: bool


class Trip(msgspec.Struct, array_like=True):
    """Time travel under way, from the position `start` to `target`."""

    start: int
    target: int
    ledger: Ledger


class Balances(NamedTuple):
    name: str
    position: int
    ana: int
    ben: int


class Projection(Node):
    class Disk(msgspec.Struct):
        code: str = ""
        release: int = 0  # 0 before the first start
        snapshots: tuple[Ledger, ...] = ()  # the oldest first
        mailed: int = TODAY  # events up to this one have had their receipt
        mail_serial: int = 0

    class Memory(msgspec.Struct):
        ledger: Ledger = Ledger()
        replays_from: int | None = None
        trip: Trip | None = None
        past: Ledger | None = None  # the result of the last trip

    config: ProjectionConfig
    disk: Disk
    memory: Memory

    @property
    def is_replay_quiet(self) -> bool:
        return self.config.quiet_replay

    def on_start(self, ctx: Context) -> None:
        if self.disk.release:
            self.rebuild(SNAPSHOT, ctx)
            return
        # The run begins with the state that last week has left behind.
        self.disk.code, self.disk.release = self.config.code, 1
        for payment in LAST_WEEK:
            self.advance(self.memory.ledger.after(payment, self.disk.code, payment.fee))
        ctx.sync()
        self.follow(ctx)

    def on_message(self, src: str, body: m.Events, ctx: Context) -> None:
        trip = self.memory.trip
        if body.cursor == "follow" and body.after == self.memory.ledger.position:
            self.apply_page(body, ctx)
        elif body.cursor == "travel" and trip and body.after == trip.ledger.position:
            for payment in body.payments[: trip.target - body.after]:
                trip.ledger = self.apply(trip.ledger, payment)
            self.travel(trip, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "follow":
            self.follow(ctx)
        elif self.memory.trip:
            self.travel(self.memory.trip, ctx)

    # Following the log

    def follow(self, ctx: Context) -> None:
        fetch("follow", self.memory.ledger.position, self.config.page, ctx)

    def apply(self, ledger: Ledger, payment: m.Payment) -> Ledger:
        fee = payment.fee if self.config.fee_from_event else fee_today(payment.kind)
        return ledger.after(payment, self.disk.code, fee)

    def apply_page(self, page: m.Events, ctx: Context) -> None:
        memory = self.memory
        for payment in page.payments:
            saved = self.advance(self.apply(memory.ledger, payment))
            if saved and memory.replays_from is None:
                ctx.note("snapshot_saved", event=memory.ledger.position)
        self.send_receipts(page.after, ctx)
        if memory.replays_from is not None and memory.ledger.position >= page.end:
            count = memory.ledger.position - memory.replays_from
            memory.replays_from = None
            ctx.note("caught_up", count=count, balances=memory.ledger.words())
        self.follow(ctx)

    def advance(self, ledger: Ledger) -> bool:
        """Take the next state. True if it was also saved as a snapshot."""
        self.memory.ledger = ledger
        every = self.config.snapshot_every
        if not every or ledger.position % every:
            return False
        older = (one for one in self.disk.snapshots if one.position < ledger.position)
        self.disk.snapshots = (*older, ledger)[-SNAPSHOTS_MAX:]
        return True

    def send_receipts(self, after: int, ctx: Context) -> None:
        disk, position = self.disk, self.memory.ledger.position
        done = disk.mailed if self.is_replay_quiet else after
        disk.mailed = max(disk.mailed, position)
        disk.mail_serial += 1
        ctx.sync()
        if position > done:
            ctx.send(m.MAIL, m.Receipts(disk.mail_serial, tuple(range(done + 1, position + 1))))

    # Replay

    def restore(self, limit: int) -> Ledger:
        """The newest snapshot that is not past the event `limit`, or the empty state."""
        fitting = (one for one in reversed(self.disk.snapshots) if one.position <= limit)
        found = next(fitting, Ledger())
        return found if self.config.snapshot_position else Ledger(0, found.balances)

    def rebuild(self, start: str, ctx: Context) -> str:
        if start == BEGINNING:
            self.disk.snapshots = ()
            ctx.sync()
        ledger = self.restore(self.disk.mailed)
        self.memory = self.Memory(ledger=ledger, replays_from=ledger.position)
        ctx.note("replay_began", event=ledger.position + 1, balances=ledger.words())
        self.follow(ctx)
        return f"The balances are calculated again from the {start}"

    def deploy(self, code: str, ctx: Context) -> str:
        self.disk.code = code
        self.disk.release += 1
        ctx.sync()
        return f"The {code} code handles the next events. The balances stay as they are"

    def look_back(self, event: int, ctx: Context) -> str:
        if event > self.disk.mailed:
            return f"Nothing done: the projection knows only {self.disk.mailed} events"
        ledger = self.restore(event)
        self.memory.trip = Trip(ledger.position, event, ledger)
        self.travel(self.memory.trip, ctx)
        return f"The projection calculates the balances after event {event}"

    def travel(self, trip: Trip, ctx: Context) -> None:
        if trip.ledger.position < trip.target:
            fetch("travel", trip.ledger.position, self.config.page, ctx)
            return
        ctx.cancel_timer("travel")
        self.memory.trip, self.memory.past = None, Ledger(trip.target, trip.ledger.balances)
        count = trip.target - trip.start
        ctx.note("looked_back", event=trip.target, count=count, balances=trip.ledger.words())

    def snapshot(self) -> dict[str, Any]:
        disk, memory = self.disk, self.memory
        states = [(f"Now, {disk.code} code", memory.ledger), ("Time travel", memory.past)]
        states += [("Snapshot", one) for one in reversed(disk.snapshots)]
        return {
            "role": "projection" if memory.replays_from is None else "replaying",
            "says": f"at event {memory.ledger.position}",
            "applied": memory.ledger.position,
            "release": disk.release,
            "states": tuple(
                Balances(name, one.position, *one.balances) for name, one in states if one
            ),
        }
