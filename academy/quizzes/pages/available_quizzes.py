"""What a user can take: quizzes set for their classes, by which rules, and what they have done with
each.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.contrib.postgres.expressions import ArraySubquery
from django.db.models import OuterRef, QuerySet

from academy.accounts.models import User
from academy.classes.access import is_somebody
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem, QuizSchedule, State
from academy.quizzes.models.schedules import TIME_LIMIT_S_MAX
from academy.quizzes.pages import presentation
from academy.quizzes.schedules import policy, visibility
from academy.quizzes.schedules.policy import Policy
from labs.queries import compile_once
from labs.users import AnyUser
from lessons.access.snapshots import use_snapshot
from lessons.item_bank import question_store
from lessons.models import Quiz

SHOWN_MAX = 20  # practice attempts in a list


@dataclass(frozen=True, slots=True, kw_only=True)
class PastAttempt:
    """An attempt in a list. `percent` none: not marked, or not shown yet."""

    attempt: Attempt
    percent: Any = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """A quiz as one class of the user takes it. `refused`: why no new attempt begins now."""

    schedule: QuizSchedule
    rules: Policy
    past: list[PastAttempt]
    running: Attempt | None
    refused: str
    at: datetime

    @property
    def left(self) -> int | None:
        used = sum(one.attempt.is_used_up for one in self.past)
        return None if self.rules.attempts_max is None else max(0, self.rules.attempts_max - used)

    @property
    def has_mark(self) -> bool:
        return any(one.percent is not None for one in self.past)

    @property
    def best(self) -> PastAttempt | None:
        return max(self.past, key=lambda one: one.percent or 0, default=None)

    @property
    def best_percent(self) -> Any:
        return self.best.percent if self.best else None

    @property
    def waits_for_staff(self) -> bool:
        return any(one.attempt.state == State.NEEDS_REVIEW for one in self.past)

    @property
    def has_opened(self) -> bool:
        return self.rules.opens_at is None or self.rules.opens_at <= self.at

    @property
    def instructions(self) -> str:
        """They may give the topics away, so they wait until this student can begin, or has."""
        return self.schedule.instructions if self.has_opened or self.past else ""

    @property
    def shortened_s(self) -> int | None:
        """The time that the student really has, if that is less than the limit. It is what remains
        of an attempt in progress, or until the closing.
        """
        start = max(self.at, self.rules.opens_at or self.at)
        end = self.running.deadline_at if self.running else self.rules.deadline(start)
        if end is None or (self.refused and self.has_opened):
            return None
        left_s = int((end - start).total_seconds())
        if not 0 < left_s < (self.rules.time_limit_s or TIME_LIMIT_S_MAX):
            return None
        return left_s - left_s % 60 or left_s

    @property
    def is_late(self) -> bool:
        return self.rules.due_at is not None and self.rules.due_at < self.at


def past(user: AnyUser, found: list[Attempt]) -> list[PastAttempt]:
    """With marks where the student may see them."""
    scores = marks.load_scores(one for one in found if one.is_over)
    hidden = visibility.find_hidden(
        user, {uid for one in found if one.practice for uid in one.uids}
    )
    rows = []
    for one in found:
        score, percent = scores.get(one.pk), None
        if score is not None and not score.open:
            rules = policy.of_attempt(one)
            if hidden.isdisjoint(one.uids) if one.practice else visibility.disclose(rules)["total"]:
                percent = presentation.percent(score, rules.curve, rules.credit(one))
        rows.append(PastAttempt(attempt=one, percent=percent))
    return rows


@use_snapshot()
def list_offers(user: User, schedules: list[QuizSchedule], attempts: list[Attempt]) -> list[Offer]:
    """`attempts` are the user's, and may include those at other quizzes."""
    by_place: dict[tuple[int, int | None], list[PastAttempt]] = {
        (one.quiz_id, one.school_class_id): [] for one in schedules
    }
    for row in past(
        user, [one for one in attempts if (one.quiz_id, one.school_class_id) in by_place]
    ):
        by_place[row.attempt.quiz_id, row.attempt.school_class_id].append(row)
    return [make_offer(user, one, by_place[one.quiz_id, one.school_class_id]) for one in schedules]


