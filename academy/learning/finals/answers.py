"""Reads the answers of a student's finals that count for the report.

The latest finals count together, so the best of many never stands alone. A final shows its keys
afterwards, so a problem that any final asked in the week before is left out.
"""

import uuid
from collections import defaultdict
from collections.abc import Mapping
from datetime import datetime, timedelta
from itertools import takewhile
from typing import Any, NamedTuple

from django.db.models.fields.json import KT

from academy.accounts.models import User
from academy.learning.finals.evidence import Answer
from academy.learning.finals.papers import Final
from academy.quizzes.marking import marks
from academy.quizzes.models import OVER, Attempt, AttemptItem, State
from academy.quizzes.schedules.visibility import list_being_written
from labs.users import require_user
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions.model import VARIANT

PAPERS_COUNTED = 3
KEY_REMEMBERED_FOR = timedelta(days=7)


class Sample(NamedTuple):
    answers: list[Answer]
    attempts: list[Attempt]  # from which they come, newest first
    repeats: int  # the questions of the newest final that were left out as remembered


def collect_answers(final: Final) -> Sample:
    marked = [attempt for attempt in final.finished if attempt.state != State.SUBMITTED]
    newest = next((attempt for attempt in marked if not attempt.is_decider), None)
    if newest is None:
        return Sample([], [], 0)
    user = require_user(final.summary.path.user)
    fresh = find_fresh_items(user)
    size = newest.items.count()
    attempts: list[Attempt] = []
    regular = 0
    for attempt in marked:  # a paper with repeats is smaller, so more than three may be needed
        if fresh[attempt.pk] and regular <= (PAPERS_COUNTED - 1) * size:
            attempts.append(attempt)
            regular += 0 if attempt.is_decider else len(fresh[attempt.pk])
    # After a retake, the earlier deciding questions count like any others.
    deciders = {attempt.pk for attempt in takewhile(lambda attempt: attempt.is_decider, attempts)}
    # The mark of a question in the student's exam would tell whether an answer to it is right.
    withheld = list_being_written(user)
    answers = [
        Answer(
            lesson=final.find_lesson(version.question),
            concepts=version.concepts,
            points=float(row.grade.points_max),
            share=float(row.grade.fraction),
            chance=estimate_chance(version, row.item.dealt),
            is_decider=row.item.attempt_id in deciders,
        )
        for rows in marks.graded(attempts).values()
        for row in rows
        if row.item.pk in fresh[row.item.attempt_id] and row.grade and row.grade.points_max
        if (version := row.item.question_version).question.uid not in withheld
    ]
    return Sample(answers, attempts, size - len(fresh[newest.pk]))


def find_fresh_items(user: User) -> defaultdict[uuid.UUID, set[int]]:
    """By attempt, the items whose key no final had recently shown, on any route."""
    items = AttemptItem.objects.filter(attempt__user=user, attempt__state__in=OVER)
    rows = (
        items.exclude(attempt__final_of="")
        .order_by("attempt__submitted_at")
        .values_list(
            "pk",
            "attempt",
            "attempt__submitted_at",
            "question_version__question",
            KT(f"dealt__{VARIANT}__id"),
        )
    )
    shown: dict[tuple[int, str | None], datetime] = {}
    fresh = defaultdict(set)
    for item, attempt, at, question, variant in rows:
        last = shown.get((question, variant))
        if last is None or at - last > KEY_REMEMBERED_FOR:
            fresh[attempt].add(item)
        shown[question, variant] = at
    return fresh


def estimate_chance(version: QuestionVersion, dealt: Mapping[str, Any]) -> float:
    if options := dealt.get("options"):  # a prediction takes its choices from its run
        return 1 / len(options)
    question = question_store.load_question(version, dealt)
    return float(
        max(question_store.get_question_type(question).worth(question).values(), default=0)
    )
