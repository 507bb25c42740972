"""What a log and a queue have in common: groups, acknowledgements, retries and dead letters.

Rules:
- The broker stores the shop's events once and in the shop's order, and confirms after a sync.
- Each group gets every event. A member gets the next event when it has answered for the last.
- An event without an answer in time is delivered again. So is an event that failed, after a pause.
- A missing answer counts as a try only if the member has sent a heartbeat since the delivery.
- Only the first acknowledgement of an event lets a member that acknowledges early begin its work.
- After its last try an event becomes a dead letter, and later events of its key follow it there.
"""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.pipeline.config import PAYMENT, SERVICES, SHOP, Configured, service_of
from labs.catalog.pipeline.group import Delays, Delivery, Group
from labs.catalog.pipeline.messages import (
    EARLY,
    NO_ACK,
    Ack,
    Confirm,
    Deliver,
    EarlyAck,
    Event,
    Full,
    Heartbeat,
    Leave,
    Nack,
    Publish,
    Stored,
)
from labs.engine.measures import listed
from labs.engine.node import Context
from labs.parts.calls.backoff import compute_pause_us

TICK_US = 500_000
SESSION_US = 2_500_000  # a member that is silent for longer leaves its group
PAUSE_US, PAUSE_US_MAX = 500_000, 4_000_000
BACKLOG_MAX = 100  # of one group: the disk is full, with or without backpressure
DEAD_MAX = 40  # of one group: further events stay where they are
DELAYS_SHOWN = 6


class Strip(NamedTuple):
    name: str
    first: int | None  # the offset of its first entry; None for a queue
    labels: tuple[str, ...]


class Reader(NamedTuple):
    strip: str
    owner: str
    position: int


