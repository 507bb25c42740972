"""Spaced review: a few questions each day, shortly before the student would forget them.

A review is a practice attempt. Its schedule is not stored: the marks of each question are replayed
through the FSRS scheduler, so a regrade or a guest's move to an account needs no further care.
Days are those of UTC, and only the first answer of a day counts.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time
from typing import Any

from fsrs import Card, Rating, Scheduler

from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import mastery
from academy.quizzes.marking.mastery import Result
from academy.quizzes.models import Attempt, AttemptItem, State
from academy.quizzes.pages import available_quizzes, presentation
from academy.quizzes.pages.presentation import Row
from academy.quizzes.schedules import embargoes, policy
from academy.site.refusals import Refused
from lessons.concepts import own_concepts
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion, Quiz
from lessons.questions.registry import is_quick

PER_DAY_MAX = 5  # questions
INTERVAL_DAYS_MAX = 60  # so that every question comes back within a term
# Without these options FSRS repeats a question after minutes, and moves its dates at random.
SCHEDULER = Scheduler(
    learning_steps=(), relearning_steps=(), enable_fuzzing=False, maximum_interval=INTERVAL_DAYS_MAX
)
BEING_GRADED = (State.IN_PROGRESS, State.SUBMITTED, State.NEEDS_REVIEW)


@dataclass(frozen=True, slots=True, kw_only=True)
class Due:
    day: date
    quiz: Quiz
    version: QuestionVersion


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """Today's review: the one that is `running`, or the questions that a new one would ask."""

    running: Attempt | None = None
    due: Sequence[Due] = ()
    next_on: date | None = None  # when there is more to review, if nothing is offered today
    early: Sequence[Due] = field(default=(), compare=False)  # to practise until then

    @property
    def topics(self) -> list[str]:
        """The name of the first concept of each question, without repeats."""
        slugs = dict.fromkeys(slug for one in self.due for slug in one.version.concepts[:1])
        known = {one.slug: one for one in own_concepts.find_concepts(slugs)}
        return [known[slug].name for slug in slugs if slug in known]


def rating(result: Result) -> Rating:
    if result.corrected or result.share < mastery.ON_THE_WAY_FROM:
        return Rating.Again
    return Rating.Good if result.share == 1 else Rating.Hard


def due_days(answers: Iterable[Result]) -> dict[str, date]:
    """When each question should be asked again. `answers`: oldest first."""
    cards: dict[str, Card] = {}
    for result in answers:
        at = midnight(result.day)
        card = cards.get(result.task) or Card(card_id=len(cards))
        if card.last_review != at:
            cards[result.task], _ = SCHEDULER.review_card(card, rating(result), at)
    return {uid: card.due.date() for uid, card in cards.items()}


def midnight(day: date) -> datetime:
    return datetime.combine(day, time.min, UTC)


def offer(user: Any, answers: Sequence[Result]) -> Offer:
    """The questions that have been due for longest, up to what is left of the day's limit."""
    reviews = Attempt.objects.filter(user=user.pk, is_review=True)
    if running := reviews.filter(state=State.IN_PROGRESS).first():
        return Offer(running=running)
    if not answers:
        return Offer()
    at = policy.now()
    today = at.astimezone(UTC).date()
    done = reviews.filter(submitted_at__gte=midnight(today))
    items = AttemptItem.objects.filter(attempt__in=done)
    asked = set(items.values_list("question_version__question__uid", flat=True))
    waiting = scheduled(user, due_days(answers), at)
    # Marking takes a moment, during which the questions just answered still look due.
    fresh = [one for one in waiting if one.version.question.uid not in asked]
    due = [one for one in fresh if one.day <= today]
    # Only what was due this morning uses up the limit, and a retry or an early review does not.
    morning = due_days(one for one in answers if one.day < today) if asked and due else {}
    used = sum(morning.get(uid, date.max) <= today for uid in asked)
    if offered := due[: max(0, PER_DAY_MAX - used)]:
        return Offer(due=offered)
    tomorrow = date.fromordinal(today.toordinal() + 1)
    next_on = max(waiting[0].day, tomorrow) if waiting else None
    return Offer(next_on=next_on, early=fresh[:PER_DAY_MAX])


def scheduled(user: Any, days: dict[str, date], at: datetime) -> list[Due]:
    """Those of the questions that a review may ask now, the earliest first."""
    quizzes = {uid: quiz for quiz in question_store.list_quizzes(user) for uid in quiz.uids}
    uids = (days.keys() & quizzes.keys()) - for_marks(user, at)
    rows = Question.objects.filter(uid__in=uids).select_related("current__question")
    found = [
        Due(day=days[one.uid], quiz=quizzes[one.uid], version=one.current)
        for one in rows.order_by("pk")
        if one.current is not None and is_quick(one.type)
    ]
    return sorted(found, key=lambda one: one.day)


def for_marks(user: Any, at: datetime) -> set[str]:
    """Questions under embargo, and those of a quiz that the student's class is still taking or
    grading, even where the instructor allows practice.
    """
    own = Attempt.objects.filter(user=user, state__in=BEING_GRADED).exclude(school_class=None)
    quizzes = list(Quiz.objects.filter(pk__in=own.values("quiz")))
    schedules = available_quizzes.schedules_of(user)
    quizzes += [one.quiz for one in schedules if policy.for_user(one, user).goes_on(at)]
    return set(embargoes.embargoed(at)).union(*(quiz.uids for quiz in quizzes))


def begin(user: Any, early: bool = False) -> Attempt:
    """The review in progress, else a new one. If nothing is due, an `early` review asks what will
    be due first. Raises Refused.
    """
    today = offer(user, mastery.answers(user))
    if today.running:
        return today.running
    questions = today.due or (today.early if early else ())
    if not questions:
        raise Refused("Nothing is due for review today.")
    return lifecycle.begin_review(user, questions[0].quiz, [one.version for one in questions])


def list_wrong(attempt: Attempt, rows: Iterable[Row]) -> list[Due]:
    """The questions of a result that lost points and that a review may ask now, in their order. A
    row has no grade until its mark is released.
    """
    uids = [row.question.uid for row in rows if row.grade and row.grade.fraction < 1]
    if not uids:
        return []
    at = policy.now()
    found = scheduled(attempt.user, dict.fromkeys(uids, at.date()), at)
    return sorted(found, key=lambda one: uids.index(one.version.question.uid))


def begin_retry(attempt: Attempt) -> Attempt:
    """A review of an attempt's wrong answers. A student has one review at a time, so it replaces
    one without answers. Raises Refused.
    """
    shows = presentation.releases(attempt)
    rows = presentation.looked_back(attempt, shows)[0] if attempt.is_over else []
    wrong = list_wrong(attempt, rows)
    if not wrong:
        raise Refused("This attempt has no wrong answers that you can practise now.")
    user, versions = attempt.user, [one.version for one in wrong]
    if running := Attempt.objects.filter(
        user=user, is_review=True, state=State.IN_PROGRESS
    ).first():
        items = list(running.items.all())
        if {item.question_version_id for item in items} == {one.pk for one in versions}:
            return running
        if any(item.draft is not None for item in items):
            raise Refused("You have a review in progress. Finish it first, and then try again.")
        lifecycle.abandon(running.pk, user)
    return lifecycle.begin_review(user, wrong[0].quiz, versions, is_retry=True)
