"""The queue in front of Django, which makes only a few pages at once and serves answers first.

Django under ASGI gives every request a thread. A class that hands in together would have 150 of
them, which would wait for database connections until they fail, and take the interpreter from the
labs' sockets. So requests wait for a slot, by `priorities` and then in order of arrival.
A view that waits for something slow gives its slot up meanwhile, with `step_aside`.
"""

import asyncio
import heapq
import itertools
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from time import monotonic
from typing import Any, NamedTuple

from django.db import connection

from academy.web import arrivals, busy, lifespan, priorities
from academy.web.priorities import ANSWER, EXAM, ORDINARY, Priority

PAGES_MAX = 2  # made at once by a process: while one waits for the database, another computes
SPARE_FOR_ANSWERS = 1  # so that two slow pages hold up no answer
# A class that begins a quiz would starve all readers. So ordinary requests take turns with exam
# pages once they have waited so long, or so many times as long as those.
STARVING_S, STARVING_RATIO = 15, 5
OVERTAKES_MAX = 4  # in one turn, which then costs about as much as beginning one quiz
BACKLOG_MIN = 10  # waiting answers and exam pages, which is about a second of work
STOP_GRACE_S = 3  # for a page that has begun, which would otherwise end in a bare 500
UNQUEUED = ("/healthz", "/readyz", "/metrics")  # whoever asks how the site is wants to know it now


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
        turn = Turn(self.slots, priority)
        token = current_turn.set(turn)

        async def replay() -> Any:
            return body.pop(0) if body else await asyncio.shield(gone)

        async def reply(message: Any) -> None:
            if message["type"] == "http.response.start":  # a slow reader holds up nobody
                turn.end()
            await send(message)

        try:
            is_read = scope["method"] in ("GET", "HEAD")
            try:
                await asyncio.wait(
                    {turn.slot, gone} if is_read else {turn.slot},
                    timeout=priority.wait_s_max,
                    return_when=asyncio.FIRST_COMPLETED,
                )
            except asyncio.CancelledError:  # the process stops, and would reply with a bare 500
                await busy.refuse(scope, reply)
                raise
            if turn.slot.done():
                await lifespan.finish_before_exit(self.app(scope, replay, reply), STOP_GRACE_S)
            elif not gone.done():
                await busy.refuse(scope, reply)
        finally:
            turn.end()
            current_turn.reset(token)
            gone.cancel()


class Waiter(NamedTuple):
    order: int
    since_s: float
    slot: asyncio.Future[None]


class Slots:
    """A semaphore with priorities. A slot is a future that resolves when it is granted."""

    def __init__(self, pages_max: int) -> None:
        self.pages_max = pages_max
        self.granted: set[asyncio.Future[None]] = set()
        self.waiting: list[list[Waiter]] = [[] for _ in range(ORDINARY.rank + 1)]  # heaps, by rank
        self.overtakes = 0  # of the next exam page
        self.order = itertools.count()

    def request(self, priority: Priority, order: int) -> asyncio.Future[None]:
        slot: asyncio.Future[None] = asyncio.Future()
        heapq.heappush(self.waiting[priority.rank], Waiter(order, monotonic(), slot))
        self.grant()
        return slot

    def release(self, slot: asyncio.Future[None]) -> None:
        """Gives up a slot, or the wait for it. Doing so twice is harmless."""
        slot.cancel()
        self.granted.discard(slot)
        self.grant()

    def grant(self) -> None:
        while ranks := self.list_waiting_ranks():
            rank = min(ranks)
            spare = SPARE_FOR_ANSWERS if rank == ANSWER.rank else 0
            if len(self.granted) >= self.pages_max + spare:
                return
            if rank == EXAM.rank:
                may_overtake = self.overtakes < OVERTAKES_MAX and self.is_starving()
                rank = ORDINARY.rank if may_overtake else rank
                self.overtakes = self.overtakes + 1 if may_overtake else 0
            slot = heapq.heappop(self.waiting[rank]).slot
            self.granted.add(slot)
            slot.set_result(None)

    def list_waiting_ranks(self) -> list[int]:
        for heap in self.waiting:
            while heap and heap[0].slot.cancelled():
                heapq.heappop(heap)
        return [rank for rank, heap in enumerate(self.waiting) if heap]

    def is_starving(self) -> bool:
        now_s, exam, ordinary = monotonic(), self.waiting[EXAM.rank], self.waiting[ORDINARY.rank]
        limit_s = min(STARVING_S, STARVING_RATIO * (now_s - exam[0].since_s))
        return bool(ordinary) and now_s - ordinary[0].since_s > limit_s


class Turn:
    """One request's claim to a slot. Its methods run in the event loop."""

    def __init__(self, slots: Slots, priority: Priority) -> None:
        self.slots, self.priority, self.order = slots, priority, next(slots.order)
        self.slot = slots.request(priority, self.order)
        self.loop = asyncio.get_running_loop()
        self.has_ended = False

    def pause(self) -> None:
        self.slots.release(self.slot)

    async def resume(self) -> None:
        """Waits for a slot, ahead of the requests of its rank that arrived later."""
        if not self.has_ended:
            self.slot = self.slots.request(self.priority, self.order)
            await asyncio.wait({self.slot})

    def end(self) -> None:
        self.has_ended = True
        self.pause()


current_turn: ContextVar[Turn | None] = ContextVar("page_turn", default=None)


def has_backlog() -> bool:
    """Whether many answers and exam pages wait behind this view. False outside a request."""
    turn = current_turn.get()
    heaps = turn.slots.waiting[: ORDINARY.rank] if turn else []
    return sum(not waiter.slot.cancelled() for heap in heaps for waiter in heap) >= BACKLOG_MIN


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
