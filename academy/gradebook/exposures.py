"""Compares the times of answers with the times at which the solutions were shown."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import Protocol
from uuid import UUID

from django.db.models import F, Max, Q
from django.db.models.functions import Coalesce, Greatest, Now

from academy.quizzes.models import Attempt, AttemptItem, Mode, QuizSchedule
from academy.quizzes.schedules import disclosures


@dataclass(frozen=True, slots=True)
class Exposure:
    """A chance to know the solutions. It does not prove that the student looked."""

    since: datetime
    is_direct: bool  # or else only classmates were shown them


class Submitted(Protocol):
    @property
    def submitted_at(self) -> datetime | None: ...

    @property
    def first_submitted_at(self) -> datetime | None: ...


@dataclass
class Exposures:
    """For these attempts at one assessment. Nothing is read until it is needed."""

    schedule: QuizSchedule
    attempts: Sequence[Attempt]
    now: datetime
    submitters: disclosures.Submitters | None = None

    def may_concern(self, attempt: Submitted) -> bool:
        """Whether its times leave room for an exposure, so that `check` must read its answers."""
        if self.schedule.is_homework or (self._is_intended and not attempt.first_submitted_at):
            return False
        return (attempt.submitted_at or self.now) > (self._first_shown_at or self.now)

    def find(self, user: int, at: datetime, *, is_reopening: bool) -> Exposure | None:
        """For an answer that is given at this moment."""
        if self.schedule.is_homework or (self._is_intended and not is_reopening):
            return None
        if (own := self._shown_at.get(user)) and own < at:
            return Exposure(own, is_direct=True)
        first = self._first_shown_at
        return Exposure(first, is_direct=False) if first and first < at else None

    def check(self, attempt: Attempt) -> Exposure | None:
        if (answered_at := self._answered_at.get(attempt.pk)) is None:
            return None
        if attempt.deadline_at and not attempt.has_late_answers:
            answered_at = min(answered_at, attempt.deadline_at)  # the grace is for slow networks
        is_reopening = answered_at > (attempt.first_submitted_at or answered_at)
        return self.find(attempt.user_id, answered_at, is_reopening=is_reopening)

    @cached_property
    def _is_intended(self) -> bool:
        """Each attempt has its own variants, so their solutions wait for nobody. Printed papers
        are shared.
        """
        schedule = self.schedule
        return not (schedule.fixed_keys or schedule.quiz.task or schedule.mode == Mode.PAPER)

    @cached_property
    def _shown_at(self) -> dict[int, datetime]:
        return disclosures.load_times(self.schedule, self.now, self.submitters)

    @cached_property
    def _first_shown_at(self) -> datetime | None:
        if self.schedule.mode == Mode.PAPER:
            return self.schedule.released_at
        return min(self._shown_at.values(), default=None)

    @cached_property
    def _answered_at(self) -> dict[UUID, datetime | None]:
        """The last answer or command in a lab, of the attempts that ended late enough to matter."""
        later = list(filter(self.may_concern, self.attempts))
        if not later:
            return {}
        ended_at = Coalesce(F("attempt__submitted_at"), Now())
        commands = [
            Max(path, filter=Q(**{f"{path}__lte": ended_at}))
            for path in ("runs__run__commands__created_at", "runs__run__branches__created_at")
        ]
        items = AttemptItem.objects.filter(attempt__in=later).order_by().values_list("attempt")
        return dict(items.annotate(at=Greatest(Max("drafted_at"), *commands)))
