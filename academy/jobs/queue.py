"""The kinds of job, and the queue in which their jobs wait.

The queue is a table in PostgreSQL. A job is enqueued in the transaction that makes it necessary,
so there is never a handed-in attempt without its job, and a backup contains the pending work. Redis
only wakes the workers.

A kind and a key have at most one job. Enqueueing it again makes it due now, and if a worker is
running it at that moment, it runs once more afterwards.

The order is fair between senders. A new job's turn lies one `TURN` further in the future for each
job that its sender already has. So a student who hands in after a class of 300 is second in line,
and since time passes, the last of the 300 cannot starve.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.db.models.functions import Now

from academy.jobs import broker
from academy.jobs.models import Job
from labs import clock

TURN = timedelta(seconds=60)


@dataclass(frozen=True, slots=True, kw_only=True)
class Again:
    """What a job returns if it is not finished. This is no failure, however often it happens."""

    after_s: float = 0
    keep_place: bool = False  # otherwise the jobs whose turn has come meanwhile go first


Run = Callable[[Job], Again | None]


@dataclass(frozen=True, slots=True, kw_only=True)
class JobKind:
    name: str  # is stored with each job
    run: Run
    queue: str  # the Celery queue whose workers run it
    give_up: Callable[[Job, str], None] | None = None  # gets the reason; see `retry_policy`
    # A quick job takes milliseconds. It goes before slow ones, and never waits long for one.
    quick: bool = False
    # Does the first try of several jobs at once, and returns the keys that are left for `run`.
    run_batch: Callable[[list[str]], Collection[str]] | None = None
    # The outside service that it waits for. A service's jobs run one at a time, so a slow one
    # occupies a single worker process.
    service: str = ""
    can_run_here: Callable[[], object] = lambda: True

    @property
    def jobs(self) -> QuerySet[Job]:
        return Job.objects.filter(kind=self.name)

    def enqueue(
        self, key: object, *, user: int | None = None, sender: str = "", **when: float
    ) -> None:
        """The sender is the user, unless another one is named. `when` is as in `enqueue_all`."""
        self.enqueue_all([Job(key=str(key), user_id=user, sender=sender)], **when)

    def enqueue_all(self, jobs: Sequence[Job], after_s: float = 0, turns_back: float = 0) -> None:
        """In two statements, however many jobs there are."""
        if not jobs:
            return
        for job in jobs:
            job.kind, job.sender = self.name, job.sender or f"user:{job.user_id}"
        of_senders = self.jobs.filter(sender__in={job.sender for job in jobs})
        ahead, now = Counter(of_senders.values_list("sender", flat=True)), clock.now()
        for job in jobs:
            job.turn_at = now + (ahead[job.sender] + turns_back) * TURN
            job.due_at = Now() + timedelta(seconds=after_s)
            ahead[job.sender] += 1
        Job.objects.bulk_create(
            jobs,
            update_conflicts=True,
            unique_fields=["kind", "key"],
            update_fields=["due_at", "tries", "claim"],
        )
        transaction.on_commit(self.wake_worker, robust=True)

    def make_due(self, key: object) -> None:
        """Like `enqueue`, but only for a job that is already in the queue."""
        if self.jobs.filter(key=str(key)).update(due_at=Now(), tries=0, claim=None):
            transaction.on_commit(self.wake_worker, robust=True)

    def wake_worker(self) -> None:
        broker.wake(self.queue)

    def cancel(self, keys: Iterable[object]) -> None:
        """A job that is running goes on until it notices by itself that it is not wanted."""
        self.jobs.filter(key__in=[str(key) for key in keys]).delete()

    def place(self, key: object) -> int:
        """1 for the job of this kind that the next free worker takes."""
        turn_at = self.jobs.filter(key=str(key)).values("turn_at")
        return self.jobs.filter(claim=None, turn_at__lt=turn_at).count() + 1


KINDS: dict[str, JobKind] = {}


def job_kind(name: str, **options: Any) -> Callable[[Run], JobKind]:
    """Registers a function as a kind of job. The options are the fields of `JobKind`."""

    def register(run: Run) -> JobKind:
        KINDS[name] = JobKind(name=name, run=run, **options)
        return KINDS[name]

    return register
