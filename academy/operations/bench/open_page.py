"""What an exam's page asks for while it is open, as `static/js/quiz/countdown.js` does."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

from academy.operations.bench.browser import BrowsingStudent
from academy.operations.bench.student import JSON

POLL_S = 5


async def follow_clock(student: BrowsingStudent, do: Callable[..., Awaitable[Any]]) -> None:
    """Runs until it is cancelled. `do` calls a function in a thread."""
    page = student.open_background()
    await asyncio.sleep(POLL_S)
    while True:
        asking = do(page.visit, "the clock", "GET", f"{student.attempt}clock/", None, JSON)
        await asyncio.gather(asking, asyncio.sleep(POLL_S))
