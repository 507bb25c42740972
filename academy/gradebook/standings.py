"""Where each student stands in an assessment.

A `Standing` says whether its student has yet to sit, is writing or has finished, which result
counts, and whether they could have seen the solutions. Live, the staff's actions, the release,
"Needs you", a grade's explanation and finalising all ask here, and import contracts keep them from
working it out again. The number of queries does not depend on the number of students.

The home page, Next, Progress and catching up need all of a class's assessments at once. They ask
`ClassStandings` for a `Summary`, which follows the same rules and says whether the work is done.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from functools import cache, partial
from operator import attrgetter
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import Exists, F, Func, Min, OuterRef, Q, QuerySet, Subquery, Value
from django.utils.functional import cached_property

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass, parse_stays
from academy.classes.names import by_last_name
from academy.gradebook import results
from academy.gradebook.exposures import Exposure, Exposures
from academy.gradebook.models import GradebookEvent, KeptGrades
from academy.gradebook.paper_marks import PAPER
from academy.quizzes.attempts import continuations
from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import Attempt, Mode, PolicyOverride, QuizSchedule, State
from academy.quizzes.models.attempts import uses_up_attempt
from academy.quizzes.schedules import placements, policy
from academy.quizzes.schedules.disclosures import Submitters
from academy.quizzes.schedules.placements import Placement
from academy.quizzes.schedules.policy import Policy
from labs.ids import ClassId, QuizId
from labs.queries import compile_once, match_any
from lessons.access.snapshots import read_once

EXEMPT = GradebookEvent.State.EXEMPT
type WorkId = tuple[int, int]  # the ids of a schedule and a user
PERSONAL = (
    "id",
    "user_id",
    "actor_id",
    "created_at",
)  # the columns of an override that are no rule
read_rules = attrgetter(
    *(column.attname for column in PolicyOverride._meta.fields if column.attname not in PERSONAL)
)


class Status(StrEnum):
    """Where a student stands in a piece of work, on every page. It never depends on a mark."""

    OPEN = "open"  # for a first sitting or a make-up
    WRITING = "writing"  # only a `Standing` tells this from open
    OVERDUE = "overdue"  # it can still be submitted
    DONE = "done"
    MISSED = "missed"  # it closed for them, and they have no result
    JOINED_LATE = "joined-late"  # it closed before they joined, and does not count against them
    AWAY = "away"  # likewise, between their leaving and their return
    UNMARKED = "unmarked"  # a paper whose total may be yet to be entered
    EXCUSED = "excused"
    OPTIONAL = "optional"  # only work without a grade


@dataclass(slots=True)
class AttemptRow:
    """The columns of an attempt that a `Sitting` reads."""

    state: str
    submitted_at: datetime | None
    grading_error: str
    continues_id: UUID | None
    first_submitted_at: datetime | None
    is_partial: bool

    @property
    def is_used_up(self) -> bool:
        return uses_up_attempt(self.state, self.grading_error)


class Sitting:
    """Whether a student has sat an assessment, and whether they still can."""

    schedule: QuizSchedule
    rules: Policy
    override: PolicyOverride | None
    at: datetime
    attempts: Sequence[Attempt | AttemptRow]
    decision: GradebookEvent | None  # a mark by hand or an exemption, which outranks the attempts
    paper_marked_at: datetime | None

    @property
    def used(self) -> int:
        return sum(attempt.is_used_up for attempt in self.attempts)

    @cached_property
    def is_writing(self) -> bool:
        return any(attempt.state == State.IN_PROGRESS for attempt in self.attempts)

    @property
    def submissions(self) -> list[datetime]:
        """The times of those that count."""
        return [
            attempt.submitted_at
            for attempt in self.attempts
            if attempt.submitted_at and attempt.state != State.VOIDED
        ]

    @property
    def finished_at(self) -> datetime | None:
        return max(ends) if (ends := self.submissions) else self.paper_marked_at

    @property
    def is_excused(self) -> bool:
        return self.decision is not None and self.decision.state == EXEMPT

    @property
    def hides_finished_work(self) -> bool:
        """Whether the decision is older than the last submission, or than the paper's total."""
        at = self.finished_at
        return bool(self.decision and at and self.decision.created_at < at)

    @property
    def can_begin(self) -> bool:
        """Whether the rules allow another attempt, now or after they open."""
        has_attempts = self.rules.attempts_max is None or self.used < self.rules.attempts_max
        return has_attempts and self.rules.goes_on(self.at)

    @property
    def is_invited(self) -> bool:
        """Whether the student was given new rules after a decision, and can begin under them."""
        own, decision = self.override, self.decision
        return bool(own and decision and own.created_at > decision.created_at) and self.can_begin

    @property
    def may_still_sit(self) -> bool:
        """Nobody waits for an excused student, unless they were given new rules afterwards."""
        if self.is_excused:
            return self.is_invited
        if self.schedule.mode == Mode.PAPER and (self.paper_marked_at or self.decision):
            return self.make_up_at is not None
        return self.can_begin

    @property
    def make_up_at(self) -> datetime | None:
        """When the student's own sitting opens, if they have yet to begin it."""
        own = self.override
        if not (own and own.opens_at and own.opens_at == self.rules.opens_at):
            return None
        has_sat = self.finished_at and self.finished_at > max(own.opens_at, own.created_at)
        return own.opens_at if self.can_begin and not (has_sat or self.is_writing) else None


