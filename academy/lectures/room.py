"""The members of one class who are connected to this web process.

One task serves the whole room, so the questions to Redis and PostgreSQL do not grow with the class.
It waits for cues, exchanges the students' positions with the rooms of the other processes, and
checks who is still in the class. Ages are measured on the clock of Redis.
"""

import asyncio
import logging
import time
import uuid
from collections import Counter
from dataclasses import dataclass, field
from functools import partial
from typing import Any

import msgspec
from django.db import DatabaseError
from redis.exceptions import RedisError

from academy.classes.access import STAFF
from academy.classes.models import Role
from academy.lectures import cues, poll_store, polls, presenting
from academy.lectures.cues import Cue, Position
from academy.lectures.models import Lecture
from labs.live import telemetry
from labs.live.hub import hub
from labs.live.threads import in_a_thread

log = logging.getLogger(__name__)

HEAT_SECONDS = 1
ROLL_CALL_SECONDS = 5
SILENT_SECONDS = 5  # a room that has told no positions for so long has died with its process


@dataclass(eq=False, slots=True)
class Attendee:
    """One socket. Only the newest frame of each kind waits, so a slow reader costs no memory."""

    user_id: int
    role: str  # "" once the user has left the class
    position: Position | None = None
    poll_state: str = ""
    unsent: dict[str, str] = field(default_factory=dict)
    news: asyncio.Event = field(default_factory=asyncio.Event)

    def tell(self, kind: str, frame: str) -> None:
        self.unsent[kind] = frame
        self.news.set()


