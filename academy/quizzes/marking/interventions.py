"""What staff do to one attempt: mark a question by hand, end it, take it out of what
counts and put it back, mark it again.

Each holds the attempt's row. A mark by hand is kept in the log of grades; the rest in the audit
trail, which is never changed either, with its reason. Nobody decides about an attempt of their own.
"""

import uuid
from decimal import Decimal
from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.db import transaction

from academy.accounts.models import User
from academy.audit.models import Entry, record
from academy.quizzes import signals
from academy.quizzes.attempts import continuations, endings, locks
from academy.quizzes.marking import judges, marks, rubric_versions
from academy.quizzes.models import Attempt, AttemptItem, GradeEvent, State
from academy.site.refusals import Refused
from labs import clock
from labs.ids import UserId
from lessons.item_bank import question_store
from lessons.questions.model import Mark

ENDED = "ended an attempt"
VOIDED = "took an attempt out of what counts"
RESTORED = "made an attempt count again"
AGAIN = "had an attempt marked again"
BY_RUBRIC = "With the rubric."
EXCUSED = "An instructor excused this question, so it needs no mark."

Kind = GradeEvent.Kind


def mark(item: AttemptItem, points: Decimal, *, actor: User, reason: str) -> GradeEvent:
    """So many of the question's points. It stands above any mark that is not by hand, and over one
    by hand before it. Raises Refused.
    """
    most = question_store.get_points(rubric_versions.of(item), item.dealt)
    if not 0 <= points <= most:
        raise Refused(f"Expected points from 0 to {most.normalize():f}; got {points}.")
    with transaction.atomic():
        hold(item.attempt_id, actor)
        kind = Kind.MANUAL if marks.effective(item.grades.order_by("pk")) is None else Kind.OVERRIDE
        return marks.decide(item, kind, actor=actor, reason=reason, fraction=points / most)


def mark_by_rubric(
    item: AttemptItem, given: Mark, *, actor: User, replaces: int | None
) -> GradeEvent:
    """`replaces`: the id of the mark that the marker saw, if there was one. Raises Refused."""
    with transaction.atomic():
        hold(item.attempt_id, actor)
        standing = marks.effective(item.grades.order_by("pk"))
        if standing is not None and standing.kind == Kind.EXCUSED:
            raise Refused(EXCUSED)
        if (standing.pk if standing else None) != replaces:
            raise Refused(
                "The mark of this answer changed while you were reading it, so yours is not saved. "
                "Save again to replace that mark."
            )
        kind = Kind.OVERRIDE if standing and standing.kind == Kind.OVERRIDE else Kind.MANUAL
        parts: dict[str, Any] = {"said": given.said, "facts": given.facts}
        return marks.decide(
            item, kind, actor=actor, reason=BY_RUBRIC, fraction=given.fraction, **parts
        )


def excuse(item: AttemptItem, *, actor: User, reason: str) -> GradeEvent:
    """The question counts neither for nor against the student. Raises Refused."""
    with transaction.atomic():
        hold(item.attempt_id, actor)
        return marks.decide(item, Kind.EXCUSED, actor=actor, reason=reason)


def take_back(item: AttemptItem, *, actor: User, reason: str) -> GradeEvent:
    """What was decided by hand counts no more. Raises Refused."""
    with transaction.atomic():
        hold(item.attempt_id, actor)
        standing = marks.effective(item.grades.order_by("pk"))
        if standing is None or not is_by_hand(standing):
            raise Refused("Nothing was decided by hand about this question.")
        if standing.kind in marks.DECISIONS and standing.regrade and standing.regrade.is_rule:
            raise Refused("This mark comes from a regrade. Undo that, or give a mark by hand.")
        return marks.decide(item, Kind.CLEARED, actor=actor, reason=reason)


def is_by_hand(event: GradeEvent | None) -> bool:
    return event is not None and event.kind in marks.BY_HAND


