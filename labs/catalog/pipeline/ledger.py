"""Where an event takes effect. One sync stores the effect and the mark that shows a repetition.

The consumers of payment share the bank's ledger. Each other service has its own.
"""

from typing import Any

import msgspec

from labs.catalog.pipeline.config import Configured
from labs.catalog.pipeline.messages import ACCOUNT, ORDER, REGULARS, Book, Booked, Event
from labs.engine.node import Context


class Seen(msgspec.Struct, frozen=True, array_like=True):
    id: int
    fingerprint: str
    at_us: int


def fingerprint(event: Event) -> str:
    return f"{event.customer} {event.kind} {event.euros}"


class Ledger(Configured):
    class Disk(Configured.Disk):
        seen: tuple[Seen, ...] = ()
        sequences: tuple[tuple[int, int], ...] = ()  # key, its highest sequence number
        effects: int = 0
        newest: Event | None = None  # of the last effect

    disk: Disk

    def book(self, event: Event, ctx: Context) -> bool:
        """False if the event must wait for an earlier one."""
        disk, settings = self.disk, self.settings
        sequences = dict(disk.sequences)
        last = sequences.get(event.customer, 0)
        if settings.check_sequence and event.sequence > last + 1:
            return False
        since_us = ctx.now_us - settings.remember_s * 1_000_000
        disk.seen = tuple(one for one in disk.seen if one.at_us > since_us)
        if self.has_seen(event) or (settings.check_sequence and event.sequence <= last):
            ctx.note("skipped", **event.logged())
        else:
            disk.seen += (Seen(event.id, fingerprint(event), ctx.now_us),)
            disk.effects, disk.newest = disk.effects + 1, event
            self.act(event, ctx)
        disk.sequences = tuple((sequences | {event.customer: max(last, event.sequence)}).items())
        ctx.sync()
        return True

    def has_seen(self, event: Event) -> bool:
        if not self.settings.idempotent:
            return False
        if self.settings.by_id:
            return event.id in [one.id for one in self.disk.seen]
        return fingerprint(event) in [one.fingerprint for one in self.disk.seen]

    def act(self, event: Event, ctx: Context) -> None:
        raise NotImplementedError


class Bank(Ledger):
    class Disk(Ledger.Disk):
        accounts: tuple[int, ...] = tuple(range(REGULARS))
        charges: int = 0
        euros: int = 0

    disk: Disk

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Book):
            ctx.send(src, Booked(body.trace, body.id, self.book(body.event, ctx)))

    def act(self, event: Event, ctx: Context) -> None:
        disk = self.disk
        if event.kind == ACCOUNT and event.customer not in disk.accounts:
            disk.accounts += (event.customer,)
            ctx.note("opened", **event.logged())
        elif event.kind == ORDER and event.customer not in disk.accounts:
            ctx.note("no_account", **event.logged())
        elif event.kind == ORDER:
            disk.charges, disk.euros = disk.charges + 1, disk.euros + event.euros
            ctx.measure("charge_us", ctx.now_us - event.happened_us)
            ctx.note("charged", euros=event.euros, **event.logged())
            if event.customer >= REGULARS:
                ctx.note("welcomed", **event.logged())

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": "bank",
            "says": f"{disk.charges} charged",
            "effects": disk.effects,
            "charges": disk.charges,
        }
