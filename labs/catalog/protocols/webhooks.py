"""A shop learns of payments by polling its payment provider, or through a webhook.

The provider sends an event again until it gets a 200, and doubles the pause each time. It cannot
tell a lost request from a lost response, so delivery is at least once. A poll names the last event
that the shop has handled, so it needs neither retries nor a list of IDs.
"""

from typing import Any, NamedTuple

import msgspec

from labs.catalog.protocols import messages as m
from labs.engine.node import Context, Message
from labs.engine.tunable import Tunable

PROVIDER, SHOP = "provider", "shop"
FIRST_PAYMENT_US, PAYMENT_GAP_US = 600_000, (3_000_000, 3_600_000)
POLL_US, OUTAGE_US = 2_000_000, 6_000_000
FIRST_RETRY_US, ATTEMPTS_MAX = 1_000_000, 6
EVENTS_KEPT = 40  # which span more time than the retries of one event


class Responder(Tunable):
    class Memory(msgspec.Struct):
        lose_next: bool = False

    def respond(self, dst: str, body: Message, ctx: Context) -> None:
        if self.memory.lose_next:
            self.memory.lose_next = False
            ctx.note("response_lost")
        else:
            ctx.send(dst, body)


class Provider(Responder):
    class Disk(Tunable.Disk):
        payments: tuple[m.Payment, ...] = ()
        attempts: dict[str, int] = {}  # so far, for each event that has had no 200

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("payment", FIRST_PAYMENT_US)
        for event in self.disk.attempts:
            ctx.set_timer(f"retry {event}", FIRST_RETRY_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Poll):
            news = tuple(one for one in self.disk.payments if one.event > body.after)
            self.respond(src, m.Payments(news), ctx)
        elif isinstance(body, m.Status) and body.code == 200:
            was_retried = self.forget(body.event, ctx) > 1
            if was_retried and all(count == 1 for count in self.disk.attempts.values()):
                ctx.note("caught_up")

    def on_timer(self, timer: str, ctx: Context) -> None:
        disk = self.disk
        if timer != "payment":
            event = int(timer.removeprefix("retry "))
            self.deliver(next(one for one in disk.payments if one.event == event), ctx)
            return
        payment = m.Payment(disk.payments[-1].event + 1 if disk.payments else 1, ctx.now_us)
        disk.payments = (*disk.payments, payment)[-EVENTS_KEPT:]
        ctx.note("paid", event=payment.event)
        ctx.set_timer(timer, ctx.random(*PAYMENT_GAP_US))
        if self.setting("notification") == "webhook":
            self.deliver(payment, ctx)

    def deliver(self, payment: m.Payment, ctx: Context) -> None:
        before = self.disk.attempts.get(str(payment.event), 0)
        if before == ATTEMPTS_MAX:
            ctx.note("abandoned", event=payment.event, attempts=self.forget(payment.event, ctx))
            return
        self.disk.attempts = self.disk.attempts | {str(payment.event): before + 1}
        ctx.send(SHOP, m.Webhook(payment, before + 1))
        ctx.set_timer(f"retry {payment.event}", FIRST_RETRY_US << before)

    def forget(self, event: int, ctx: Context) -> int:
        """Returns the number of its attempts."""
        attempts = self.disk.attempts = dict(self.disk.attempts)
        ctx.cancel_timer(f"retry {event}")
        return int(attempts.pop(str(event), 0))

    def snapshot(self) -> dict[str, Any]:
        attempts = self.disk.attempts.values()
        retrying = sum(count > 1 for count in attempts)
        return {"role": "server", "says": f"{len(attempts)} unconfirmed", "retrying": retrying}


class Outage(NamedTuple):
    from_us: int
    to_us: int


class TicketShop(Responder):
    class Disk(Tunable.Disk):
        handled: tuple[int, ...] = ()  # the latest events, stored together with their tickets
        duplicates: int = 0
        delay_ms: int | None = None
        outage: Outage = Outage(0, 0)  # in which its proxy answers 503

    def on_start(self, ctx: Context) -> None:
        if self.setting("notification") == "polling":
            self.on_timer("poll", ctx)

    def go_down(self, ctx: Context) -> None:
        since_us = self.disk.outage.from_us if self.is_down(ctx) else ctx.now_us
        self.disk.outage = Outage(since_us, ctx.now_us + OUTAGE_US)

    def is_down(self, ctx: Context) -> bool:
        return bool(ctx.now_us < self.disk.outage.to_us)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Webhook):
            event = body.payment.event
            if self.is_down(ctx):
                ctx.send(src, m.Status(event, 503))
                return
            if self.setting("idempotent") == "on" and event in self.disk.handled:
                ctx.note("skipped", event=event)
            else:
                self.issue(body.payment, ctx)
            self.respond(src, m.Status(event, 200), ctx)
        elif isinstance(body, m.Payments) and not self.is_down(ctx):
            for payment in (one for one in body.payments if one.event > self.cursor):
                self.issue(payment, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if not self.is_down(ctx):
            ctx.send(PROVIDER, m.Poll(self.cursor))
        ctx.set_timer("poll", POLL_US)

    @property
    def cursor(self) -> int:
        return int(max(self.disk.handled, default=0))

    def issue(self, payment: m.Payment, ctx: Context) -> None:
        disk = self.disk
        if payment.event in disk.handled:
            disk.duplicates += 1
            ctx.note("issued_again", event=payment.event)
            return
        disk.handled = (*disk.handled, payment.event)[-EVENTS_KEPT:]
        disk.delay_ms = (ctx.now_us - payment.paid_us) // 1000
        ctx.note("issued", event=payment.event, delay_ms=disk.delay_ms)

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": "client",
            "says": f"newest event {self.cursor}",
            "duplicates": disk.duplicates,
            "delay_ms": disk.delay_ms,
            "outage": disk.outage,
        }
