"""A recording on its way to its players: all of its chunks in order, straight from PostgreSQL.

A player asks for nothing, and the feed looks for new chunks until the recording has ended. Players
who wait for the same chunk share each look, so a class costs the database as little as one player.

All chunks have revision 0, and `need` and `seek` are ignored. A run in wall-clock time or on real
servers accepts commands while it lasts, but ignores their `at_us` and `branch`.
"""

import asyncio
import json
import time
import uuid
from collections.abc import AsyncIterator
from functools import partial

from labs.live.threads import in_a_thread
from labs.models import Recording
from labs.runs import recordings

CHUNKS_AT_ONCE = 16
WRITING_POLL_S, WAITING_POLL_S = 0.1, 0.4
EAGER_POLL_S, EAGER_S = 0.015, 0.5  # after a command, whose answer somebody waits for

type News = tuple[Recording | None, list[bytes]]
_looks: dict[tuple[uuid.UUID, int], asyncio.Task[News]] = {}
_eager: set[uuid.UUID] = set()


async def feed(run_id: uuid.UUID, index: int) -> AsyncIterator[str]:
    """The frames for a player that has the chunks up to `index`. The last is `ended` or `gone`."""
    recording, frames = await in_a_thread(partial(_read, run_id, index))
    while recording:
        index += len(frames)
        for frame in frames:
            yield frame.decode()
        if recording.ending and not frames:
            yield json.dumps(
                {"kind": "ended", "until_us": recording.until_us, "text": recording.ending}
            )
            return
        is_behind = recording.ending or len(frames) == CHUNKS_AT_ONCE
        pause_s = 0 if is_behind else WRITING_POLL_S if recording.begun else WAITING_POLL_S
        recording, frames = await asyncio.shield(_shared_look(run_id, index, pause_s))
    yield json.dumps({"kind": "gone", "text": "This run was deleted."})


def expect_news(run_id: uuid.UUID) -> None:
    _eager.add(run_id)
    asyncio.get_running_loop().call_later(EAGER_S, _eager.discard, run_id)


def _shared_look(run_id: uuid.UUID, index: int, pause_s: float) -> asyncio.Task[News]:
    key = run_id, index
    if key not in _looks or _looks[key].done():
        look = _looks[key] = asyncio.create_task(_look(run_id, index, pause_s))
        look.add_done_callback(lambda _: _looks.pop(key) if _looks.get(key) is look else None)
    return _looks[key]


async def _look(run_id: uuid.UUID, index: int, pause_s: float) -> News:
    due = time.monotonic() + pause_s
    while time.monotonic() < due:
        await asyncio.sleep(EAGER_POLL_S)
        if run_id in _eager:
            break
    return await in_a_thread(partial(_read, run_id, index))


def _read(run_id: uuid.UUID, index: int) -> News:
    # The row is read before the chunks: what has ended by then has all of its chunks.
    return recordings.current(run_id), recordings.frames(run_id, index, CHUNKS_AT_ONCE)
