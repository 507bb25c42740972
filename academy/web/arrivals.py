"""When an answer reached the site, and which attempts have answers that are still waiting.

An answer arrives when a web process has its whole body, before any queue. From then until it is
stored, it is listed in a line in Redis, where every process that could close its attempt sees it.
The entry of a process that died stops counting after `WAIT_MAX`.

Only a duration leaves this module, so the database's clock still decides every deadline.
"""

import asyncio
import logging
import secrets
import time
import uuid
from collections.abc import AsyncIterator, Collection
from contextlib import asynccontextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import timedelta

from redis.exceptions import RedisError

from academy.web.priorities import ANSWER
from labs import clock
from labs.live import redis_client
from labs.live.hub import hub

logger = logging.getLogger(__name__)
WAIT_MAX = timedelta(seconds=ANSWER.wait_s_max)
REDIS_S_MAX = 2  # an answer is stored without Redis too
EARLIER_S_MAX = 5  # to wait for earlier answers; not longer, because their process may have died
POLL_S = 0.1

Line = uuid.UUID | str  # see `priorities.find_line`


@dataclass(frozen=True, slots=True)
class Arrival:
    monotonic_s: float = field(default_factory=time.monotonic)
    unix_s: float = field(default_factory=clock.read_unix_s)  # orders the arrivals of all hosts


_current: ContextVar[Arrival | None] = ContextVar("arrival", default=None)


def measure_wait() -> timedelta:
    """How long ago the answer in this request arrived. Zero outside such a request."""
    arrival = _current.get()
    return timedelta(seconds=time.monotonic() - arrival.monotonic_s if arrival else 0)


def find_waiting(lines: Collection[Line]) -> set[Line]:
    """Those that have a waiting answer, not counting the one in this request and later ones.
    Without Redis, any of them may have one.
    """
    try:
        with redis_client.connection().pipeline(transaction=False) as pipeline:
            for line in lines:
                pipeline.zcount(_key(line), *_earlier_scores())
            counts = pipeline.execute()
    except RedisError as error:
        logger.warning("Cannot tell which answers are waiting: %s", error)
        return set(lines)
    return {line for line, count in zip(lines, counts, strict=True) if count}


@asynccontextmanager
async def announce(line: Line) -> AsyncIterator[None]:
    """An answer has arrived now, and waits in this line until the block ends."""
    arrival, key, name = Arrival(), _key(line), secrets.token_hex(8)
    before = _current.set(arrival)
    try:
        async with _tolerating_redis(), hub().redis.pipeline(transaction=False) as pipeline:
            pipeline.zadd(key, {name: arrival.unix_s})
            pipeline.expire(key, WAIT_MAX)
            await pipeline.execute()
        yield
    finally:
        _current.reset(before)
        async with _tolerating_redis():
            await hub().redis.zrem(key, name)


async def wait_for_earlier(line: Line) -> None:
    """Keeps this request from overtaking an answer that waits in another process."""
    with suppress(RedisError, TimeoutError):
        async with asyncio.timeout(EARLIER_S_MAX):
            while await hub().redis.zcount(_key(line), *_earlier_scores()):
                await asyncio.sleep(POLL_S)


@asynccontextmanager
async def _tolerating_redis() -> AsyncIterator[None]:
    try:
        async with asyncio.timeout(REDIS_S_MAX):
            yield
    except (RedisError, TimeoutError) as error:
        logger.warning("Cannot list a waiting answer: %r", error)


def _key(line: Line) -> str:
    return f"waiting-answers:{line}"


def _earlier_scores() -> tuple[float, str]:
    own = _current.get()
    oldest_s = clock.read_unix_s() - WAIT_MAX.total_seconds()
    return oldest_s, f"({own.unix_s!r}" if own else "+inf"
