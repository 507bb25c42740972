"""The worker loop: take the next job, run it, and write down how it went.

While it runs a job, a worker holds an advisory lock on the job's outside service, or else on its
user, or else on the job itself. So a user has one worker at a time for each kind. The lock of a
killed worker goes with its connections, so a long job needs neither a lease nor a heartbeat.

The try is counted and the retry is scheduled before the job runs, because a killed worker cannot
do that afterwards. The worker also writes a random claim into the row, and later changes the row
only if the claim is still there. It is gone if the job was cancelled, taken over or enqueued again.

    the job returns None     its row is deleted
    the job returns Again    it stays in the queue, and its tries start again at 0
    it raises or is killed   it is retried after a pause, or given up: see `retry_policy`
"""

import logging
import time
import uuid
from collections.abc import Iterable
from datetime import timedelta

from django.db import transaction
from django.db.models import Case, QuerySet, When
from django.db.models.functions import Greatest, Now

from academy.jobs import retry_policy
from academy.jobs.advisory_lock import try_advisory_lock
from academy.jobs.models import Job
from academy.jobs.queue import KINDS, JobKind

logger = logging.getLogger(__name__)
BATCH_MAX = 25
COUNTED_MAX = 1000  # tries, so that a job that fails for months cannot overflow the column
CANDIDATES_MAX = 200  # jobs that a worker looks at to find one that no other worker has
OVERDUE = timedelta(seconds=2)  # a quick job that waits longer is behind a slow one
HELP_S = 1.0


def due(kinds: Iterable[JobKind]) -> QuerySet[Job]:
    """In the order in which they run. Those that are running may be among them."""
    quick = [kind.name for kind in KINDS.values() if kind.quick]
    jobs = Job.objects.filter(kind__in=[kind.name for kind in kinds], due_at__lte=Now())
    return jobs.order_by(Case(When(kind__in=quick, then=0), default=1), "turn_at", "pk")


def work(queue: str) -> bool:
    """Run the next job of a Celery queue. Returns whether there was one."""
    return run_next(due(one for one in KINDS.values() if one.queue == queue and one.can_run_here()))


def help_with_quick_jobs() -> None:
    """Run the quick jobs whose own workers are all busy with something slow, such as a replay.

    Only first tries are run here, so a job that hangs or kills its worker does that here once.
    """
    quick, until = [kind for kind in KINDS.values() if kind.quick], time.monotonic() + HELP_S
    if any(kind.jobs.filter(due_at__gt=Now()).exclude(claim=None).exists() for kind in quick):
        return  # a worker is at them
    overdue = due(quick).filter(tries=0, due_at__lt=Now() - OVERDUE)
    while time.monotonic() < until and run_next(overdue):
        pass


def run_next(jobs: QuerySet[Job]) -> bool:
    taken = set()
    for pk, name, key, user in jobs.values_list("pk", "kind", "key", "user")[:CANDIDATES_MAX]:
        kind = KINDS[name]
        lock = kind.service or (f"{name} of user {user}" if user else f"{name} {key}")
        if lock in taken:
            continue
        with try_advisory_lock(lock) as locked:
            if not locked:
                taken.add(lock)
                continue
            for job in claim(jobs.filter(pk=pk), 1):
                if kind.run_batch and job.tries == 1:
                    others = claim(jobs.filter(kind=name, tries=0), BATCH_MAX - 1)
                    run_batch(kind, [job, *others])
                else:
                    run(kind, job)
                return True
    return False


@transaction.atomic
def claim(jobs: QuerySet[Job], count: int) -> list[Job]:
    """Take the first of these jobs, which must all have had the same number of tries."""
    taken = list(jobs.select_for_update(skip_locked=True)[:count])
    if taken:
        token, tries = uuid.uuid4(), min(taken[0].tries + 1, COUNTED_MAX)
        Job.objects.filter(pk__in=[job.pk for job in taken]).update(
            claim=token, tries=tries, due_at=Now() + retry_policy.pause_after(tries)
        )
        for job in taken:
            job.claim, job.tries = token, tries
    return taken


def claimed(*jobs: Job) -> QuerySet[Job]:
    """The rows of those jobs that still have this worker's claim."""
    claims = {job.claim for job in jobs}
    return Job.objects.filter(pk__in=[job.pk for job in jobs], claim__in=claims)


def run(kind: JobKind, job: Job) -> None:
    if kind.give_up and job.tries > retry_policy.TRIES_MAX:
        fail(kind, job, retry_policy.LOST)
        return
    try:
        again = kind.run(job)
    except retry_policy.Failed as error:
        logger.warning("try %s of the job %s failed: %s", job.tries, job, error)
        fail(kind, job, str(error))
    except Exception:
        logger.exception("try %s of the job %s failed", job.tries, job)
        fail(kind, job, retry_policy.CRASHED)
    else:
        if again is None:
            claimed(job).delete()
        else:
            release(job, timedelta(seconds=again.after_s), tries=0, keep_place=again.keep_place)


def run_batch(kind: JobKind, jobs: list[Job]) -> None:
    """The jobs that are left have had their first try, so each of them runs alone next."""
    assert kind.run_batch is not None
    keys = [job.key for job in jobs]
    try:
        left = kind.run_batch(keys)
    except Exception:
        logger.exception("a batch of %s jobs failed", kind.name)
        left = keys
    claimed(*jobs).exclude(key__in=left).delete()
    if left:
        claimed(*jobs).update(claim=None, due_at=Now())


def fail(kind: JobKind, job: Job, reason: str) -> None:
    if kind.give_up is None or job.tries < retry_policy.TRIES_MAX:
        release(job, retry_policy.pause_after(job.tries), tries=job.tries)
    elif claimed(job).exists():
        logger.error("the job %s is given up: %s", job, reason)
        kind.give_up(job, reason)
        claimed(job).delete()


def release(job: Job, pause: timedelta, *, tries: int, keep_place: bool = False) -> None:
    turn_at = job.turn_at if keep_place else Greatest("turn_at", Now() + pause)
    claimed(job).update(claim=None, tries=tries, due_at=Now() + pause, turn_at=turn_at)
