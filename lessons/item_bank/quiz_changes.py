"""Predicts how publishing a text would change the quizzes that classes have set.

Lessons know no classes, so the hook `describe_uses` says who takes a quiz.
"""

from dataclasses import dataclass
from typing import Any

from labs.hooks import Hook
from labs.users import User
from lessons.content.text import Text, parse
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion, Quiz

REMOVED = (
    "is not in this text. It cannot be practised or set again, but it goes on where it is set, "
    "with the same questions and rules."
)


@dataclass(frozen=True, slots=True)
class Change:
    summary: str  # the rest of a sentence about the quiz
    slots: list[dict[str, Any]] | None = None  # None if the quiz leaves its lesson
    versions: tuple[QuestionVersion, ...] = ()  # of its changed questions, not stored yet


def describe_effects(source: str, asker: User | None = None) -> list[str]:
    """Writes a paragraph for each schedule that publishing this valid text affects, with its
    attempts. Call it before publishing. Without an `asker`, it writes for the site's operator.
    """
    scheduled = Quiz.objects.exclude(schedules=None).select_related("lesson")
    opened = [block.name for block in parse(source).quizzes if not block.exam]
    return [
        f"“{exam}” is no longer an exam, so readers can practise it and see its answers."
        for exam in Quiz.objects.filter(is_exam=True, name__in=opened)
    ] + [
        f"The quiz “{quiz}” {change.summary} {use}"
        for quiz in scheduled
        if (change := find_change(quiz, parse(source)))
        for use in describe_uses(quiz, asker, change)
    ]


@Hook
def describe_uses(quiz: Quiz, asker: User | None, change: Change) -> list[str]:
    """One text for each class that has set the quiz."""
    raise NotImplementedError


@Hook
def count_answerers(uids: list[str]) -> dict[str, int]:
    """How many people have answered each of these questions, in any of its versions."""
    raise NotImplementedError


def describe_change(quiz: Quiz, text: Text) -> str:
    """Returns the rest of a sentence about the quiz, or "" if it stays as it is."""
    change = find_change(quiz, text)
    return change.summary if change else ""


def find_change(quiz: Quiz, text: Text) -> Change | None:
    block = next((block for block in text.quizzes if block.name == quiz.name), None)
    is_here = quiz.lesson is not None and quiz.lesson.number == text.matter.number
    if block is None and quiz.is_asked and is_here:
        return Change(REMOVED)
    asked = {question.uid: question for question in text.questions if question.uid in quiz.uids}
    versions = tuple(
        question_store.build_version(row, asked[row.uid])
        for row in Question.objects.filter(uid__in=asked).select_related("current").order_by("uid")
        if row.current and row.current.sha256 != question_store.hash_question(asked[row.uid])
    )
    slots = quiz.slots if block is None else question_store.build_slots(block, text)
    if slots != quiz.slots:
        return Change("gets other questions, pools or another order.", slots, versions)
    changed = ", ".join(version.question.uid for version in versions)
    return Change(f"changes in {changed}.", slots, versions) if versions else None
