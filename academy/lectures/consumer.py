"""A member's socket to the lectures of a class: cues from the presenter, positions from the others.
Chunks do not travel here; everybody reads them from the socket of the run.
"""

import asyncio
import contextlib
from functools import partial

import msgspec
from channels.generic.websocket import AsyncWebsocketConsumer
from django.db import DatabaseError
from redis.exceptions import RedisError

from academy.lectures import cues, presenting
from academy.lectures.cues import Cue
from academy.lectures.room import Attendee, room_of
from labs.live.quotas import FrameQuota
from labs.live.threads import in_a_thread
from labs.models import Run

MALFORMED, DENIED, TOO_MANY = 4400, 4401, 4408


class LectureConsumer(AsyncWebsocketConsumer):
    attendee: Attendee | None = None
    run: Run | None = None  # of this socket's last cue

    async def connect(self) -> None:
        class_id, user_id = self.scope["url_route"]["kwargs"]["pk"], self.scope["user"].pk
        await self.accept()
        roles = await in_a_thread(partial(presenting.roles_in, class_id, user=user_id))
        if not roles:
            await self.close(DENIED)
            return
        self.quota = FrameQuota()
        self.attendee = Attendee(user_id, roles[user_id])
        self.attendee.tell("welcome", '{"kind": "welcome"}')
        self.room = room_of(class_id)
        self.room.enter(self.attendee)
        self.writer = asyncio.create_task(self._write(self.attendee))

    async def disconnect(self, code: int) -> None:
        if self.attendee is not None:
            self.room.attendees.discard(self.attendee)
            self.attendee = None
            if self.writer is not asyncio.current_task():
                self.writer.cancel()

    async def _dismiss(self, code: int) -> None:
        await self.disconnect(code)
        with contextlib.suppress(OSError):
            await self.close(code)

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        if self.attendee is None:
            return
        if not self.quota.take():
            await self._dismiss(TOO_MANY)
            return
        try:
            frame = cues.read(text_data or "")
        except msgspec.DecodeError, RecursionError:
            await self._dismiss(MALFORMED)
            return
        if isinstance(frame, Cue):
            # The presenter repeats the cue every few seconds.
            with contextlib.suppress(RedisError, DatabaseError):
                await self._cue(frame)
        else:
            self.attendee.position = frame

    async def _cue(self, cue: Cue) -> None:
        lecture = self.room.lecture
        if lecture is None or lecture.run is None or lecture.pk != cue.lecture:
            return  # it was sent before the page heard of the end
        if lecture.run.owner_id != self.scope["user"].pk:
            await self._dismiss(DENIED)
            return
        if self.run is None or (self.run.pk, self.run.place) != (cue.run, lecture.place):
            self.run = await in_a_thread(partial(presenting.turn_to, lecture, cue.run))
        if self.run is not None:
            cue = msgspec.structs.replace(cue, scenario=self.run.scenario)
            await in_a_thread(partial(presenting.give_cue, lecture, cue))

    async def _write(self, attendee: Attendee) -> None:
        with contextlib.suppress(OSError):  # the browser is gone
            while await attendee.news.wait() and attendee.role:
                attendee.news.clear()
                frames, attendee.unsent = attendee.unsent, {}
                for frame in frames.values():
                    await self.send(text_data=frame)
            await self._dismiss(DENIED)
