"""Predicts how publishing a text would change the quizzes that classes have set.

Lessons know no classes, so the function that `LESSONS_QUIZ_USES` names says who takes a quiz.
"""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.utils.module_loading import import_string

from lessons.content.text import Text, parse
from lessons.item_bank import question_store
from lessons.models import Question, Quiz

REMOVED = (
    "is not in this text. It cannot be practised or set again, but it goes on where it is set, "
    "with the same questions and rules."
)
KEPT = "New attempts get the new text. Attempts that have begun keep their questions and marks."
FAIR = "A question from the bank stays as it was if its points or concepts change."


def describe_effects(source: str, asker: Any = None) -> list[str]:
    """Writes a paragraph for each schedule that publishing this valid text affects, with its
    attempts. Call it before publishing. Without an `asker`, it writes for the site's operator.
    """
    scheduled = Quiz.objects.exclude(schedules=None).select_related("lesson")
    uses = import_string(settings.LESSONS_QUIZ_USES)
    opened = [block.name for block in parse(source).quizzes if not block.exam]
    return [
        f"“{exam}” is no longer an exam, so readers can practise it unless a class is taking it."
        for exam in Quiz.objects.filter(is_exam=True, name__in=opened)
    ] + [
        f"The quiz “{quiz}” {change} {use}"
        for quiz in scheduled
        if (change := describe_change(quiz, parse(source)))
        for use in uses(quiz, asker)
    ]


def describe_change(quiz: Quiz, text: Text) -> str:
    """Returns the rest of a sentence about the quiz, or "" if it stays as it is."""
    block = next((block for block in text.quizzes if block.name == quiz.name), None)
    is_here = quiz.lesson is not None and quiz.lesson.number == text.matter.number
    if block is None and quiz.is_asked and is_here:
        return REMOVED
    if block is not None and question_store.build_slots(block, text) != quiz.slots:
        return f"gets other questions, pools or another order. {KEPT}"
    asked = {
        question.uid: question_store.hash_question(question)
        for question in text.questions
        if question.uid in quiz.uids
    }
    stored = Question.objects.filter(uid__in=asked).values_list("uid", "current__sha256")
    changed = sorted(uid for uid, sha256 in stored if sha256 != asked[uid])
    effect = f"{KEPT} {FAIR}" if quiz.borrowed_uids.intersection(changed) else KEPT
    return f"changes in {', '.join(changed)}. {effect}" if changed else ""
