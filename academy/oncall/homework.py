"""A student's nights with an incident as results of their homework."""

import uuid
from collections.abc import Collection, Iterator
from typing import Any

from django.db.models import QuerySet

from academy.oncall.models import OWN, Shift
from academy.quizzes.homework.results import Result, judge_answer
from academy.quizzes.models import AttemptItem
from lessons.item_bank import question_store
from lessons.models import QuestionVersion, Quiz

FIELDS = {"restoration": "actions", "diagnosis": "post_mortem"}  # the answer to each mark


def select_judged(quiz: Quiz) -> QuerySet[Shift]:
    return Shift.objects.filter(OWN, slug=quiz.line.name, verdict__has_key="diagnosis")


def list_nights(quiz: Quiz, user_id: int, wanted: Collection[QuestionVersion]) -> Iterator[Result]:
    """Both marks of each night, whichever is wanted."""
    versions = question_store.load_versions(quiz.uids, {}).values()
    for shift in select_judged(quiz).filter(user=user_id).defer("readings", "replays"):
        for version in versions:
            mark, at = version.spec["mark"], shift.asked_at or shift.created_at
            answer = {FIELDS[mark]: getattr(shift, FIELDS[mark])}
            yield judge_answer(version, answer, at, verdict=shift.verdict[mark], work=shift)


def copy_night(item: AttemptItem, work: Any, **signal: Any) -> None:
    """Receives `work_copied`. It replaces the night of an earlier result."""
    if "incident" not in item.dealt or work is None:
        return
    own = Shift.objects.filter(slug=item.dealt["incident"])
    is_item = isinstance(work, AttemptItem)
    if shift := (
        own.filter(attempt=work.attempt_id) if is_item else own.filter(pk=work.pk)
    ).first():
        own.filter(attempt=item.attempt_id).delete()
        shift.pk, shift._state.adding, shift.attempt = uuid.uuid4(), True, item.attempt
        shift.save()
