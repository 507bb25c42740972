"""The rules that hold for one student and one quiz of a class: the schedule, then the dates of the
student's section and their accommodation (`placements`), then the newest override.

Only the database's clock decides (`now`); what a browser shows is display. Asked anew at every
step, so that extra time given during an attempt counts from the next request on.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any

from django.db.models import QuerySet

from academy.classes.models import SchoolClass
from academy.quizzes.models import Attempt, PolicyOverride, QuizSchedule, State
from academy.quizzes.models.schedules import Aggregate, Mode, When
from academy.quizzes.schedules import embargoes, late_penalty, placements
from academy.quizzes.schedules.curves import NO_CURVE, Curve, read_curve
from academy.quizzes.schedules.placements import USUAL, Placement
from academy.web import arrivals
from labs.queries import compile_once, fetch_rows, take_first
from lessons.course.outlines import may_read_quiz
from lessons.models import Quiz

ALL = Decimal(1)
NOTHING = Decimal(0)
HAND_IN_FIRST = "Practice shows the right answers. Submit your attempt in class first."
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
    late: tuple[late_penalty.Step, ...] = ()
    late_zone: str = ""
    curve: Curve = NO_CURVE
    reopened_until: datetime | None = None  # of one attempt, which has at least until then
    score_when: str = When.AT_ONCE
    feedback_when: str = When.AT_ONCE
    key_when: str = When.AT_ONCE
    released_at: datetime | None = None
    reason: str = ""  # why these rules differ from the class's
    has_section_dates: bool = False
    # Feedback and key wait for the last section, and for the longest extra time in an exam.
    last_due_at: datetime | None = None
    last_closes_at: datetime | None = None
    # less is shown than the class's own rules say, since another class is asked the same questions
    elsewhere: bool = False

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

    def is_over(self, started_at: datetime, at: datetime) -> bool:
        """Whether nothing counts any more in an attempt begun then: its deadline and the grace
        after it have passed.
        """
        deadline = self.deadline(started_at)
        return deadline is not None and at > deadline + timedelta(seconds=self.grace_s)

    def credit(self, submitted_at: datetime) -> Decimal:
        """The share of its marks that an attempt handed in then keeps."""
        return late_penalty.credit(submitted_at, self.due_at, self.cut_offs)

    @property
    def cut_offs(self) -> list[late_penalty.CutOff]:
        return late_penalty.cut_offs(self.due_at, self.late, self.late_zone) if self.due_at else []

    def shows(self, what: str, at: datetime) -> bool:
        """Whether `what` (score, feedback, key) of a graded attempt is shown. A bound that is not
        set is not reached.
        """
        when = getattr(self, f"{what}_when")
        if when == When.AT_ONCE:
            return True
        bound = {
            When.DUE: self.due_at,
            When.CLOSED: self.closes_at,
            When.RELEASED: self.released_at,
        }.get(when)
        last = {When.DUE: self.last_due_at, When.CLOSED: self.last_closes_at}.get(when)
        if bound and last and what != "score":
            bound = max(bound, last)
        return (bound is not None and bound <= at) or (
            self.released_at is not None and when != When.NEVER
        )


PRACTICE = Policy()
SHOWS_NOTHING = Policy(score_when=When.NEVER, feedback_when=When.NEVER, key_when=When.NEVER)

_stopped_at: ContextVar[datetime | None] = ContextVar("stopped_at", default=None)


def now() -> datetime:
    """The database's clock, at this moment and not at the transaction's beginning."""
    return _stopped_at.get() or fetch_rows("SELECT clock_timestamp()")[0][0]


@contextmanager
def stop_clock_at_arrival() -> Iterator[None]:
    """In the block, `now` is the moment at which this request's answer arrived. It is for finding
    and beginning that answer's attempt. Saving dates an answer by itself, so do that afterwards.
    """
    before = _stopped_at.set(now() - arrivals.measure_wait())
    try:
        yield
    finally:
        _stopped_at.reset(before)


def of_schedule(
    schedule: QuizSchedule, override: PolicyOverride | None, placement: Placement = USUAL
) -> Policy:
    """For the rules of a student, ask `for_user`, `of_students` or `of_quizzes`."""
    placed = placement.applied(schedule)
    # A student who must finish before the class waits for it, as an earlier section does.
    usual = {name: getattr(schedule, name) for name in (override.stricter if override else ())}
    limit_s = time_limit(schedule, placed, override)
    due_at, closes_at = find_end_dates(schedule, placed, override, limit_s)
    last_due_at = placement.last_due_at or usual.get("due_at")
    last_closes_at = placement.last_closes_at or usual.get("closes_at")
    if placement.extra_s_max:
        last_due_at = postpone(last_due_at or schedule.due_at, placement.extra_s_max)
        last_closes_at = postpone(last_closes_at or schedule.closes_at, placement.extra_s_max)
    return Policy(
        mode=schedule.mode,
        opens_at=chosen("opens_at", placed, override),
        due_at=due_at,
        closes_at=closes_at,
        time_limit_s=limit_s,
        grace_s=schedule.grace_s,
        attempts_max=chosen("attempts_max", placed, override),
        aggregate=schedule.aggregate,
        shuffle=schedule.shuffle,
        shuffle_choices=schedule.shuffle_choices,
        kept_versions=schedule.kept_versions,
        kept_slots=schedule.kept_slots,
        late=tuple((Decimal(str(n)), Decimal(str(percent)) / 100) for n, percent in schedule.late),
        late_zone=schedule.late_zone,
        curve=read_curve(schedule),
        score_when=schedule.score_when,
        feedback_when=schedule.feedback_when,
        key_when=schedule.key_when,
        released_at=schedule.released_at,
        reason=f"{placement.reason(schedule)} {override.reason if override else ''}".strip(),
        has_section_dates=placement.has_dates,
        last_due_at=last_due_at,
        last_closes_at=last_closes_at,
    )


def find_end_dates(
    schedule: QuizSchedule,
    placed: QuizSchedule,
    override: PolicyOverride | None,
    limit_s: int | None,
) -> tuple[datetime | None, datetime | None]:
    """A student's due and closing times. In an exam, extra time moves those of the class or the
    section. It does not move a date that an instructor has chosen for this student.
    """
    if schedule.extends_dates and limit_s and schedule.time_limit_s:
        placed, extra_s = copy(placed), max(0, limit_s - schedule.time_limit_s)
        placed.due_at = postpone(placed.due_at, extra_s)
        placed.closes_at = postpone(placed.closes_at, extra_s)
    due_at, closes_at = chosen("due_at", placed, override), chosen("closes_at", placed, override)
    if schedule.extends_dates and override and not override.due_at and due_at and closes_at:
        is_due_at_closing = placed.due_at == placed.closes_at
        due_at = closes_at if is_due_at_closing else min(due_at, closes_at)
    return due_at, closes_at


def postpone(at: datetime | None, seconds: int) -> datetime | None:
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


def override_of(schedule: QuizSchedule, user: Any) -> PolicyOverride | None:
    """The newest one. `user`: the account or its key."""
    return take_first(_list_newest_override(schedule, getattr(user, "pk", user)))


@compile_once
def _list_newest_override(schedule: QuizSchedule, user: int) -> QuerySet[PolicyOverride]:
    return PolicyOverride.objects.filter(schedule=schedule, user=user).order_by("-pk")[:1]


def for_user(schedule: QuizSchedule, user: Any) -> Policy:
    placement = placements.of_user(schedule, getattr(user, "pk", user))
    return of_schedule(schedule, override_of(schedule, user), placement)


@compile_once
def _list_overrides(user: int) -> QuerySet[PolicyOverride]:
    return PolicyOverride.objects.filter(user=user).order_by("pk")


def of_quizzes(schedules: Collection[QuizSchedule], user_id: int) -> dict[int, Policy]:
    """The rules for one student, by schedule, from two queries."""
    rows = _list_overrides(user_id)
    newest, placed = {one.schedule_id: one for one in rows}, placements.of(schedules, [user_id])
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


def schedule_of(attempt: Attempt) -> QuizSchedule | None:
    return take_first(_list_schedules(attempt.quiz_id, attempt.school_class_id))


@compile_once
def _list_schedules(quiz: int, school_class: int) -> QuerySet[QuizSchedule]:
    return QuizSchedule.objects.filter(quiz=quiz, school_class=school_class).order_by()


def of_attempt(attempt: Attempt) -> Policy:
    """Practice has no rules but that it shows nothing while its answers are under embargo. A class
    without a schedule any more keeps its attempts: nothing more is discounted or hidden. An
    archived class is closed.
    """
    if attempt.school_class is None:
        why = why_no_feedback(attempt, now())
        return replace(SHOWS_NOTHING, reason=why) if why else PRACTICE
    rules = of_class(attempt, attempt.school_class)
    return stricter(rules, attempt) if attempt.is_over else rules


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
        last_closes_at=rules.last_closes_at and min(rules.last_closes_at, archived_at),
        reopened_until=reopened_until and min(reopened_until, archived_at),
    )


def stricter(rules: Policy, attempt: Attempt) -> Policy:
    """Where other classes are asked the same questions for marks, no more is told than they tell
    their own students now, and by a class that is done with them nothing. Where `keeps_feedback`
    says so, only the key is lost.
    """
    at = now()
    embargo = embargoes.of_attempt(attempt, at)
    if embargo is None or not embargo.hides:
        return rules
    others = [of_schedule(one, None) for one in embargo.schedules]
    open_still = rules.goes_on(at)
    held = [
        what
        for what in (("key",) if keeps_feedback(attempt, embargo) else ("feedback", "key"))
        if not (open_still and all(one.shows(what, at) for one in others))
    ]
    if not held:
        return rules
    return replace(
        rules,
        elsewhere=True,
        feedback_when=When.NEVER if "feedback" in held else rules.feedback_when,
        key_when=When.NEVER if "key" in held else rules.key_when,
    )


def keeps_feedback(attempt: Attempt, embargo: embargoes.Embargo) -> bool:
    """Feedback gives answers away, so a former student waits for it like everybody else. The
    exception is an ordinary quiz that never closes, which would take it for a whole term.
    """
    is_archived = attempt.school_class is not None and attempt.school_class.archived
    is_guarded = any(one.closes_at or one.quiz.is_exam for one in embargo.schedules)
    return is_archived and embargo.school_class is None and not is_guarded


def embargo_of(attempt: Attempt) -> embargoes.Embargo | None:
    """The embargo that hides the questions of an attempt even from its student: others are asked
    them for marks, and the class in which it was made is done with them. Only where `hides` says
    so; staff see them all the same. It does not stop an answer that arrived in time.
    """
    at = now()
    if attempt.school_class is not None:
        rules = of_class(attempt, attempt.school_class)
        grace = timedelta(seconds=rules.grace_s if attempt.state == State.IN_PROGRESS else 0)
        if rules.goes_on(at - arrivals.measure_wait() - grace):
            return None
    embargo = embargoes.of_attempt(attempt, at)
    return None if embargo and keeps_feedback(attempt, embargo) else embargo


def why_no_feedback(attempt: Attempt, at: datetime) -> str:
    """Why an attempt in practice must not tell right from wrong now; nothing where it may."""
    if attempt.final_of and not attempt.is_over:
        return "A final shows its feedback after you have submitted it."
    shared = attempt.items.filter(question_version__question__uid__in=asked_now(attempt.user))
    return HAND_IN_FIRST if shared.exists() else refusal(embargoes.of_attempt(attempt, at))


def asked_now(user: Any) -> set[str]:
    """The questions of the quizzes that the user is taking for marks at this moment."""
    return {uid for quiz in _list_running(user.pk) for uid in quiz.uids}


@compile_once
def _list_running(user: int) -> QuerySet[Quiz]:
    return Quiz.objects.filter(
        attempts__user=user, attempts__state=State.IN_PROGRESS, attempts__school_class__isnull=False
    ).order_by()


def why_no_practice(user: Any, quiz: Any, at: datetime) -> str:
    """Why this user must not practise this quiz now; nothing where they may."""
    found = quiz if isinstance(quiz, Quiz) else Quiz.objects.get(pk=quiz)
    if not may_read_quiz(user, found):
        return "The lesson of this quiz is not open to you, so you cannot practise it."
    if found.uids & asked_now(user):
        return HAND_IN_FIRST
    return refusal(embargoes.of_quiz(found, user, at))


def refusal(embargo: embargoes.Embargo | None) -> str:
    return str(embargo) if embargo is not None and embargo.hides else ""
