"""The Redis that holds chunks, checkpoints and the schedule, and the Lua scripts that it runs."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache
from typing import Any

import redis
import redis.asyncio
from django.conf import settings
from redis.client import Pipeline

Argument = bytes | str | float

# begins a script that needs the time, in milliseconds
NOW = """
local clock = redis.call('TIME')
local now = clock[1] * 1000 + math.floor(clock[2] / 1000)
"""

_pipeline: ContextVar[Pipeline | None] = ContextVar("pipeline", default=None)


def connection() -> redis.Redis:
    """One pool of connections for each process."""
    return connect(settings.REDIS_CHUNKS_URL)


@cache
def connect(url: str) -> redis.Redis:
    return redis.Redis.from_url(url, socket_timeout=5, socket_connect_timeout=2)


@contextmanager
def pipelined() -> Iterator[None]:
    """What this thread sends with `Script.write` goes in one round trip when the block ends."""
    with connection().pipeline(transaction=False) as pipeline:
        before = _pipeline.set(pipeline)
        try:
            yield
        finally:
            _pipeline.reset(before)
        pipeline.execute()


@dataclass(frozen=True, slots=True)
class Script:
    """A Lua script that can be defined before the settings are read."""

    text: str

    def __call__(self, keys: Sequence[str] = (), args: Sequence[Argument] = ()) -> Any:
        return connection().register_script(self.text)(keys, args)

    def write(self, keys: Sequence[str], args: Sequence[Argument], assumed: Any = None) -> Any:
        """The same, but within `pipelined` the script runs later and the result is `assumed`."""
        if (pipeline := _pipeline.get()) is None:
            return self(keys, args)
        # With a registered script, the pipeline would first ask Redis whether it has it.
        pipeline.eval(self.text, len(keys), *keys, *args)
        return assumed

    async def on(self, server: redis.asyncio.Redis, args: Sequence[Argument]) -> Any:
        """The same from an event loop."""
        return await server.register_script(self.text)(args=args)
