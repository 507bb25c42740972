"""Stores the answers to the questions in pages.

The first check of a variant is stored as a graded practice attempt with one question, so mastery
and statistics read it like any other. Later checks are only logged, and never change its mark.
"""

from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any

from django.db import IntegrityError, transaction

from academy.accounts.models import User
from academy.quizzes.attempts import answer_log, lifecycle, question_selection, tries
from academy.quizzes.inline.questions import stamp_variant
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem, EndReason, GradeEvent, ResponseEvent, State
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.engine.errors import LabError
from lessons.item_bank import dealing
from lessons.models import PreparedVariant
from lessons.questions.model import Mark

QUESTIONS_PER_HOUR_MAX = 300  # of one user


def restore_shown(item: AttemptItem, stamp: str) -> bool:
    """Says whether a form showed this item. A prediction's stock may have grown since then, in
    which case the item gets back the run that was shown.
    """
    if stamp == stamp_variant(item, dealing.get_variant_id(item.dealt)):
        return True
    if item.pk is None:
        runs = PreparedVariant.objects.filter(stock__version=item.question_version).order_by("-pk")
        for pk, digest in runs.values_list("pk", "digest"):
            if stamp == stamp_variant(item, digest):
                item.dealt = runs.get(pk=pk).dealt
                return True
    return False


@question_selection.wait_for_runs
def prepare_run(item: AttemptItem) -> None:
    """Raises Refused."""
    dealing.deal_paper({item.question_version: item.seed}, dealing.Purpose.PRACTICE)


def check_answer(item: AttemptItem, user: User, answer: Any) -> None:
    """Raises Refused."""
    try:
        mark = marks.mark(item, answer)  # outside the transaction, as it may wait for a worker
    except LabError as error:
        raise Refused(str(error)) from error
    dealing.prepare([item.question_version])  # for those who want another variant
    at = policy.now()
    if item.pk:
        lifecycle.note_check(item, answer, at)
        return
    own = Attempt.objects.filter(user=user).exclude(page_slot=None)
    if own.filter(started_at__gt=at - timedelta(hours=1)).count() >= QUESTIONS_PER_HOUR_MAX:
        raise Refused(f"You can answer {QUESTIONS_PER_HOUR_MAX} questions an hour. Wait a while.")
    with suppress(IntegrityError):  # the first click of a double click was faster
        store_first_try(item, user, answer, mark, at)


@transaction.atomic
def store_first_try(item: AttemptItem, user: User, answer: Any, mark: Mark, at: datetime) -> None:
    attempt = item.attempt
    attempt.user, attempt.state, attempt.finalize_reason = user, State.GRADED, EndReason.STUDENT
    attempt.started_at = attempt.submitted_at = item.drafted_at = at
    attempt.save()
    item.draft, item.tries = answer, tries.add_try({}, answer)
    item.save()
    final = answer_log.log(item, ResponseEvent.Kind.FINAL, answer, at, last_seq=0)
    marks.event_of(item, final, mark, GradeEvent.Kind.AUTO).save()
