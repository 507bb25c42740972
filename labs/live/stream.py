"""The chunks of runs in Redis: all of them can be computed again from the command log.

A run's chunks stand in one Redis Stream under ids `<revision>-<index>`. Redis itself refuses only
ids that do not rise, which would let a late chunk leave a hole that looks like a duplicate; so a
chunk is appended only where the top is the one its writer saw, or of an older revision (`APPEND`),
and two workers on one slice do no harm. Who computes an older revision than the one that is asked
for is refused and stops.

Frames are stored deflated. Each appended chunk is also published, on a channel that has the name of
its stream (`labs.live.hub`).
"""

import uuid
from dataclasses import dataclass
from typing import Any

import msgspec
from isal import isal_zlib

from labs.engine.chunks import Chunk
from labs.live.redis_client import Script, connection

# two minutes of virtual time; older chunks are computed again for whoever seeks them
STREAM_CHUNKS_MAX = 60
KEEP_MS = 60 * 60 * 1000  # after the last append
SOUGHT_SECONDS = 30  # how long a chunk computed for one player waits to be taken
# An entry's fields, in this order: frame, from_us, to_us.
APPEND = Script("""
local top = redis.call('XREVRANGE', KEYS[1], '+', '-', 'COUNT', 1)
local id = ''
if #top > 0 then id = top[1][1] end
local older = id ~= '' and tonumber(string.match(id, '^%d+')) < tonumber(ARGV[10])
if (id ~= ARGV[1] and not older) or redis.call('EXISTS', KEYS[3], KEYS[4]) > 0 then return id end
redis.call('XADD', KEYS[1], 'MAXLEN', ARGV[3], ARGV[2],
  'frame', ARGV[4], 'from_us', ARGV[5], 'to_us', ARGV[6])
redis.call('PEXPIRE', KEYS[1], ARGV[7])
redis.call('HSET', KEYS[2], ARGV[8], ARGV[9])
redis.call('PEXPIRE', KEYS[2], ARGV[7])
redis.call('PUBLISH', KEYS[1], ARGV[2] .. ' ' .. ARGV[5] .. ' ' .. ARGV[6] .. ' ' .. ARGV[4])
return ARGV[2]
""")

STORE_MARKERS = Script("""
local function revision(noted) return tonumber(string.match(noted, '%d+')) end
for at = 2, #ARGV, 2 do
  local before = redis.call('HGET', KEYS[1], ARGV[at])
  if not before or revision(before) < revision(ARGV[at + 1]) then
    redis.call('HSET', KEYS[1], ARGV[at], ARGV[at + 1])
  end
end
redis.call('PEXPIRE', KEYS[1], ARGV[1])
""")

# The newest chunk's id and where it ends; the id of the newest chunk that holds a moment. A frame
# is large, so it stays where it is.
NEWEST = Script("""
local top = redis.call('XREVRANGE', KEYS[1], '+', '-', 'COUNT', 1)
if #top == 0 then return false end
return {top[1][1], top[1][2][6]}
""")

HOLDING = Script("""
local at_us, before = tonumber(ARGV[1]), '+'
while true do
  local entries = redis.call('XREVRANGE', KEYS[1], before, '-', 'COUNT', 8)
  if #entries == 0 then return false end
  for _, entry in ipairs(entries) do
    if tonumber(entry[2][4]) <= at_us and at_us < tonumber(entry[2][6]) then return entry[1] end
    before = '(' .. entry[1]
  end
end
""")


@dataclass(frozen=True, slots=True, order=True)
class Cursor:
    """A place in a run's stream. Ordered as Redis orders ids: by revision, then by index."""

    revision: int = 0
    index: int = 0

    def __str__(self) -> str:
        return f"{self.revision}-{self.index}"

    @classmethod
    def parse(cls, id: bytes | str) -> Cursor:
        revision, _, index = (id.decode() if isinstance(id, bytes) else id).partition("-")
        return cls(int(revision), int(index))


def stream_key(run: uuid.UUID | str) -> str:
    return f"run:{run}:stream"


def asked_key(run: uuid.UUID | str, revision: int) -> str:
    return f"run:{run}:asked:{revision}"


def _markers_key(run: uuid.UUID | str) -> str:
    return f"run:{run}:marks"


def top(run: uuid.UUID) -> Cursor | None:
    """The newest chunk of the run's stream; None for an empty one."""
    found = newest(run)
    return found[0] if found else None


def newest(run: uuid.UUID) -> tuple[Cursor, int] | None:
    """The newest chunk's cursor and where it ends in virtual time; None for an empty stream."""
    found = NEWEST(keys=[stream_key(run)])
    return (Cursor.parse(found[0]), int(found[1])) if found else None


def holding(run: uuid.UUID, at_us: int) -> Cursor | None:
    """The cursor of the chunk that is now valid at a moment: the newest in the stream that holds
    it; None where it is not there.
    """
    found = HOLDING(keys=[stream_key(run)], args=[at_us])
    return Cursor.parse(found) if found else None


def frame_holding(run: uuid.UUID, at_us: int) -> bytes | None:
    """The frame of the chunk that holds a moment."""
    cursor = holding(run, at_us)
    entries: Any = (
        connection().xrange(stream_key(run), min=str(cursor), max=str(cursor)) if cursor else []
    )
    return isal_zlib.decompress(entries[0][1][b"frame"]) if entries else None


def append(
    run: uuid.UUID, expected: Cursor | None, revision: int, chunk: Chunk, markers: bytes = b"[]"
) -> Cursor | None:
    """Append a chunk and its markers where `expected` is still the top, or the top is of an older
    revision, and no newer revision is asked for. Returns the top there is afterwards: the chunk's
    own cursor means it was appended.
    """
    name, newer = str(run), revision + 1
    id = APPEND.write(
        keys=[
            stream_key(name),
            _markers_key(name),
            asked_key(name, newer),
            f"run:{name}:job:{newer}",
        ],
        args=[
            str(expected or ""),
            f"{revision}-{chunk.index}",
            STREAM_CHUNKS_MAX,
            isal_zlib.compress(chunk.frame(revision), 1),
            chunk.from_us,
            chunk.to_us,
            KEEP_MS,
            chunk.index,
            _noted(revision, markers),
            revision,
        ],
        assumed=f"{revision}-{chunk.index}",
    )
    return Cursor.parse(id) if id else None


def _noted(revision: int, markers: bytes) -> bytes:
    return b"[%d,%b]" % (revision, markers)


def store_markers(run: uuid.UUID, markers: dict[int, tuple[int, bytes]]) -> None:
    """Store `{index: (revision, markers)}`, except where Redis has the same or newer ones."""
    pairs = [word for index, one in markers.items() for word in (b"%d" % index, _noted(*one))]
    STORE_MARKERS.write(keys=[_markers_key(run)], args=[KEEP_MS, *pairs])


def markers(run: uuid.UUID) -> dict[int, tuple[int, Any]]:
    """`{index: (revision, rows)}` of all chunks that were computed."""
    stored: Any = connection().hgetall(_markers_key(run))
    return {int(index): tuple(msgspec.json.decode(noted)) for index, noted in stored.items()}


def deliver_sought(token: str, frame: bytes) -> None:
    """Hand a chunk to the one player who sought it."""
    pipe = connection().pipeline(transaction=False)
    pipe.rpush(f"sought:{token}", frame)
    pipe.expire(f"sought:{token}", SOUGHT_SECONDS)
    pipe.execute()
