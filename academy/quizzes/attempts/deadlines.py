"""Deadlines: attempts whose time is up are ended together, the oldest deadline first, and attempts
in progress get another deadline when the rules change.

Several workers may do it at once: each leaves what another holds. The number of statements grows
with the number of quizzes whose time is up and not with the number of students. An attempt that
cannot be ended keeps no other.
"""

import logging
import time
import uuid
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime

from django.db import connection, transaction
from django.db.models import Q, QuerySet
from django.db.models.functions import Now

from academy.accounts.models import User
from academy.quizzes.attempts import changes, endings, locks
from academy.quizzes.models import Attempt, QuizSchedule, State
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.policy import PRACTICE, Policy
from labs.queries import compile_once

logger = logging.getLogger(__name__)
TOGETHER = 100  # ended in one transaction: a student whose request needs one of them waits for that
LOOKED_AT = 5_000
ENDED_AT_ONCE = 20  # by whoever changes the rules; a worker ends the others within seconds


def end_due(seconds: float) -> int:
    """End attempts whose time is up, for about so long. How many were ended; the next call
    goes on.
    """
    until, ended = time.monotonic() + seconds, 0
    late = due()
    for at in range(0, len(late), TOGETHER):
        if at and time.monotonic() > until:
            break
        ended += end_some(late[at : at + TOGETHER])
    return ended


def due(limit: int = LOOKED_AT) -> list[uuid.UUID]:
    return list(select_due(policy.now())[:limit])


@compile_once
def find_due() -> QuerySet[Attempt, uuid.UUID]:
    return select_due(Now())[:1]


def select_due(at: datetime | Now) -> QuerySet[Attempt, uuid.UUID]:
    """Attempts whose time is up, as far as is written down; those in a class without a deadline are
    looked at when they are opened.
    """
    late = Attempt.objects.filter(
        Q(deadline_at__lt=at) | ~Q(school_class__archived_at=None),
        state=State.IN_PROGRESS,
    )
    return late.order_by("deadline_at").values_list("pk", flat=True)


def end_some(pks: Sequence[uuid.UUID]) -> int:
    """Together, else one by one. How many were ended."""
    try:
        return len(end_together(pks))
    except Exception:
        logger.exception("%s attempts cannot be ended together, so each is ended alone", len(pks))
    return sum(map(end_alone, pks))


def end_alone(pk: uuid.UUID) -> bool:
    try:
        return endings.finalize(pk, wait=False)
    except Attempt.DoesNotExist:  # somebody holds it: it is being ended, or comes next time
        return False
    except Exception:  # the others end all the same
        logger.exception("attempt %s cannot be ended", pk)
        return False


@transaction.atomic
def end_together(pks: Iterable[uuid.UUID]) -> list[uuid.UUID]:
    """Those of them whose time is up by the rules there are now, unless answers to them are
    waiting. The others get the deadline that holds now.
    """
    rows = Attempt.objects.select_for_update(
        no_key=True, of=("self",), skip_locked=True
    ).select_related("school_class")
    held = list(
        rows.filter(pk__in=pks, state=State.IN_PROGRESS).exclude(school_class=None).order_by("pk")
    )
    at, rules = policy.now(), dict(rules_of(held))
    date(held, [rules[one.pk].deadline(one.started_at) for one in held])
    over = endings.select_settled(
        {one: rules[one.pk] for one in held if rules[one.pk].is_over(one.started_at, at)}, at
    )
    if over:
        items = locks.items_of(over)
        endings.write_ends(endings.timed_out(one, items[one.pk], rules[one.pk]) for one in over)
        ended = [one.pk for one in over]
        endings.ask_for_marks(ended)
    return [one.pk for one in over]


def rules_of(held: Iterable[Attempt]) -> Iterator[tuple[uuid.UUID, Policy]]:
    """The rules of attempts in classes, from two queries for each quiz of a class."""
    together = defaultdict(list)
    for one in held:
        together[one.quiz_id, one.school_class_id].append(one)
    for own in together.values():
        schedule = policy.schedule_of(own[0])
        found = (
            policy.of_students(schedule, [one.user_id for one in own])
            if schedule
            else lambda user: PRACTICE
        )
        for one in own:
            assert one.school_class is not None
            yield one.pk, policy.within(one.school_class, found(one.user_id), one.reopened_until)


@transaction.atomic
def redate(schedule: QuizSchedule, user: User | int | None = None) -> None:
    """The rules have changed, for everybody or for one student: attempts in progress get the
    deadline that holds now.

    The first whose time is up by it end here and the others by a worker; a request for one of them
    ends it before anything else.
    """
    running = Attempt.objects.filter(
        quiz=schedule.quiz_id, school_class=schedule.school_class_id, state=State.IN_PROGRESS
    )
    rows = running.select_for_update(no_key=True).order_by("pk")
    held = list(rows if user is None else rows.filter(user=user))
    own = policy.of_students(schedule, [one.user_id for one in held])
    rules = {
        one.pk: policy.within(schedule.school_class, own(one.user_id), one.reopened_until)
        for one in held
    }
    date(held, [rules[one.pk].deadline(one.started_at) for one in held])
    at = policy.now()
    over = [one.pk for one in held if rules[one.pk].is_over(one.started_at, at)]
    for pk in over[:ENDED_AT_ONCE]:
        endings.finalize(pk)


def date(held: Iterable[Attempt], deadlines: Iterable[datetime | None]) -> None:
    """Write down the deadlines that differ, in one statement."""
    changed = [
        (one.pk, deadline)
        for one, deadline in zip(held, deadlines, strict=True)
        if one.deadline_at != deadline
    ]
    if changed:
        changes.announce_attempts(pk for pk, _ in changed)
        with connection.cursor() as cursor:
            sql = (
                "UPDATE quizzes_attempt SET deadline_at = at FROM unnest(%s::uuid[], "
                "%s::timestamptz[]) AS new (pk, at) WHERE id = pk"
            )
            cursor.execute(sql, list(map(list, zip(*changed, strict=True))))
