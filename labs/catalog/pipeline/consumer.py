"""A consumer handles one event at a time. If it acknowledges before the work, a crash loses the
event. If it acknowledges after the work, a crash repeats the event.

An acknowledgement can get lost. So a consumer that acknowledges first begins its work only when the
broker has confirmed that the event will not come again.

The moments that matter are too short for a click. So an action can plant a mishap, which happens
at that moment of the next order.
"""

from typing import Any

import msgspec

from labs.catalog.pipeline.config import BANK, BROKER, CALLS, LOG, SHOP, Configured, Settings
from labs.catalog.pipeline.ledger import Ledger
from labs.catalog.pipeline.messages import (
    ACCOUNT,
    EARLY,
    ORDER,
    RESTART,
    TEMPORARY,
    TIME_OUT,
    UNREADABLE,
    Ack,
    Book,
    Booked,
    Commit,
    Confirm,
    Deliver,
    EarlyAck,
    Event,
    Heartbeat,
    Leave,
    Nack,
)
from labs.engine.node import Context
from labs.parts.servers.station import Station

HEARTBEAT_US = 1_000_000
BANK_TIMEOUT_US = 1_500_000
CONFIRM_TIMEOUT_US = 1_500_000
REBOOT_US = 1_500_000
SERVICE_WORK_US = 100_000
ACCOUNT_CHECK_US = 1_200_000  # what a new account takes longer than an order
BUFFER_MAX = 4
WORKER = "worker"
BEFORE_CHARGE, AFTER_CHARGE, ACK_LOST = "before the charge", "after the charge", "ack lost"


