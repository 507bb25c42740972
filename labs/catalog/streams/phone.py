"""A phone stamps each payment with its event time and keeps it until the log has stored it.

A weak signal delays some payments, so they reach the log out of order. A tunnel delays all of them.
"""

from dataclasses import dataclass
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.streams import messages as m
from labs.catalog.streams.ledger import fee_today
from labs.engine.node import Context, Node

OUTBOX_MAX = 100  # a phone with so many unsent payments makes no more
RETRY_MS = 1500
GRAIN_MS = 100  # event times are tenths of a second, so that a student can calculate with them
HABITS = (m.DEPOSIT, m.DEPOSIT, m.PURCHASE, m.PURCHASE, m.PURCHASE, m.REFUND)


@dataclass(frozen=True, slots=True, kw_only=True)
class PhoneConfig:
    between_ms: int
    delay_ms: int


class Unsent(msgspec.Struct, frozen=True, array_like=True):
    payment: m.Payment
    operation: int
    due_ms: int


def event_time_ms(ctx: Context) -> int:
    return ctx.now_us // 1000 // GRAIN_MS * GRAIN_MS


class Phone(Node):
    class Disk(msgspec.Struct):
        made: int = 0
        outbox: tuple[Unsent, ...] = ()

    class Memory(msgspec.Struct):
        in_tunnel: bool = False

    config: PhoneConfig
    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("pay", ctx.random(1, self.config.between_ms) * 1000)
        self.upload(ctx)

    def on_message(self, src: str, body: m.Stored, ctx: Context) -> None:
        outbox = self.disk.outbox
        self.disk.outbox = tuple(one for one in outbox if one.payment.serial not in body.serials)
        ctx.sync()
        for one in outbox:
            if one.payment.serial in body.serials:
                ctx.complete(one.operation, "ok")
        self.upload(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "pay":
            self.pay(ctx)
            ctx.set_timer("pay", self.config.between_ms * ctx.random(500, 1500))
        elif timer == "tunnel":
            self.memory.in_tunnel = False
            ctx.note("left_tunnel", count=len(self.disk.outbox))
        self.upload(ctx)

    def enter_tunnel(self, seconds: int, ctx: Context) -> str:
        self.memory.in_tunnel = True
        ctx.set_timer("tunnel", seconds * 1_000_000)
        return f"{ctx.me} is in a tunnel for {seconds} s: the phone pays, but it cannot send"

    def pay(self, ctx: Context) -> None:
        if len(self.disk.outbox) >= OUTBOX_MAX:
            return
        kind, amount = HABITS[ctx.random(0, len(HABITS) - 1)], 5 * ctx.random(1, 6)
        delay_ms = ctx.random(0, 1) * ctx.random(0, self.config.delay_ms)
        self.add_payment(kind, amount, delay_ms, ctx)

    def add_payment(self, kind: str, amount: int, delay_ms: int, ctx: Context) -> None:
        disk = self.disk
        disk.made += 1
        payment = m.Payment(ctx.me, disk.made, event_time_ms(ctx), kind, amount, fee_today(kind))
        operation = ctx.invoke(kind, "amount", amount)
        disk.outbox += (Unsent(payment, operation, ctx.now_us // 1000 + delay_ms),)
        ctx.sync()

    def upload(self, ctx: Context) -> None:
        """Send all payments that are due, and plan the next attempt."""
        disk, now_ms = self.disk, ctx.now_us // 1000
        if self.memory.in_tunnel or not disk.outbox:
            ctx.cancel_timer("upload")
            return
        due = [one for one in disk.outbox if one.due_ms <= now_ms]
        rest = [one for one in disk.outbox if one.due_ms > now_ms]
        if due:
            complete_ms = min((one.payment.happened_ms for one in rest), default=event_time_ms(ctx))
            ctx.send(m.LOG, m.Append(tuple(one.payment for one in due), complete_ms))
            disk.outbox = (*rest, *(replace(one, due_ms=now_ms + RETRY_MS) for one in due))
        ctx.set_timer("upload", min(one.due_ms for one in disk.outbox) * 1000 - ctx.now_us)

    def snapshot(self) -> dict[str, Any]:
        unsent = len(self.disk.outbox)
        return {
            "role": "tunnel" if self.memory.in_tunnel else "phone",
            "says": f"{unsent} to send" if unsent else "",
            "made": self.disk.made,
        }
