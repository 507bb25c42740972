"""Tells an instructor what grading a lesson's quiz takes out of practice."""

from __future__ import annotations

from collections.abc import Iterable

from academy.formats.plurals import counted
from lessons.models import Question, Quiz


def count_closed_questions(quizzes: Iterable[Quiz]) -> int:
    """The public ones with a fixed key, which an embargo on these quizzes hides."""
    uids = {uid for quiz in quizzes if not quiz.task for uid in quiz.uids}
    public = Question.objects.filter(uid__in=uids, is_private=False)
    return public.filter(current__has_fixed_key=True).count()


def describe_closed_practice(quizzes: Iterable[Quiz]) -> str:
    """Empty if every question stays open."""
    if count := count_closed_questions(quizzes):
        return (
            f"Grading takes {counted(count, 'question')} with a fixed key out of practice for the "
            "whole site until the quiz closes, unless you open practice in its rules."
        )
    return ""
