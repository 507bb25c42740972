"""Spaced review: a question about each concept, shortly before the student would forget it.

A review is a practice attempt. This module finds the questions that it may ask, and
`review_schedule` chooses among them.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import QuerySet

from academy.accounts.models import User
from academy.learning import review_schedule
from academy.learning.results import Results
from academy.learning.review_schedule import QUESTIONS_MAX, Candidate, Due
from academy.learning.seen_variants import list_seen_variants
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import mastery
from academy.quizzes.models import Attempt, AttemptItem, State
from academy.quizzes.pages import presentation
from academy.quizzes.pages.presentation import Row
from academy.quizzes.schedules import policy, visibility
from academy.site.refusals import Refused
from labs.queries import compile_once, take_first
from labs.users import AnyUser
from lessons.access.snapshots import read_once, use_snapshot
from lessons.concepts import own_concepts
from lessons.course import outlines
from lessons.item_bank import question_store, selection
from lessons.item_bank.public_questions import PublicQuestion
from lessons.models import Question
from lessons.questions import registry


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """Today's review: the one that is `running`, or the questions that a new one would ask."""

    running: Attempt | None = None
    due: Sequence[Due] = ()
    next_on: date | None = None  # when there is more to review, if nothing is offered today
    early: Sequence[Due] = field(default=(), compare=False)  # to practise until then

    @property
    def topics(self) -> list[str]:
        """The names of the concepts for which the questions were drawn."""
        slugs = [due.topic for due in self.due]
        known = {one.slug: one for one in own_concepts.find_concepts(slugs)}
        return [known[slug].name for slug in slugs if slug in known]


def select_reviews(user: int | None) -> QuerySet[Attempt]:
    return Attempt.objects.filter(user=user, is_review=True, final_of="", page_slot=None)


@compile_once
def _list_running(user: int | None) -> QuerySet[Attempt]:
    return select_reviews(user).filter(state=State.IN_PROGRESS)[:1]


def find_running(user: AnyUser) -> Attempt | None:
    return take_first(_list_running(user.pk))


@use_snapshot()
def offer(results: Results) -> Offer:
    """Questions about the topics that have been due for longest."""
    if running := find_running(results.user):
        return Offer(running=running)
    if not results.answers:
        return Offer()
    today = mastery.find_day(policy.now())
    days = review_schedule.schedule_topics(results.answers)
    # Marking takes a moment, during which the topics just reviewed would still look due.
    reviewed = find_topics(results.user, since=review_schedule.find_midnight(today))
    for topic in reviewed & days.keys():
        days[topic] = max(days[topic], today + timedelta(days=1))
    drawn = review_schedule.draw_questions(days, list_candidates(results), results.answers)
    if offered := [due for due in drawn if due.day <= today]:
        return Offer(due=offered[:QUESTIONS_MAX])
    early = [due for due in drawn if due.topic not in reviewed]
    return Offer(next_on=drawn[0].day if drawn else None, early=early[:QUESTIONS_MAX])


def find_topics(user: AnyUser, since: datetime) -> set[str]:
    rows = _list_reviewed(user.pk, since)
    return {topic for uid, concepts in rows for topic in review_schedule.list_topics(uid, concepts)}


@compile_once
def _list_reviewed(user: int | None, since: datetime) -> QuerySet[AttemptItem, Any]:
    reviews = select_reviews(user).filter(submitted_at__gte=since)
    items = AttemptItem.objects.filter(attempt__in=reviews).order_by()
    return items.values_list("question_version__question__uid", "question_version__concepts")


def list_candidates(results: Results) -> list[Candidate]:
    """The questions that the student has answered, or whose pages they have read."""
    answered = {answer.task for answer in results.answers}
    read = set(selection.list_sections(list_pages_read(results)))
    return [
        Candidate(
            uid=question.uid, concepts=question.concepts, has_fixed_key=question.has_fixed_key
        )
        for question in list_reviewable(results.user)
        if question.uid in answered or question.is_covered_by(read)
    ]


def list_pages_read(results: Results) -> set[str]:
    shapes = outlines.load_shapes()
    read = results.completion.find_sections(shapes)[results.user.pk]
    return {
        f"{number}/{page.id}"
        for number, shape in shapes.items()
        for page in shape.pages
        if all((number, section) in read for section in page.sections or ("",))
    }


@read_once
def list_reviewable(user: AnyUser) -> list[PublicQuestion]:
    """The questions that a review may ask now."""
    quick = set(filter(registry.is_quick, registry.types()))
    public = [question for question in selection.list_public(user) if question.type in quick]
    return visibility.list_reviewable(user, public)


def keep_reviewable(user: AnyUser, uids: Iterable[str]) -> list[str]:
    reviewable = {question.uid for question in list_reviewable(user)}
    return [uid for uid in uids if uid in reviewable]


def begin(user: User, early: bool = False) -> Attempt:
    """The review in progress, else a new one. If nothing is due, an `early` review asks what will
    be due first. Raises Refused.
    """
    today = offer(Results(user))
    if today.running:
        return today.running
    drawn = today.due or (today.early if early else ())
    if not drawn:
        raise Refused("Nothing is due for review today.")
    return ask_questions(user, [due.uid for due in drawn])


def ask_questions(
    user: User, uids: Sequence[str], is_retry: bool = False, final_of: str = ""
) -> Attempt:
    """Raises Refused."""
    rows = Question.objects.select_related("current__question").in_bulk(uids, field_name="uid")
    versions = [version for uid in uids if (version := rows[uid].current)]
    seen = list_seen_variants(user, uids) if final_of else None
    for quiz in question_store.list_quizzes(user):
        if uids[0] in quiz.uids and not quiz.is_exam:
            return lifecycle.begin_review(user, quiz, versions, is_retry, final_of, seen)
    raise Refused("A lesson has just changed. Try again.")


def list_wrong(attempt: Attempt, rows: Iterable[Row]) -> list[str]:
    """The questions of a result that lost points and that a review may ask now, in their order. A
    row has no grade until its mark is released.
    """
    uids = [
        row.question.uid for row in rows if row.grade and row.grade.points < row.grade.points_max
    ]
    return keep_reviewable(attempt.user, uids) if uids else []


def begin_retry(attempt: Attempt) -> Attempt:
    """A review of an attempt's wrong answers. Raises Refused."""
    shows = presentation.releases(attempt)
    rows = presentation.looked_back(attempt, shows)[0] if attempt.is_over else []
    wrong = list_wrong(attempt, rows)
    if not wrong:
        raise Refused("This attempt has no wrong answers that you can practise now.")
    return replace_running(attempt.user, wrong, is_retry=True)


def replace_running(user: User, uids: Sequence[str], is_retry: bool = False) -> Attempt:
    """A review of these questions. A student has one review at a time, so it replaces one without
    answers. Raises Refused.
    """
    if running := find_running(user):
        drafts = dict(running.items.values_list("question_version__question__uid", "draft"))
        if drafts.keys() == set(uids):
            return running
        if any(draft is not None for draft in drafts.values()):
            raise Refused("You have a review in progress. Finish it first, and then try again.")
        lifecycle.abandon(running.pk, user)
    return ask_questions(user, uids, is_retry)
