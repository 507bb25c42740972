"""One-off requests: a worker computes something for one player, outside the stream of the run."""

import asyncio
import secrets
from functools import partial
from typing import Any

from labs.live import quotas
from labs.live.hub import hub
from labs.live.threads import in_a_thread
from labs.models import Run

_under_way: dict[tuple[Any, ...], asyncio.Task[bytes | None]] = {}


async def ask_worker(run: Run, revision: int, task: Any, at_us: int, seconds: int) -> bytes | None:
    """The frame that the task makes of the run at a moment; None where it takes too long, or where
    too many are under way for the run's owner. Players who ask the same at once share one request.
    """
    key = run.pk, revision, task.name, at_us
    if key not in _under_way:
        _under_way[key] = asyncio.create_task(_request(run, task, at_us, seconds))
        _under_way[key].add_done_callback(lambda _: _under_way.pop(key))
    return await asyncio.shield(_under_way[key])


async def _request(run: Run, task: Any, at_us: int, seconds: int) -> bytes | None:
    owner_id, token = run.owner_id, secrets.token_hex(12)
    if not await in_a_thread(partial(quotas.begin_one_off, owner_id, task.name, token)):
        return None
    try:
        ask = partial(task.apply_async, (str(run.pk), at_us, token), expires=seconds)
        await in_a_thread(ask)
        return await hub().sought(token, seconds)
    finally:
        await in_a_thread(partial(quotas.end_one_off, owner_id, task.name, token))
