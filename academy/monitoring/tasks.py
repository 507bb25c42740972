from collections import Counter
from typing import Any

import msgspec
from celery import shared_task
from celery.signals import worker_init, worker_shutdown
from django.db.models import Count

from academy.exercises.models import Submission
from academy.jobs import worker
from academy.jobs.queue import KINDS
from academy.monitoring import history, otlp, snapshots, stalls, workers
from labs.live import stream


@shared_task
def sample() -> None:
    history.record()
    lengths = Counter(submissions=Submission.unfinished().count())
    due = dict(worker.due(KINDS.values()).order_by().values_list("kind").annotate(Count("pk")))
    for kind in KINDS.values():
        lengths[kind.queue] += due.get(kind.name, 0)
    stream.connection().set(snapshots.JOBS, msgspec.json.encode(lengths), ex=60)
    stalls.record_heads()


@shared_task
def export_traces() -> None:
    otlp.export()


@worker_init.connect
def start_heartbeat(sender: Any, **kwargs: Any) -> None:
    workers.record_start(sender.hostname)
    sender.app.steps["consumer"].add(workers.HeartbeatStep)


@worker_shutdown.connect
def end_heartbeat(sender: Any, **kwargs: Any) -> None:
    """Celery also sends this signal after a fatal error, which must count as a death."""
    from celery.worker import state

    if state.should_stop is not None or state.should_terminate is not None:
        workers.record_stop(sender.hostname)
