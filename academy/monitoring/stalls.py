"""Work that has stopped although its processes live: stuck slots, and queues that do not move.

Both are noted in Redis, so that every web process can report them.
"""

import os
import socket
from collections import defaultdict
from hashlib import sha256
from typing import Any

import msgspec

from academy.jobs import broker, worker
from academy.jobs.queue import KINDS
from academy.monitoring.workers import REQUIRED_QUEUES
from labs import clock
from labs.live import stream

STUCK, HEADS = "stalls:processes", "stalls:heads"
KEPT_S = 60  # after which a note that nobody has renewed no longer counts
STALLED_S = 300
STALLED_S_BY_QUEUE = {"sandbox": 600}  # an exercise's judge may take six minutes


class Head(msgspec.Struct, frozen=True):
    """The first job or message of a queue."""

    queue: str
    identity: str
    since_s: float


def record_slots(is_stuck: bool) -> None:
    """For this web process. Raises RedisError."""
    process, redis = f"{os.getpid()} on {socket.gethostname()}", stream.connection()
    if is_stuck:
        redis.zadd(STUCK, {process: clock.read_unix_s()})
        redis.expire(STUCK, KEPT_S)
    else:
        redis.zrem(STUCK, process)


def list_stuck_processes() -> list[str]:
    found: Any = stream.connection().zrangebyscore(STUCK, clock.read_unix_s() - KEPT_S, "+inf")
    return sorted(process.decode() for process in found)


def record_heads() -> None:
    """A job stays first while others pass it, so one that is locked for good shows too."""
    kinds = defaultdict(list)
    for kind in KINDS.values():
        kinds[kind.queue].append(kind)
    first: list[tuple[str, Any]] = [
        *((queue, worker.due(kinds[queue]).values_list("pk", "due_at").first()) for queue in kinds),
        *((queue, broker.client().lindex(queue, -1)) for queue in REQUIRED_QUEUES),
    ]
    known, now_s = {head.identity: head for head in load_heads()}, clock.read_unix_s()
    identities = {sha256(repr(one).encode()).hexdigest(): queue for queue, one in first if one}
    heads = [known.get(one) or Head(queue, one, now_s) for one, queue in identities.items()]
    stream.connection().set(HEADS, msgspec.json.encode(heads), ex=KEPT_S)


def load_heads() -> list[Head]:
    stored: Any = stream.connection().get(HEADS)
    return msgspec.json.decode(stored or "[]", type=list[Head])


def list_stalled_queues() -> list[str]:
    return sorted(
        {
            head.queue
            for head in load_heads()
            if clock.read_unix_s() - head.since_s >= STALLED_S_BY_QUEUE.get(head.queue, STALLED_S)
        }
    )
