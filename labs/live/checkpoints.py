"""Runs as they were between two chunks, so that a worker need not begin at time zero.

A few are kept in Redis for each run, spread over it, and the newest ones.
"""

import uuid
from bisect import bisect_left
from collections.abc import Callable, Iterable, Sequence
from functools import cache, lru_cache
from hashlib import blake2b
from pathlib import Path
from typing import Any, NamedTuple, cast

from labs.engine.commands import Command
from labs.live.redis_client import Script, connection
from labs.live.stream import KEEP_MS
from labs.releases import installed

CHECKPOINTS_MAX = 12  # spread over the run
# besides, all of the newest: a command mostly falls a few seconds before the frontier
CHECKPOINTS_NEWEST = 6

STORE = Script("""
for name in string.gmatch(ARGV[2], '%S+') do redis.call('HDEL', KEYS[1], name) end
for at = 3, #ARGV, 2 do redis.call('HSET', KEYS[1], ARGV[at], ARGV[at + 1]) end
redis.call('PEXPIRE', KEYS[1], ARGV[1])
""")


class CheckpointId(NamedTuple):
    """Where a checkpoint stands, between two chunks, and what tells whether it fits a log: it has
    applied all commands before `t_us`.
    """

    index: int  # type: ignore[assignment]  # a tuple's own `index` is never asked for
    t_us: int
    applied: int

    @staticmethod
    @lru_cache(maxsize=4096)
    def parse(name: bytes) -> CheckpointId:
        return CheckpointId(*map(int, name.split(b":")))

    def __str__(self) -> str:
        return f"{self.index}:{self.t_us}:{self.applied}"


class Checkpoint(NamedTuple):
    id: CheckpointId
    deflated: bytes


def checkpoint_key(run: uuid.UUID) -> str:
    return f"run:{run}:checkpoints:{code_digest()}"


@cache
def code_digest() -> str:
    """A digest of the code that a run is made of. Other code may keep its state in another form, so
    after an upgrade a run is computed from its beginning.
    """
    code = Path(__file__).read_bytes() + installed.digest_code().encode()
    return blake2b(code, digest_size=8).hexdigest()


def ids(run: uuid.UUID) -> list[CheckpointId]:
    """Where there are checkpoints of a run, oldest first. A dump is large, so it is fetched alone
    (`deflated_at`).
    """
    names: Any = connection().hkeys(checkpoint_key(run))
    return sorted(map(CheckpointId.parse, names))


def deflated_at(run: uuid.UUID, id: CheckpointId) -> bytes | None:
    """The run as it was there; None where it was let go in the meantime."""
    return cast(bytes | None, connection().hget(checkpoint_key(run), str(id)))


def keep(
    run: uuid.UUID,
    taken: list[Checkpoint],
    stored: list[CheckpointId],
    fits: Callable[[CheckpointId], bool],
) -> None:
    """Add what a slice took to those that are `stored`. Those that fit the log no more go; of the
    others a few stay, spread over the run, and the newest.
    """
    if not taken:
        return
    every = {*stored, *(one.id for one in taken)}
    fitting = sorted(filter(fits, every))
    surplus = every - {*fitting} | {*surplus_of(fitting)}
    store(run, [one for one in taken if one.id not in surplus], surplus)


def store(
    run: uuid.UUID, added: Iterable[Checkpoint], removed: Iterable[CheckpointId] = ()
) -> None:
    pairs = [word for one in added for word in (str(one.id).encode(), one.deflated)]
    STORE.write(keys=[checkpoint_key(run)], args=[KEEP_MS, " ".join(map(str, removed)), *pairs])


def surplus_of(all_ids: list[CheckpointId]) -> list[CheckpointId]:
    """Those to let go so that `CHECKPOINTS_MAX` and the newest stay: each time the one whose
    neighbours are nearest to each other.
    """
    kept = [CheckpointId(0, 0, 0), *all_ids[:-CHECKPOINTS_NEWEST]]  # a run can always begin at 0
    gone = []
    while len(kept) - 1 > CHECKPOINTS_MAX:
        at = min(range(1, len(kept) - 1), key=lambda i: kept[i + 1].index - kept[i - 1].index)
        gone.append(kept.pop(at))
    return gone


def fits_log(log: Sequence[Command]) -> Callable[[CheckpointId], bool]:
    """Tells of a checkpoint whether what it has applied is what the log says."""
    moments = sorted(one.at_us for one in log)
    return lambda id: id.applied == bisect_left(moments, id.t_us)
