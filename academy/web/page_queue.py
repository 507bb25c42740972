"""The queue in front of Django, which makes only a few pages at once and serves answers first.

Django under ASGI gives every request a thread. A class that hands in together would have 150 of
them, which would wait for database connections until they fail, and take the interpreter from the
labs' sockets. So requests wait for a slot, by `priorities` and then in order of arrival.
A view that waits for something slow gives its slot up meanwhile, with `step_aside`, and so does
one that waits for a lock (`lock_waits`). No visitor gets more than one slot.
"""

import asyncio
import heapq
import itertools
import random
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from operator import countOf
from typing import Any, NamedTuple

from django.db import connection

from academy.web import arrivals, busy, lifespan, lock_waits, priorities
from academy.web.priorities import ANSWER, Priority
from labs import clock
from labs.live import rush

PAGES_MAX = 2  # made at once by a process: while one waits for the database, another computes
SPARE_FOR_ANSWERS = 1  # so that two slow pages hold up no answer
STOP_GRACE_S = 3  # for a page that has begun, which would otherwise end in a bare 500
UNQUEUED = ("/healthz", "/readyz", "/statusz", "/metrics")  # a monitor needs its answer at once
URGENT_VISITORS_MAX = 8  # about half a second of work; more of them are a `rush`
BLOCKED_PER_VISITOR_MAX = 2  # so one request that waits for a lock leaves its visitor's others free
RETRY_S = (1, 3)  # the pause of a request that met a lock
READS = ("GET", "HEAD")
STUCK_S = 60

urgent_visitors: Counter[int] = Counter()  # their urgent requests that wait in this process


class PageQueue:
    """An ASGI wrapper."""

    def __init__(self, app: Any, pages_max: int = PAGES_MAX) -> None:
        self.app = app
        self.slots = Slots(pages_max)

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if scope["type"] != "http" or scope["path"] in UNQUEUED:
            await self.app(scope, receive, send)
            return
        # The body comes first, so a slow sender holds no slot and cannot send an answer's end late.
        body = await read_body(receive)
        if body is None:
            return
        line = priorities.find_line(scope)
        if line is None:
            await self.serve(scope, body, asyncio.ensure_future(receive()), send)
        else:
            await lifespan.finish_before_exit(self.serve_answer(line, scope, body, send))

    async def serve_answer(
        self, line: arrivals.Line, scope: Any, body: list[Any], send: Any
    ) -> None:
        async with arrivals.announce(line):
            if not scope["path"].endswith(("/draft/", "/drafts/")):  # revisions order those
                await arrivals.wait_for_earlier(line)
            # Django cancels a request whose client has left, so it never hears of that here.
            await self.serve(scope, body, asyncio.Future(), send)

    async def serve(
        self, scope: Any, body: list[Any], gone: asyncio.Future[Any], send: Any
    ) -> None:
        """`gone` resolves to the message that the client has left. A request that met a lock begins
        again if that is safe, with its place and its arrival. Any other may be half carried out.
        """
        priority, visitor = priorities.classify(scope), priorities.identify_visitor(scope)
        since_s = busy.find_place(scope) if priority.keeps_place else clock.read_unix_s()
        until_s = time.monotonic() + priority.wait_s_max
        try:
            while (left_s := until_s - time.monotonic()) > 0:
                turn = Turn(self.slots, priority, since_s, visitor)
                with suppress(lock_waits.StillLocked):
                    return await self.take_turn(turn, left_s, scope, [*body], gone, send)
                if gone.done() or not (priority.is_repeatable or scope["method"] in READS):
                    break
                await asyncio.sleep(random.uniform(*RETRY_S))  # noqa: S311
            return await busy.refuse(scope, send)
        finally:
            gone.cancel()

    async def take_turn(
        self,
        turn: Turn,
        wait_s_max: float,
        scope: Any,
        body: list[Any],
        gone: asyncio.Future[Any],
        send: Any,
    ) -> None:
        """Raises StillLocked."""
        token = current_turn.set(turn)
        lock_token = lock_waits.on_wait.set(lambda: turn.loop.call_soon_threadsafe(turn.block))

        async def replay() -> Any:
            return body.pop(0) if body else await asyncio.shield(gone)

        async def reply(message: Any) -> None:
            if message["type"] == "http.response.start":  # a slow reader holds up nobody
                turn.end()
            await send(message)

        async def end_wait() -> None:
            if turn.priority.keeps_place:
                await busy.keep_in_line(scope, reply, turn.since_s)
            else:
                await busy.refuse(scope, reply)

        try:
            is_read = scope["method"] in READS
            try:
                if len(urgent_visitors) > URGENT_VISITORS_MAX:
                    await rush.prolong()
                await asyncio.wait(
                    {turn.slot, gone} if is_read else {turn.slot},
                    timeout=wait_s_max,
                    return_when=asyncio.FIRST_COMPLETED,
                )
            except asyncio.CancelledError:  # the process stops, and would reply with a bare 500
                await end_wait()
                raise
            if turn.slot.done():
                await lifespan.finish_before_exit(self.app(scope, replay, reply), STOP_GRACE_S)
            elif not gone.done():
                await end_wait()
        except lock_waits.StillLocked:
            if not turn.has_ended:  # or else its reply has begun, and breaks off
                raise
        finally:
            turn.end()
            lock_waits.on_wait.reset(lock_token)
            current_turn.reset(token)


