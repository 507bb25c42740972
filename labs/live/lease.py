"""One worker at a time computes a run on real processes, in Celery tasks.

A lease is a key in Redis, for a run at a revision. Whoever asks first takes it and sends a task;
who asks meanwhile only says how far the run is wanted. The worker reads that when it begins and
again when it ends. A lease runs out by itself, so a worker that died keeps nobody waiting.
"""

import uuid
from typing import NamedTuple

from labs.live.checkpoints import CheckpointId, checkpoint_key
from labs.live.redis_client import Script, connection
from labs.live.stream import Cursor, asked_key, stream_key

# A slice that waits in the queue is not asked for again; after this time it may have been lost.
QUEUED_MS = 5_000
COMPUTING_MS = 1_500  # nor one that is being computed
ON_PROCESSES_MS = 10_000  # the same on real processes, which may have to start first

ASK = Script("""
local asked = redis.call('GET', KEYS[1])
if not asked then
  redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
  return 1
end
if tonumber(ARGV[1]) > tonumber(asked) then redis.call('SET', KEYS[1], ARGV[1], 'KEEPTTL') end
return 0
""")

# All that a worker asks before it begins, in one question: how far the run is wanted, its newest
# chunk, its checkpoints.
POSITION = Script("""
local asked = redis.call('GET', KEYS[1])
if asked then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
local top = redis.call('XREVRANGE', KEYS[2], '+', '-', 'COUNT', 1)
return {asked or '0', #top > 0 and {top[1][1], top[1][2][6]} or {}, redis.call('HKEYS', KEYS[3])}
""")


class StreamPosition(NamedTuple):
    """How far a run's stream is computed and how far it is wanted, when a worker begins."""

    wanted_us: int  # 0 where nobody waits
    top: Cursor | None  # the newest chunk; None for an empty stream
    until_us: int  # where that ends
    checkpoints: list[CheckpointId]  # oldest first


def ask(run: uuid.UUID, revision: int, until_us: int) -> bool:
    """True where a worker has to be asked. Else one is on it, or will be, and is told how far
    (`begin`).
    """
    return bool(ASK(keys=[asked_key(run, revision)], args=[until_us, QUEUED_MS]))


def begin(run: uuid.UUID, revision: int, computing_ms: int = COMPUTING_MS) -> StreamPosition:
    """A worker begins to compute what is asked for at this revision. Where the worker dies, the
    next who asks is heard soon.
    """
    keys = [asked_key(run, revision), stream_key(run), checkpoint_key(run)]
    asked, top, names = POSITION(keys=keys, args=[computing_ms])
    cursor, until_us = (Cursor.parse(top[0]), int(top[1])) if top else (None, 0)
    return StreamPosition(int(asked), cursor, until_us, sorted(map(CheckpointId.parse, names)))


def end(run: uuid.UUID, revision: int) -> int:
    """A worker is done: up to where the run was asked for meanwhile. Who asks from now on is heard
    at once.
    """
    return int(connection().getdel(asked_key(run, revision)) or 0)
