"""The queue in front of Django, which makes only a few pages at once and serves answers first.

Django under ASGI gives every request a thread. A class that hands in together would have 150 of
them, which would wait for database connections until they fail, and take the interpreter from the
labs' sockets. So requests wait for a slot, by `priorities` and then in order of arrival.
A view that waits for something slow gives its slot up meanwhile, with `step_aside`.
"""

from __future__ import annotations

import asyncio
import heapq
import itertools
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, NamedTuple

from django.db import connection

from academy.web import arrivals, busy, lifespan, priorities, rush
from academy.web.priorities import ANSWER, Priority

PAGES_MAX = 2  # made at once by a process: while one waits for the database, another computes
SPARE_FOR_ANSWERS = 1  # so that two slow pages hold up no answer
STOP_GRACE_S = 3  # for a page that has begun, which would otherwise end in a bare 500
UNQUEUED = ("/healthz", "/readyz", "/statusz", "/metrics")  # a monitor needs its answer at once
URGENT_WAITERS_MAX = 8  # about half a second of work; more of them are a `rush`

urgent_waiters: set[asyncio.Future[None]] = set()  # their slots, in this process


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
        """`gone` resolves to the message that the client has left."""
        priority = priorities.classify(scope)
        since_s = busy.find_place(scope) if priority.keeps_place else time.time()
        turn = Turn(self.slots, priority, since_s)
        token = current_turn.set(turn)

        async def replay() -> Any:
            return body.pop(0) if body else await asyncio.shield(gone)

        async def reply(message: Any) -> None:
            if message["type"] == "http.response.start":  # a slow reader holds up nobody
                turn.end()
            await send(message)

        async def end_wait() -> None:
            if priority.keeps_place:
                await busy.keep_in_line(scope, reply, since_s)
            else:
                await busy.refuse(scope, reply)

        try:
            is_read = scope["method"] in ("GET", "HEAD")
            try:
                if len(urgent_waiters) > URGENT_WAITERS_MAX:
                    await rush.prolong()
                await asyncio.wait(
                    {turn.slot, gone} if is_read else {turn.slot},
                    timeout=priority.wait_s_max,
                    return_when=asyncio.FIRST_COMPLETED,
                )
            except asyncio.CancelledError:  # the process stops, and would reply with a bare 500
                await end_wait()
                raise
            if turn.slot.done():
                await lifespan.finish_before_exit(self.app(scope, replay, reply), STOP_GRACE_S)
            elif not gone.done():
                await end_wait()
        finally:
            turn.end()
            current_turn.reset(token)
            gone.cancel()


class Waiter(NamedTuple):
    rank: int
    since_s: float
    order: int  # breaks ties
    slot: asyncio.Future[None]


class Slots:
    """A semaphore with priorities. A slot is a future that resolves when it is granted."""

    def __init__(self, pages_max: int) -> None:
        self.pages_max = pages_max
        self.granted: set[asyncio.Future[None]] = set()
        self.waiting: list[Waiter] = []  # a heap
        self.order = itertools.count()

    def request(self, priority: Priority, since_s: float) -> asyncio.Future[None]:
        slot: asyncio.Future[None] = asyncio.Future()
        heapq.heappush(self.waiting, Waiter(priority.rank, since_s, next(self.order), slot))
        self.grant()
        if priority.is_urgent and not slot.done():
            urgent_waiters.add(slot)
            slot.add_done_callback(urgent_waiters.discard)
        return slot

    def release(self, slot: asyncio.Future[None]) -> None:
        """Gives up a slot, or the wait for it. Doing so twice is harmless."""
        slot.cancel()
        self.granted.discard(slot)
        self.grant()

    def grant(self) -> None:
        while self.waiting:
            first = self.waiting[0]
            spare = SPARE_FOR_ANSWERS if first.rank == ANSWER.rank else 0
            if not first.slot.cancelled():
                if len(self.granted) >= self.pages_max + spare:
                    return
                self.granted.add(first.slot)
                first.slot.set_result(None)
            heapq.heappop(self.waiting)


class Turn:
    """One request's claim to a slot. Its methods run in the event loop."""

    def __init__(self, slots: Slots, priority: Priority, since_s: float) -> None:
        self.slots, self.priority, self.since_s = slots, priority, since_s
        self.slot = slots.request(priority, self.since_s)
        self.loop = asyncio.get_running_loop()
        self.has_ended = False

    def pause(self) -> None:
        self.slots.release(self.slot)

    async def resume(self) -> None:
        """Waits for a slot, ahead of the requests of its rank that arrived later."""
        if not self.has_ended:
            self.slot = self.slots.request(self.priority, self.since_s)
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
def step_aside() -> Iterator[None]:
    """Gives up the slot for the block. The view then queues again, or all those that waited for
    the same thing would go on at once.
    """
    give_up_slot()
    try:
        yield
    finally:
        if turn := current_turn.get():
            asyncio.run_coroutine_threadsafe(turn.resume(), turn.loop).result()


async def read_body(receive: Any) -> list[Any] | None:
    """All messages of a request's body, or None if the client left before its end."""
    messages = [await receive()]
    while messages[-1].get("more_body"):
        messages.append(await receive())
    return None if messages[-1]["type"] == "http.disconnect" else messages
