from celery import shared_task
from django.db.models import QuerySet
from django.db.models.functions import Now

from academy.jobs import broker, worker
from academy.jobs.models import Job
from academy.jobs.queue import KINDS
from labs.budget.guard import forbid_simulation
from labs.live import rush
from labs.queries import compile_once


@shared_task
def work(queue: str) -> None:
    """One job for each message, so that the other tasks of the Celery queue get their turn."""
    if queue == "grading" and rush.is_on():
        return  # the sweeper wakes this worker again
    if worker.work(queue):
        broker.wake(queue)


@compile_once
def find_due_job() -> QuerySet[Job, int]:
    return Job.objects.filter(due_at__lte=Now()).values_list("pk", flat=True)[:1]


@shared_task(has_work=staticmethod(find_due_job))
def sweep() -> None:
    """Runs every few seconds. It makes up for lost messages and killed workers, and starts the
    retries that have become due.
    """
    wake_workers()
    if rush.is_on():
        return
    with forbid_simulation():  # a job that needs a replay fails here, and its own worker retries it
        worker.help_with_quick_jobs()


def wake_workers() -> None:
    names = worker.due(KINDS.values()).order_by().values_list("kind", flat=True).distinct()
    for queue in {KINDS[name].queue for name in names}:
        broker.wake(queue)