class Room:
    def __init__(self, class_id: int) -> None:
        self.class_id = class_id
        self.name = uuid.uuid4().hex
        self.attendees: set[Attendee] = set()
        self.lecture: Lecture | None = None
        self.enrolled = 0
        self.cue: Cue | None = None
        self.cued_at = 0.0  # on this process's clock
        self.last_id = b"0-0"
        self.roll_call_due = self.heat_due = 0.0
        self.is_open = False  # whether lecture and cue have been read once
        self.task = asyncio.create_task(self._serve())

    def enter(self, attendee: Attendee) -> None:
        self.attendees.add(attendee)
        if self.is_open:
            attendee.tell("cue", self._frame())

    def _frame(self) -> str:
        """The cue. Until the presenter gives one, the run stands at its start."""
        if self.lecture is None:
            return '{"kind": "cue", "lecture": null}'
        if self.lecture.run is None:
            return msgspec.json.encode({"kind": "cue", "lecture": self.lecture.pk}).decode()
        if self.cue is not None and self.cue.lecture == self.lecture.pk:
            age_ms = round((time.monotonic() - self.cued_at) * 1000)
            cue = msgspec.structs.replace(self.cue, age_ms=age_ms)
        elif self.lecture.cue:  # Redis has lost it, and with it the cue's age
            cue = msgspec.convert(self.lecture.cue | {"playing": False}, Cue)
        else:
            run = self.lecture.run
            start: Any = {"t_us": 0, "speed": 1, "playing": False, "scenario": run.scenario}
            cue = Cue(lecture=self.lecture.pk, run=run.pk, **start)
        return msgspec.json.encode(cue).decode()

    def _announce(self) -> None:
        self.is_open = True
        frame = self._frame()
        for attendee in self.attendees:
            attendee.tell("cue", frame)

    async def _serve(self) -> None:
        try:
            while self.attendees:
                try:
                    await self._turn()
                except (RedisError, OSError, DatabaseError) as error:
                    log.warning("lecture of class %s: %s", self.class_id, error)
                    await asyncio.sleep(HEAT_SECONDS)
        finally:
            del _rooms[asyncio.get_running_loop(), self.class_id]

    async def _turn(self) -> None:
        before = self.lecture
        cued = await self._next_cue()
        if cued and not (self.cue and before and self.cue.lecture == before.pk):
            self.roll_call_due = 0
        if time.monotonic() >= self.roll_call_due:
            await self._roll_call()
        if cued or self.lecture != before or not self.is_open:
            self._announce()
        if time.monotonic() >= self.heat_due:
            self.heat_due = time.monotonic() + HEAT_SECONDS
            await self._announce_poll()
            if self.lecture is not None:
                self._show_heat(await self._exchange_positions())

    async def _announce_poll(self) -> None:
        """The frame carries nothing of the question: the page fetches what its reader may see."""
        poll, votes = await in_a_thread(self._load_poll)
        for attendee in self.attendees:
            state = polls.describe_state(poll, votes, attendee.role in STAFF)
            if state != attendee.poll_state:
                attendee.poll_state = state
                attendee.tell("poll", '{"kind": "poll"}')

    def _load_poll(self) -> tuple[polls.Poll | None, int]:
        poll = poll_store.load_poll(self.class_id)
        return poll, poll_store.count_votes(poll) if poll else 0

    async def _next_cue(self) -> bool:
        block_ms = HEAT_SECONDS * 1000 if self.is_open else None
        read: Any = await hub().redis.xread({cues.key(self.class_id): self.last_id}, block=block_ms)
        if not read:
            return False
        now_s = await _redis_time()
        self.last_id, fields = read[0][1][-1]
        self.cue = msgspec.json.decode(fields[b"cue"], type=Cue | None)
        self.cued_at = time.monotonic() - (now_s - int(self.last_id.split(b"-")[0]) / 1000)
        return True

    async def _roll_call(self) -> None:
        called = list(self.attendees)
        roles = await in_a_thread(partial(presenting.roles_in, self.class_id))
        self.lecture = await in_a_thread(partial(presenting.lecture_of, self.class_id))
        self.roll_call_due = time.monotonic() + ROLL_CALL_SECONDS
        self.enrolled = list(roles.values()).count(Role.STUDENT)
        for attendee in called:
            attendee.role = roles.get(attendee.user_id, "")
            if not attendee.role:
                attendee.news.set()

    async def _exchange_positions(self) -> list[Any]:
        """(user id, mode, second) of the students' sockets in all rooms of the class."""
        key, now_s = f"lecture:{self.class_id}:positions", await _redis_time()
        here = [
            (attendee.user_id, attendee.position.mode, attendee.position.t_us // 1_000_000)
            for attendee in self.attendees
            if attendee.position and attendee.role == Role.STUDENT
        ]
        pipe = hub().redis.pipeline()
        pipe.hset(key, self.name, msgspec.json.encode([now_s, here]))
        pipe.expire(key, SILENT_SECONDS)
        pipe.hgetall(key)
        found = []
        for name, told in (await pipe.execute())[-1].items():
            told_s, positions = msgspec.json.decode(told)
            if now_s - told_s < SILENT_SECONDS:
                found += positions
            else:
                await hub().redis.hdel(key, name)
        return found

    def _show_heat(self, positions: list[Any]) -> None:
        """A student counts once, by a window that is in sight if there is one."""
        in_sight_last = sorted(positions, key=lambda one: one[1] != "away")
        counts = Counter({user: (mode, at_s) for user, mode, at_s in in_sight_last}.values())
        cells = sorted([mode, at_s, count] for (mode, at_s), count in counts.items())
        frame = msgspec.json.encode({"kind": "heat", "enrolled": self.enrolled, "cells": cells})
        for attendee in self.attendees:
            if attendee.role in STAFF:
                attendee.tell("heat", frame.decode())


async def _redis_time() -> float:
    seconds, microseconds = await hub().redis.time()
    return float(seconds + microseconds / 1e6)


_rooms: dict[tuple[asyncio.AbstractEventLoop, int], Room] = {}


def room_of(class_id: int) -> Room:
    """The room lasts while it has attendees: enter it before the next `await`."""
    key = asyncio.get_running_loop(), class_id
    if key not in _rooms:
        _rooms[key] = Room(class_id)
        telemetry.gauge(
            "attendees", lambda: sum(len(one.attendees) for one in list(_rooms.values()))
        )
    return _rooms[key]
