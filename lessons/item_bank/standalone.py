"""Stores the questions that instructors write without a lesson.

Their ids contain an underscore, which the id of a question block cannot, so no lesson can take one
over. They are random, so they say nothing about a colleague's questions.
"""

import secrets
from collections.abc import Sequence
from contextlib import suppress

from django.db import transaction
from django.db.models import ProtectedError, Q, QuerySet

from labs.users import User
from lessons.conversion.refusal import Refused
from lessons.item_bank import question_store
from lessons.models import Question, Quiz
from lessons.questions import model

STALE = (
    "The question was changed in another tab after you opened this form, so nothing was saved. "
    "Choose Finish later and reload the page to compare. Your draft is kept."
)


@transaction.atomic
def add_questions(owner: User, questions: Sequence[model.Question]) -> list[str]:
    """Returns their new ids. Each is read again, because a type may put the id into its spec."""
    named = [
        question_store.parse_question(f"q_{secrets.token_hex(6)}", question.source)
        for question in questions
    ]
    store_new(owner, named)
    return [question.uid for question in named]


def store_new(owner: User | None, named: Sequence[model.Question]) -> None:
    Question.objects.bulk_create(
        Question(
            uid=question.uid, type=question.type, owner=owner, stands_alone=True, is_private=True
        )
        for question in named
    )
    question_store.store_questions(None, named)


@transaction.atomic
def revise_question(row: Question, question: model.Question, base: str, editor: User) -> None:
    """`base` is the number of the version with which the edit began. Raises Refused."""
    current = Question.objects.select_for_update(no_key=True).get(pk=row.pk).current
    if current is None or str(current.n) != base:
        raise Refused(STALE)
    if question.type != row.type:
        raise Refused("A question keeps its type. Copy it to make one of another type.")
    revised = question_store.parse_question(row.uid, question.source)
    question_store.store_questions(None, [revised], editor)


def select_quizzes(uid: str) -> QuerySet[Quiz]:
    """The quizzes and exams that may ask a question."""
    return Quiz.objects.filter(
        Q(slots__contains=[{"ask": uid}]) | Q(slots__contains=[{"of": [uid]}])
    )


def delete_unused(owner: User) -> None:
    """Deletes the owner's questions that no colleague, exam or attempt needs."""
    asked = {uid for quiz in Quiz.objects.only("slots") for uid in quiz.uids}
    own = Question.objects.filter(Q(is_shared=False) | Q(is_withdrawn=True), owner=owner)
    delete_questions(own.exclude(uid__in=asked))


def delete_questions(questions: QuerySet[Question]) -> None:
    """Leaves those that an attempt or a regrade refers to."""
    for question in questions:
        with suppress(ProtectedError), transaction.atomic():
            Question.objects.filter(pk=question.pk).update(current=None)
            question.versions.all().delete()
            question.delete()
