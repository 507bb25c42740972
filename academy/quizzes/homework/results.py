"""Lists what a student has achieved in practice, as answers to the questions of a homework.

Quizzes and labs are listed here. The apps of the other tasks add theirs to `SOURCES`.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet

from academy.quizzes.attempts import challenges
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem, GradeEvent, ResponseEvent
from labs.engine.errors import LabError
from labs.models import ChallengePassed, Run
from labs.replay.challenges import Unfinished, sealed
from labs.runs.copies import ORIGINS_THAT_COUNT
from lessons.item_bank import question_store
from lessons.models import QuestionVersion, Quiz
from lessons.questions.model import Feedback, Mark

ITEMS_MAX = 300  # the newest of one student and quiz
CHECKS_MAX = 5  # the last answers to one variant
PASSES_MAX = 3  # the first runs that met one challenge


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    version: QuestionVersion
    dealt: Mapping[str, Any]
    answer: Any
    at: datetime  # when the student gave it, which decides whether it is late
    mark: Mark | None  # None if a person marks it
    work: Any = None  # the item or the night that holds the rest of the work

    @property
    def uid(self) -> str:
        return self.version.question.uid

    @property
    def fraction(self) -> Decimal:
        return self.mark.fraction if self.mark else Decimal(0)


class Source(NamedTuple):
    """`list_results` takes a user's id and the questions in which they can still earn more. It ends
    with `judges.Pending` if a verdict is on its way.
    """

    select_users: Callable[[Quiz], QuerySet[Any, Any]]  # the ids of all who may have a result
    list_results: Callable[[Quiz, int, Collection[QuestionVersion]], Iterable[Result]]


def judge_answer(
    version: QuestionVersion,
    answer: Any,
    at: datetime,
    *,
    verdict: Mapping[str, Any] | None = None,
    dealt: Mapping[str, Any] | None = None,
    work: Any = None,
) -> Result:
    """Marks the answer to a task by the verdict that its student has seen. Raises LabError."""
    question = question_store.load_question(version)
    kind = question_store.get_question_type(question)
    dealt = dealt or kind.deal(question, "")
    mark = kind.grade(question, {**dealt, "verdict": verdict}, answer)
    return Result(version=version, dealt=dealt, answer=answer, at=at, mark=mark, work=work)


# --- Quizzes ---


def select_practice(quiz: Quiz) -> QuerySet[Attempt]:
    """In the quiz or in its page, but not in a review or a self-test."""
    is_direct = Q(is_review=False) | Q(page_slot__isnull=False)
    return Attempt.objects.filter(is_direct, quiz=quiz, school_class=None).order_by()


def list_answers(quiz: Quiz, user_id: int, wanted: Collection[QuestionVersion]) -> Iterator[Result]:
    items = AttemptItem.objects.filter(
        attempt__in=select_practice(quiz).filter(user=user_id),
        question_version__question__in=[version.question_id for version in wanted],
    )
    newest = items.select_related("attempt").prefetch_related("responses").order_by("-pk")
    for row in marks.load_answers(newest[:ITEMS_MAX]):
        if row.final and row.final.answer is not None and (result := read_item(row)):
            yield result
        yield from mark_checks(row.item)


def read_item(row: marks.Graded) -> Result | None:
    """Its final answer with the worker's mark, or None until there is one."""
    item, answer = row.item, row.final and row.final.answer
    event = next((one for one in row.events if one.kind == GradeEvent.Kind.AUTO), None)
    if answer is not None and marks.is_for_a_person(item):
        mark = None
    elif event:
        said = tuple(Feedback(id=id, right=right, html=html) for id, right, html in event.feedback)
        mark = Mark(fraction=event.fraction, said=said, facts=event.facts)
    else:
        return None
    at = item.attempt.submitted_at if item.attempt.practice else item.drafted_at
    return Result(
        version=item.question_version,
        dealt=item.dealt,
        answer=answer,
        at=at or item.attempt.started_at,
        mark=mark,
        work=item,
    )


def mark_checks(item: AttemptItem) -> Iterator[Result]:
    """Also those of the item's earlier variants, as far as it remembers them."""
    checks: list[list[ResponseEvent]] = [[]]
    for event in item.responses.all():
        if event.kind == ResponseEvent.Kind.REDEAL:
            checks.append([])
        elif event.kind == ResponseEvent.Kind.CHECK:
            checks[-1].append(event)
    deals = [*(dealt for _, dealt, *_ in item.earlier_deals), item.dealt]
    for dealt, events in zip(reversed(deals), reversed(checks), strict=False):
        asked = AttemptItem(question_version=item.question_version, dealt=dealt)
        for event in events[-CHECKS_MAX:] if dealt is not None else ():
            with suppress(LabError):  # the student got no feedback for it either
                if challenges.is_challenge(item):
                    yield from mark_checked_run(item, event.received_at)
                else:
                    yield Result(
                        version=item.question_version,
                        dealt=dealt,
                        answer=event.answer,
                        at=event.received_at,
                        mark=marks.mark(asked, event.answer),
                    )


def mark_checked_run(item: AttemptItem, at: datetime) -> Iterator[Result]:
    met = item.challenge_attempts.filter(outcome="met", created_at__lte=at).exclude(run=None).last()
    if met and met.run:
        dealt, answer = seal_run(met.run, item.dealt["challenge"], at)
        yield judge_answer(item.question_version, answer, at, dealt=dealt)


# --- Labs ---


def select_passes(quiz: Quiz) -> QuerySet[ChallengePassed]:
    """A pass whose run was deleted has no work that could be copied."""
    return ChallengePassed.objects.filter(
        lab=quiz.line.name, taken_on=True, run__origin__in=ORIGINS_THAT_COUNT
    )


def list_passes(quiz: Quiz, user_id: int, wanted: Collection[QuestionVersion]) -> Iterator[Result]:
    own = select_passes(quiz).filter(user=user_id).select_related("run").order_by("passed_at")
    for version in wanted:
        for passed in own.filter(challenge=version.key["challenge"])[:PASSES_MAX]:
            assert passed.run
            dealt, answer = seal_run(passed.run, passed.challenge, passed.passed_at)
            try:
                result = judge_answer(version, answer, passed.passed_at, dealt=dealt)
            except Unfinished:
                raise  # the job is tried again
            except LabError:
                continue
            if result.fraction:
                yield result
                break


def seal_run(run: Run, challenge: str, until: datetime) -> tuple[dict[str, Any], dict[str, Any]]:
    """Returns the `dealt` values and the answer that an attempt with this run would have."""
    dealt = {name: getattr(run, name) for name in ("lab", "scenario", "parameters", "seed")}
    dealt |= {"challenge": challenge, "told": []}
    first = run
    while first.origin == Run.Origin.BRANCH and first.parent:
        first = first.parent
    return dealt, sealed(run.pk, {first.pk}, run.owner, dealt, until)


# By the kind of a quiz's line.
SOURCES: dict[str, Source] = {
    "quiz": Source(lambda quiz: select_practice(quiz).values("user"), list_answers),
    "lab": Source(lambda quiz: select_passes(quiz).values("user"), list_passes),
}
