"""The order service, in two forms.

`PublishingShop` stores an event in its outbox and answers at once. It sends the event until the
broker has it. `CallingShop` calls one service after the other, and answers when all are done.
"""

from typing import Any

import msgspec
from msgspec.structs import asdict, replace

from labs.catalog.pipeline.config import BROKER, PAYMENT, PEOPLE, Configured
from labs.catalog.pipeline.messages import (
    NOBODY,
    RESTART,
    TYPES,
    Ack,
    Answer,
    Deliver,
    Event,
    Full,
    Nack,
    Publish,
    Request,
    Stored,
)
from labs.engine.node import Context

RESEND_US = 1_000_000
UNCONFIRMED_MAX = 6  # events on their way to the broker
CALL_TIMEOUT_US = 4_000_000


class Shop(Configured):
    class Disk(Configured.Disk):
        newest: Event | None = None
        sequences: tuple[tuple[int, int], ...] = ()  # key, its last sequence number
        outbox: tuple[Event, ...] = ()

    disk: Disk

    def rules_off(self) -> tuple[str, ...]:
        return tuple(name for name, value in asdict(self.settings).items() if value is False)

    def record(self, request: Request, ctx: Context) -> Event:
        disk, key = self.disk, request.customer
        sequences = dict(disk.sequences)
        sequences[key] = sequences.get(key, 0) + 1
        disk.sequences = tuple(sequences.items())
        id = disk.newest.id + 1 if disk.newest else 1
        disk.newest = Event(
            id,
            key,
            sequences[key],
            request.kind,
            request.euros,
            request.format,
            request.trace,
            ctx.now_us,
        )
        return disk.newest


class PublishingShop(Shop):
    resend_us = RESEND_US

    class Memory(msgspec.Struct):
        unpublished: tuple[Event, ...] = ()
        sent: int = 0  # the id of the last event that was sent
        lingers: bool = False
        blocked: bool = False

    memory: Memory

    @property
    def outbox_size(self) -> int:
        return self.settings.room

    def on_start(self, ctx: Context) -> None:
        self.memory.unpublished = self.disk.outbox
        if self.disk.newest:
            self.announce(Request(0, NOBODY, RESTART, 0, 1), ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Request):
            self.on_request(body, ctx)
        elif isinstance(body, Stored):
            self.on_stored(body, ctx)
        elif isinstance(body, Full) and not self.memory.blocked:
            self.memory.blocked = True
            ctx.note("blocked")

    def on_request(self, request: Request, ctx: Context) -> None:
        has_room = len(self.memory.unpublished) < self.outbox_size
        if has_room:
            self.announce(request, ctx)
        else:
            ctx.note("turned_away", trace=request.trace)
        ctx.send(PEOPLE, Answer(request.trace, has_room))

    def on_stored(self, stored: Stored, ctx: Context) -> None:
        self.keep(tuple(one for one in self.memory.unpublished if one.id > stored.id), ctx)
        if not self.memory.unpublished:
            self.memory.blocked = False
            ctx.cancel_timer("resend")

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "resend":
            self.memory.sent = 0
        else:
            self.memory.lingers = False
        self.publish(ctx)

    def announce(self, request: Request, ctx: Context) -> None:
        event, memory = self.record(request, ctx), self.memory
        self.keep((*memory.unpublished, event), ctx)
        ctx.note("announced", type=TYPES[event.kind], **event.logged())
        if not memory.lingers:
            memory.lingers = True
            ctx.set_timer("batch", self.settings.linger_ms * 1000)

    def keep(self, events: tuple[Event, ...], ctx: Context) -> None:
        """One sync stores the order and the duty to announce it."""
        self.memory.unpublished = events
        self.disk.outbox = events if self.settings.outbox else ()
        ctx.sync()

    def publish(self, ctx: Context) -> None:
        memory, after = self.memory, 0
        for event in memory.unpublished[:UNCONFIRMED_MAX]:
            if event.id > memory.sent:
                memory.sent = event.id
                sent = replace(event, sent_us=ctx.now_us)
                waited_us = ctx.now_us - event.happened_us
                ctx.send(BROKER, Publish(event.trace, event.id, sent, after, waited_us))
                if not after:
                    ctx.set_timer("resend", self.resend_us)
            after = event.id

    def snapshot(self) -> dict[str, Any]:
        waiting = len(self.memory.unpublished or self.disk.outbox)
        return {
            "role": "blocked" if self.memory.blocked else "shop",
            "says": f"{waiting} to send",
            "rules_off": self.rules_off(),
            "unsent": waiting,
            "announced": self.disk.newest.id if self.disk.newest else 0,
        }


class Call(msgspec.Struct, frozen=True, array_like=True):
    event: Event
    step: int  # the place of the service in the chain
    callee: str


class CallingShop(Shop):
    class Memory(msgspec.Struct):
        calls: dict[int, Call] = {}  # by the id of the event

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Request):
            event = self.record(body, ctx)
            ctx.sync()
            ctx.set_timer(f"call {event.id}", CALL_TIMEOUT_US)
            self.call(event, 0, ctx)
        elif (call := self.memory.calls.get(body.id)) and call.callee == src:
            if isinstance(body, Nack) or call.step + 1 == self.settings.services:
                self.answer(call, isinstance(body, Ack), ctx)
            else:
                self.call(call.event, call.step + 1, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if call := self.memory.calls.get(int(timer.removeprefix("call "))):
            self.answer(call, False, ctx)

    def call(self, event: Event, step: int, ctx: Context) -> None:
        callee = self.settings.groups[step]
        if callee == PAYMENT:
            callee = f"pay{event.customer % self.settings.consumers + 1}"
        self.memory.calls[event.id] = Call(event, step, callee)
        ctx.send(callee, Deliver(event.trace, event.id, event))

    def answer(self, call: Call, done: bool, ctx: Context) -> None:
        event = call.event
        del self.memory.calls[event.id]
        ctx.cancel_timer(f"call {event.id}")
        if done:
            ctx.note("all_answered", **event.logged())
        else:
            ctx.note("call_failed", callee=call.callee, **event.logged())
        ctx.send(PEOPLE, Answer(event.trace, done))

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "shop",
            "says": f"{len(self.memory.calls)} waiting",
            "rules_off": self.rules_off(),
        }
