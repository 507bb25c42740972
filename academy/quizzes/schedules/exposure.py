"""What people know already of the questions of a quiz: from practice, and from other classes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Count, Exists, F, Min, OuterRef, Q

from academy.classes.models import Role, SchoolClass
from academy.quizzes.models import OVER, AttemptItem, ResponseEvent
from academy.tables.notes import listed
from lessons.item_bank import question_store, twins
from lessons.models import Question, Quiz

WORDS_MAX = 80  # of a question, in characters


@dataclass(frozen=True, slots=True, kw_only=True)
class QuestionExposure:
    """One question. All numbers but `classes` are people: who practised it, who was told its key
    there, who was asked it in other classes, and who of all these had the text of today.
    """

    uid: str
    words: str
    practised: int
    told: int
    classes: int
    students: int
    current: int
    since: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Exposure:
    quiz: Quiz
    size: int  # questions that it may ask
    seen: Sequence[QuestionExposure]  # the best known first
    twins: str  # a warning, if it has any


def of(quiz: Quiz, school_class: SchoolClass) -> Exposure:
    """Without what the class itself did with the quiz, and without staff."""
    rows = {row["uid"]: row for row in counted(quiz, school_class)}
    found = Question.objects.filter(uid__in=rows).select_related("current__question")
    asked = {one.uid: question_store.load_question(one.current) for one in found if one.current}
    words = {
        uid: question_store.summarise_prompt(question, WORDS_MAX) for uid, question in asked.items()
    }
    seen = [QuestionExposure(words=words.get(uid, uid), **row) for uid, row in rows.items()]
    seen.sort(key=lambda one: (-one.told, -one.practised, -one.students, one.uid))
    return Exposure(
        quiz=quiz, size=len(quiz.uids), seen=seen, twins=describe_twins(quiz, school_class)
    )


def describe_twins(quiz: Quiz, school_class: SchoolClass) -> str:
    """Looks in the public lessons and in those of the class's instructors, but not in others'."""
    instructors = school_class.memberships.agreed().filter(role=Role.INSTRUCTOR).values("user")
    found = twins.find_open_twins(quiz.uids, twins.PUBLIC | Q(held_by__in=instructors))
    pairs = [f"{uid} as {twin.uid} in “{place.label}”" for uid, twin, place in found]
    if not pairs:
        return ""
    return (
        f"Readers can practise copies of its questions and see the right answers: {listed(pairs)}. "
        "The embargo does not cover a copy, so change one of the two questions."
    )


def counted(quiz: Quiz, school_class: SchoolClass) -> Any:
    """A row for each question with a fixed key that somebody has seen. One query."""
    practice = Q(attempt__school_class=None)
    checked = ResponseEvent.objects.filter(item=OuterRef("pk"), kind=ResponseEvent.Kind.CHECK)
    told = practice & (Q(attempt__state__in=OVER) | Q(Exists(checked)))
    items = AttemptItem.objects.filter(question_version__question__uid__in=quiz.uids)
    asked = items.filter(
        attempt__user__is_staff=False,
        attempt__user__is_simulated=False,
        question_version__question__current__has_fixed_key=True,
    )
    todays = Q(question_version=F("question_version__question__current"))
    return (
        asked.exclude(attempt__school_class=school_class)
        .order_by()
        .values(uid=F("question_version__question__uid"))
        .annotate(
            practised=Count("attempt__user", distinct=True, filter=practice),
            told=Count("attempt__user", distinct=True, filter=told),
            classes=Count("attempt__school_class", distinct=True),
            students=Count("attempt__user", distinct=True, filter=~practice),
            current=Count("attempt__user", distinct=True, filter=todays),
            since=Min("attempt__started_at"),
        )
    )
