"""More time for attempts in progress, as an extension of their students' rules."""

import math
from datetime import datetime, timedelta
from typing import Any

from django import forms
from django.db import transaction
from django.db.models.functions import Greatest, Now

from academy.accounts.models import User
from academy.audit.models import Entry, record
from academy.formats.plurals import counted
from academy.gradebook import cell_values
from academy.gradebook.models import Column
from academy.quiz_management import scheduling
from academy.quiz_management.fields import ReasonField, WholeField
from academy.quizzes.attempts import deadlines
from academy.quizzes.marking import interventions, late_answers
from academy.quizzes.models import Attempt, PolicyOverride, QuizSchedule, State
from academy.quizzes.models.schedules import TIME_LIMIT_S_MAX
from academy.quizzes.schedules import placements, policy
from academy.quizzes.schedules.policy import Policy
from academy.site.refusals import Refused

MINUTES_MAX = 600
GAVE_ALL = "added time for all"


class ExtraTimeForm(forms.Form):
    minutes = WholeField(1, MINUTES_MAX, "minutes", label="Extra minutes")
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
    actor: User,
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
    held: QuizSchedule, running: Attempt, time: timedelta, *, reason: str, actor: User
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
        rules, before = policy.for_user(held, running.user), policy.override_of(held, running.user)
        own = plan_extension(rules, before, running, until, policy.now())
        scheduling.override(held, running.user, actor=actor, reason=reason, **own)


@transaction.atomic
def give_all(
    schedule: QuizSchedule, *, minutes: int, reason: str, actor: User, seen_at: datetime
) -> int:
    """Extends every attempt in progress, in a fixed number of statements, and returns how many. The
    class's rules stay, because a later sitting was not disturbed. Raises Refused.
    """
    held, time = scheduling.lock(schedule), timedelta(minutes=minutes)
    if Entry.objects.get_for_object(held).filter(did=GAVE_ALL, timestamp__gt=seen_at).exists():
        raise Refused("Time was added for all a moment ago. Send this again to add more.")
    rows = late_answers.select_attempts(held).filter(state=State.IN_PROGRESS)
    rows = rows.exclude(deadline_at=None).exclude(user=actor)
    running = list(rows.select_for_update(no_key=True).order_by("pk"))
    if not running:
        raise Refused("Nobody is writing against a deadline now.")
    overrides = plan_extensions(held, [one for one in running if not one.reopened_until], time)
    for override in overrides:
        override.actor, override.reason = actor, reason
    PolicyOverride.objects.bulk_create(overrides)
    rows.exclude(reopened_until=None).update(reopened_until=Greatest("deadline_at", Now()) + time)
    deadlines.redate(held)
    if column := Column.objects.filter(schedule=held).first():  # a due date may have moved
        cell_values.post_cells(column, [attempt.user_id for attempt in running])
    record(held, GAVE_ALL, {"minutes": ["None", str(minutes)], "reason": ["None", reason]})
    return len(running)


def plan_extensions(
    held: QuizSchedule, running: list[Attempt], time: timedelta
) -> list[PolicyOverride]:
    newest = {override.user_id: override for override in held.overrides.order_by("pk")}
    placed, at, planned = placements.of([held]), policy.now(), []
    for attempt in running:
        before = newest.get(attempt.user_id)
        placement = placed.get((held.pk, attempt.user_id), placements.USUAL)
        until = max(attempt.deadline_at or at, at) + time
        own = plan_extension(
            policy.of_schedule(held, before, placement), before, attempt, until, at
        )
        is_exact = own.pop("exact")
        planned.append(scheduling.proposed(placement.applied(held), before, own, is_exact))
        planned[-1].user_id = attempt.user_id
    return planned


def plan_extension(
    rules: Policy, before: PolicyOverride | None, attempt: Attempt, until: datetime, at: datetime
) -> dict[str, Any]:
    """The student's own rules, with every limit moved that would end the attempt before `until`. A
    due date that the student could still meet moves too, so the extra time makes no work late.
    """
    deadline = rules.deadline(attempt.started_at) or until
    own = scheduling.copy_rules(before)
    needed_s = math.ceil((until - attempt.started_at).total_seconds())
    if rules.time_limit_s and rules.time_limit_s < needed_s:
        if needed_s > TIME_LIMIT_S_MAX:
            raise Refused(f"A time limit can be {TIME_LIMIT_S_MAX // 3600} hours at most.")
        own |= {"time_limit_s": needed_s, "time_factor": None}
    if rules.closes_at and rules.closes_at < until:
        own["closes_at"] = until
    if rules.due_at and min(deadline, at) <= rules.due_at < until:
        own["due_at"] = min(rules.due_at + (until - deadline), until)
    return own
