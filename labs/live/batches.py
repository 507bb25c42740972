"""Many sockets of a web process ask the same kind of question. One round trip answers them all."""

import asyncio
import logging
from collections.abc import Awaitable, Callable

from django.db import DatabaseError
from redis.exceptions import RedisError

log = logging.getLogger(__name__)


class Batch[T]:
    """Gathers items for some seconds and hands them to `handle` together. If a server is away,
    the items are dropped: players repeat their requests.
    """

    def __init__(self, handle: Callable[[list[T]], Awaitable[None]], seconds: float) -> None:
        self.handle, self.seconds = handle, seconds
        self.items: list[T] = []
        self.task: asyncio.Task[None] | None = None

    def add(self, item: T) -> None:
        self.items.append(item)
        if self.task is None or self.task.done():
            self.task = asyncio.create_task(self._drain())

    async def flush(self, *more: T) -> None:
        """Handle these items and the gathered ones now. Raises what `handle` raises."""
        items, self.items = [*self.items, *more], []
        if items:
            await self.handle(items)

    async def _drain(self) -> None:
        while self.items:
            await asyncio.sleep(self.seconds)
            try:
                await self.flush()
            except (RedisError, DatabaseError, OSError) as error:
                log.warning("Requests of players were dropped: %s", error)
