"""Settles the attempts that were handed in before a rule was applied or undone."""

from __future__ import annotations

import time
from contextlib import suppress

from django.db import transaction

from academy.quizzes import signals
from academy.quizzes.attempts import locks
from academy.quizzes.marking import marks
from academy.quizzes.models import OVER, Attempt, RegradeRun, State
from academy.quizzes.regrades import enforcement


def sweep(rule: RegradeRun, until: float) -> bool:
    """Goes on where the last call stopped, and returns whether nothing is left. The first error,
    which may be Pending, is raised after the other attempts have had their turn.
    """
    attempts = Attempt.objects.filter(
        school_class=rule.school_class_id,
        state__in=(*OVER, State.VOIDED),
        items__question_version__question=rule.question_id,
    )
    attempts = attempts.filter(quiz=rule.schedule.quiz_id) if rule.schedule else attempts
    attempts = attempts.filter(pk__gt=rule.swept_to) if rule.swept_to else attempts
    unchanged = RegradeRun.objects.filter(pk=rule.pk, state=rule.state)
    errors: list[Exception] = []
    for attempt in attempts.order_by("pk").distinct():
        try:
            with suppress(Attempt.DoesNotExist):  # it went with its student's account
                enforcement.prepare_marks(attempt)
                settle_attempt(rule, attempt)
        except Exception as error:
            errors.append(error)
        if not errors and (not unchanged.update(swept_to=attempt.pk) or time.monotonic() > until):
            return False
    if errors:
        raise errors[0]
    return True


@transaction.atomic
def settle_attempt(rule: RegradeRun, attempt: Attempt) -> None:
    attempt = locks.lock(attempt.pk)
    if attempt.is_over:
        marks.settle(attempt, attempt.grading_error)
    else:  # if it was reopened, its mark stands until the next one is there
        enforcement.enforce_rules([attempt], marks.graded([attempt]))
        signals.marked.send(sender=Attempt, attempts=[attempt])
    own = rule.deltas.filter(item__attempt=attempt)
    if rule.is_in_force:
        own.filter(applied=False).delete()  # of the dry run, for an answer that no longer matches
    else:
        own.update(applied=False)
