"""What pages of the course say of quizzes whose questions are under embargo."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from django import template

from academy.quizzes.schedules import embargoes, policy
from lessons.content.blocks import QuizBlock
from lessons.models import Quiz

register = template.Library()
Row = tuple[Quiz, int, embargoes.Embargo | None]  # for staff with the embargo that others are under


@register.simple_tag(takes_context=True)
def embargo_of(context: dict[str, Any], block: QuizBlock) -> embargoes.Embargo | None:
    """Why the reader cannot practise a quiz of a lesson now."""
    at = policy.now()
    held = embargoes.embargoed(at)
    if not (block.exam or block.references or all(one.uid in held for one in block.questions)):
        return None
    quiz = Quiz.objects.filter(name=block.name).first()
    return embargoes.of_quiz(quiz, context["request"].user, at, held) if quiz else None


@register.simple_tag(takes_context=True)
def shown_quizzes(context: dict[str, Any], found: Iterable[tuple[Quiz, int]]) -> list[Row]:
    """Of quizzes with a number those that the reader may know of."""
    if not (held := list(found)):
        return []
    user, at = context["request"].user, policy.now()
    known = embargoes.embargoed(at)
    rows = [(quiz, asked, embargoes.of_quiz(quiz, user, at, known)) for quiz, asked in held]
    return [
        (quiz, asked, embargo)
        for quiz, asked, embargo in rows
        if embargo is None or not embargo.hides
    ]
