"""Staff let a student go on with an attempt that has ended.

An attempt ends once, and its logs and its receipt never change. So it stops counting, and a new
attempt continues it: with the same questions, the answers as they were handed in, and the runs.
The new one is as late as the first was, and `marks.carry_decisions` keeps the marks by hand.
The gradebook goes on showing the earlier mark until the new attempt has one.
"""

from datetime import timedelta

from django.db import IntegrityError, transaction
from django.db.models import Max

from academy.accounts.models import User
from academy.classes.models import Role
from academy.quizzes import signals
from academy.quizzes.attempts import (
    answer_log,
    continuations,
    endings,
    files,
    lifecycle,
    locks,
)
from academy.quizzes.marking import interventions
from academy.quizzes.models import Attempt, AttemptItem, State
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.ids import UserId

REOPENED = "reopened an attempt"
UNDONE = "went back to the earlier attempt"
RUNNING = "The student has another attempt of this quiz in progress. End that one first."


@transaction.atomic
def reopen(attempt: Attempt, *, minutes: float, actor: User, reason: str) -> Attempt:
    """The attempt that continues it, with at least so many minutes from now. Raises Refused."""
    school_class = attempt.school_class
    if school_class is None:
        raise Refused("Only an attempt in a class can be reopened.")
    locks.keep_rules(attempt.quiz, school_class)
    ended = interventions.hold(attempt.pk, actor)
    if not ended.is_over:
        raise Refused("Only an attempt that was submitted and counts can be reopened.")
    if ended.is_copy:
        raise Refused("Homework takes any number of tries. Give the student a later date instead.")
    enrolments = school_class.memberships.agreed().filter(role=Role.STUDENT, user__is_active=True)
    if not enrolments.filter(user=ended.user_id).exists():
        raise Refused("The student is no longer in this class.")
    time = timedelta(minutes=minutes)
    return continue_attempt(ended, time, REOPENED, actor=actor, reason=reason)[0]


@transaction.atomic
def undo(attempt: Attempt, *, actor: User, reason: str) -> None:
    """The attempt that this one continues counts again. Both keep their logs. Raises Refused."""
    if attempt.continues_id is None:
        raise Refused("This attempt continues no earlier one.")
    for pk in sorted([attempt.pk, attempt.continues_id]):
        interventions.hold(pk, actor)
    if not endings.finalize(attempt.pk):
        endings.end_by_staff(attempt.pk)
    Attempt.objects.filter(pk=attempt.pk).update(state=State.VOIDED)
    interventions.tell(attempt, UNDONE, reason)
    interventions.restore(attempt.continues_id, actor=actor, reason=reason)


def continue_attempt(
    ended: Attempt, time: timedelta | None, did: str, *, actor: User, reason: str
) -> tuple[Attempt, list[AttemptItem]]:
    """The attempt that counts in its place, and its items. Without `time`, the student cannot work
    on it, and the caller ends it. The caller holds the rules and the attempt. Raises Refused.
    """
    assert ended.school_class
    items = locks.items_of([ended])[ended.pk]
    interventions.tell(ended, did, reason)
    ended.state = State.VOIDED
    ended.save(update_fields=["state"])
    locks.lock_enrolment(ended.school_class, UserId(ended.user_id))
    try:
        made = continuation(ended, time)
    except IntegrityError as error:
        raise Refused(RUNNING) from error
    interventions.tell(made, did, reason)
    what = "has late answers that were accepted" if time is None else "was reopened"
    because = interventions.because(ended, what, actor, reason)
    carried = [carry(one, made) for one in items]  # without them it would be worth 0
    signals.marked.send(sender=Attempt, attempts=[ended], **because)
    continuations.move_work(ended, made)
    return made, carried


def continuation(ended: Attempt, time: timedelta | None) -> Attempt:
    """It began when the first did, so the time limit and extra time mean what they did."""
    same = {"quiz": ended.quiz, "school_class": ended.school_class, "user": ended.user}
    now = policy.now()
    made = Attempt(
        **same,
        number=Attempt.objects.filter(**same).aggregate(n=Max("number"))["n"] + 1,
        seed=ended.seed,
        device=ended.device,
        started_at=ended.started_at,
        continues=ended,
        first_submitted_at=ended.counts_as_of,
        due_at=ended.due_at,
        made_up_until=ended.made_up_until,
    )
    if time is None:
        made.state, made.submitted_at = State.SUBMITTED, ended.submitted_at
        made.deadline_at, made.closed_for = ended.deadline_at, ended.closed_for
    else:
        made.reopened_until = now + time
        made.closed_for = now - ended.started_at - ended.time_used(now)
        made.deadline_at = policy.of_attempt(made).deadline(made.started_at)
    made.save()
    return made


def carry(item: AttemptItem, attempt: Attempt) -> AttemptItem:
    """The same question with the same answer in that attempt."""
    names: tuple[str, ...] = ("slot", "question_version", "seed", "dealt")
    names += ("draft", "typed", "draft_rev", "drafted_at")
    made = attempt.items.create(**{name: getattr(item, name) for name in names})
    if made.drafted_at:
        answer_log.log(made, lifecycle.Kind.DRAFT, made.draft, made.drafted_at, typed=made.typed)
    files.copy(item, made)
    return made