@dataclass(kw_only=True)
class Standing(Sitting):
    schedule: QuizSchedule
    enrolment: Membership
    rules: Policy
    override: PolicyOverride | None
    at: datetime
    exposures: Exposures  # shared by the class
    attempts: list[Attempt] = field(default_factory=list)  # all of them, by number
    decision: GradebookEvent | None = None
    paper_marked_at: datetime | None = None

    # --- The sitting ---

    @property
    def status(self) -> Status:
        """A mark by hand ends no sitting, because it is often a 0 that waits for a make-up."""
        if self.is_writing:
            return Status.WRITING
        if self.is_excused and not self.may_still_sit:
            return Status.EXCUSED
        if self.may_still_sit and (self.make_up_at or not self.finished_at):
            return Status.OPEN
        return Status.DONE if self.finished_at or self.decision else Status.MISSED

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

    # --- The result ---

    @property
    def is_unmarked(self) -> bool:
        """Whether the grade waits for a mark."""
        waits = any(attempt.is_over and attempt.state != State.GRADED for attempt in self.attempts)
        return waits and (self.decision is None or self.has_hidden_work)

    @property
    def has_hidden_work(self) -> bool:
        """Whether the decision outranks work that its author cannot have seen."""
        return bool(self.decision and self.is_writing) or self.hides_finished_work

    def load_marks(self) -> tuple[list[Attempt], dict[UUID, list[Graded]]]:
        """The attempts that make the grade without a decision, and the marks of all that might."""
        graded = marks.graded(results.select_candidates(self.attempts))
        scores = marks.score_papers(graded)
        return list(results.select_counted_attempts(self.attempts, scores)), graded

    # --- The solutions ---

    def find_exposure(self, *, is_reopening: bool = False) -> Exposure | None:
        """The solutions that the student could know if they wrote now."""
        return self.exposures.find(self.enrolment.user_id, self.at, is_reopening=is_reopening)

    def list_exposed_attempts(self) -> list[tuple[Attempt, Exposure]]:
        """The attempts that count and have an answer from after the solutions were shown."""
        pairs = ((attempt, self.exposures.check(attempt)) for attempt in self.included)
        return [(attempt, exposure) for attempt, exposure in pairs if exposure]


@read_once
def list_students(school_class_id: int) -> list[Membership]:
    students = Membership.objects.in_gradebook().filter(school_class=school_class_id)
    return by_last_name(students.select_related("user"))


