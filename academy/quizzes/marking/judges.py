"""Answers that need a judge: programs and designs.

Marking never runs such an answer. It asks the judge, which enqueues a job of its own, and the type
of the question then makes a mark of the verdict. When the verdict is stored, the judge enqueues the
marking of the attempt again.
"""

from collections.abc import Callable
from datetime import datetime
from typing import Any

from django.db.models import QuerySet

from academy.quizzes.models import AttemptItem, ResponseEvent
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions.model import Program, Question

# Returns the verdict on an answer that was asked for after the given moment, or None until there
# is one. The verdict is empty if the answer has nothing to judge.
type Judge = Callable[[AttemptItem, Question, Any, datetime | None], dict[str, Any] | None]

# By the key in `AttemptItem.dealt` that calls for the judge. The judges' apps add themselves.
JUDGES: dict[str, Judge] = {}


class Pending(Exception):
    """The verdict is not there yet. This is no failure, however long it takes."""


def program_of(item: AttemptItem, answer: Any) -> Program | None:
    question = question_store.load_question(item.question_version)
    return question_store.get_question_type(question).program(question, answer) if answer else None


def with_verdict(
    item: AttemptItem,
    answer: Any,
    since: datetime | None = None,
    version: QuestionVersion | None = None,
) -> dict[str, Any]:
    """What was dealt, with the `verdict` if the answer needs one. A design is judged by the brief
    of `version`, or else by the one that was asked. Raises Pending.
    """
    judge = next((JUDGES[key] for key in JUDGES if key in item.dealt), None)
    if judge is None or not answer:
        return item.dealt
    verdict = judge(
        item, question_store.load_question(version or item.question_version), answer, since
    )
    if verdict is None:
        raise Pending("An answer waits for the judge.")
    return {**item.dealt, "verdict": verdict} if verdict else item.dealt


def handed_in(**where: Any) -> QuerySet[ResponseEvent]:
    """The final answers to questions that ask for a program or a design."""
    finals = ResponseEvent.objects.filter(kind=ResponseEvent.Kind.FINAL, **where)
    return finals.filter(item__dealt__has_any_keys=list(JUDGES)).select_related(
        "item__question_version__question", "item__attempt__user"
    )


def run_again(
    finals: QuerySet[ResponseEvent], since: datetime, version: QuestionVersion | None = None
) -> bool:
    """Ask for verdicts that are newer than `since`. Whether all of them are there."""
    ready = True
    for final in finals:
        try:
            with_verdict(final.item, final.answer, since, version)
        except Pending:
            ready = False
    return ready
