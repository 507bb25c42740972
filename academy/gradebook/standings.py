"""Where each student stands in an assessment.

A `Standing` says whether its student has yet to sit, is writing or has finished, which result
counts, and whether they could have seen the solutions. Live, the staff's actions, the release,
"Needs you", a grade's explanation and finalising all ask here, and import contracts keep them from
working it out again. The number of queries does not depend on the number of students.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum, auto
from functools import cache, partial
from operator import attrgetter
from typing import Any
from uuid import UUID

from django.db.models import Exists, Func, OuterRef, Q, QuerySet, Value
from django.utils.functional import cached_property

from academy.classes.models import Membership, SchoolClass
from academy.classes.names import by_last_name
from academy.gradebook import results
from academy.gradebook.exposures import Exposure, Exposures
from academy.gradebook.models import GradebookEvent
from academy.gradebook.paper_marks import PAPER
from academy.quizzes.attempts import continuations
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import Attempt, Mode, PolicyOverride, QuizSchedule, State
from academy.quizzes.schedules import placements, policy
from academy.quizzes.schedules.policy import Policy
from labs.queries import compile_once, match_any

EXEMPT = GradebookEvent.State.EXEMPT
PERSONAL = (
    "id",
    "user_id",
    "actor_id",
    "created_at",
)  # the columns of an override that are no rule
read_rules = attrgetter(
    *(column.attname for column in PolicyOverride._meta.fields if column.attname not in PERSONAL)
)


class Stage(Enum):
    EXPECTED = auto()  # for a first sitting or a make-up
    WRITING = auto()
    FINISHED = auto()
    ABSENT = auto()  # it closed for them, and they have no result
    EXCUSED = auto()


@dataclass(kw_only=True)
class Standing:
    schedule: QuizSchedule
    enrolment: Membership
    rules: Policy
    override: PolicyOverride | None
    at: datetime
    exposures: Exposures  # shared by the class
    attempts: list[Attempt] = field(default_factory=list)  # all of them, by number
    decision: GradebookEvent | None = None  # a mark by hand or an exemption, which outranks them
    paper_marked_at: datetime | None = None

    # --- The sitting ---

    @property
    def stage(self) -> Stage:
        """A mark by hand ends no sitting, because it is often a 0 that waits for a make-up."""
        if self.is_writing:
            return Stage.WRITING
        if self.is_excused and not self.may_still_sit:
            return Stage.EXCUSED
        if self.may_still_sit and (self.make_up_at or not self.finished_at):
            return Stage.EXPECTED
        return Stage.FINISHED if self.finished_at or self.decision else Stage.ABSENT

    @cached_property
    def included(self) -> list[Attempt]:
        return [attempt for attempt in self.attempts if attempt.state != State.VOIDED]

    @cached_property
    def attempt(self) -> Attempt | None:
        """The one in progress, or else the last that counts."""
        return max(self.included, key=lambda own: (not own.is_over, own.number), default=None)

    @property
    def excluded(self) -> Attempt | None:
        """The last attempt that was excluded, with no other version in its place."""
        return next(filter(self.is_excluded, reversed(self.attempts)), None)

    def is_excluded(self, attempt: Attempt) -> bool:
        return not continuations.find_current(continuations.list_versions(attempt, self.attempts))

    @property
    def used(self) -> int:
        return sum(attempt.is_used_up for attempt in self.attempts)

    @cached_property
    def is_writing(self) -> bool:
        return any(attempt.state == State.IN_PROGRESS for attempt in self.attempts)

    @property
    def finished_at(self) -> datetime | None:
        ends = (attempt.submitted_at for attempt in self.included)
        return max(filter(None, ends), default=self.paper_marked_at)

    @property
    def can_begin(self) -> bool:
        """Whether the rules allow another attempt, now or after they open."""
        has_attempts = self.rules.attempts_max is None or self.used < self.rules.attempts_max
        return has_attempts and self.rules.goes_on(self.at)

    @property
    def may_still_sit(self) -> bool:
        """Nobody waits for an excused student, unless they were given new rules afterwards."""
        if self.decision and self.is_excused:
            is_invited = self.override and self.override.created_at > self.decision.created_at
            return bool(is_invited) and self.can_begin
        if self.schedule.mode == Mode.PAPER and (self.paper_marked_at or self.decision):
            return self.make_up_at is not None
        return self.can_begin

    @property
    def make_up_at(self) -> datetime | None:
        """When the student's own sitting opens, if they have yet to begin it."""
        own, opens_at = self.override, self.rules.opens_at
        if not (own and opens_at and own.opens_at == opens_at):
            return None
        has_sat = self.finished_at and self.finished_at > max(opens_at, own.created_at)
        return opens_at if self.can_begin and not (has_sat or self.is_writing) else None

    # --- The result ---

    @property
    def is_excused(self) -> bool:
        return self.decision is not None and self.decision.state == EXEMPT

    @property
    def is_unmarked(self) -> bool:
        """Whether the grade waits for a mark."""
        waits = any(attempt.is_over and attempt.state != State.GRADED for attempt in self.attempts)
        return waits and (self.decision is None or self.has_hidden_work)

    @property
    def has_hidden_work(self) -> bool:
        """Whether the decision outranks work that its author cannot have seen."""
        worked_at = self.at if self.is_writing else self.finished_at
        return bool(self.decision and worked_at and self.decision.created_at < worked_at)

    def load_marks(self) -> tuple[list[Attempt], dict[UUID, list[Graded]]]:
        """The attempts that make the grade without a decision, and the marks of all that might."""
        graded = results.load_marks(self.attempts)
        return list(results.select_counted_attempts(self.attempts, graded)), graded

    # --- The solutions ---

    def find_exposure(self, *, is_reopening: bool = False) -> Exposure | None:
        """The solutions that the student could know if they wrote now."""
        return self.exposures.find(self.enrolment.user_id, self.at, is_reopening=is_reopening)

    def list_exposed_attempts(self) -> list[tuple[Attempt, Exposure]]:
        """The attempts that count and have an answer from after the solutions were shown."""
        pairs = ((attempt, self.exposures.check(attempt)) for attempt in self.included)
        return [(attempt, exposure) for attempt, exposure in pairs if exposure]


