"""More time for one attempt in progress, as an extension of its student's rules."""

from __future__ import annotations

import math
from datetime import datetime, timedelta
from typing import Any

from django import forms
from django.db import transaction

from academy.formats.plurals import counted
from academy.quiz_management import scheduling
from academy.quiz_management.fields import ReasonField, WholeField
from academy.quizzes.attempts import deadlines
from academy.quizzes.marking import interventions
from academy.quizzes.models import Attempt, QuizSchedule, State
from academy.quizzes.models.schedules import TIME_LIMIT_S_MAX
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused

MINUTES_MAX = 600


class ExtraTimeForm(forms.Form):
    minutes = WholeField(1, MINUTES_MAX, "minutes", label="Extra minutes", initial=10)
    reason = ReasonField()
    # the deadline that the instructor saw, so that a double click does not give the time twice
    seen = forms.DateTimeField(required=False, widget=forms.HiddenInput)


@transaction.atomic
def give(
    schedule: QuizSchedule,
    attempt: Attempt,
    *,
    minutes: int,
    reason: str,
    actor: Any,
    seen: datetime | None = None,
) -> None:
    """The minutes count from the deadline, or from now if that has just passed. Raises Refused."""
    held = scheduling.lock(schedule)
    running = interventions.hold(attempt.pk, actor)
    if running.state != State.IN_PROGRESS:
        raise Refused("This attempt has ended in the meantime. Reopen it instead.")
    if policy.of_attempt(running).deadline(running.started_at) is None:
        raise Refused("This attempt has no deadline.")
    if seen not in (None, running.deadline_at):
        raise Refused(
            "The deadline has changed since you opened this page, so no time was added. Look at "
            "the new deadline, and send the form again if the student needs more."
        )
    extend(held, running, timedelta(minutes=minutes), reason=reason, actor=actor)
    interventions.tell(running, f"gave {counted(minutes, 'minute')} of extra time", reason)


def extend(
    held: QuizSchedule, running: Attempt, time: timedelta, *, reason: str, actor: Any
) -> None:
    """The caller holds the schedule and the attempt, which has a deadline. Raises Refused."""
    deadline = policy.of_attempt(running).deadline(running.started_at)
    assert deadline is not None
    until = max(deadline, policy.now()) + time
    if running.reopened_until:  # its time limit ran out long ago, and its lateness is settled
        running.reopened_until = until
        running.save(update_fields=["reopened_until"])
        deadlines.redate(held, running.user)
    else:
        own = plan_extension(held, running, deadline, until)
        scheduling.override(held, running.user, actor=actor, reason=reason, **own)


def plan_extension(
    schedule: QuizSchedule, attempt: Attempt, deadline: datetime, until: datetime
) -> dict[str, Any]:
    """The student's own rules, with every limit moved that would end the attempt before `until`. A
    due date that the student could still meet moves too, so the extra time makes no work late.
    """
    rules, before = (
        policy.for_user(schedule, attempt.user),
        policy.override_of(schedule, attempt.user),
    )
    own = {name: getattr(before, name, None) for name in scheduling.OVERRIDABLE}
    own["exact"] = bool(before and before.exact)
    needed_s = math.ceil((until - attempt.started_at).total_seconds())
    if rules.time_limit_s and rules.time_limit_s < needed_s:
        if needed_s > TIME_LIMIT_S_MAX:
            raise Refused(f"A time limit can be {TIME_LIMIT_S_MAX // 3600} hours at most.")
        own |= {"time_limit_s": needed_s, "time_factor": None}
    if rules.closes_at and rules.closes_at < until:
        own["closes_at"] = until
    if rules.due_at and min(deadline, policy.now()) <= rules.due_at < until:
        own["due_at"] = min(rules.due_at + (until - deadline), until)
    return own