def select_stays(school_class: int) -> QuerySet[Any]:
    """Each student's id and the arguments of `read_stay`."""
    attempts = Attempt.objects.filter(school_class=OuterRef("school_class"), user=OuterRef("user"))
    first_attempt = Subquery(attempts.order_by("started_at").values("started_at")[:1])
    enrolments = Membership.with_dropped.in_gradebook().filter(school_class=school_class)
    columns = ("agreed_at", "dropped_at", "earlier_stays")
    return enrolments.order_by().values_list("user_id", first_attempt, *columns)


class Stay(NamedTuple):
    """A student's time in the class. Each of the `absences` is a leaving and a return."""

    joined_at: datetime
    left_at: datetime | None
    absences: Sequence[tuple[datetime, datetime]] = ()

    def find_arrival(self, closes_at: datetime | None) -> datetime | None:
        """When the student joined or came back, if they were not in the class at this closing."""
        if closes_at is None:
            return None
        if closes_at < self.joined_at:
            return self.joined_at
        return next((back for left, back in self.absences if left < closes_at < back), None)


def read_stay(
    first_attempt_at: datetime | None,
    agreed_at: datetime | None,
    dropped_at: datetime | None,
    earlier_stays: list[list[str]],
) -> Stay:
    """An attempt shows that its student was there, also where no stay is on record."""
    earlier = parse_stays(earlier_stays)
    arrivals = [*(joined for joined, _ in earlier), *filter(None, [agreed_at])]
    absences = list(zip((left for _, left in earlier), arrivals[1:], strict=False))
    return Stay(min(filter(None, (*arrivals, first_attempt_at, dropped_at))), dropped_at, absences)


def load_standing(schedule: QuizSchedule, user: User) -> Standing:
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
    attempts = _list_attempts(QuizId(schedule.quiz_id), ClassId(schedule.school_class_id), users)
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
        for (_, user), marked_at in date_papers(_list_papers(schedule, users)).items():
            standings[user].paper_marked_at = marked_at
    return list(standings.values())


def pick_alike(overrides: Iterable[PolicyOverride]) -> dict[int, PolicyOverride]:
    """By user, the first override with the same rules. After time for all, most are equal."""
    first: dict[str, PolicyOverride] = {}
    return {
        override.user_id: first.setdefault(repr(read_rules(override)), override)
        for override in overrides
    }


def match_users(users: Any) -> Func:
    """Takes the result of `encode_keys`, or the argument that stands for it in `compile_once`."""
    return match_any("user", Value(users) if isinstance(users, str) else users, "bigint")


def encode_keys(keys: Iterable[int]) -> str:
    """As an array's literal, because psycopg converts each key of a list separately."""
    return f"{{{','.join(map(str, keys))}}}"


@compile_once
def _list_overrides(schedule: QuizSchedule, users: str) -> QuerySet[PolicyOverride]:
    overrides = PolicyOverride.objects.filter(match_users(users), schedule=schedule)
    return overrides.order_by("user", "-pk").distinct("user")


def select_attempts(quiz: QuizId, school_class: ClassId, users: str) -> QuerySet[Attempt]:
    attempts = Attempt.objects.filter(match_users(users), quiz=quiz, school_class=school_class)
    return attempts.order_by("number")


_list_attempts = compile_once(select_attempts)


@compile_once
def _list_decisions(schedule: QuizSchedule, users: str) -> QuerySet[GradebookEvent]:
    return results.select_decisions(column__schedule=schedule).filter(match_users(users))


def select_papers(users: str, **where: Any) -> QuerySet[Any]:
    events = GradebookEvent.objects.filter(match_users(users), why__has_key=PAPER, **where)
    return events.order_by("pk").values_list("column__schedule", "user", "why", "created_at")


@compile_once
def _list_papers(schedule: QuizSchedule, users: str) -> QuerySet[Any]:
    return select_papers(users, column__schedule=schedule)


def date_papers(rows: Iterable[Any]) -> dict[WorkId, datetime | None]:
    """A curve logs every score again, so only a changed score or a make-up's is newly marked."""
    scores: dict[WorkId, Any] = {}
    marked_at = {}
    for schedule, user, why, at in rows:
        score = why[PAPER] and [*why[PAPER][:2], *why[PAPER][3:]]
        if score != scores.get((schedule, user)):
            scores[schedule, user] = score
            marked_at[schedule, user] = at if score else None
    return marked_at


