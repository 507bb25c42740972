"""What an exam's page asks for while it is open, as `static/js/quiz/countdown.js` does."""

import asyncio
import json
import math
import re
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

from websockets.asyncio.client import connect
from websockets.exceptions import WebSocketException
from websockets.typing import Origin

from academy.operations.bench.browser import BrowsingStudent
from academy.operations.bench.player import BACKOFF_S_MAX, BACKOFF_S_MIN
from academy.operations.bench.student import JSON

CALM_S, ALERT_S, URGENT_S, NEAR_S = 90, 10, 5, 120  # as static/js/quiz/poll_interval.js
NOTICE_IDS = re.compile(r'data-notices="([^"]*)"')


class OpenPage:
    def __init__(self, student: BrowsingStudent, do: Callable[..., Awaitable[Any]]) -> None:
        """`do` calls a function in a thread."""
        self.student, self.do = student, do
        self.has_socket, self.poll_at, self.is_sooner = False, math.inf, asyncio.Event()
        self.has_failed = False  # in its last poll
        self.notice_ids = ""
        self.shown_at: dict[str, float] = {}  # by the HTML of each deadline and list of notices
        self.closed_at: float | None = None  # when its student began to hand in

    async def follow_clock(self) -> None:
        """Runs until it is cancelled."""
        self.poll_within(ALERT_S)
        await asyncio.gather(self.listen(), self.keep_polling())

    def find_arrival(self, text: str) -> float | None:
        return next((at for html, at in self.shown_at.items() if text in html), None)

    def receive(self, frame: dict[str, Any]) -> None:
        self.has_socket = True
        if "left_ms" in frame:
            if not self.has_failed:
                self.poll_at = math.inf
            self.show(frame)
        else:
            self.poll_within(self.student.rng.random() if frame["kind"] == "changed" else ALERT_S)

    def show(self, clock: dict[str, Any]) -> None:
        self.shown_at.setdefault(clock["ends"], time.monotonic())
        if notices := clock.get("notices"):
            self.shown_at.setdefault(notices["html"], time.monotonic())
            self.notice_ids = NOTICE_IDS.findall(notices["html"])[0]
        self.poll_within(self.choose_interval(clock["left_ms"]))

    def poll_within(self, seconds: float) -> None:
        self.poll_at = min(self.poll_at, time.monotonic() + seconds)
        self.is_sooner.set()

    async def listen(self) -> None:
        student = self.student
        url = f"{student.address.replace('http', 'ws', 1)}/ws{student.attempt}"
        while True:
            with suppress(OSError, WebSocketException):
                async with connect(
                    url,
                    proxy=None,
                    origin=Origin(student.address),
                    additional_headers={"Cookie": student.cookie_header()},
                    open_timeout=student.timeout_s,
                    ping_interval=None,
                ) as socket:
                    await socket.send(json.dumps({"kind": "hello"}))
                    async for frame in socket:
                        self.receive(json.loads(frame))
            self.has_socket = False
            self.poll_within(ALERT_S)
            await asyncio.sleep(student.rng.uniform(BACKOFF_S_MIN, BACKOFF_S_MAX))

    async def keep_polling(self) -> None:
        page, path = self.student.open_background(), f"{self.student.attempt}clock/"
        while True:
            while (wait_s := self.poll_at - time.monotonic()) > 0:
                self.is_sooner.clear()
                with suppress(TimeoutError):
                    async with asyncio.timeout(wait_s):
                        await self.is_sooner.wait()
            self.poll_at = math.inf
            address = f"{path}?notices={self.notice_ids}"
            self.has_failed = True
            if reply := await self.do(page.visit, "the clock", "GET", address, None, JSON):
                self.has_failed = False
                self.show(json.loads(reply))
            else:
                self.poll_within(URGENT_S)

    def choose_interval(self, left_ms: int | None) -> float:
        if self.has_failed or left_ms == 0:
            return URGENT_S
        left_s = math.inf if left_ms is None else left_ms / 1000
        return max(ALERT_S, min(CALM_S, left_s - NEAR_S)) if self.has_socket else ALERT_S