class Broker(Configured, ABC):
    class Disk(Configured.Disk):
        last_id: int = 0
        dead: tuple[tuple[str, Event], ...] = ()  # group and event, by the id of the event

    class Memory(msgspec.Struct):
        groups: dict[str, Group] = msgspec.field(
            default_factory=lambda: {name: Group() for name in SERVICES}
        )
        oldest_us: int = 0
        delays: tuple[Delays, ...] = ()

    disk: Disk
    memory: Memory

    @abstractmethod
    def append(self, event: Event) -> None: ...

    @abstractmethod
    def backlog(self, name: str) -> Sequence[Event]:
        """What the group has still to handle, without dead letters."""

    @abstractmethod
    def offers(self, name: str) -> list[tuple[Event, str]]:
        """What the group may handle next, oldest first, and who may take it; "": any member."""

    @abstractmethod
    def advance(self, name: str, id: int) -> None:
        """The group is done with this offer."""

    @abstractmethod
    def picture(self) -> tuple[list[Strip], list[Reader]]: ...

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("check", TICK_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Publish):
            self.on_publish(body, ctx)
            return
        name = service_of(src)
        if isinstance(body, Ack):
            self.on_ack(name, body, ctx)
        elif isinstance(body, EarlyAck):
            self.on_early_ack(name, src, body, ctx)
        elif isinstance(body, Nack):
            self.on_nack(name, src, body, ctx)
        elif isinstance(body, Heartbeat):
            self.join(name, src, ctx)
        elif isinstance(body, Leave):
            self.remove(name, src, ctx)
        self.dispatch(name, ctx)

    def on_publish(self, publish: Publish, ctx: Context) -> None:
        if publish.after > self.disk.last_id:
            return  # the shop will send the missing event, and this one again
        if publish.id > self.disk.last_id:
            if self.is_full():
                ctx.send(SHOP, Full(publish.trace, publish.id))
                return
            self.disk.last_id = publish.id
            self.append(replace(publish.event, stored_us=ctx.now_us))
            ctx.sync()
        ctx.send(SHOP, Stored(publish.trace, publish.id))
        for name in self.settings.groups:
            self.dispatch(name, ctx)

    def on_early_ack(self, name: str, src: str, ack: EarlyAck, ctx: Context) -> None:
        waiting = [event for event, _ in self.offers(name)] + self.dead(name)
        first = any(event.id == ack.id for event in waiting)
        self.on_ack(name, ack, ctx)
        ctx.send(src, Confirm(ack.trace, ack.id, ack.taken_us, first))

    def on_ack(self, name: str, ack: Ack | EarlyAck, ctx: Context) -> None:
        memory, group = self.memory, self.memory.groups[name]
        self.advance(name, ack.id)
        self.disk.dead = tuple(
            (of, one) for of, one in self.disk.dead if (of, one.id) != (name, ack.id)
        )
        ctx.sync()
        delivery = group.deliveries.pop(ack.id, None)
        if delivery and name == PAYMENT:
            memory.delays = (delivery.delays(ctx.now_us), *memory.delays)[:DELAYS_SHOWN]
        if group.redrives and not self.dead(name):
            group.redrives = False
            ctx.note("drained", service=name)

    def on_nack(self, name: str, src: str, nack: Nack, ctx: Context) -> None:
        settings, delivery = self.settings, self.memory.groups[name].deliveries.get(nack.id)
        if delivery is None or delivery.consumer != src:
            return
        delivery.failures += nack.reason != EARLY  # an early event has no fault of its own
        event, failures = delivery.event, delivery.failures
        if self.gives_up(name, delivery, nack.reason, ctx):
            return
        wait_us = compute_pause_us(settings.backoff, PAUSE_US, PAUSE_US_MAX, max(1, failures), ctx)
        delivery.release(ctx.now_us, wait_us)
        ctx.set_timer(f"retry {name} {event.id}", wait_us)
        ctx.note("retry", reason=nack.reason, ms=wait_us // 1000, **event.logged())

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "check":
            ctx.set_timer("check", TICK_US)
            times = [one.happened_us for name in self.settings.groups for one in self.backlog(name)]
            self.memory.oldest_us = ctx.now_us - min(times, default=ctx.now_us)
        for name in self.settings.groups:
            self.expire(name, ctx)
            self.dispatch(name, ctx)

    def is_full(self) -> bool:
        settings = self.settings
        if settings.backpressure and len(self.backlog(PAYMENT)) >= settings.room:
            return True
        return any(len(self.backlog(name)) >= BACKLOG_MAX for name in settings.groups)

    def join(self, name: str, consumer: str, ctx: Context) -> None:
        members = self.memory.groups[name].members
        is_new = consumer not in members
        members[consumer] = ctx.now_us
        if is_new:
            ctx.note("joined", consumer=consumer, service=name, members=listed(sorted(members)))

    def remove(self, name: str, consumer: str, ctx: Context) -> None:
        members = self.memory.groups[name].members
        if members.pop(consumer, None) is not None:
            ctx.note("left", consumer=consumer, service=name, members=listed(sorted(members)))

    def expire(self, name: str, ctx: Context) -> None:
        group, now_us = self.memory.groups[name], ctx.now_us
        for member, heard_us in list(group.members.items()):
            if now_us - heard_us > SESSION_US:
                self.remove(name, member, ctx)
        for delivery in list(group.deliveries.values()):
            if (
                delivery.consumer
                and now_us - delivery.last_us > self.settings.ack_timeout_ms * 1000
            ):
                if group.members.get(delivery.consumer, 0) > delivery.last_us:
                    delivery.failures += 1
                    if self.gives_up(name, delivery, NO_ACK, ctx):
                        continue
                ctx.note("no_ack", consumer=delivery.consumer, **delivery.event.logged())
                delivery.release(now_us)

    def dispatch(self, name: str, ctx: Context) -> None:
        group = self.memory.groups[name]
        if self.disk.dead:
            self.hold_keys(name, ctx)
        free = group.free()
        if not free:
            return
        again = [(event, "") for event in self.dead(name)[:1]] if group.redrives else []
        offers = [offer for offer in self.offers(name) if not self.must_wait(name, offer[0])]
        for event, owner in again + offers:
            if free and (consumer := owner or free[0]) in free and group.is_due(event, ctx.now_us):
                free.remove(consumer)
                self.deliver(group, consumer, event, ctx)

    def deliver(self, group: Group, consumer: str, event: Event, ctx: Context) -> None:
        first = Delivery(event, ctx.now_us, ready_us=event.stored_us)
        delivery = group.deliveries.setdefault(event.id, first)
        delivery.consumer, delivery.last_us = consumer, ctx.now_us
        group.members[consumer] = group.members.pop(consumer)
        ctx.send(consumer, Deliver(event.trace, event.id, event, ctx.now_us - delivery.ready_us))

    def dead(self, name: str) -> list[Event]:
        return [event for of, event in self.disk.dead if of == name]

    def gives_up(self, name: str, delivery: Delivery, reason: str, ctx: Context) -> bool:
        """Makes the event a dead letter if this was its last try."""
        event, tries = delivery.event, delivery.failures
        was_last = self.settings.dead_letters and tries >= self.settings.tries
        if not (was_last and self.dead_letter(name, event, ctx)):
            return False
        self.memory.groups[name].redrives = False
        ctx.note("dead_letter", tries=tries, reason=reason, **event.logged())
        return True

    def dead_letter(self, name: str, event: Event, ctx: Context) -> bool:
        """False if the dead-letter queue has no room."""
        if (name, event) not in self.disk.dead:
            if len(self.dead(name)) >= DEAD_MAX:
                return False
            self.disk.dead = tuple(
                sorted((*self.disk.dead, (name, event)), key=lambda one: one[1].id)
            )
        self.advance(name, event.id)
        self.memory.groups[name].deliveries.pop(event.id, None)
        ctx.sync()
        return True

    def must_wait(self, name: str, event: Event) -> bool:
        """Whether an earlier event of its key is a dead letter."""
        return self.settings.hold_key and any(
            of == name and one.customer == event.customer and one.id < event.id
            for of, one in self.disk.dead
        )

    def hold_keys(self, name: str, ctx: Context) -> None:
        while held := next(
            (one for one, _ in self.offers(name) if self.must_wait(name, one)), None
        ):
            if not self.dead_letter(name, held, ctx):
                return
            ctx.note("held", **held.logged())

    def redrive(self, ctx: Context) -> None:
        for name in self.settings.groups:
            self.memory.groups[name].redrives = bool(self.dead(name))
            self.dispatch(name, ctx)

    def snapshot(self) -> dict[str, Any]:
        strips, readers = self.picture()
        if self.disk.dead:
            strips.append(
                Strip("dead letters", None, tuple(one.label for _, one in self.disk.dead))
            )
        lags = {f"{name}_lag": len(self.backlog(name)) for name in self.settings.groups}
        return {
            "role": self.settings.transport,
            "box": "broker",
            "says": f"{max(lags.values())} waiting",
            **lags,
            "dead": len(self.disk.dead),
            "oldest_us": self.memory.oldest_us,
            "strips": tuple(strips),
            "readers": tuple(readers),
            "delays": self.memory.delays,
        }
