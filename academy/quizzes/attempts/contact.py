"""When each attempt last had a page open. It is only displayed, so Redis keeps it, for a day."""

import uuid
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from redis.exceptions import RedisError

from academy.quizzes.attempts.changes import name_sitting
from academy.quizzes.models import Attempt, QuizSchedule
from labs import clock
from labs.live import redis_client

KEEP_S = 24 * 3600


def note_contacts(attempts: Iterable[Attempt]) -> None:
    """In one round trip, however many there are."""
    hashes: dict[str, dict[Any, int]] = defaultdict(dict)
    for attempt in attempts:
        hashes[name_key(attempt)][str(attempt.pk)] = int(clock.read_unix_s())
    with suppress(RedisError), redis_client.connection().pipeline(transaction=False) as pipeline:
        for key, times in hashes.items():
            pipeline.hset(key, mapping=times)
            pipeline.expire(key, KEEP_S)
        pipeline.execute()


def load_contacts(schedule: QuizSchedule) -> dict[uuid.UUID, datetime]:
    """By attempt. Empty while Redis is away."""
    times: Any = {}
    with suppress(RedisError):
        times = redis_client.connection().hgetall(name_key(schedule))
    return {uuid.UUID(pk.decode()): datetime.fromtimestamp(int(s), UTC) for pk, s in times.items()}


def name_key(source: Attempt | QuizSchedule) -> str:
    return f"attempts:contact:{name_sitting(source)}"