# --- Across the assessments of a class ---


class Summary(Sitting):
    """A standing without marks and solutions. Its rules are read only if they matter."""

    def __init__(self, source: ClassStandings, schedule: QuizSchedule, user: int) -> None:
        self.source, self.schedule, self.user, self.at = source, schedule, user, source.at
        place = schedule.pk, user
        self.attempts = source.attempts.get((schedule.quiz_id, user), ())
        self.override, self.decision = source.overrides.get(place), source.decisions.get(place)
        self.paper_marked_at = source.papers.get(place) if schedule.mode == Mode.PAPER else None

    @cached_property
    def rules(self) -> Policy:  # type: ignore[override]
        return self.source.find_rules(self.schedule, self.user)

    @property
    def is_reopened(self) -> bool:
        return any(own.continues_id and own.state == State.IN_PROGRESS for own in self.attempts)

    @property
    def has_own_result(self) -> bool:
        """A reopened attempt keeps its result until the student submits again."""
        return self.finished_at is not None or self.is_reopened

    @property
    def mark_by_hand(self) -> GradebookEvent | None:
        return None if self.is_excused else self.decision

    @property
    def is_done(self) -> bool:
        """Submitted or marked. A make-up takes that back, as does an extension after a mark by
        hand, which is often a 0 for work that never came. Homework in which there is more to earn
        stays open until it is due.
        """
        if (
            self.attempts
            and self.attempts[-1].is_partial
            and self.at < (self.rules.due_at or self.at)
        ):
            return False
        if self.finished_at:
            return not self.make_up_at
        if self.decision is None or self.is_excused:
            return False
        return not (self.is_writing or self.make_up_at or (self.is_invited and self.may_still_sit))

    @property
    def status(self) -> Status:
        if self.is_excused:
            return Status.EXCUSED
        if self.is_done:
            return Status.DONE
        deadline = self.rules.due_at or self.rules.closes_at
        if deadline is None or self.at < deadline or self.is_reopened:
            return Status.OPEN
        if self.schedule.mode == Mode.PAPER:
            if not self.source.has_released_marks(self.schedule, since=deadline):
                return Status.UNMARKED
        elif self.is_writing or self.rules.goes_on(self.at):
            return Status.OVERDUE
        stay = self.source.stays.get(self.user)
        arrival = stay.find_arrival(self.rules.closes_at) if stay else None
        if not (stay and arrival) or self.source.has_zero(self.schedule, self.user, arrival):
            return Status.MISSED
        return Status.JOINED_LATE if arrival == stay.joined_at else Status.AWAY

    @property
    def worked_at(self) -> datetime | None:
        """When the student first finished it. The time at which staff gave a mark is not theirs."""
        if marked_at := self.paper_marked_at:
            return min(marked_at, self.rules.due_at or self.rules.closes_at or marked_at)
        return min(ends) if (ends := self.submissions) else None


