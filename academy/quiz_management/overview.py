"""A class's quizzes as its staff see them: the list with its numbers, the attempts at one, one
attempt with all that was logged.
"""

import json
import uuid
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from typing import Any

from django.db.models import Case, Count, Q, QuerySet, Value, When, prefetch_related_objects

from academy.classes.models import Membership, Role, SchoolClass
from academy.quiz_management import similarity
from academy.quizzes.attempts import challenges
from academy.quizzes.marking import interventions, marks
from academy.quizzes.marking.marks import Score
from academy.quizzes.models import (
    OVER,
    Attempt,
    AttemptItem,
    GradeEvent,
    QuizSchedule,
    ResponseEvent,
    State,
)
from academy.quizzes.pages import presentation
from academy.quizzes.schedules import policy, rule_warnings
from academy.quizzes.schedules.curves import Curve, read_curve
from academy.quizzes.schedules.policy import Policy
from labs.studio.dealt import pools
from lessons.questions.briefs import describe_instance

ALL = dict.fromkeys(presentation.SHOWN, True)
DRAFTS_SHOWN = 40  # of one question, the newest
ANSWER_SHOWN = 400  # characters of an answer in a log
FILTERS = {  # in the order shown
    "review": ("waiting for review", Q(state=State.NEEDS_REVIEW)),
    "running": ("in progress", Q(state=State.IN_PROGRESS)),
    "grading": ("being graded", Q(state=State.SUBMITTED)),
    "graded": ("graded", Q(state=State.GRADED)),
    "voided": ("not counting", Q(state=State.VOIDED)),
    "all": ("all", Q()),
}
FIRST = Case(
    When(state=State.NEEDS_REVIEW, then=Value(0)),
    When(state=State.IN_PROGRESS, then=Value(1)),
    default=Value(2),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ScheduledQuiz:
    """A quiz of the class in the list."""

    schedule: QuizSchedule
    rules: Policy
    numbers: Mapping[str, int]  # students, handed_in, running, review, made
    cautions: list[str]
    at: datetime

    @property
    def state(self) -> str:
        if self.schedule.ungraded_at is not None:
            return "no longer graded"
        return (
            "not open yet"
            if self.rules.opens_at and self.at < self.rules.opens_at
            else "open"
            if self.rules.is_open(self.at)
            else "closed"
        )


NO_NUMBERS = {"students": 0, "handed_in": 0, "running": 0, "review": 0, "made": 0}


def sets(school_class: SchoolClass) -> list[ScheduledQuiz]:
    at = policy.now()
    rows = QuizSchedule.objects.filter(school_class=school_class).select_related(
        "quiz__lesson", "school_class", "column"
    )
    found = numbers(school_class)
    return [
        ScheduledQuiz(
            schedule=one,
            rules=policy.of_schedule(one, None),
            at=at,
            cautions=rule_warnings.of(one, at),
            numbers=found.get(one.quiz_id, NO_NUMBERS),
        )
        for one in rows
    ]


def numbers(school_class: SchoolClass) -> dict[int, dict[str, int]]:
    """Counts the attempts by quiz. `students` counts the present students who have submitted."""
    over = Q(state__in=OVER)
    is_present = Q(user__in=students(school_class).values("user"))
    rows = (
        Attempt.objects.filter(school_class=school_class)
        .order_by()
        .values("quiz")
        .annotate(
            students=Count("user", distinct=True, filter=over & is_present),
            handed_in=Count("pk", filter=over),
            made=Count("pk"),
            running=Count("pk", filter=Q(state=State.IN_PROGRESS)),
            review=Count("pk", filter=Q(state=State.NEEDS_REVIEW)),
        )
    )
    return {row["quiz"]: {name: dict[str, Any](row)[name] for name in NO_NUMBERS} for row in rows}


def students(school_class: SchoolClass) -> QuerySet[Membership]:
    """Who can take its quizzes."""
    return (
        Membership.objects.agreed()
        .filter(school_class=school_class, role=Role.STUDENT)
        .select_related("user")
        .order_by("user__username")
    )


# The attempts at one quiz


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """An attempt in the list. `credit` none where all of it counts."""

    attempt: Attempt
    score: Score | None
    curve: Curve
    used_s: int
    credit: Decimal | None
    likes: list[similarity.SimilarAnswers]
    briefs: list[str]  # those that were dealt

    @property
    def percent(self) -> Decimal | None:
        return (
            None
            if self.score is None or self.score.open or not self.score.max
            else presentation.percent(self.score, self.curve, self.credit)
        )


def attempts_at(schedule: QuizSchedule) -> QuerySet[Attempt]:
    """Those that wait for somebody first."""
    rows = Attempt.objects.filter(quiz=schedule.quiz_id, school_class=schedule.school_class_id)
    return rows.select_related("user", "quiz", "school_class").order_by(FIRST, "-started_at", "pk")


def counts(schedule: QuizSchedule) -> list[tuple[str, str, int]]:
    """Of each filter: its name, its words, how many."""
    found = (
        attempts_at(schedule)
        .order_by()
        .aggregate(
            **{name: Count("pk", filter=where) for name, (_, where) in FILTERS.items() if where},
            all=Count("pk"),
        )
    )
    return [(name, words, found[name]) for name, (words, _) in FILTERS.items()]


def lines(schedule: QuizSchedule, found: Iterable[Attempt]) -> list[Line]:
    """Some attempts at one quiz with what they came to, in a fixed number of queries."""
    held, at = list(found), policy.now()
    graded = marks.graded([one for one in held if one.state != State.IN_PROGRESS])
    likes, briefs = similarity.alike(held), list_dealt_briefs(held)
    rules = policy.of_students(schedule, [one.user_id for one in held])
    return [
        Line(
            attempt=one,
            score=marks.score(graded[one.pk]) if one.pk in graded else None,
            curve=read_curve(schedule),
            used_s=used_s(one, at),
            credit=credit(rules(one.user_id), one),
            likes=likes.get(one.pk, []),
            briefs=briefs[one.pk],
        )
        for one in held
    ]


def list_dealt_briefs(attempts: list[Attempt]) -> dict[uuid.UUID, list[str]]:
    items = AttemptItem.objects.filter(attempt__in=attempts, dealt__studio_brief=pools.SLUG)
    found = defaultdict(list)
    for attempt, dealt in items.order_by("slot").values_list("attempt", "dealt"):
        found[attempt].append(describe_instance(dealt))
    return found


def used_s(attempt: Attempt, at: datetime) -> int:
    return int(attempt.time_used(at).total_seconds())


def credit(rules: Policy, attempt: Attempt) -> Decimal | None:
    share = rules.credit(attempt)
    return None if share == policy.ALL else share


# One attempt


@dataclass(slots=True, kw_only=True)
class ItemDetails:
    """A question of an attempt with everything that is known of it. `form` is there for those who
    may mark it now.
    """

    row: presentation.Row
    item: AttemptItem
    grade: GradeEvent | None
    events: list[GradeEvent]
    log: list[ResponseEvent] = field(default_factory=list)
    likes: list[similarity.SimilarAnswers] = field(default_factory=list)
    by_hand: bool = False
    form: Any = None

    @property
    def instance(self) -> str:
        return describe_instance(self.item.dealt)

    @property
    def solution(self) -> list[str]:
        return challenges.solution(self.item)

    @property
    def runs(self) -> list[dict[str, Any]]:
        """The run that a replay judged, whichever mark counts now; else those handed in."""
        judged = [one.facts for one in self.events if one.facts.get("run")][-1:]
        final = [one.answer for one in self.log if one.kind == ResponseEvent.Kind.FINAL]
        answer = final[-1] if final and challenges.is_challenge(self.item) else None
        found = judged or (answer.get("runs", [answer]) if isinstance(answer, dict) else [])
        return [{"run": one["run"], "t_us": one.get("t_us")} for one in found if one.get("run")]

    @property
    def drafts(self) -> list[ResponseEvent]:
        return [one for one in self.log if one.kind == ResponseEvent.Kind.DRAFT][-DRAFTS_SHOWN:]

    @property
    def has_late_answer(self) -> bool:
        return any(one.kind == ResponseEvent.Kind.LATE for one in self.log)

    @property
    def drafts_more(self) -> int:
        return sum(one.kind == ResponseEvent.Kind.DRAFT for one in self.log) - len(self.drafts)

    @property
    def responses(self) -> list[ResponseEvent]:
        return [one for one in self.log if one.kind != ResponseEvent.Kind.DRAFT]


def looked_at(attempt: Attempt) -> tuple[list[ItemDetails], Score]:
    """The questions as the student saw them, with key, marks and logs. In progress: with what is
    saved so far.
    """
    found = marks.graded([attempt])[attempt.pk]
    prefetch_related_objects([event for one in found for event in one.events], "question_version")
    log = responses(attempt)
    likes: dict[int, list[similarity.SimilarAnswers]] = {}
    for like in similarity.alike([attempt]).get(attempt.pk, []):
        likes.setdefault(like.slot, []).append(like)
    rows = [
        ItemDetails(
            row=seen(attempt, one),
            item=one.item,
            grade=one.grade,
            events=one.events,
            log=log.get(one.item.pk, []),
            likes=likes.get(one.item.slot, []),
            by_hand=interventions.is_by_hand(one.grade),
        )
        for one in found
    ]
    return rows, marks.score(found)


def seen(attempt: Attempt, one: marks.Graded) -> presentation.Row:
    if attempt.state != State.IN_PROGRESS:
        return presentation.reviewed(one, ALL)
    row = presentation.asked(one.item)
    row.locked = True
    return row


def responses(attempt: Attempt) -> dict[int, list[ResponseEvent]]:
    found: dict[int, list[ResponseEvent]] = {}
    for one in ResponseEvent.objects.filter(item__attempt=attempt).order_by("item", "seq"):
        found.setdefault(one.item_id, []).append(one)
    return found


def written(answer: Any) -> str:
    """An answer as it was sent, for a log."""
    if answer is None:
        return "blank"
    text = answer if isinstance(answer, str) else json.dumps(answer, ensure_ascii=False)
    return text if len(text) <= ANSWER_SHOWN else text[: ANSWER_SHOWN - 1] + "…"


def ended(attempt: Attempt) -> Mapping[str, Any]:
    """What the head of an attempt's page says of its time and its marks, beside the attempt
    itself.
    """
    rules = policy.of_attempt(attempt)
    return {
        "rules": rules,
        "used_s": used_s(attempt, policy.now()),
        "credit": credit(rules, attempt),
    }
