"""Asking the judge of code: for a student, and for the marks of quizzes."""

from datetime import datetime
from typing import Any

from django.db import transaction

from academy.exercises.models import Submission
from academy.exercises.workspaces import Workspace
from academy.judging import requests
from academy.judging.models import OPEN
from academy.quizzes.homework.jobs import follow_work
from academy.quizzes.marking import judges
from academy.quizzes.models import AttemptItem
from academy.site.refusals import Refused
from academy.site.seeds import derive_seed
from labs.exercises import registry
from labs.exercises.judge import SOURCE_SEEDS
from labs.live import sandbox_workers
from labs.runs import recordings
from labs.users import require_user
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import name_quiz
from lessons.questions.model import Question

MARK_SEEDS = range(SOURCE_SEEDS.stop, 2 * SOURCE_SEEDS.stop)
KEPT_MAX = requests.PER_HOUR_MAX  # in one workspace; fewer would hide submissions from that limit


@transaction.atomic
def submit(workspace: Workspace, kind: str, **fields: Any) -> Submission:
    """New code replaces the code of its workspace in the queue, and the same code keeps its place.
    Raises Refused.
    """
    if not sandbox_workers.status():
        raise Refused("The sandbox is not ready, so nothing can run now. Your code is saved.")
    user = require_user(workspace.user)
    requests.lock_user(user.pk)
    submission = Submission(**workspace.columns, kind=kind, **fields)
    if kind != Submission.Kind.SCHEDULE:
        submission.digest = digest_submission(submission)
        if same := workspace.submissions.filter(digest=submission.digest, state__in=OPEN).first():
            return same
        requests.cancel(workspace.submissions.exclude(kind=Submission.Kind.SCHEDULE))
    Submission.objects.filter(pk__in=workspace.submissions.values("pk")[KEPT_MAX:]).delete()
    recordings.make_room(user.pk)
    requests.ask(submission)
    if kind != Submission.Kind.ONCE:  # the job waits for the verdict
        follow_work(user.pk, name_quiz(Line("exercise", submission.slug)))
    return submission


def digest_submission(submission: Submission) -> str:
    """It includes the workspace, because a recording is deleted with the class of its exam."""
    where = (submission.slug, registry.find(submission.slug).version, submission.item_id)
    what = (submission.kind, submission.test, submission.first_seed, submission.source)
    return requests.compute_digest(where, what)


def verdict_for_mark(
    item: AttemptItem, question: Question, answer: Any, since: datetime | None
) -> dict[str, Any] | None:
    """A `judges.Judge`. No limit refuses the answer, and it waits for a sandbox without end."""
    program = judges.program_of(item, answer)  # for the exercise that was asked
    if program is None:
        return {}
    return requests.verdict_for_mark(
        item,
        Submission.objects.all(),
        since,
        slug=program.slug,
        source=program.source,
        first_seed=derive_first_seed(item),
    )


def derive_first_seed(item: AttemptItem) -> int:
    """A mark has seeds that nobody can practise on or guess. A regrade gets the same ones. They are
    stored with the submission, because the judge's worker may not read their key. Homework has
    those that its student saw.
    """
    if item.attempt.is_copy:
        return 1
    secret = derive_seed("exercise seeds", f"{item.attempt_id} {item.slot}")
    return MARK_SEEDS[int.from_bytes(secret) % len(MARK_SEEDS)]
