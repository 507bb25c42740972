"""The socket of an attempt's open page, which brings it each change of its clock and its notices.

One task serves all such sockets of a web process. An idle page therefore costs no query, and a
change for a whole class costs a few, none of which waits in the queue of pages.
"""

from __future__ import annotations

import asyncio
import json
import logging
import time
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
from labs.live.hub import hub
from labs.live.quotas import FrameQuota
from labs.live.threads import in_a_thread

logger = logging.getLogger(__name__)
DENIED, TOO_MANY, TRY_LATER = 4401, 4408, 1013
TURN_S = 1
CONTACT_S = 5


Outbox = asyncio.Queue[dict[str, Any] | None]  # a page's updates; None ends them


class Hall:
    """The open pages of one event loop. It lasts as long as it has any."""

    def __init__(self) -> None:
        self.pages: dict[OpenPage, Outbox] = {}
        self.changed: dict[OpenPage, set[str]] = {}  # the topics that each has yet to get
        self.last_id = b"0-0"
        self.contact_due_s = 0.0
        self.task = asyncio.create_task(self.serve())

    async def serve(self) -> None:
        try:
            while self.pages:
                try:
                    await self.note_contacts()
                    await self.read_changes()
                except (RedisError, OSError) as error:
                    logger.warning("Cannot follow the changes of attempts: %s", error)
                    await asyncio.sleep(TURN_S)
                if self.changed:
                    await self.send_updates()
        finally:
            del _halls[asyncio.get_running_loop()]

    async def note_contacts(self) -> None:
        if time.monotonic() >= self.contact_due_s:
            self.contact_due_s = time.monotonic() + CONTACT_S
            await in_a_thread(partial(contact.note_contacts, [page.attempt for page in self.pages]))

    async def read_changes(self) -> None:
        read: Any = await hub().redis.xread({changes.STREAM: self.last_id}, block=TURN_S * 1000)
        if not read:
            return
        entries = read[0][1]
        self.last_id = entries[-1][0]
        topics = {topic for _, fields in entries for topic in fields[b"topics"].decode().split()}
        for page in self.pages:
            if own := list_topics(page.attempt) & topics:
                self.changed.setdefault(page, set()).update(own)

    async def send_updates(self) -> None:
        changed, self.changed = self.changed, {}
        try:
            updates = await in_a_thread(partial(build_updates, changed))
        except Exception:  # one attempt's fault must not keep the news from the others
            logger.exception("Cannot build the updates of open attempts, so each page asks itself.")
            updates = {page: {} for page in changed}
        for page in changed.keys() & self.pages.keys():
            self.pages[page].put_nowait(updates.get(page))


def list_topics(attempt: Attempt) -> set[str]:
    return {str(attempt.pk), changes.name_sitting(attempt)}


_halls: dict[asyncio.AbstractEventLoop, Hall] = {}


def enter_hall(page: OpenPage) -> Hall:
    loop = asyncio.get_running_loop()
    if loop not in _halls:
        _halls[loop] = Hall()
    hall = _halls[loop]
    hall.pages[page] = Outbox()
    hall.changed[page] = list_topics(page.attempt)  # it may have missed some while it connected
    return hall


def find_attempt(scope: Any) -> Attempt | None:
    """The asker's own, while it is in progress in a class and no other device writes it."""
    pk, user = scope["url_route"]["kwargs"]["pk"], scope["user"].pk
    attempt = find_own(pk, user)
    if attempt is None or attempt.state != State.IN_PROGRESS or attempt.practice:
        return None
    return attempt if attempt.device in ("", devices.identify(scope["cookies"])) else None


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
                if attempt := await in_a_thread(partial(find_attempt, self.scope)):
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
            del hall.pages[page]
