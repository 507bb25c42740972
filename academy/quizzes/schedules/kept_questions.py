"""Keeps an exam as its instructor set it, while its lesson and the bank change.

An exam follows only the edits of its class's staff. It keeps the earlier versions and slots against
those of anybody else, a release included, and its instructors are offered the new ones. A question
from the bank also stays if a change would give later students another maximum, other concepts or a
key that they can memorise. Homework follows every edit.
"""

from collections.abc import Collection, Mapping
from typing import Any

from django.db import transaction

from academy.accounts.models import User
from academy.classes.access import STAFF
from academy.classes.models import Membership, SchoolClass
from academy.quizzes.models import Attempt, AttemptItem, QuizSchedule
from academy.quizzes.models.schedules import FixedKeys
from lessons.content import course_files
from lessons.item_bank import question_store
from lessons.item_bank.selection import derive_seed
from lessons.models import QuestionVersion, Quiz
from lessons.questions.registry import is_quick


def load_kept_versions(school_class: SchoolClass) -> dict[str, QuestionVersion]:
    """By the ids of their questions, for all quizzes of the class."""
    rows = school_class.quiz_schedules.values_list("kept_versions", flat=True)
    kept = {uid: pk for versions in rows for uid, pk in versions.items()}
    return question_store.load_versions(kept, kept) if kept else {}


def follows_editor(schedule: QuizSchedule, editor: User | None) -> bool:
    staff = Membership.objects.agreed().filter(
        school_class=schedule.school_class_id, role__in=STAFF
    )
    return schedule.is_homework or (editor is not None and staff.filter(user=editor).exists())


@transaction.atomic
def keep_versions(changes: Mapping[str, tuple[int, int]], editor: User, **signal: Any) -> None:
    """Receives `versions_changing`."""
    exams = QuizSchedule.objects.filter(is_homework=False).select_related("quiz")
    affected = [schedule.pk for schedule in exams if changes.keys() & schedule.uids]
    rows = QuestionVersion.objects.filter(question__uid__in=changes).select_related("question")
    versions = rows.in_bulk() if affected else {}
    locked = QuizSchedule.objects.select_for_update(no_key=True).filter(pk__in=affected)
    for schedule in locked.order_by("pk"):
        kept, follows = dict(schedule.kept_versions), follows_editor(schedule, editor)
        for uid in changes.keys() & schedule.uids:
            old, new = versions[kept.pop(uid, changes[uid][0])], versions[changes[uid][1]]
            if old != new and not (follows and is_fair(schedule, old, new)):
                kept[uid] = old.pk
        if kept != schedule.kept_versions:
            QuizSchedule.objects.filter(pk=schedule.pk).update(kept_versions=kept)


def keep_slots(quiz: Quiz, slots: list[dict[str, Any]], editor: User, **signal: Any) -> None:
    """Receives `slots_changing`. A class that follows the edit remembers what it was asked."""
    gone = quiz.uids - Quiz(slots=slots).uids
    for schedule in quiz.schedules.filter(kept_slots__isnull=True).order_by("pk"):
        row = QuizSchedule.objects.filter(pk=schedule.pk)
        if follows_editor(schedule, editor):
            row.update(former=list_former(schedule, gone))
        else:
            row.update(kept_slots=quiz.slots)


def list_former(schedule: QuizSchedule, gone: Collection[str]) -> list[str]:
    uid = "question_version__question__uid"
    items = AttemptItem.objects.filter(
        attempt__school_class=schedule.school_class_id, attempt__quiz=schedule.quiz_id
    )
    asked = items.filter(**{f"{uid}__in": gone}).values_list(uid, flat=True)
    return sorted({*schedule.former, *asked})


def is_fair(schedule: QuizSchedule, old: QuestionVersion, new: QuestionVersion) -> bool:
    is_own = new.question.uid in schedule.quiz.uids - schedule.quiz.borrowed_uids
    return is_own or schedule.is_homework or is_correction(old, new)


def has_earlier_slots(schedule: QuizSchedule) -> bool:
    """Slots in which an upgrade replaced fixed keys are the exam's own, and stay."""
    kept = schedule.kept_slots
    return bool(kept and kept != schedule.quiz.slots and not any("replaces" in one for one in kept))


def digest_changes(schedule: QuizSchedule) -> str:
    """Identifies what the exam has not followed. Empty if it is up to date."""
    kept = schedule.kept_versions
    current = question_store.load_versions(kept.keys() & schedule.uids, {}) if kept else {}
    newer = sorted(version.pk for uid, version in current.items() if version.pk != kept[uid])
    slots = schedule.quiz.slots if has_earlier_slots(schedule) else []
    return derive_seed(str(newer), str(slots)) if newer or slots else ""


def adopt_changes(schedule: QuizSchedule) -> None:
    """New attempts get the current questions. The caller holds the schedule."""
    if has_earlier_slots(schedule):
        schedule.former = list_former(schedule, schedule.uids - schedule.quiz.uids)
        schedule.kept_slots = None
    schedule.kept_versions = {}
    schedule.fixed_keys = find_fixed_keys(schedule)
    schedule.save(update_fields=["former", "kept_slots", "kept_versions", "fixed_keys"])


def classify_key(version: QuestionVersion) -> FixedKeys:
    if not version.has_fixed_key:
        return FixedKeys.NONE
    return FixedKeys.QUICK if is_quick(version.question.type) else FixedKeys.WORKED


def find_fixed_keys(schedule: QuizSchedule) -> int:
    """Once somebody has begun, a key that was asked keeps counting."""
    if schedule.is_homework or schedule.quiz.task:
        return FixedKeys.NONE
    uids = schedule.uids.difference(schedule.left_out)
    versions = question_store.load_versions(uids, schedule.kept_versions)
    attempts = Attempt.objects.filter(quiz=schedule.quiz_id, school_class=schedule.school_class_id)
    asked = schedule.fixed_keys if schedule.fixed_keys and attempts.exists() else FixedKeys.NONE
    return max([asked, *map(classify_key, versions.values())])


def refresh_fixed_keys(uids: Collection[str] | None, **signal: Any) -> None:
    """Receives `questions_changed`."""
    exams = QuizSchedule.objects.filter(school_class__archived_at=None, is_homework=False)
    for schedule in exams.select_related("quiz").order_by("pk"):
        is_affected = uids is None or not schedule.uids.isdisjoint(uids)
        if is_affected and (fixed_keys := find_fixed_keys(schedule)) != schedule.fixed_keys:
            QuizSchedule.objects.filter(pk=schedule.pk).update(fixed_keys=fixed_keys)


def is_correction(old: QuestionVersion, new: QuestionVersion) -> bool:
    before, after = (
        (
            version.points,
            set(version.concepts),
            question_store.load_question(version).is_template and not version.has_fixed_key,
        )
        for version in (old, new)
    )
    return before == after


def is_built_in(version: QuestionVersion) -> bool:
    return f"{version.question.uid}\n{version.source}:::" in course_files.read_built_in_text()
