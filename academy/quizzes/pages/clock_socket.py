"""The socket of an attempt's open page, which brings it each change of its clock and its notices.

One task serves all such sockets of a web process. An update for a whole class therefore costs a few
queries, none of which waits in the queue of pages.

Every page also gets an update at regular times. That makes up for a lost signal, and shows the page
that its socket works, so it polls only if an update is overdue (`static/js/quiz/poll_interval.js`).

The frames are `welcome`, and then `changed` with {left_ms, ends, notices}. Unless the user is still
writing the attempt in this session and on this device, the socket sends no data and closes.
"""

import asyncio
import itertools
import json
import logging
import math
import time
from collections.abc import Iterable
from contextlib import suppress
from functools import partial
from typing import Any

from channels.generic.websocket import AsyncWebsocketConsumer
from django.db import DatabaseError
from redis.exceptions import RedisError

from academy.quizzes.attempts import changes, contact, devices
from academy.quizzes.models import Attempt, State
from academy.quizzes.pages.attempts import find_own
from academy.quizzes.pages.clock_updates import OpenPage, build_updates
from labs.live.hub import SILENT_SECONDS, hub
from labs.live.quotas import FrameQuota
from labs.live.threads import in_a_thread

logger = logging.getLogger(__name__)
DENIED, TOO_MANY, TRY_LATER = 4401, 4408, 1013
TURN_S = 7  # shorter than the shortest wait of a page
CONTACT_TURNS, UPDATE_TURNS = 2, 9
NEAR_S = 135  # before its deadline; from then on, a page is updated in every turn
GATHER_S = 1  # pages that open within this time get their first update together
BLOCK_MS = 1000 * (SILENT_SECONDS - 1)
RETRY_S = 1


Outbox = asyncio.Queue[dict[str, Any] | None]  # a page's updates; None ends them


class Hall:
    """The open pages of one event loop. It lasts as long as it has any."""

    def __init__(self) -> None:
        self.pages: dict[OpenPage, Outbox] = {}
        self.near_at_s: dict[OpenPage, float] = {}  # on the monotonic clock
        self.due: set[OpenPage] = set()  # for an update
        self.woken = asyncio.Event()
        self.task = asyncio.create_task(self.serve())

    def enter(self, page: OpenPage) -> None:
        self.pages[page] = Outbox()
        self.due.add(page)  # it may have missed a change while it connected
        asyncio.get_running_loop().call_later(GATHER_S, self.woken.set)

    def leave(self, page: OpenPage) -> None:
        del self.pages[page]
        self.near_at_s.pop(page, None)
        self.due.discard(page)
        if not self.pages:
            self.woken.set()

    async def serve(self) -> None:
        """Only this task sends updates, so an older one never overtakes a newer one."""
        sources = [asyncio.create_task(work) for work in (self.read_changes(), self.take_turns())]
        try:
            while self.pages:
                await self.woken.wait()
                self.woken.clear()
                if self.due:
                    await self.send_updates()
        finally:
            del _halls[asyncio.get_running_loop()]
            for source in sources:
                source.cancel()

    def update_soon(self, pages: Iterable[OpenPage]) -> None:
        self.due.update(pages)
        if self.due:
            self.woken.set()

    async def take_turns(self) -> None:
        for turn in itertools.count(1):
            await asyncio.sleep(TURN_S)
            now_s = time.monotonic()
            near = (page for page, at_s in self.near_at_s.items() if at_s <= now_s)
            self.update_soon(near if turn % UPDATE_TURNS else self.pages)
            if turn % CONTACT_TURNS == 0:
                attempts = [page.attempt for page in self.pages]
                await in_a_thread(partial(contact.note_contacts, attempts))

    async def read_changes(self) -> None:
        last_id = b"0-0"
        while True:
            try:
                read: Any = await hub().redis.xread({changes.STREAM: last_id}, block=BLOCK_MS)
            except (RedisError, OSError) as error:
                logger.warning("Cannot follow the changes of attempts: %s", error)
                await asyncio.sleep(RETRY_S)
                continue
            if read:
                entries = read[0][1]
                last_id = entries[-1][0]
                topics = set(b" ".join(fields[b"topics"] for _, fields in entries).decode().split())
                self.update_soon(page for page in self.pages if list_topics(page.attempt) & topics)

    async def send_updates(self) -> None:
        due, self.due = self.due, set()
        try:
            updates = await in_a_thread(partial(build_updates, due))
        except Exception:  # one attempt's fault must not keep the news from the others
            logger.exception("Cannot build the updates of open attempts, so each page asks itself.")
            updates = {page: {} for page in due}
        for page in due & self.pages.keys():
            self.pages[page].put_nowait(update := updates.get(page))
            left_ms = update.get("left_ms") if update else None
            # Once the time is up, the page polls in any case.
            self.near_at_s[page] = time.monotonic() + (left_ms or math.inf) / 1000 - NEAR_S


def list_topics(attempt: Attempt) -> set[str]:
    return {str(attempt.pk), changes.name_sitting(attempt)}


_halls: dict[asyncio.AbstractEventLoop, Hall] = {}


def enter_hall(page: OpenPage) -> Hall:
    loop = asyncio.get_running_loop()
    if loop not in _halls:
        _halls[loop] = Hall()
    _halls[loop].enter(page)
    return _halls[loop]


def find_attempt(scope: Any) -> Attempt | None:
    """The asker's own, while it is in progress in a class and no other device writes it."""
    pk, user = scope["url_route"]["kwargs"]["pk"], scope["user"].pk
    attempt = find_own(pk, user)
    if attempt is None or attempt.state != State.IN_PROGRESS or attempt.practice:
        return None
    return attempt if attempt.device in ("", devices.identify(scope["cookies"])) else None


def admit(scope: Any) -> Attempt | None:
    if attempt := find_attempt(scope):
        contact.note_contacts([attempt])
    return attempt


class ClockConsumer(AsyncWebsocketConsumer):
    writer: asyncio.Task[None] | None = None

    async def connect(self) -> None:
        self.quota = FrameQuota()
        await self.accept()
        self.writer = asyncio.create_task(self.write())

    async def disconnect(self, code: int) -> None:
        if self.writer:
            self.writer.cancel()
            self.writer = None

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        if self.writer and not self.writer.done() and not self.quota.take():
            await self.disconnect(TOO_MANY)
            await self.close(TOO_MANY)

    async def write(self) -> None:
        with suppress(OSError):  # the browser is gone
            try:
                if attempt := await in_a_thread(partial(admit, self.scope)):
                    await self.follow(attempt)
            except DatabaseError:
                await self.close(TRY_LATER)
            else:
                await self.close(DENIED)

    async def follow(self, attempt: Attempt) -> None:
        """Returns when this page may no longer follow the attempt."""
        page = OpenPage(attempt, self.scope)
        hall = enter_hall(page)
        try:
            await self.send('{"kind": "welcome"}')
            while (update := await hall.pages[page].get()) is not None:
                await self.send(json.dumps({"kind": "changed", **update}))
            await self.send('{"kind": "changed"}')  # the page then asks its clock what has happened
        finally:
            hall.leave(page)
