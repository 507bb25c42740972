"""The job of a submission: a sandbox worker judges it, and writes what follows from the verdict.

That worker reaches only the columns in `academy.site.database.roles`.
"""

from typing import Any

from django.db import transaction
from django.db.models import F
from django.dispatch import receiver
from msgspec import to_builtins

from academy.exercises import progress, verdicts
from academy.exercises.models import Submission
from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.jobs.retry_policy import Failed
from academy.judging.models import State
from academy.judging.requests import lock_user, repeated
from academy.quizzes.homework.jobs import resume_collecting
from academy.quizzes.marking.jobs import resume_marking
from academy.quizzes.models import AttemptItem
from labs.exercises.rules import Undecided
from labs.live import sandbox_workers
from labs.sandbox import jail
from labs.sandbox.student.programs import TransientFailure
from lessons.content.route_lines import Line

RETRYING = "The site could not finish the tests, so it will try again. This costs you nothing."
GIVEN_UP = "The site could not finish the tests in several tries, so your code has no verdict."


def give_up(job: Job, reason: str) -> None:
    if submission := Submission.objects.filter(pk=job.key).first():
        finish(submission, {"outcome": "unknown", "text": reason})


@job_kind(
    Submission.job_kind,
    queue=sandbox_workers.QUEUE,
    give_up=give_up,
    can_run_here=jail.availability,
)
def judge_submission(job: Job) -> Again | None:
    submission = Submission.objects.filter(pk=job.key).first()
    if submission is None or not submission.while_open.update(state=State.RUNNING):
        return None
    try:
        verdict = verdicts.BY_KIND[submission.kind](submission)
    except Undecided as error:
        transient = isinstance(error.__cause__, TransientFailure)
        verdict = {"outcome": "unknown", "text": str(error), "transient": transient}
    if verdict.get("transient"):
        return retry_later(submission, verdict)
    # A student can run the code again, but cannot ask for a mark.
    if verdict["outcome"] == "unknown" and submission.kind == Submission.Kind.MARK:
        submission.while_open.update(state=State.WAITING)
        raise Failed(verdict["text"])
    finish(submission, verdict)
    return None


def retry_later(submission: Submission, verdict: dict[str, Any]) -> Again:
    """The next try has more time, and skips the runs that have passed. A try counts as failed only
    if it passed no new run, so even a very slow machine reaches the verdict. Raises Failed.
    """
    before = verdicts.read_checkpoint(submission)
    passed_runs = max(before.passed_runs, verdict.get("seeds", 0))
    checkpoint = verdicts.Checkpoint(before.version, passed_runs, before.retries + 1)
    waiting = {"text": RETRYING, "checkpoint": to_builtins(checkpoint)}
    submission.while_open.update(state=State.WAITING, progress=waiting, run=None)
    if passed_runs == before.passed_runs:
        raise Failed(f"{GIVEN_UP} {verdict['text']}")
    return Again()


@receiver(repeated, sender=Submission)
def repeat_verdict(request: Submission, earlier: Submission, **signal: Any) -> None:
    request.while_open.update(run=earlier.run_id, story=earlier.story)
    finish(request, earlier.verdict)


@transaction.atomic
def finish(submission: Submission, verdict: dict[str, Any]) -> None:
    lock_user(submission.user_id)  # before the row, as in a request
    if submission.while_open.update(state=State.DONE, verdict=verdicts.storable(verdict)):
        item = AttemptItem.objects.filter(
            pk__in=[submission.item_id] if submission.item_id else []
        ).order_by("pk")
        asked = item.values("attempt", task=F("attempt__quiz__task")).first()
        if asked and submission.kind == Submission.Kind.MARK:
            resume_marking(asked["attempt"])
        elif asked is None or asked["task"]:
            progress.record(submission, verdict)
            resume_collecting(submission.user_id, Line("exercise", submission.slug))