def list_students(school_class_id: int) -> list[Membership]:
    students = Membership.objects.in_gradebook().filter(school_class=school_class_id)
    return by_last_name(students.select_related("user"))


def load_standing(schedule: QuizSchedule, user: Any) -> Standing:
    """Also of somebody who has left the class, because their attempts stay."""
    where = {"school_class": schedule.school_class, "user": user}
    enrolment = Membership.with_dropped.filter(**where).select_related("user").first()
    return load_standings(schedule, [enrolment or Membership(**where)])[0]


def load_standings(
    schedule: QuizSchedule, students: Iterable[Membership] | None = None
) -> list[Standing]:
    """Of these students, or else of all present ones by last name."""
    students = list_students(schedule.school_class_id) if students is None else students
    enrolments = {student.user_id: student for student in students}
    at, placed, users = policy.now(), placements.of([schedule], enrolments), encode_keys(enrolments)
    overrides = {override.user_id: override for override in _list_overrides(schedule, users)}
    attempts = _list_attempts(schedule.quiz_id, schedule.school_class_id, users)
    exposures = Exposures(schedule, attempts, at)
    alike = pick_alike(overrides.values())
    find_rules = cache(partial(policy.of_schedule, schedule))
    standings = {
        user: Standing(
            schedule=schedule,
            enrolment=enrolment,
            rules=find_rules(alike.get(user), placed.get((schedule.pk, user), placements.USUAL)),
            override=overrides.get(user),
            at=at,
            exposures=exposures,
        )
        for user, enrolment in enrolments.items()
    }
    for attempt in attempts:
        standings[attempt.user_id].attempts.append(attempt)
    for decision in _list_decisions(schedule, users):
        standings[decision.user_id].decision = decision
        decision.user = enrolments[decision.user_id].user
    if schedule.mode == Mode.PAPER:
        add_papers(schedule, standings)
    return list(standings.values())


def pick_alike(overrides: Iterable[PolicyOverride]) -> dict[int, PolicyOverride]:
    """By user, the first override with the same rules. After time for all, most are equal."""
    first: dict[str, PolicyOverride] = {}
    return {
        override.user_id: first.setdefault(repr(read_rules(override)), override)
        for override in overrides
    }


def match_users(users: Any) -> Func:
    """Takes an expression for the result of `encode_keys`."""
    return match_any("user", users, "bigint")


def encode_keys(keys: Iterable[int]) -> str:
    """As an array's literal, because psycopg converts each key of a list separately."""
    return f"{{{','.join(map(str, keys))}}}"


@compile_once
def _list_overrides(schedule: QuizSchedule, users: str) -> QuerySet[PolicyOverride]:
    overrides = PolicyOverride.objects.filter(match_users(users), schedule=schedule)
    return overrides.order_by("user", "-pk").distinct("user")


def select_attempts(quiz: int, school_class: int, users: str) -> QuerySet[Attempt]:
    attempts = Attempt.objects.filter(match_users(users), quiz=quiz, school_class=school_class)
    return attempts.order_by("number")


_list_attempts = compile_once(select_attempts)


@compile_once
def _list_decisions(schedule: QuizSchedule, users: str) -> QuerySet[GradebookEvent]:
    return results.select_decisions(column__schedule=schedule).filter(match_users(users))


def add_papers(schedule: QuizSchedule, standings: dict[int, Standing]) -> None:
    """A curve logs every score again, so only a changed score counts as newly marked."""
    events = GradebookEvent.objects.filter(
        match_users(Value(encode_keys(standings))), column__schedule=schedule, why__has_key=PAPER
    )
    scores: dict[int, Any] = {}
    for user, why, at in events.order_by("pk").values_list("user", "why", "created_at"):
        if (score := why[PAPER] and why[PAPER][:2]) != scores.get(user):
            scores[user] = score
            standings[user].paper_marked_at = at if score else None


# --- Across the assessments of a class ---


def load_decisions(**where: Any) -> list[GradebookEvent]:
    """The marks by hand and exemptions in force, with their columns."""
    return list(results.select_decisions(**where).select_related("column", "user"))


@compile_once
def list_excused(school_class: SchoolClass) -> QuerySet[Any]:
    """Pairs of a schedule and a user."""
    decisions = results.select_decisions(school_class=school_class, state=EXEMPT)
    return decisions.values_list("column__schedule", "user")


def select_doubtful(school_class: SchoolClass, since: datetime) -> QuerySet[QuizSchedule]:
    """The assessments that may have hidden work, or a recent exam or reopening. This spares the
    class's overview the standings of all others.
    """
    attempts = school_class.attempts.exclude(state=State.VOIDED)
    later_attempts = attempts.filter(
        Q(submitted_at=None) | Q(submitted_at__gt=OuterRef("created_at")),
        quiz=OuterRef("column__schedule__quiz"),
        user=OuterRef("user"),
    )
    hiding = results.select_decisions(school_class=school_class).filter(
        Exists(later_attempts) | Q(column__schedule__mode=Mode.PAPER)
    )
    recent = attempts.filter(Q(quiz__is_exam=True) | ~Q(continues=None), submitted_at__gt=since)
    return school_class.quiz_schedules.filter(
        Q(column__in=hiding.values("column")) | Q(quiz__in=recent.values("quiz")), ungraded_at=None
    ).select_related("quiz")
