"""Whether a class queues to begin or to hand in, which is when labs and marking pause.

They take a share of the processors that the queue of pages does not limit. A rush outlasts its
queue by a few seconds, or they would take the processors back as soon as it became shorter.
"""

import asyncio
import time
from contextlib import suppress

from redis.exceptions import RedisError

from labs.live import redis_client
from labs.live.hub import hub
from labs.models import Run

KEY = "rush"
LASTS_S = 3
RENEW_S = 1

ends_at_s = 0.0  # in this web process, on the monotonic clock


async def prolong() -> None:
    """Also tells the workers, who just go on if Redis is down."""
    global ends_at_s
    if ends_at_s < time.monotonic() + LASTS_S - RENEW_S:
        ends_at_s = time.monotonic() + LASTS_S
        with suppress(RedisError, TimeoutError):
            async with asyncio.timeout(RENEW_S):
                await hub().redis.set(KEY, 1, ex=LASTS_S)


def must_yield(run: Run) -> bool:
    """Whether no worker may be asked for more of this run now."""
    return time.monotonic() < ends_at_s and not run.place.is_graded


def is_on() -> bool:
    """Whether any web process has reported a queue of urgent requests within `LASTS_S`."""
    try:
        return bool(redis_client.connection().exists(KEY))
    except RedisError:
        return False
