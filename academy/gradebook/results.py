"""Reads from the logs which result counts: a decision by hand, or else the marked attempts.

`cell_values` turns that into a grade. Everything else asks `standings`.
"""

import uuid
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet

from academy.gradebook.models import GradebookEvent
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt
from academy.quizzes.models import State as AttemptState

State = GradebookEvent.State
BY_HAND = (State.OVERRIDE, State.EXEMPT)
MISSING = "missing"  # a cell's state, and the key in `why` of a zero that an instructor has logged


def select_decisions(**where: Any) -> QuerySet[GradebookEvent]:
    """The marks by hand and exemptions that have been neither replaced nor lifted."""
    later = GradebookEvent.objects.filter(
        school_class=OuterRef("school_class"),
        column=OuterRef("column"),
        user=OuterRef("user"),
        pk__gt=OuterRef("pk"),
        state__in=(*BY_HAND, State.LIFTED),
    )
    return GradebookEvent.objects.filter(~Exists(later), state__in=BY_HAND, **where)


def select_candidates(attempts: Sequence[Attempt]) -> list[Attempt]:
    """The attempts that may count, because they are over or were reopened."""
    reopened = {attempt.continues_id for attempt in attempts}
    return [attempt for attempt in attempts if attempt.is_over or attempt.pk in reopened]


def select_counted_attempts(
    attempts: Sequence[Attempt], scores: Mapping[uuid.UUID, marks.Score]
) -> Iterator[Attempt]:
    """Yields the fully marked attempts that make the grade. A reopened attempt stands in for the
    one that continues it, until that one is fully marked.
    """
    by_id: dict[uuid.UUID | None, Attempt] = {attempt.pk: attempt for attempt in attempts}
    for latest in attempts:
        attempt = None if latest.state == AttemptState.VOIDED else latest
        while attempt and (attempt.pk not in scores or scores[attempt.pk].open):
            attempt = by_id.get(attempt.continues_id)
        if attempt:
            yield attempt