class Consumer(Configured):
    class Memory(msgspec.Struct):
        station: Station[Event] = msgspec.field(default_factory=Station)
        acknowledged: bool = False  # the event in work
        unconfirmed: EarlyAck | None = None  # the work waits for the answer to it
        mishap: str = ""
        crashed: bool = False
        beats: int = 0  # heartbeats since its last commit

    memory: Memory

    @property
    def event(self) -> Event | None:
        return self.memory.station.busy.get(WORKER)

    @property
    def source(self) -> str:
        return SHOP if self.settings.transport == CALLS else BROKER

    def holds(self) -> list[Event]:
        return [*self.memory.station.busy.values(), *self.memory.station.queue]

    def is_member(self) -> bool:
        return True

    def work_us(self, event: Event) -> int:
        return SERVICE_WORK_US

    def take_effect(self, event: Event, ctx: Context) -> None:
        """Leads to `finish`, at once or later."""
        raise NotImplementedError

    def on_start(self, ctx: Context) -> None:
        if self.source == BROKER:
            ctx.set_timer("heartbeat", HEARTBEAT_US)
            if self.is_member() and not self.memory.crashed:
                ctx.send(BROKER, Heartbeat())

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Deliver) and not self.memory.crashed:
            held = self.holds()
            if body.event not in held and len(held) < BUFFER_MAX:
                self.memory.station.queue.append(body.event)
                self.begin(ctx)
        elif isinstance(body, Confirm):
            self.on_confirm(body, ctx)

    def on_confirm(self, confirm: Confirm, ctx: Context) -> None:
        event, ack = self.event, self.memory.unconfirmed
        if not (event and ack) or (ack.id, ack.taken_us) != (confirm.id, confirm.taken_us):
            return
        self.memory.unconfirmed = None
        ctx.cancel_timer("confirm")
        if confirm.first:
            ctx.set_timer("work", self.work_us(event))
        else:
            ctx.note("not_first", **event.logged())
            self.finish("", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "heartbeat":
            self.on_start(ctx)
            self.auto_commit(ctx)
        elif timer == "confirm" and self.event and self.memory.unconfirmed:
            self.acknowledge(self.event, ctx)
        elif timer == "work" and self.event:
            self.take_effect(self.event, ctx)

    def auto_commit(self, ctx: Context) -> None:
        memory, settings = self.memory, self.settings
        if settings.transport == LOG and self.is_member() and not memory.crashed:
            memory.beats += 1
            if 0 < settings.commit_s * 1_000_000 <= memory.beats * HEARTBEAT_US:
                memory.beats = 0
                ctx.send(BROKER, Commit())

    def begin(self, ctx: Context) -> None:
        memory = self.memory
        if self.event or not memory.station.queue:
            return
        event = memory.station.busy[WORKER] = memory.station.next()
        memory.acknowledged = not self.settings.ack_after_work
        if memory.acknowledged:
            if self.source == BROKER:  # the shop never repeats a call
                memory.unconfirmed = EarlyAck(event.trace, event.id, ctx.monotonic_us)
            self.acknowledge(event, ctx)
        if not memory.unconfirmed:
            ctx.set_timer("work", self.work_us(event))

    def finish(self, failure: str, ctx: Context) -> None:
        event = self.memory.station.busy.pop(WORKER)
        if self.memory.acknowledged:
            if failure:
                ctx.note("given_up", reason=failure, **event.logged())
        elif failure:
            ctx.send(self.source, Nack(event.trace, event.id, failure))
        else:
            self.acknowledge(event, ctx)
        self.begin(ctx)

    def acknowledge(self, event: Event, ctx: Context) -> None:
        if self.memory.mishap == ACK_LOST:
            self.memory.mishap = ""
            ctx.note("ack_lost", **event.logged())
        else:
            ctx.send(self.source, self.memory.unconfirmed or Ack(event.trace, event.id))
        if self.memory.unconfirmed:
            ctx.set_timer("confirm", CONFIRM_TIMEOUT_US)

    def snapshot(self) -> dict[str, Any]:
        if event := self.event:
            return {"role": "working", "says": event.label}
        role = "crashed" if self.memory.crashed else "idle" if self.is_member() else "spare"
        return {"role": role, "says": ""}


class Service(Consumer, Ledger):
    """Stock, shipping or mail."""

    def take_effect(self, event: Event, ctx: Context) -> None:
        self.finish("" if self.book(event, ctx) else EARLY, ctx)

    def act(self, event: Event, ctx: Context) -> None:
        if ctx.me == "mail" and event.kind == RESTART:
            ctx.note("alerted", **event.logged())
        elif ctx.me == "mail":
            ctx.note("mailed", **event.logged())
        elif event.kind == ORDER:
            ctx.note("reserved" if ctx.me == "stock" else "shipped", **event.logged())

    def snapshot(self) -> dict[str, Any]:
        shown, effects = super().snapshot(), self.disk.effects
        return shown | {"says": shown["says"] or f"{effects} done", "effects": effects}


class Payment(Consumer):
    """Checks an event, then asks the bank to book it."""

    def __init__(self, config: Settings, number: int) -> None:
        super().__init__(config)
        self.number = number  # counts from 1 and never changes, like the config

    def is_member(self) -> bool:
        return self.number <= self.settings.consumers

    def work_us(self, event: Event) -> int:
        return self.settings.work_ms * 1000 + (ACCOUNT_CHECK_US if event.kind == ACCOUNT else 0)

    def on_settings(self, before: Settings, ctx: Context) -> None:
        if self.source == BROKER and self.is_member() != (self.number <= before.consumers):
            ctx.send(BROKER, Heartbeat() if self.is_member() else Leave())

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Booked):
            self.on_booked(body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_booked(self, booked: Booked, ctx: Context) -> None:
        if self.event is None or self.event.id != booked.id:
            return
        ctx.cancel_timer("bank")
        if not (booked.done and self.crashes(AFTER_CHARGE, self.event, ctx)):
            self.finish("" if booked.done else EARLY, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "reboot":
            self.memory.crashed = False
            self.on_start(ctx)
        elif timer == "bank" and self.event:
            self.finish(TIME_OUT, ctx)
        else:
            super().on_timer(timer, ctx)

    def take_effect(self, event: Event, ctx: Context) -> None:
        if event.format > self.settings.format:
            self.finish(UNREADABLE, ctx)
        elif ctx.random(1, 100) <= self.settings.fail_percent:
            self.finish(TEMPORARY, ctx)
        elif not self.crashes(BEFORE_CHARGE, event, ctx):
            ctx.send(BANK, Book(event.trace, event.id, event))
            ctx.set_timer("bank", BANK_TIMEOUT_US)

    def crashes(self, moment: str, event: Event, ctx: Context) -> bool:
        """If a crash was planted here, the process loses its memory and starts again later."""
        if self.memory.mishap != moment or event.kind != ORDER:
            return False
        self.memory = self.Memory(crashed=True)
        ctx.set_timer("reboot", REBOOT_US)
        ctx.note("crashed", moment=moment, **event.logged())
        return True
