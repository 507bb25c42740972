"""Which version of its question supplies the rubric for an essay or a file.

An answer starts with the version that was asked. A rule with a corrected rubric replaces that for
every attempt at its assessment, and a batch for the class's attempts that had begun by then.
Nothing is stored for this, so undoing the regrade restores the earlier rubric.
"""

from collections.abc import Sequence

from academy.quizzes.marking import corrected_keys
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
    return latest(regrades, item)


def corrections(school_class: int | None, question: int) -> list[RegradeRun]:
    """The regrades that changed the class's rubric, the newest first."""
    regrades = RegradeRun.objects.filter(
        school_class=school_class, question=question, state__in=(State.APPLYING, State.APPLIED)
    ).exclude(mode__in=(Mode.FULL_CREDIT, Mode.DROP_ITEM))
    found = regrades.select_related("to_version__question", "schedule", "adopts")
    return sorted(found, key=lambda run: run.position, reverse=True)


def latest(regrades: Sequence[RegradeRun], item: AttemptItem) -> QuestionVersion:
    return next((run.to_version for run in regrades if reaches(run, item)), item.question_version)


def reaches(run: RegradeRun, item: AttemptItem) -> bool:
    if run.is_rule:
        return run.covers(item.attempt) and corrected_keys.can_mark(run, item.question_version)
    return item.attempt.started_at < run.created_at  # a later one may have a newer version
