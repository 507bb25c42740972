"""Celery's way into the labs: ids in, nothing out. Slices are acknowledged early and never retried;
a player who got nothing asks again.
"""

import json
import uuid
from typing import Any

from celery import shared_task

from labs.live import lease, real_clusters, stream, wall_clock, worker
from labs.live.stream import Cursor
from labs.replay import histories, sweeps, traces
from labs.runs import expiry, faults


@shared_task(time_limit=120)
def simulate_on_processes(
    run: str, until_us: int, revision: int, index: int, asked_at: int
) -> None:
    """Compute for a player who has chunk `index` of `revision` and asked at revision `asked_at`;
    and what was asked for meanwhile. (`labs.live.worker_loop` computes runs in the simulator.)
    """
    id, cursor = uuid.UUID(run), Cursor(revision, index)
    if more_us := worker.simulate(id, until_us, cursor, asked_at, on_processes=True):
        ask_sandbox(id, more_us, cursor, asked_at)


@shared_task(time_limit=2 * wall_clock.TURN_S)
def record_wall_clock(run: str) -> None:
    """A run that waits for its turn holds no worker."""
    if wall_clock.must_wait(uuid.UUID(run)):
        record_wall_clock.apply_async((run,), countdown=1)
    else:
        wall_clock.record(uuid.UUID(run))


@shared_task(time_limit=real_clusters.TASK_S_MAX)
def hold_real_cluster() -> None:
    if real_clusters.record_next():
        hold_real_cluster.delay()  # for whoever is next in the queue


def ask_sandbox(run: uuid.UUID, until_us: int, cursor: Cursor, revision: int) -> None:
    """Have a worker compute the run on real processes up to there, unless one is on it."""
    if lease.ask(run, revision, until_us):
        # never expires: where all wait long, work thrown away would make all wait longer
        simulate_on_processes.delay(str(run), until_us, cursor.revision, cursor.index, revision)


@shared_task
def seek(run: str, at_us: int, token: str) -> None:
    worker.seek(uuid.UUID(run), at_us, token)


@shared_task
def judge(run: str, until_us: int, token: str) -> None:
    try:
        verdict = histories.judge(uuid.UUID(run), until_us)
    except faults.LabFaulty as fault:
        verdict = {"kind": "gone", "text": str(fault)}
    if verdict is not None:
        stream.deliver_sought(token, json.dumps(verdict).encode())


@shared_task
def sweep(id: str) -> None:
    """A couple of seconds of a sweep, then to the end of the queue again."""
    if sweeps.work(id):
        sweep.delay(id)


@shared_task
def trace(*question: Any) -> None:
    traces.work(traces.Question(*question))


@shared_task
def expire_runs() -> None:
    expiry.expire_runs()


@shared_task
def expire_posters() -> None:
    expiry.expire_posters()