def end(pk: uuid.UUID, *, actor: User, reason: str) -> None:
    """Hand in for the student what is saved. Raises Refused."""
    endings.finalize(pk)  # its time may be up, and then that is why it ended
    with transaction.atomic():
        attempt = hold(pk, actor)
        if attempt.state != State.IN_PROGRESS:
            raise Refused("This attempt is already over.")
        endings.end_by_staff(pk)
        tell(attempt, ENDED, reason)


def void(pk: uuid.UUID, *, actor: User, reason: str) -> None:
    """An attempt that counts neither as a mark nor as one of those allowed. Its answers and marks
    stay. Raises Refused.
    """
    with transaction.atomic():
        attempt = hold(pk, actor)
        if attempt.state == State.IN_PROGRESS:
            raise Refused("This attempt is still in progress. End it first.")
        if attempt.state == State.VOIDED:
            raise Refused("This attempt does not count, so there is nothing to change.")
        attempt.state = State.VOIDED
        attempt.save(update_fields=["state"])
        tell(attempt, VOIDED, reason)
        signals.marked.send(
            sender=Attempt, attempts=[attempt], **because(attempt, "does not count", actor, reason)
        )


def restore(pk: uuid.UUID, *, actor: User, reason: str) -> None:
    """As it was before `void`. Raises Refused."""
    with transaction.atomic():
        attempt = hold(pk, actor)
        if attempt.state != State.VOIDED:
            raise Refused("This attempt already counts.")
        if attempt.school_class:  # or two versions could be restored at the same moment
            locks.lock_enrolment(attempt.school_class, UserId(attempt.user_id))
        others = [other for other in continuations.list_versions(attempt) if other != attempt]
        if current := continuations.find_current(others):
            raise Refused(f"It was reopened, and attempt {current.label} counts in its place.")
        for other in others:
            continuations.move_work(other, attempt)
        attempt.state = State.SUBMITTED
        tell(attempt, RESTORED, reason)
        marks.settle(
            attempt, attempt.grading_error, **because(attempt, "counts again", actor, reason)
        )
        if attempt.state == State.SUBMITTED:
            endings.ask_for_marks([pk])


def mark_again(pk: uuid.UUID, *, actor: User) -> None:
    """Let a worker try anew what it could not mark. Raises Refused."""
    with transaction.atomic():
        attempt = hold(pk, actor)
        if attempt.state not in (State.SUBMITTED, State.NEEDS_REVIEW):
            raise Refused(
                "No answer waits for a mark. To mark a changed question again, use a regrade."
            )
        attempt.state = State.SUBMITTED
        attempt.save(update_fields=["state"])
        tell(attempt, AGAIN, attempt.grading_error or "It waited for a worker.")
        judges.run_again(judges.handed_in(item__attempt=pk, grades=None), clock.now())
        endings.ask_for_marks([pk])


def hold(pk: uuid.UUID, actor: User) -> Attempt:
    attempt = locks.lock(pk)
    if attempt.user_id == actor.pk:
        raise Refused(
            "This attempt is your own. Another member of the staff has to decide about it."
        )
    return attempt


def because(attempt: Attempt, what: str, actor: User, reason: str) -> dict[str, Any]:
    """For the log of the student's cell, which the student can read."""
    return {"actor": actor, "reason": f"Attempt {attempt.label} {what}: {reason.strip()}"[:300]}


def tell(attempt: Attempt, did: str, reason: str) -> None:
    if not reason.strip():
        raise Refused("Give a reason. It is kept with the attempt.")
    record(attempt, did, {"reason": ["None", reason.strip()[:300]]})


def history(attempt: Attempt) -> list[dict[str, Any]]:
    """What staff did to an attempt, oldest first: who, did, reason, at."""
    kind = ContentType.objects.get_for_model(Attempt)
    rows = Entry.objects.filter(content_type=kind, object_pk=str(attempt.pk)).order_by(
        "timestamp", "pk"
    )
    return [
        {
            "who": one.actor_name or "the site",
            "did": one.did,
            "reason": (one.changes or {}).get("reason", ["", ""])[1],
            "at": one.timestamp,
        }
        for one in rows
    ]
