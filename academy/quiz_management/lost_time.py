"""The time that attempts lost in outages, and how an instructor gives it back.

An attempt in progress gets extra time. One whose time ran out is reopened, with the answers that
came late. One that its student submitted gets nothing, because they had time to spare. An attempt
remembers the last outage that was made up for, so no outage is given back twice.
"""

import math
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet
from django.db.models.functions import Coalesce

from academy.accounts.models import User
from academy.quiz_management import extra_time, scheduling
from academy.quizzes.attempts import endings
from academy.quizzes.marking import interventions, late_answers, reopening
from academy.quizzes.models import Attempt, Outage, QuizSchedule, State
from academy.quizzes.models.schedules import Aggregate
from academy.quizzes.schedules import policy
from academy.quizzes.templatetags.quiz_words import duration
from academy.site.refusals import Refused

NEAR = timedelta(hours=6)  # an attempt that had more time left after an outage has lost nothing
STILL_SAVING = "The attempt is still waiting for its last answers. Try again in a few minutes."


@dataclass(frozen=True, slots=True, kw_only=True)
class Loss:
    """What a student is owed. `attempt` is the one that counts, which may continue others."""

    attempt: Attempt
    lost_s: int
    until: datetime  # the end of the last of these outages
    after_marking: bool  # the student may have seen a result


def select_outages(attempts: QuerySet[Attempt]) -> QuerySet[Outage]:
    """Those during which one of these attempts may have been running."""
    running = attempts.alias(end=Coalesce("submitted_at", "deadline_at")).filter(
        started_at__lt=OuterRef("end"),
        end__gt=OuterRef("start"),
        deadline_at__lte=OuterRef("end") + NEAR,
    )
    return Outage.objects.filter(Exists(running))


def measure_overlaps(
    attempts: QuerySet[Attempt],
) -> Iterator[tuple[Outage, Attempt, timedelta]]:
    """How long each attempt ran during each outage. That of a continued attempt is listed under
    its last continuation.
    """
    outages = list(select_outages(attempts))
    by_id = {one.pk: one for one in attempts.select_related("user")} if outages else {}
    continued = {one.continues_id for one in by_id.values()}
    continued -= {one.pk for one in by_id.values() if one.is_over}  # the reopening was undone
    for last in (one for one in by_id.values() if one.pk not in continued):
        chain = [last]
        while chain[0].continues_id in by_id:
            chain.insert(0, by_id[chain[0].continues_id])
        for outage in outages:
            if lost := sum(list_overlaps(chain, outage), timedelta(0)):
                yield outage, last, lost


def list_overlaps(chain: Sequence[Attempt], outage: Outage) -> Iterator[timedelta]:
    """`chain`: an attempt and its continuations. No time runs between an end and a reopening."""
    end, closed_for = chain[0].started_at, timedelta(0)
    for attempt in chain:
        start = end + attempt.closed_for - closed_for
        end, closed_for = attempt.submitted_at or attempt.deadline_at or start, attempt.closed_for
        if attempt.deadline_at and attempt.deadline_at <= outage.end + NEAR:
            yield max(timedelta(0), min(end, outage.end) - max(start, outage.start))


def find(schedule: QuizSchedule, seen_at: datetime, user: int | None = None) -> list[Loss]:
    """What is still owed for the outages that had ended when the instructor looked. The nearest
    deadline among the attempts in progress comes first.
    """
    attempts = late_answers.select_attempts(schedule)
    attempts = attempts if user is None else attempts.filter(user=user)
    owed: dict[Attempt, dict[datetime, timedelta]] = defaultdict(dict)
    for outage, attempt, lost in measure_overlaps(attempts):
        is_new = (attempt.made_up_until or outage.start) < outage.end <= seen_at
        if is_new and (attempt.state == State.IN_PROGRESS or attempt.has_timed_out):
            owed[attempt][outage.end] = lost
    if not owed:
        return []
    if schedule.aggregate == Aggregate.LAST:  # a continuation would replace the one that counts
        counting = attempts.exclude(state=State.VOIDED).order_by("number")
        newest = dict(counting.values_list("user", "pk"))
        owed = {one: lost for one, lost in owed.items() if newest.get(one.user_id) == one.pk}
    rules, now = policy.of_students(schedule, [one.user_id for one in owed]), policy.now()
    losses = [
        Loss(
            attempt=attempt,
            lost_s=math.ceil(sum(lost.values(), timedelta(0)).total_seconds()),
            until=max(lost),
            after_marking=attempt.is_over
            and any(
                rules(attempt.user_id).shows(what, now) for what in ("total", "feedback", "key")
            ),
        )
        for attempt, lost in owed.items()
    ]
    return sorted(losses, key=lambda loss: (loss.attempt.is_over, loss.attempt.deadline_at or now))


@transaction.atomic
def give_back(
    schedule: QuizSchedule,
    attempt: Attempt,
    *,
    seen_at: datetime,
    to_return: timedelta,
    actor: User,
    reason: str,
) -> Attempt | None:
    """The attempt that has the time now, or None if nothing is owed any more. One that had ended
    also gets `to_return`, in which its student can come back. Raises Refused.
    """
    held = scheduling.lock(schedule)
    attempt = interventions.hold(attempt.pk, actor)
    is_up = attempt.state == State.IN_PROGRESS and endings.end_if_due(attempt, policy.now())
    loss = next(
        (one for one in find(held, seen_at, attempt.user_id) if one.attempt == attempt), None
    )
    if loss is None:
        return None
    lost = timedelta(seconds=loss.lost_s)
    if attempt.is_over:
        attempt = reopen(held, attempt, lost + to_return, actor=actor, reason=reason)
    elif is_up:
        raise Refused(STILL_SAVING)
    else:
        extra_time.extend(held, attempt, lost, reason=reason, actor=actor)
    Attempt.objects.filter(pk=attempt.pk).update(made_up_until=loss.until)
    interventions.tell(attempt, f"gave back {duration(loss.lost_s)} after an outage", reason)
    return attempt


def reopen(
    schedule: QuizSchedule, ended: Attempt, time: timedelta, *, actor: User, reason: str
) -> Attempt:
    """Its late answers become drafts, since the student could now type them again anyway."""
    found = late_answers.find(schedule, policy.now(), only=ended)
    late = {event.item.slot: event for one in found for event in one.answers}
    made = reopening.reopen(ended, minutes=time / timedelta(minutes=1), actor=actor, reason=reason)
    for item in made.items.all():
        late_answers.take_over(ended.items.get(slot=item.slot), item, late.get(item.slot))
    return made
