"""Releases the results of a quiz or an exam, and finds out who has yet to sit it.

`quizzes.schedules.visibility` decides what each step shows. The functions that change a schedule
raise Refused if its class is archived.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from academy.classes.models import Membership
from academy.classes.names import by_last_name
from academy.gradebook import paper_marks
from academy.gradebook.models import GradebookEvent
from academy.quiz_management import scheduling
from academy.quizzes.models import OVER, Attempt, QuizSchedule, State
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused

Decision = GradebookEvent.State


@transaction.atomic
def release(schedule: QuizSchedule, shown: bool) -> QuizSchedule:
    """Shows everything that waits for a date or for a release, or hides it all again."""
    held = scheduling.lock(schedule)
    held.released_at = (held.released_at or policy.now()) if shown else None
    held.marks_released_at = held.marks_released_at if shown else None
    held.save(update_fields=["released_at", "marks_released_at"])
    return held


@transaction.atomic
def release_marks(schedule: QuizSchedule) -> QuizSchedule:
    """Shows each student their total, and nothing about single questions."""
    held = scheduling.lock(schedule)
    if not held.holds_results:
        raise Refused(f"{held.quiz} shows its marks by its own rules.")
    held.marks_released_at = held.marks_released_at or policy.now()
    held.save(update_fields=["marks_released_at"])
    return held


@transaction.atomic
def hold_results(schedule: QuizSchedule, holds: bool) -> QuizSchedule:
    """Switches an exam between waiting for a release and showing its results by date."""
    held = scheduling.lock(schedule)
    if holds and not held.quiz.is_exam:
        raise Refused("Only an exam can hold its results. Change the rules of this quiz instead.")
    if held.holds_results != holds:
        held.holds_results, held.released_at, held.marks_released_at = holds, None, None
        held.save(update_fields=["holds_results", "released_at", "marks_released_at"])
    return held


@dataclass(slots=True, kw_only=True)
class Turnout:
    """The students of an exam, by name. Those who are excused appear nowhere."""

    schedule: QuizSchedule
    writing: list[str] = field(default_factory=list)
    expected: list[str] = field(default_factory=list)  # they can still begin an attempt
    absent: list[str] = field(default_factory=list)  # it closed for them without one
    unmarked: list[str] = field(default_factory=list)
    finished: int = 0

    @property
    def is_over(self) -> bool:
        """Whether the last sitting has ended."""
        return bool(self.finished) and not (self.writing or self.expected)

    @property
    def is_complete(self) -> bool:
        return not (self.writing or self.expected or self.absent or self.unmarked)


def count_turnout(schedule: QuizSchedule) -> Turnout:
    """The number of queries does not depend on the class. A mark by hand counts as a sitting."""
    students = Membership.objects.in_gradebook().filter(school_class=schedule.school_class_id)
    states, decisions = load_states(schedule), load_decisions(schedule)
    papers = paper_marks.load_scores(schedule)
    rules_of, now, turnout = policy.of_students(schedule), policy.now(), Turnout(schedule=schedule)
    for student in by_last_name(students.select_related("user")):
        own, decision = states.get(student.user_id, []), decisions.get(student.user_id)
        if State.IN_PROGRESS in own:
            turnout.writing.append(student.name)
        elif decision == Decision.EXEMPT:
            continue
        elif decision == Decision.OVERRIDE or student.user_id in papers:
            turnout.finished += 1
        elif can_begin(rules_of(student.user_id), len(own), now):
            turnout.expected.append(student.name)
        elif not own:
            turnout.absent.append(student.name)
        else:
            turnout.finished += 1
            if set(own) != {State.GRADED}:
                turnout.unmarked.append(student.name)
    return turnout


def can_begin(rules: policy.Policy, used: int, at: datetime) -> bool:
    return rules.goes_on(at) and (rules.attempts_max is None or used < rules.attempts_max)


def load_states(schedule: QuizSchedule) -> dict[int, list[str]]:
    """The states of the attempts that count or are in progress, by user."""
    attempts = Attempt.objects.filter(
        quiz=schedule.quiz_id,
        school_class=schedule.school_class_id,
        state__in=(State.IN_PROGRESS, *OVER),
    )
    states: dict[int, list[str]] = {}
    for user, state in attempts.values_list("user", "state"):
        states.setdefault(user, []).append(state)
    return states


def load_decisions(schedule: QuizSchedule) -> dict[int, str]:
    """The newest decision about each student's cell in the gradebook, by user."""
    events = GradebookEvent.objects.filter(
        column__schedule=schedule, state__in=(Decision.EXEMPT, Decision.OVERRIDE, Decision.LIFTED)
    )
    return dict(events.order_by("pk").values_list("user", "state"))


def select_unreleased() -> QuerySet[QuizSchedule]:
    """The exams of open classes whose students do not have their marks yet."""
    return QuizSchedule.objects.filter(
        holds_results=True,
        released_at=None,
        marks_released_at=None,
        ungraded_at=None,
        school_class__archived_at=None,
    ).select_related("quiz", "school_class")


def select_unreminded() -> QuerySet[QuizSchedule]:
    """The unreleased exams without a reminder, or that somebody has sat since the last one."""
    later = Attempt.objects.filter(
        quiz=OuterRef("quiz"),
        school_class=OuterRef("school_class"),
        submitted_at__gt=OuterRef("reminded_at"),
    )
    return select_unreleased().filter(Q(reminded_at=None) | Exists(later))


def list_ready(schedules: QuerySet[QuizSchedule]) -> list[Turnout]:
    """Those whose last sitting has ended."""
    opened = schedules.exclude(opens_at__gt=timezone.now())
    return [turnout for turnout in map(count_turnout, opened) if turnout.is_over]


def claim_reminder(schedule: QuizSchedule) -> bool:
    """False if another worker has sent the reminder since this schedule was read."""
    unchanged = QuizSchedule.objects.filter(pk=schedule.pk, reminded_at=schedule.reminded_at)
    return bool(unchanged.update(reminded_at=policy.now()))
