"""The one-off regrades of earlier releases, which reached only the attempts that were finished.

Their marks are in the log, and `rules` keeps them in force. What is left to do here is to finish
one that an upgrade interrupted, and to take one back. Both go on where the last call stopped.
"""

import time
import uuid
from collections.abc import Callable
from decimal import Decimal

from django.db import transaction

from academy.quizzes.attempts import locks
from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import OVER, Attempt, GradeEvent, RegradeDelta, RegradeRun
from academy.quizzes.regrades import modes
from academy.quizzes.regrades.modes import MOVED

State = RegradeRun.State


def each(
    run: RegradeRun, applied: bool, until: float, act: Callable[[RegradeRun, uuid.UUID], None]
) -> bool:
    """Do it to each attempt that has such deltas. The first error ends it, once all others had
    their turn.
    """
    ids = (
        run.deltas.filter(applied=applied)
        .order_by("item__attempt_id")
        .values_list("item__attempt_id", flat=True)
        .distinct()
    )
    errors: list[Exception] = []
    for pk in list(ids):
        try:
            act(run, pk)
        except Attempt.DoesNotExist:  # went with its student's account, and its deltas with it
            continue
        except Exception as error:
            errors.append(error)
        if time.monotonic() > until:
            return False
    if errors:
        raise errors[0]
    return True


@transaction.atomic
def write_attempt(run: RegradeRun, pk: uuid.UUID) -> None:
    """An item whose mark is no longer the one that its delta was computed from is left alone."""
    attempt = locks.lock(pk)
    if not is_now(run, State.APPLYING):
        return
    rows = {row.item.pk: row for row in marks.graded([attempt])[attempt.pk]}
    made = []
    for delta in run.deltas.filter(item__attempt=attempt, applied=False).order_by("pk"):
        row = rows[delta.item_id]
        standing = modes.standing_of(row, run.mode) if attempt.state in OVER else None
        if standing is None or standing.pk != delta.new["of"]:
            leave(
                delta,
                "Its mark changed while this was applied."
                if standing
                else "The attempt does not count any more.",
            )
        elif writes(run, delta, standing):
            made.append(event_of(run, delta, row))
        delta.applied = True
        delta.save(update_fields=["applied", "note", "new", "new_points", "new_max", "pass_flip"])
    for event in made:
        event.save()
    if made:
        marks.settle(attempt)


def is_now(run: RegradeRun, state: str) -> bool:
    """Asked while the attempt is held: whoever changed it before us has been heard of."""
    return RegradeRun.objects.filter(pk=run.pk, state=state).exists()


def leave(delta: RegradeDelta, note: str) -> None:
    delta.new = {**delta.new, "left": MOVED, "waits": False}
    delta.note, delta.new_points, delta.new_max, delta.pass_flip = (
        note,
        delta.old_points,
        delta.old_max,
        0,
    )


def writes(run: RegradeRun, delta: RegradeDelta, standing: GradeEvent) -> bool:
    """An equal mark by another version of the question or its grader is written too, so that the
    log shows that it was looked at. So are other facts of a replay (`anew`).
    """
    if delta.new.get("waits"):
        return standing.pk is not None
    old = (delta.old_points, delta.old_max, delta.from_version_id, standing.grader_version)
    new = (delta.new_points, delta.new_max, run.to_version_id, delta.new["grader_version"])
    return not delta.new["left"] and (
        old != new or standing.pk is None or delta.new.get("anew", False)
    )


def event_of(run: RegradeRun, delta: RegradeDelta, row: Graded) -> GradeEvent:
    """Not saved."""
    new = delta.new
    return GradeEvent(
        item_id=delta.item_id,
        response=row.final,
        question_version_id=run.to_version_id,
        grader_version=new["grader_version"],
        kind=modes.kind_of(row, run.mode, waits=new.get("waits", False)),
        fraction=Decimal(new["fraction"]),
        points=delta.new_points,
        points_max=delta.new_max,
        feedback=new["feedback"],
        facts=new["facts"],
        actor_id=run.actor_id,
        reason=run.reason,
        regrade=run,
    )


@transaction.atomic
def restore_attempt(run: RegradeRun, pk: uuid.UUID) -> None:
    """The marks that counted before, as the newest of the log."""
    attempt = locks.lock(pk)
    if not is_now(run, State.REVERTED):
        return
    restored = False
    for delta in run.deltas.filter(item__attempt=attempt, applied=True).order_by("pk"):
        for event in undoing(run, delta):
            event.save()
            restored = True
        delta.applied = False
        delta.save(update_fields=["applied"])
    if restored and attempt.state in OVER:
        marks.settle(attempt)


def undoing(run: RegradeRun, delta: RegradeDelta) -> list[GradeEvent]:
    """The unsaved grade events that undo this change to an item."""
    log = list(GradeEvent.objects.filter(item=delta.item_id).order_by("pk"))
    own = next((one for one in log if one.regrade_id == run.pk), None)
    if own is None:
        return []
    former = next((one for one in log if one.pk == delta.new["of"]), None)
    if own.kind == GradeEvent.Kind.REGRADE:
        assert former is not None
        return [taken_back(run, former, GradeEvent.Kind.REGRADE)]
    if has_been_decided_since(own, log):
        return []
    is_cleared = own.kind == GradeEvent.Kind.CLEARED
    cleared = [] if is_cleared else [taken_back(run, own, GradeEvent.Kind.CLEARED)]
    if former is None or former.kind not in marks.BY_HAND:
        return cleared
    former.pk, former._state.adding = None, True  # clearing covers it too, so it is given again
    return [*cleared, former]


def has_been_decided_since(own: GradeEvent, log: list[GradeEvent]) -> bool:
    """Whether staff have replaced what a regrade wrote for an essay or a file."""
    if own.kind == GradeEvent.Kind.CLEARED:
        return any(one.pk > own.pk and one.regrade_id is None for one in log)
    standing = marks.effective(log)
    return standing is None or standing.regrade_id != own.regrade_id


def taken_back(run: RegradeRun, former: GradeEvent, kind: str) -> GradeEvent:
    """An event with the mark of `former`. Not saved."""
    same = {
        name: getattr(former, name)
        for name in ("item_id", "response_id", "question_version_id", "grader_version", "fraction")
    }
    same |= {name: getattr(former, name) for name in ("points", "points_max", "feedback", "facts")}
    reason = f"Taken back: {run.revert_reason}"[:300]
    return GradeEvent(
        kind=kind,
        regrade=run,
        actor_id=run.reverted_by_id,
        reason=reason,
        **same,
    )