def make_offer(user: User, schedule: QuizSchedule, own: list[PastAttempt]) -> Offer:
    running = next((one.attempt for one in own if one.attempt.state == State.IN_PROGRESS), None)
    rules, at = policy.for_user(schedule, user), policy.now()
    made = sum(one.attempt.is_used_up for one in own)
    if schedule.is_homework:
        refused = "" if rules.goes_on(at) else "The homework is closed."
    else:
        refused = "" if running else lifecycle.why_not_begin(rules, made, at)
    return Offer(schedule=schedule, rules=rules, past=own, running=running, refused=refused, at=at)


def schedules_of(user: AnyUser) -> list[QuizSchedule]:
    """Of the classes in which the user is a student."""
    return _list_all_schedules(user.pk) if is_somebody(user) else []


def _select_schedules(user: User | int) -> QuerySet[QuizSchedule]:
    return policy.select_schedules(user).select_related("quiz__lesson", "school_class")


_list_all_schedules = compile_once(_select_schedules)


@compile_once
def _list_schedules(user: int, quiz: Quiz) -> QuerySet[QuizSchedule]:
    return _select_schedules(user).filter(quiz=quiz)


def attempts_of(user: User, **where: Any) -> list[Attempt]:
    return list(_select_attempts(user).filter(**where))


def _select_attempts(user: User | int) -> QuerySet[Attempt]:
    own = Attempt.objects.filter(user=user).order_by("-started_at", "-number")
    items = AttemptItem.objects.filter(attempt=OuterRef("pk")).order_by()
    uids = ArraySubquery(items.values("question_version__question__uid"))
    own = own.select_related("quiz__lesson", "school_class", "user")
    return own.annotate(uids=uids)  # type: ignore[no-redef]  # it fills the cached property


@compile_once
def _list_attempts(user: int, quiz: Quiz) -> QuerySet[Attempt]:
    return _select_attempts(user).filter(quiz=quiz, is_review=False)


def of_quiz(user: AnyUser, quiz: Quiz) -> dict[str, Any]:
    page: dict[str, Any] = {"offers": [], "practice": [], "running": None}
    if quiz.lesson:
        page["why_no_practice"] = visibility.why_no_practice(user, quiz)
    if not user.is_authenticated:
        return page
    own = _list_attempts(user.pk, quiz)
    practice = [one for one in own if one.practice]
    set_here = _list_schedules(user.pk, quiz) if is_somebody(user) else []
    listed = {None, *(one.school_class_id for one in set_here)}
    return page | {
        "former": past(user, [one for one in own if one.school_class_id not in listed]),
        "offers": list_offers(user, set_here, own),
        "practice": past(user, [one for one in practice if one.is_over][:SHOWN_MAX]),
        "running": next((one for one in practice if one.state == State.IN_PROGRESS), None),
    }


def open_quizzes(user: AnyUser, name: str | None = None) -> list[Quiz]:
    """Those that this user can practise, or only the one with this name."""
    asked = (one for one in question_store.list_quizzes(user, name) if name or one.is_listed)
    return [one for one in asked if not (one.is_exam and visibility.why_no_practice(user, one))]


def of_user(user: User) -> dict[str, Any]:
    return {
        "offers": list_offers(user, schedules_of(user), _list_in_classes(user.pk)),
        "practice": past(user, _list_recent_practice(user.pk)),
        "quizzes": open_quizzes(user),
    }


@compile_once
def _list_in_classes(user: int) -> QuerySet[Attempt]:
    return _select_attempts(user).filter(school_class__isnull=False)


@compile_once
def _list_recent_practice(user: int) -> QuerySet[Attempt]:
    practice = _select_attempts(user).filter(school_class=None, page_slot=None)
    return practice.exclude(state=State.ABANDONED)[:SHOWN_MAX]