class ClassStandings:
    """Of some students in all the assessments of a class. Each table is read once, when needed."""

    def __init__(self, school_class_id: int, users: Collection[int], at: datetime) -> None:
        self.school_class_id, self.users, self.at = school_class_id, sorted(users), at
        self.keys = encode_keys(self.users)
        self.usual_rules: dict[tuple[int, int], Policy] = {}  # by the identity of a placement

    def summarise(self, schedule: QuizSchedule, user: int) -> Summary:
        return Summary(self, schedule, user)

    @cached_property
    def attempts(self) -> dict[tuple[int, int], list[AttemptRow]]:
        """By quiz and user."""
        return _map_class_attempts(self.school_class_id, self.keys)

    @cached_property
    def overrides(self) -> dict[WorkId, PolicyOverride]:
        rows = _list_class_overrides(self.school_class_id, self.keys)
        return {(override.schedule_id, override.user_id): override for override in rows}

    @cached_property
    def decisions(self) -> dict[WorkId, GradebookEvent]:
        rows = _list_class_decisions(self.school_class_id, self.keys)
        return {(decision.schedule_id, decision.user_id): decision for decision in rows}

    @cached_property
    def papers(self) -> dict[WorkId, datetime | None]:
        return date_papers(_list_class_papers(self.school_class_id, self.keys))

    @cached_property
    def stays(self) -> dict[int, Stay]:
        rows = _list_stays(self.school_class_id, self.keys)
        return {user: read_stay(*times) for user, *times in rows}

    @cached_property
    def logged_zeros(self) -> set[WorkId]:
        return set(_list_logged_zeros(self.school_class_id, self.keys))

    @cached_property
    def kept(self) -> KeptGrades | None:
        return KeptGrades.objects.filter(school_class=self.school_class_id).first()

    @cached_property
    def placed(self) -> dict[WorkId, Placement]:
        return placements.of_class(self.school_class_id, self.users)

    @cached_property
    def first_marked_at(self) -> dict[int, datetime]:
        """By schedule, for any student of the class."""
        return dict(_list_first_marks(self.school_class_id))

    def find_rules(self, schedule: QuizSchedule, user: int) -> Policy:
        placement = self.placed.get((schedule.pk, user), placements.USUAL)
        if override := self.overrides.get((schedule.pk, user)):
            return policy.of_schedule(schedule, override, placement)
        if (key := (schedule.pk, id(placement))) not in self.usual_rules:
            self.usual_rules[key] = policy.of_schedule(schedule, None, placement)
        return self.usual_rules[key]

    def find_unusual(self, schedule: QuizSchedule) -> set[int]:
        """The users for `load_unusual`."""
        rows = [
            (user, attempt)
            for user in self.users
            for attempt in self.attempts.get((schedule.quiz_id, user), ())
        ]
        ends = ((user, attempt.submitted_at) for user, attempt in rows if attempt.submitted_at)
        first_at = dict(sorted(ends, reverse=True))
        submitters = Submitters(first_at, partial(self.find_rules, schedule))
        exposures = Exposures(schedule, (), self.at, submitters)
        opened = {place for place, override in self.overrides.items() if override.opens_at}
        return {user for pk, user in opened if pk == schedule.pk} | {
            user
            for user, attempt in rows
            if attempt.state == State.IN_PROGRESS or exposures.may_concern(attempt)
        }

    def has_zero(self, schedule: QuizSchedule, user: int, arrival: datetime) -> bool:
        """Whether work from before this arrival counts as 0, by a decision or since an upgrade."""
        is_kept = self.kept is not None and self.kept.covers(arrival)
        return is_kept or (schedule.pk, user) in self.logged_zeros

    def has_released_marks(self, schedule: QuizSchedule, *, since: datetime) -> bool:
        """An empty field on the mark sheet may be a paper that is still in the pile. It means an
        absence only if the staff entered marks and released them after the student's sitting.
        """
        releases = (schedule.released_at, schedule.marks_released_at)
        released_at = max(filter(None, releases), default=None)
        if released_at is None or released_at < since:
            return False
        marked_at = self.first_marked_at.get(schedule.pk)
        return marked_at is not None and marked_at <= released_at


@read_once
def _map_class_attempts(school_class: int, users: str) -> dict[tuple[int, int], list[AttemptRow]]:
    found = defaultdict(list)
    for quiz, user, *columns in _list_class_attempts(school_class, users):
        found[quiz, user].append(AttemptRow(*columns))
    return dict(found)


@compile_once
def _list_class_attempts(school_class: int, users: str) -> QuerySet[Any]:
    attempts = Attempt.objects.filter(match_users(users), school_class=school_class)
    return attempts.order_by("number").values_list(
        "quiz",
        "user",
        "state",
        "submitted_at",
        "grading_error",
        "continues",
        "first_submitted_at",
        "is_partial",
    )


