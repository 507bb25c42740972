"""Runs on real servers. Each process of a worker on the queue `real` holds one cluster at a time.

A task names no run. It only wakes a free process, which takes the first run from
`labs.runs.real_queue`, so a lost or doubled task does no harm. Waiting pages keep sending them.
"""

import asyncio
import logging
import multiprocessing
import uuid
from collections.abc import AsyncIterator, Callable
from contextlib import suppress
from functools import partial
from typing import Any

from celery import Celery
from celery.signals import heartbeat_sent, worker_shutting_down
from django.core.cache import cache
from kombu.exceptions import OperationalError

from labs import runs
from labs.engine.events import GoalEvent
from labs.live.threads import in_a_thread
from labs.models import Run
from labs.real import limits, registry, scripts
from labs.real.cluster import Cluster
from labs.runs import progress, real_queue, recordings
from labs.sandbox.server.self_check import availability

log = logging.getLogger(__name__)

QUEUE = "real"
TASK_S_MAX = limits.RUN_S + 120
SILENT_S = 30
COMMANDS_POLL_S = 0.03
FIRST_POLLS_S, WAITING_POLL_S = (0.1, 0.2, 0.5, 1), 1
WAKE_AGAIN_S = 2
WORKER_STOPPING = "The cluster has stopped, because the site is restarting."

_stopping: Any = None  # a flag that the worker's main process shares with its pool


def admit(worker: Celery) -> None:
    """A starting worker keeps the queue only if it can jail a server. Otherwise it stays up without
    the queue, so that the pages can say why.
    """
    global _stopping
    queues = worker.amqp.queues
    if QUEUE not in queues.consume_from:
        return
    queues.deselect(QUEUE)  # first, because Celery starts the worker even after an exception here
    if found := availability():
        queues.select_add(queues[QUEUE])
        _stopping = multiprocessing.get_context("fork").RawValue("b")
        worker_shutting_down.connect(lambda **_: setattr(_stopping, "value", 1), weak=False)
    else:
        log.error("%s %s", found.reason, found.remedy)
    heartbeat_sent.connect(lambda **_: real_queue.announce(found), weak=False)


async def wait_in_queue(
    run_id: uuid.UUID, wake_worker: Callable[[], object]
) -> AsyncIterator[dict[str, Any]]:
    """Keeps the run's place while its owner watches, and yields frames with its position."""
    look = partial(_look_at_queue, run_id, wake_worker)
    for number, pause_s in enumerate(FIRST_POLLS_S):  # a free worker takes it meanwhile
        if not await in_a_thread(partial(look, is_first=number == 0)):
            return
        await asyncio.sleep(pause_s)
    while found := await in_a_thread(partial(look, is_first=False)):
        yield found
        await asyncio.sleep(WAITING_POLL_S)
    yield {"kind": "admitted"}


def _look_at_queue(
    run_id: uuid.UUID, wake_worker: Callable[[], object], is_first: bool
) -> dict[str, Any] | None:
    position = real_queue.keep_place(run_id)
    if position is None:
        return None
    if is_first or cache.add("real:woken", 1, WAKE_AGAIN_S):
        with suppress(OperationalError):  # the next look tries again
            wake_worker()
    eta_s = real_queue.estimate_wait_s(position)
    return {"kind": "queued", "position": position, "eta_ms": round(1000 * eta_s)}


def record_next() -> bool:
    """Hold the cluster of the first waiting run until it ends. False if none was waiting."""
    for waiting in real_queue.waiting().select_related("run"):
        with recordings.Recorder(waiting.run, SILENT_S) as recorder:
            if recorder.is_writing:  # otherwise another process was quicker
                asyncio.run(_record(waiting.run, recorder))
                return True
    return False


async def _record(run: Run, recorder: recordings.Recorder) -> None:
    lab = registry.labs()[run.lab]
    async with Cluster(lab, run.parameters) as cluster:
        cluster.spawn(_take_commands(run, cluster))
        if script := lab.scripts.get(run.scenario):
            cluster.spawn(scripts.play(cluster, script, scripts.WATCHED_PAUSE_S))
        while True:
            if _stopping is not None and _stopping.value:
                cluster.end(WORKER_STOPPING)
            events = cluster.events
            chunk = await cluster.next_chunk()
            ending = cluster.ending
            if not await in_a_thread(partial(recorder.add, chunk)):
                return
            if goals := [one for one in events if isinstance(one, GoalEvent)]:
                await in_a_thread(partial(progress.record, run, goals))
            if ending:
                await in_a_thread(partial(recordings.end, run.pk, ending))
                return


async def _take_commands(run: Run, cluster: Cluster) -> None:
    await cluster.healthy.wait()
    taken = 0
    while True:
        for command in await in_a_thread(partial(runs.log_of, run, taken)):
            cluster.command(command.action, command.args, command.seq)
            taken = command.seq
        await asyncio.sleep(COMMANDS_POLL_S)
