"""The rules that hold for one student and one quiz of a class: the schedule, then the dates of the
student's section and their accommodation (`placements`), then the newest override.

Only the database's clock decides (`now`); what a browser shows is display. Asked anew at every
step, so that extra time given during an attempt counts from the next request on. A page that only
reads can `use_snapshot`, in which the clock and a student's rules in a class are read once.
"""

import json
from collections.abc import Callable, Collection, Mapping
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any

from django.db.models import QuerySet

from academy.accounts.models import User
from academy.classes.access import is_somebody
from academy.classes.models import Membership, Role, SchoolClass
from academy.quizzes.models import Attempt, PolicyOverride, QuizSchedule
from academy.quizzes.models.schedules import Aggregate, FixedKeys, Mode, Results
from academy.quizzes.schedules import late_penalty, placements
from academy.quizzes.schedules.curves import NO_CURVE, Curve, read_curve
from academy.quizzes.schedules.placements import USUAL, Placement
from labs.ids import ClassId, QuizId
from labs.queries import compile_once, fetch_rows, take_first
from labs.users import AnyUser
from lessons.access.snapshots import is_in_snapshot, read_once

ALL = Decimal(1)
NOTHING = Decimal(0)
CLOSING_MINUTE_S = 60  # homework that closes at 23:59 has no timer, so it takes all of that minute
# Of a result. "paper" is the questions with the student's answers, and "score" the points of each.
# "feedback" includes the reasons of regrades.
PARTS = ("paper", "total", "score", "feedback", "key")
SOLUTIONS = ("feedback", "key")
# Of two values of a rule, the one that is better for the student. No limit is better than any.
GENEROUS: dict[str, Callable[[Any, Any], Any]] = {
    "opens_at": min,
    "due_at": max,
    "closes_at": max,
    "time_limit_s": max,
    "attempts_max": max,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Policy:
    """Moments are in UTC, and None means that there is no such limit."""

    mode: str = Mode.TAKE_HOME
    opens_at: datetime | None = None
    due_at: datetime | None = None
    closes_at: datetime | None = None
    time_limit_s: int | None = None
    grace_s: int = 0
    attempts_max: int | None = None
    aggregate: str = Aggregate.BEST
    shuffle: bool = True
    shuffle_choices: bool = False  # even without `shuffle`
    # as in QuizSchedule
    kept_versions: Mapping[str, int] = field(default_factory=dict, compare=False)
    kept_slots: list[dict[str, Any]] | None = field(default=None, compare=False)
    layout: list[list[str]] = field(default_factory=list, compare=False)
    left_out: list[str] = field(default_factory=list, compare=False)
    late: tuple[late_penalty.Step, ...] = ()
    late_zone: str = ""
    curve: Curve = NO_CURVE
    reopened_until: datetime | None = None  # of one attempt, which has at least until then
    results: str = ""  # one of `Results`; practice and homework show everything at once
    released_at: datetime | None = None
    marks_released_at: datetime | None = None  # of the total alone
    reason: str = ""  # why these rules differ from the class's
    has_section_dates: bool = False
    ends_at: datetime | None = None  # for the last student, if the results wait for that
    omitted: Collection[str] = field(default=(), compare=False)  # as in QuizSchedule
    kept_parts: Mapping[str, int] = field(default_factory=dict, compare=False)  # as in Attempt
    fixed_keys: int = FixedKeys.NONE

    def deadline(self, started_at: datetime) -> datetime | None:
        """When an attempt begun then is over: its time or the quiz's end, whichever comes first."""
        ends = [self.closes_at] if self.closes_at else []
        ends += [started_at + timedelta(seconds=self.time_limit_s)] if self.time_limit_s else []
        if ends and self.reopened_until:
            return max(min(ends), self.reopened_until)
        return min(ends, default=None)

    def is_open(self, at: datetime) -> bool:
        return (self.opens_at is None or self.opens_at <= at) and self.goes_on(at)

    def goes_on(self, at: datetime) -> bool:
        return self.closes_at is None or at < max(self.closes_at, self.reopened_until or at)

    def takes_work_from(self, at: datetime) -> bool:
        """Whether a result of homework from that moment counts, with the grace period."""
        return self.goes_on(at - timedelta(seconds=self.grace_s))

    def is_over(self, started_at: datetime, at: datetime) -> bool:
        """Whether nothing counts any more in an attempt begun then: its deadline and the grace
        after it have passed.
        """
        deadline = self.deadline(started_at)
        return deadline is not None and at > deadline + timedelta(seconds=self.grace_s)

    def credit(self, attempt: Attempt) -> Decimal:
        """The share of its marks that the attempt keeps: all of them until it is submitted."""
        due_at = self.find_due_at(attempt)
        if due_at is None or attempt.counts_as_of is None:
            return ALL
        limits = late_penalty.cut_offs(due_at, self.late, self.late_zone)
        return late_penalty.credit(attempt.counts_as_of, due_at, limits)

    def find_due_at(self, attempt: Attempt) -> datetime | None:
        """A later due time forgives submitted work, but an earlier one never makes it late."""
        return self.due_at and max(self.due_at, attempt.due_at or self.due_at)

    @property
    def takes_late_work(self) -> bool:
        return self.due_at is not None and (self.closes_at is None or self.due_at < self.closes_at)

    @property
    def cut_offs(self) -> list[late_penalty.CutOff]:
        """The steps of the late penalty that a submission before the closing can reach."""
        if self.due_at is None or not self.takes_late_work:
            return []
        limits = late_penalty.cut_offs(self.due_at, self.late, self.late_zone)
        return late_penalty.end_at_closing(limits, self.closes_at)

    def shows(self, part: str, at: datetime) -> bool:
        """Whether the class's rules show one of PARTS by now. Pages ask `visibility`."""
        if not self.results or self.released_at or (part == "total" and self.marks_released_at):
            return True
        if self.results == Results.AT_ONCE and part not in SOLUTIONS:
            return True
        if self.results != Results.RELEASE and self.ends_at and self.ends_at <= at:
            return True
        return self.kept_parts.get(part, -1) >= self.fixed_keys

    @property
    def solutions_at(self) -> datetime | None:
        """None until that is known."""
        by_date = None if self.results == Results.RELEASE else self.ends_at
        return min(filter(None, (by_date, self.released_at)), default=None)


PRACTICE = Policy()


@read_once
def now() -> datetime:
    """The database's clock, at this moment and not at the transaction's beginning."""
    return fetch_rows("SELECT clock_timestamp()")[0][0]


def of_schedule(
    schedule: QuizSchedule, override: PolicyOverride | None, placement: Placement = USUAL
) -> Policy:
    """For the rules of a student, ask `for_user`, `of_students` or `of_quizzes`."""
    placed = placement.applied(schedule)
    limit_s = time_limit(schedule, placed, override)
    factor = max(placement.time_factor or 1, getattr(override, "time_factor", None) or 1)
    due_at, closes_at = find_end_dates(
        placed, override, count_extra_s(schedule, placed, limit_s, factor)
    )
    delay = placement.end_delay
    return Policy(
        mode=schedule.mode,
        opens_at=chosen("opens_at", placed, override),
        due_at=due_at,
        closes_at=closes_at,
        time_limit_s=limit_s,
        grace_s=max(schedule.grace_s, CLOSING_MINUTE_S * schedule.is_homework),
        attempts_max=None if schedule.is_homework else chosen("attempts_max", placed, override),
        aggregate=schedule.aggregate,
        shuffle=schedule.shuffle,
        shuffle_choices=schedule.shuffle_choices,
        kept_versions=schedule.kept_versions,
        kept_slots=schedule.kept_slots,
        layout=schedule.layout,
        left_out=schedule.left_out,
        late=tuple((Decimal(str(n)), Decimal(str(percent)) / 100) for n, percent in schedule.late),
        late_zone=schedule.late_zone,
        curve=read_curve(schedule),
        results="" if schedule.is_homework else schedule.timing,
        released_at=schedule.released_at,
        marks_released_at=schedule.marks_released_at,
        reason=f"{placement.explain(placed)} {override.reason if override else ''}".strip(),
        has_section_dates=placement.has_dates,
        ends_at=None
        if delay is None
        else postpone(schedule.closes_at, schedule.grace_s + delay.total_seconds()),
        omitted=schedule.omitted,
        kept_parts=json.loads(placement.kept_parts or "{}"),
        fixed_keys=schedule.fixed_keys,
    )


def count_extra_s(
    schedule: QuizSchedule, placed: QuizSchedule, limit_s: int | None, factor: Decimal | int
) -> int:
    """By how much a student's time exceeds the class's time limit, or else its short window."""
    if limit_s and schedule.time_limit_s:
        return max(0, limit_s - schedule.time_limit_s)
    return int(placements.measure_window_s(placed) * (factor - 1)) if factor > 1 else 0


def find_end_dates(
    placed: QuizSchedule, override: PolicyOverride | None, extra_s: int
) -> tuple[datetime | None, datetime | None]:
    """A student's due and closing times. Extra time moves those of the class or the section. It
    does not move a date that an instructor has chosen for this student.
    """
    if extra_s:
        placed = copy(placed)
        placed.due_at = postpone(placed.due_at, extra_s)
        placed.closes_at = postpone(placed.closes_at, extra_s)
    due_at, closes_at = chosen("due_at", placed, override), chosen("closes_at", placed, override)
    if override and not override.due_at and due_at and closes_at:
        is_due_at_closing = placed.due_at == placed.closes_at
        due_at = closes_at if is_due_at_closing else min(due_at, closes_at)
    return due_at, closes_at


def postpone(at: datetime | None, seconds: float) -> datetime | None:
    return at and at.astimezone(UTC) + timedelta(seconds=seconds)


def chosen(name: str, schedule: QuizSchedule, override: PolicyOverride | None) -> Any:
    """The value of a rule that an override can replace."""
    given, usual = getattr(override, name, None), getattr(schedule, name)
    if override is None or given is None:
        return usual
    holds = override.exact or name in override.stricter
    return given if holds or not gives_less(name, given, usual) else usual


def time_limit(
    schedule: QuizSchedule, placed: QuizSchedule, override: PolicyOverride | None
) -> int | None:
    """An override's factor and an accommodation are not multiplied: the longer time holds."""
    usual = chosen("time_limit_s", placed, override)
    if override is None or override.time_factor is None or usual is None:
        return usual
    limit = int(chosen("time_limit_s", schedule, override) * override.time_factor)
    return limit if override.exact else max(limit, usual)


def gives_less(name: str, given: Any, usual: Any) -> bool:
    """Whether a student's own value of a rule is worse for them than the class's."""
    return given is not None and (usual is None or GENEROUS[name](given, usual) != given)


def override_of(schedule: QuizSchedule, user: User | int) -> PolicyOverride | None:
    """The newest one."""
    return take_first(_list_newest_override(schedule, user))


@compile_once
def _list_newest_override(schedule: QuizSchedule, user: User | int) -> QuerySet[PolicyOverride]:
    return PolicyOverride.objects.filter(schedule=schedule, user=user).order_by("-pk")[:1]


def for_user(schedule: QuizSchedule, user: User | int) -> Policy:
    user_id = user.pk if isinstance(user, User) else user
    if is_in_snapshot():  # the page will ask about the class's other quizzes too
        return of_quizzes([schedule], user_id)[schedule.pk]
    placement, may_have_override = placements.of_user(schedule, user_id)
    override = override_of(schedule, user_id) if may_have_override else None
    return of_schedule(schedule, override, placement)


@read_once
@compile_once
def _list_overrides(user: int) -> QuerySet[PolicyOverride]:
    return PolicyOverride.objects.filter(user=user).order_by("pk")


def of_whole_class(schedules: Collection[QuizSchedule]) -> dict[int, Policy]:
    """By schedule, the rules without anybody's own, but with the last student's end."""
    dated = [one for one in schedules if one.results != Results.RELEASE and not one.is_homework]
    placed = placements.of(dated) if dated else {}
    delays = {pk: placement.end_delay for (pk, _), placement in placed.items()}
    return {
        one.pk: of_schedule(one, None, Placement(end_delay=delays.get(one.pk, USUAL.end_delay)))
        for one in schedules
    }


def of_quizzes(schedules: Collection[QuizSchedule], user_id: int) -> dict[int, Policy]:
    """The rules for one student, by schedule, from one query and one for each class."""
    newest = {one.schedule_id: one for one in _list_overrides(user_id)}
    placed: dict[tuple[int, int], Placement] = {}
    for school_class in {one.school_class_id for one in schedules}:
        placed |= placements.of_class(school_class, [user_id])
    return {
        one.pk: of_schedule(one, newest.get(one.pk), placed.get((one.pk, user_id), USUAL))
        for one in schedules
    }


def of_students(
    schedule: QuizSchedule, users: Collection[int] | None = None
) -> Callable[[int], Policy]:
    """The rules for each student, by user, from two queries. `users`: only these are asked for."""
    rows = PolicyOverride.objects.filter(schedule=schedule).order_by("pk")
    newest = {one.user_id: one for one in (rows if users is None else rows.filter(user__in=users))}
    placed = placements.of([schedule], users)
    return lambda user: of_schedule(
        schedule, newest.get(user), placed.get((schedule.pk, user), USUAL)
    )


def list_schedules(user: AnyUser) -> list[QuizSchedule]:
    """The graded work of the open classes in which the user is a student."""
    return list_own_schedules(user.pk) if is_somebody(user) else []


def select_schedules(user: User | int) -> QuerySet[QuizSchedule]:
    enrolments = Membership.objects.agreed().filter(
        user=user, role=Role.STUDENT, school_class__archived_at=None
    )
    rows = QuizSchedule.objects.filter(school_class__in=enrolments.values("school_class"))
    return rows.filter(ungraded_at=None).select_related("quiz")


list_own_schedules = read_once(compile_once(select_schedules))


def schedule_of(attempt: Attempt) -> QuizSchedule | None:
    if is_in_snapshot():
        return _map_schedules(attempt.school_class_id).get(attempt.quiz_id)
    if attempt.school_class_id is None:
        return None
    return take_first(_list_schedules(QuizId(attempt.quiz_id), ClassId(attempt.school_class_id)))


@read_once
def _map_schedules(school_class: int | None) -> dict[int, QuizSchedule]:
    return {schedule.quiz_id: schedule for schedule in _list_class_schedules(school_class)}


@compile_once
def _list_class_schedules(school_class: int | None) -> QuerySet[QuizSchedule]:
    return QuizSchedule.objects.filter(school_class=school_class).order_by()


@compile_once
def _list_schedules(quiz: QuizId, school_class: ClassId | None) -> QuerySet[QuizSchedule]:
    return QuizSchedule.objects.filter(quiz=quiz, school_class=school_class).order_by()


def of_attempt(attempt: Attempt) -> Policy:
    """Practice has no rules. A class without a schedule any more keeps its attempts, and nothing
    more is discounted. To learn what the attempt shows, ask `visibility`.
    """
    return of_class(attempt, attempt.school_class) if attempt.school_class else PRACTICE


def of_class(attempt: Attempt, school_class: SchoolClass) -> Policy:
    """By the rules of the class alone."""
    schedule = schedule_of(attempt)
    rules = PRACTICE if schedule is None else for_user(schedule, attempt.user_id)
    return within(school_class, rules, attempt.reopened_until)


def within(
    school_class: SchoolClass, rules: Policy, reopened_until: datetime | None = None
) -> Policy:
    """The rules of one attempt. An archived class is closed, also for one that was reopened."""
    archived_at = school_class.archived_at
    if archived_at is None:
        return replace(rules, reopened_until=reopened_until) if reopened_until else rules
    return replace(
        rules,
        closes_at=min(rules.closes_at or archived_at, archived_at),
        ends_at=min(rules.ends_at or archived_at, archived_at),
        reopened_until=reopened_until and min(reopened_until, archived_at),
    )