@compile_once
def _list_class_overrides(school_class: int, users: str) -> QuerySet[PolicyOverride]:
    rows = PolicyOverride.objects.filter(match_users(users), schedule__school_class=school_class)
    return rows.order_by("schedule_id", "user_id", "-pk").distinct("schedule_id", "user_id")


@compile_once
def _list_class_decisions(school_class: int, users: str) -> QuerySet[Any]:
    decisions = results.select_decisions(school_class=school_class).filter(match_users(users))
    return decisions.annotate(schedule_id=F("column__schedule"))


@compile_once
def _list_class_papers(school_class: int, users: str) -> QuerySet[Any]:
    return select_papers(users, school_class=school_class)


@compile_once
def _list_stays(school_class: int, users: str) -> QuerySet[Any]:
    return select_stays(school_class).filter(match_users(users))


@compile_once
def _list_logged_zeros(school_class: int, users: str) -> QuerySet[Any]:
    zeros = GradebookEvent.objects.filter(
        match_users(users), school_class=school_class, why__has_key=results.MISSING
    )
    return zeros.order_by().values_list("column__schedule", "user")


@compile_once
def _list_first_marks(school_class: int) -> QuerySet[Any]:
    marks = GradebookEvent.objects.filter(
        Q(why__has_key=PAPER) | Q(state=GradebookEvent.State.OVERRIDE),
        school_class=school_class,
        column__schedule__mode=Mode.PAPER,
    )
    return marks.order_by().values_list("column__schedule").annotate(at=Min("created_at"))


def load_unusual(
    school_class: SchoolClass, schedules: Collection[QuizSchedule]
) -> dict[QuizSchedule, list[Standing]]:
    """The standings of the students who are writing, have an opening of their own, or may have
    answered after the solutions were shown. Most of a class needs none of the staff's attention.
    """
    if not schedules:
        return {}
    students = list_students(school_class.pk)
    # The solutions may have been shown first to somebody who has left since.
    users = set(school_class.attempts.order_by().values_list("user", flat=True).distinct())
    users.update(student.user_id for student in students)
    source, found = ClassStandings(school_class.pk, users, policy.now()), {}
    for schedule in schedules:
        unusual = source.find_unusual(schedule)
        chosen = [student for student in students if student.user_id in unusual]
        found[schedule] = load_standings(schedule, chosen) if chosen else []
    return found


def find_unmarked_papers(
    school_class: SchoolClass, schedules: Iterable[QuizSchedule | None], users: Collection[int]
) -> set[WorkId]:
    """Staff see a zero for such a paper, but its student must not, because it may be in the pile.
    Nobody marks the papers of an archived class.
    """
    papers = [schedule for schedule in schedules if schedule and schedule.mode == Mode.PAPER]
    source = ClassStandings(school_class.pk, users, policy.now())
    return {
        (schedule.pk, user)
        for schedule in ([] if school_class.archived else papers)
        for user in users
        if source.summarise(schedule, user).status is Status.UNMARKED
    }


def find_asked_exemptions(
    papers: Mapping[int, QuizSchedule], source: ClassStandings
) -> dict[tuple[int, int], datetime]:
    """Finds the assistants' requests for exemptions that neither a decision nor a new total has
    answered, and returns their times by user and column. `papers` are by column.
    """
    states = GradebookEvent.State
    answers = GradebookEvent.objects.filter(
        school_class=source.school_class_id,
        column=OuterRef("column"),
        user=OuterRef("user"),
        pk__gt=OuterRef("pk"),
        state__in=(*results.BY_HAND, states.LIFTED),
    )
    asked = GradebookEvent.objects.filter(
        ~Exists(answers), match_users(source.keys), column__in=papers, state=states.ASKED
    )
    return {
        (user, column): at
        for user, column, at in asked.values_list("user", "column", "created_at")
        if (source.papers.get((papers[column].pk, user)) or at) <= at
    }


def load_decisions(**where: Any) -> list[GradebookEvent]:
    """The marks by hand and exemptions in force, with their columns."""
    return list(results.select_decisions(**where).select_related("column", "user"))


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