class Waiter(NamedTuple):
    rank: int
    since_s: float
    order: int  # breaks ties
    slot: asyncio.Future[None]
    visitor: int


class Holder(NamedTuple):
    visitor: int
    since_s: float  # on the monotonic clock


class Slots:
    """A semaphore with priorities. A slot is a future that resolves when it is granted.

    A visitor has one slot at a time. A waiter whose visitor is busy is parked, and whenever one of
    that visitor's requests ends, the first of them returns to its place in the queue.
    """

    def __init__(self, pages_max: int) -> None:
        self.pages_max = pages_max
        self.granted: dict[asyncio.Future[None], Holder] = {}
        self.blocked: dict[asyncio.Future[None], int] = {}  # gave up a slot for a lock; the visitor
        self.waiting: list[Waiter] = []  # a heap
        self.parked: dict[int, list[Waiter]] = {}  # a heap for each visitor
        self.order = itertools.count()

    def request(self, priority: Priority, since_s: float, visitor: int) -> asyncio.Future[None]:
        slot: asyncio.Future[None] = asyncio.Future()
        waiter = Waiter(priority.rank, since_s, next(self.order), slot, visitor)
        heapq.heappush(self.waiting, waiter)
        self.grant()
        if priority.is_urgent and not slot.done():
            urgent_visitors[visitor] += 1
            slot.add_done_callback(lambda _: forget_urgent(visitor))
        return slot

    def release(self, slot: asyncio.Future[None], visitor: int) -> None:
        """Gives up a slot, or the wait for it. Doing so twice is harmless."""
        slot.cancel()
        self.granted.pop(slot, None)
        self.blocked.pop(slot, None)
        self.unpark(visitor)
        self.grant()

    def block(self, slot: asyncio.Future[None]) -> None:
        """Frees the slot of a request that waits for a lock."""
        if holder := self.granted.pop(slot, None):
            self.blocked[slot] = holder.visitor
            self.unpark(holder.visitor)
            self.grant()

    def unpark(self, visitor: int) -> None:
        parked = self.parked.pop(visitor, [])
        while parked and parked[0].slot.cancelled():
            heapq.heappop(parked)
        if parked:
            heapq.heappush(self.waiting, heapq.heappop(parked))
        if parked:
            self.parked[visitor] = parked

    def grant(self) -> None:
        while self.waiting:
            first = self.waiting[0]
            spare = SPARE_FOR_ANSWERS if first.rank == ANSWER.rank else 0
            if not first.slot.cancelled():
                if len(self.granted) >= self.pages_max + spare:
                    return
                if self.is_busy(first.visitor):
                    heapq.heappush(self.parked.setdefault(first.visitor, []), first)
                else:
                    self.granted[first.slot] = Holder(first.visitor, time.monotonic())
                    first.slot.set_result(None)
            heapq.heappop(self.waiting)

    def is_busy(self, visitor: int) -> bool:
        return (
            any(holder.visitor == visitor for holder in self.granted.values())
            or countOf(self.blocked.values(), visitor) >= BLOCKED_PER_VISITOR_MAX
        )

    def is_stuck(self) -> bool:
        """Whether the same requests have long held all slots for pages. Any thread may ask."""
        before_s = time.monotonic() - STUCK_S
        stuck = [holder for holder in list(self.granted.values()) if holder.since_s <= before_s]
        return len(stuck) >= self.pages_max


def forget_urgent(visitor: int) -> None:
    urgent_visitors[visitor] -= 1
    if not urgent_visitors[visitor]:
        del urgent_visitors[visitor]


class Turn:
    """One request's claim to a slot. Its methods run in the event loop."""

    def __init__(self, slots: Slots, priority: Priority, since_s: float, visitor: int) -> None:
        self.slots, self.priority, self.since_s, self.visitor = slots, priority, since_s, visitor
        self.slot = slots.request(priority, since_s, visitor)
        self.loop = asyncio.get_running_loop()
        self.has_ended = False

    def pause(self) -> None:
        self.slots.release(self.slot, self.visitor)

    def block(self) -> None:
        self.slots.block(self.slot)

    async def resume(self) -> None:
        """Waits for a slot, ahead of the requests of its rank that arrived later."""
        if not self.has_ended:
            self.slot = self.slots.request(self.priority, self.since_s, self.visitor)
            await asyncio.wait({self.slot})

    def end(self) -> None:
        self.has_ended = True
        self.pause()


current_turn: ContextVar[Turn | None] = ContextVar("page_turn", default=None)


def give_up_slot() -> None:
    """For a view's thread: frees its slot and its database connection. Elsewhere, does nothing."""
    if turn := current_turn.get():
        if not connection.in_atomic_block:
            connection.close()  # it goes back to the pool, and the next query takes another
        turn.loop.call_soon_threadsafe(turn.pause)


@contextmanager
def step_aside(*, keeps_place: bool = True) -> Iterator[None]:
    """Gives up the slot for the block. The view then queues again, or all those that waited for
    the same thing would go on at once.
    """
    give_up_slot()
    try:
        yield
    finally:
        if turn := current_turn.get():
            if not keeps_place:
                turn.since_s = clock.read_unix_s()
            asyncio.run_coroutine_threadsafe(turn.resume(), turn.loop).result()


async def read_body(receive: Any) -> list[Any] | None:
    """All messages of a request's body, or None if the client left before its end."""
    messages = [await receive()]
    while messages[-1].get("more_body"):
        messages.append(await receive())
    return None if messages[-1]["type"] == "http.disconnect" else messages
