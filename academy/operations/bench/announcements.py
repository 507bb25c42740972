"""An instructor sends notices and extra time from Live, and each open page times their arrival."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import Executor
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from academy.operations.bench.browser import BrowsingStudent
from academy.operations.bench.enrolment import list_extended_deadlines
from academy.operations.bench.open_page import OpenPage
from academy.operations.bench.stream import percentiles
from academy.operations.bench.student import JSON, Student

MISSED_AFTER_S = 120
CHECK_S = 0.5


@dataclass(kw_only=True)
class Announcer:
    instructor: BrowsingStudent
    live_path: str
    do: Callable[..., Awaitable[Any]]  # calls a function in a thread
    database: Executor
    pages: dict[Student, OpenPage] = field(default_factory=dict)
    delays_ms: dict[str, list[float]] = field(default_factory=dict)  # by announcement
    missed: int = 0

    async def send_notice(self, moment: str) -> None:
        text, sent_at = f"a notice {moment}", time.monotonic()
        pages = self.list_open_pages()
        await self.post("send a notice", "notice/", {"text": text})
        await self.time_arrivals(text, sent_at, dict.fromkeys(pages, text))

    async def add_time(self, moment: str) -> None:
        now, sent_at = datetime.now(UTC), time.monotonic()
        pages = self.list_open_pages()
        fields = {"minutes": "1", "reason": "A fire alarm.", "seen_at": now.isoformat()}
        await self.post("add time for all", "time/", fields)
        deadlines = await asyncio.wrap_future(self.database.submit(list_extended_deadlines, now))
        expected = {page: deadlines.get(page.student.attempt, "no extra time") for page in pages}
        await self.time_arrivals(f"extra time {moment}", sent_at, expected)

    def list_open_pages(self) -> list[OpenPage]:
        return [page for page in self.pages.values() if page.closed_at is None]

    async def post(self, what: str, route: str, fields: dict[str, str]) -> None:
        tab = self.instructor.open_background()
        await self.do(tab.visit, what, "POST", self.live_path + route, fields, JSON)

    async def time_arrivals(self, name: str, sent_at: float, texts: dict[OpenPage, str]) -> None:
        """Waits until each page shows its text. One that closes before that counts until then."""
        until = time.monotonic() + MISSED_AFTER_S
        while True:
            arrivals = [page.find_arrival(text) or page.closed_at for page, text in texts.items()]
            if all(arrivals) or time.monotonic() > until:
                break
            await asyncio.sleep(CHECK_S)
        self.missed += arrivals.count(None)
        self.delays_ms[name] = [1000 * ((at or until) - sent_at) for at in arrivals]

    def summarise(self) -> dict[str, Any]:
        """The time from the instructor's click, over all pages and announcements."""
        delays_ms = [ms for delays in self.delays_ms.values() for ms in delays]
        return {
            "n": len(delays_ms),
            "ms": percentiles(delays_ms),
            "missed": self.missed,
            "last_page_ms": {name: round(max(ms)) for name, ms in self.delays_ms.items() if ms},
        }
