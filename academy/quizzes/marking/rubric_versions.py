"""Which version of its question supplies the rubric for an essay or a file.

An answer starts with the version that was asked. A regrade to a corrected rubric replaces that for
every attempt of the class that had begun by then, including those that are handed in later. Nothing
is stored for this, so taking the regrade back restores the earlier rubric.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from academy.quizzes.models import AttemptItem, RegradeRun
from lessons.models import QuestionVersion
from lessons.questions import registry

Mode, State = RegradeRun.Mode, RegradeRun.State


def of(item: AttemptItem) -> QuestionVersion:
    """The version by which staff mark this item. For other types it is the one that was asked."""
    asked = item.question_version
    if not registry.type_of(asked.question.type).by_hand or item.attempt.practice:
        return asked
    regrades = corrections(item.attempt.school_class_id, asked.question_id)
    return latest(regrades, item.attempt.started_at) or asked


def corrections(school_class: int | None, question: int) -> list[RegradeRun]:
    """The regrades that changed the class's rubric, the newest first."""
    regrades = RegradeRun.objects.filter(
        school_class=school_class, question=question, state__in=(State.APPLYING, State.APPLIED)
    ).exclude(mode__in=(Mode.FULL_CREDIT, Mode.DROP_ITEM))
    # PostgreSQL sorts null first here, which is the regrade that is still being applied
    return list(regrades.select_related("to_version__question").order_by("-applied_at"))


def latest(regrades: Sequence[RegradeRun], started_at: datetime) -> QuestionVersion | None:
    """An attempt that began after a regrade was made may have been asked a newer version."""
    return next((one.to_version for one in regrades if started_at < one.created_at), None)
