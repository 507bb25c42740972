"""Answers that an instructor has accepted for everybody in a class.

Accepting an answer is a regrade, so it has a dry run and a reason, and can be undone. It covers one
version of the question, because another version may ask for something else. While it is applied, an
attempt that is submitted later joins the same regrade as soon as it is marked.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from academy.quizzes.models import Attempt, GradeEvent, RegradeDelta, RegradeRun
from lessons.item_bank.dealing import get_variant_id
from lessons.questions import registry
from lessons.questions.punctuation import loosen

if TYPE_CHECKING:
    from academy.quizzes.marking.marks import Graded

ACCEPTED = "accepted"  # in the facts of a mark
FULL = Decimal(1)


def compute_fingerprint(row: Graded) -> str:
    """Equal for final answers to one version that mean the same, and "" for a blank. A digest,
    so that a regrade holds none of a student's words.
    """
    final, version = row.final, row.item.question_version
    if final is None or (final.answer is None and final.typed is None):
        return ""
    if final.answer is None:
        content: Any = {"unreadable": loosen(final.typed_text)}
    else:
        content = registry.type_of(version.question.type).normalized_answer(final.answer)
    if variant := get_variant_id(row.item.dealt):  # another variant has another key
        content = [variant, content]
    return hashlib.sha256(json.dumps([version.pk, content], sort_keys=True).encode()).hexdigest()


def can_accept(row: Graded) -> bool:
    """Whether all students have the same key, and this answer has lost points."""
    is_shared = registry.type_of(row.item.question_version.question.type).shared_key
    return is_shared and has_lost_points(row.grade)


def has_lost_points(grade: GradeEvent | None) -> bool:
    """By a mark that no person gave."""
    automatic = (GradeEvent.Kind.AUTO, GradeEvent.Kind.REGRADE)
    return grade is not None and grade.kind in automatic and grade.points < grade.points_max


def accept_feedback(standing: GradeEvent) -> list[Any]:
    """What was said about the answer as a mistake no longer holds."""
    return [entry if entry[1] else [entry[0], True, ""] for entry in standing.feedback]


def apply_to_new_marks(attempts: Sequence[Attempt], rows: Mapping[Any, list[Graded]]) -> None:
    """The caller holds the attempts. `rows` are by attempt, and get their new marks."""
    wrong = [
        (attempt.school_class_id, row)
        for attempt in attempts
        for row in rows[attempt.pk]
        if not attempt.practice and len(row.events) == 1 and can_accept(row)
    ]
    wanted = [(school_class, compute_fingerprint(row), row) for school_class, row in wrong]
    if not (fingerprints := {fingerprint for _, fingerprint, _ in wanted} - {""}):
        return
    # Locked, so that an undo either comes first or finds what is added here.
    runs = RegradeRun.objects.select_for_update(no_key=True).filter(
        school_class__in={school_class for school_class, _ in wrong},
        accepted__in=fingerprints,
        state__in=(RegradeRun.State.APPLYING, RegradeRun.State.APPLIED),
    )
    applied = {(run.school_class_id, run.accepted): run for run in runs.order_by("pk")}
    for school_class, fingerprint, row in wanted:
        if run := applied.get((school_class, fingerprint)):
            join_regrade(run, row)


def join_regrade(run: RegradeRun, row: Graded) -> None:
    standing = row.grade
    assert standing is not None
    _, is_new = RegradeDelta.objects.get_or_create(
        regrade=run,
        item=row.item,
        defaults={
            "from_version_id": standing.question_version_id,
            "old_points": standing.points,
            "old_max": standing.points_max,
            "new_points": standing.points_max,
            "new_max": standing.points_max,
            "new": {"of": standing.pk, "left": "", "waits": False},
            "applied": True,
        },
    )
    if is_new:  # otherwise the regrade's job is about to write it
        row.grade = GradeEvent.objects.create(
            item=row.item,
            response=row.final,
            question_version_id=run.to_version_id,
            grader_version=standing.grader_version,
            kind=GradeEvent.Kind.REGRADE,
            fraction=FULL,
            points=standing.points_max,
            points_max=standing.points_max,
            feedback=accept_feedback(standing),
            facts={ACCEPTED: True},
            actor_id=run.actor_id,
            reason=run.reason,
            regrade=run,
        )
        row.events.append(row.grade)
