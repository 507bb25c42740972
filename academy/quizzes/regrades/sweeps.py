"""Settles the attempts that were handed in before a rule was applied or undone."""

import time
import uuid
from collections.abc import Sequence

from django.db import transaction

from academy.quizzes import signals
from academy.quizzes.attempts import locks
from academy.quizzes.marking import marks
from academy.quizzes.models import OVER, Attempt, RegradeRun, State
from academy.quizzes.regrades import batches, enforcement, rules
from academy.quizzes.schedules import policy

BATCH_SIZE = 50  # attempts in one transaction, unless each needs a replay or a judge


def write(run: RegradeRun, until: float) -> bool:
    """Returns whether nothing is left at `until`, which is a moment of `time.monotonic`."""
    if not (
        sweep(run, until) if run.is_rule else batches.each(run, False, until, batches.write_attempt)
    ):
        return False
    if not run.deltas.filter(applied=False).exists():
        RegradeRun.objects.filter(pk=run.pk, state=RegradeRun.State.APPLYING).update(
            state=RegradeRun.State.APPLIED, applied_at=policy.now(), error=""
        )
    return True


def take_back(run: RegradeRun, until: float) -> bool:
    if run.is_rule:
        return sweep(run, until)
    return batches.each(run, True, until, batches.restore_attempt)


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
    pks = list(attempts.order_by("pk").values_list("pk", flat=True).distinct())
    size = BATCH_SIZE if rules.is_quick(rule.to_version) else 1
    for start in range(0, len(pks), size):
        batch = pks[start : start + size]
        errors += settle_batch(rule, batch)
        if not errors and (not unchanged.update(swept_to=batch[-1]) or time.monotonic() > until):
            return False
    if errors:
        raise errors[0]
    return True


def settle_batch(rule: RegradeRun, pks: Sequence[uuid.UUID]) -> list[Exception]:
    """Returns the errors. If a batch fails, its attempts are settled one by one, so that a faulty
    one keeps no other waiting.
    """
    try:
        enforcement.prepare_all_marks(list(Attempt.objects.filter(pk__in=pks)))
        settle_attempts(rule, pks)
    except Exception as error:
        return [error] if len(pks) == 1 else [one for pk in pks for one in settle_batch(rule, [pk])]
    return []


@transaction.atomic
def settle_attempts(rule: RegradeRun, pks: Sequence[uuid.UUID]) -> None:
    """Skips those that went with their students' accounts."""
    held = locks.lock_all(pks)
    # The mark of a reopened attempt stands until the next one is there.
    if reopened := [attempt for attempt in held if not attempt.is_over]:
        enforcement.enforce_rules(reopened, marks.graded(reopened))
        signals.marked.send(sender=Attempt, attempts=reopened)
    over = [(attempt, attempt.grading_error) for attempt in held if attempt.is_over]
    for error in sorted({error for _, error in over}):
        marks.settle_all([attempt for attempt, own in over if own == error], error)
    deltas = rule.deltas.filter(item__attempt__in=pks)
    if rule.is_in_force:  # those of the dry run, for an answer that no longer matches
        deltas.filter(applied=False).delete()
    else:
        deltas.update(applied=False)
