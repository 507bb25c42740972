"""Answers that an instructor has accepted for everybody in a class.

Accepting an answer is a rule, so it has a dry run and a reason, and can be undone. It covers one
version of the question, because another version may ask for something else. A short text holds for
all variants with the same key. A number or a choice means something else in another variant.
"""

import hashlib
import json
from typing import TYPE_CHECKING, Any

from academy.quizzes.marking import corrected_keys
from academy.quizzes.models import GradeEvent, RegradeRun
from lessons.item_bank.dealing import get_variant_id
from lessons.models import QuestionVersion
from lessons.questions import registry
from lessons.questions.punctuation import loosen
from lessons.questions.value_answers import Values

if TYPE_CHECKING:
    from academy.quizzes.marking.marks import Graded

ACCEPTED = "accepted"  # in the facts of a mark


def compute_fingerprint(row: Graded, key: str = "", version_id: int | None = None) -> str:
    """Equal for final answers to one version that mean the same, and "" for a blank. A digest,
    so that a regrade holds none of a student's words. With a `key`, variants make no difference.
    """
    final, version = row.final, row.item.question_version
    if final is None or (final.answer is None and final.typed is None):
        return ""
    if final.answer is None:
        content: Any = {"unreadable": loosen(final.typed_text)}
    else:
        content = registry.type_of(version.question.type).normalized_answer(final.answer)
    if variant := get_variant_id(row.item.dealt):  # another variant has another key
        content = [key or variant, content]
    encoded = json.dumps([version_id or version.pk, content], sort_keys=True)
    return hashlib.sha256(encoded.encode()).hexdigest()


def describe_text_key(row: Graded) -> str:
    """The key of a variant that asks for a short text, and "" for any other question."""
    kind = registry.type_of(row.item.question_version.question.type)
    lists_texts = "accepted" in row.item.question_version.key
    if not (isinstance(kind, Values) and lists_texts and get_variant_id(row.item.dealt)):
        return ""
    return "; ".join(sorted(kind.right(corrected_keys.load_key(row.item, row.grade))))


def covers_version(rule: RegradeRun, asked: QuestionVersion) -> bool:
    """A rule of an assessment outlasts an edit that changes neither the wording nor the key."""
    own = rule.to_version
    if asked.pk in (own.pk, *rule.versions):
        return True
    if rule.schedule_id is None:
        return False
    return asked.key == own.key and corrected_keys.ask_the_same(asked, own)


def accepts(rule: RegradeRun, row: Graded) -> bool:
    if rule.variants and get_variant_id(row.item.dealt) not in rule.variants:
        return False
    if not covers_version(rule, row.item.question_version):
        return False
    key = rule.accepted_key and describe_text_key(row)
    return compute_fingerprint(row, key, rule.to_version_id) == rule.accepted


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
