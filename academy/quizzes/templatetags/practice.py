"""What pages of the course say of quizzes whose questions are under embargo."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from django import template

from academy.quizzes.schedules import visibility
from academy.quizzes.schedules.visibility import Use, Viewer
from lessons.content.blocks import QuizBlock
from lessons.models import Quiz

register = template.Library()
Row = tuple[Quiz, int, visibility.Embargo | None]  # staff see the embargo that others are under


@register.simple_tag(takes_context=True)
def embargo_of(context: dict[str, Any], block: QuizBlock) -> visibility.Embargo | None:
    """Why the reader cannot practise a quiz of a lesson now."""
    viewer = Viewer(context["request"].user)
    held = viewer.find_hidden(Use.PUBLIC)
    if not (block.exam or block.references or all(one.uid in held for one in block.questions)):
        return None
    quiz = Quiz.objects.filter(name=block.name).first()
    return viewer.find_embargo(quiz) if quiz else None


@register.simple_tag(takes_context=True)
def shown_quizzes(context: dict[str, Any], found: Iterable[tuple[Quiz, int]]) -> list[Row]:
    """Of quizzes with a number those that the reader may know of."""
    if not (held := list(found)):
        return []
    viewer = Viewer(context["request"].user)
    rows = [(quiz, asked, viewer.find_embargo(quiz)) for quiz, asked in held]
    return [
        (quiz, asked, embargo)
        for quiz, asked, embargo in rows
        if embargo is None or not embargo.hides
    ]
