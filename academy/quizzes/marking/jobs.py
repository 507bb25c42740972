"""The jobs that mark attempts.

Most attempts are marked in milliseconds, many at a time. A challenge needs a replay, which can take
90 seconds, so an attempt with one is a job of another kind. That kind goes after the quick one, and
gives the worker back between two replays.
"""

import uuid
from collections.abc import Sequence
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet, Subquery

from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.jobs.retry_policy import TRIES_MAX, Failed
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem, ResponseEvent, State
from labs.queries import compile_once, match_any

# The judge enqueues the job again when it is done. This covers a request that was deleted.
JUDGE_POLL_S = 60


def mark(job: Job) -> Again | None:
    outcome = marks.grade_answers(uuid.UUID(job.key), one_replay=True)
    if outcome.stopped_early:
        return Again()
    if outcome.waits_for_judge:
        return Again(after_s=JUDGE_POLL_S)
    if outcome.error:
        record_tries(job)
        raise Failed(outcome.error)
    return None


def mark_batch(keys: list[str]) -> list[str]:
    return [str(pk) for pk in marks.grade_together([uuid.UUID(key) for key in keys])]


def give_up(job: Job, reason: str) -> None:
    record_tries(job)
    marks.hand_to_instructor(uuid.UUID(job.key), reason)


def record_tries(job: Job) -> None:
    Attempt.objects.filter(pk=job.key).update(grading_tries=min(job.tries, TRIES_MAX))


QUICK = job_kind("marking", queue="grading", give_up=give_up, quick=True, run_batch=mark_batch)(
    mark
)
SLOW = job_kind("slow_marking", queue="grading", give_up=give_up)(mark)


def enqueue(sender: Any, attempts: Sequence[uuid.UUID], **kwargs: Any) -> None:
    """Receives `signals.marks_wanted`. A class needs its marks even if the account is deleted."""
    found = _list_waiting(list(attempts))
    for kind, is_slow in ((QUICK, False), (SLOW, True)):
        kind.enqueue_all([job_of(one) for one in found if one.is_slow == is_slow])


def resume_marking(attempt: uuid.UUID) -> None:
    """A judge has finished. Unlike `enqueue`, this reads no answers."""
    for kind in (QUICK, SLOW):
        kind.make_due(attempt)


@compile_once
def _list_waiting(attempts: list[uuid.UUID]) -> QuerySet[Any]:
    waiting = Attempt.objects.filter(match_any("pk", attempts, "uuid"), state=State.SUBMITTED)
    return waiting.order_by("pk").annotate(is_slow=needs_replay())


def job_of(attempt: Attempt) -> Job:
    user = attempt.user_id if attempt.practice else None
    return Job(key=str(attempt.pk), user_id=user, sender=sender_of(attempt))


def sender_of(attempt: Attempt) -> str:
    """A class that hands in together is one sender, and so is a student who practises."""
    return f"user:{attempt.user_id}" if attempt.practice else f"class:{attempt.school_class_id}"


def needs_replay() -> Exists:
    """The answer is a subquery, for the reason that `marks._list_finals` gives."""
    finals = ResponseEvent.objects.filter(kind=ResponseEvent.Kind.FINAL, answer__isnull=False)
    final = Subquery(finals.filter(item=OuterRef("pk")).order_by().values("pk"))
    challenges = AttemptItem.objects.filter(attempt=OuterRef("pk"), dealt__has_key="challenge")
    return Exists(challenges.alias(final=final).filter(final__isnull=False))
