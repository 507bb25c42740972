"""Deletes an archived class or a sample with all its records, in one transaction.

The locks are taken in the order that `academy.privacy.erasure` describes. At the commit, the
gradebook's trigger checks that the class is gone with its log.
"""

from contextlib import suppress

from auditlog.context import disable_auditlog
from django.db import transaction
from django.db.models import ProtectedError

from academy.accounts.models import User
from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exercises import modules
from academy.exercises.models import StoredModule
from academy.judging.requests import lock_user
from academy.privacy import erasure
from academy.privacy.class_deletion import export, records
from academy.privacy.class_deletion.records import select_rows
from academy.quizzes.regrades import class_keys
from academy.site.refusals import Refused
from lessons.item_bank import standalone
from lessons.models import Quiz

NOT_ARCHIVED = "Only an archived class can be deleted."
NOT_EXPORTED = "Download the records first. Nothing was deleted."
# Each model comes before those that it protects. All other tables follow by cascade, and a test
# walks the foreign keys to check both.
ORDER = (
    "lti.Course",
    "studio.Judgement",
    "gradebook.GradebookEvent",
    "gradebook.Column",
    "gradebook.Category",
    "gradebook.LetterGrade",
    "quizzes.Attempt",
    "quizzes.RegradeRun",
    "quizzes.PolicyOverride",
    "quizzes.QuizSchedule",
    "classes.SchoolClass",
)


@transaction.atomic
def delete_class(pk: int) -> None:
    """Does nothing if the class is already gone. Raises Refused."""
    try:
        school_class = members.lock(pk)
    except SchoolClass.DoesNotExist:
        return
    if not (school_class.is_sample or school_class.archived):
        raise Refused(NOT_ARCHIVED)
    if not (school_class.is_sample or export.is_exported(school_class)):
        raise Refused(NOT_EXPORTED)
    for model in ("quizzes.Attempt", "classes.Membership"):
        erasure.hold(select_rows(school_class, model).select_for_update())
    record_deletion(school_class)
    with disable_auditlog():  # it would copy every deleted row into the trail
        members.archive(school_class)  # the trigger demands it of a sample too
        delete_records(school_class)
        if school_class.is_sample:
            records.select_simulated_students(school_class).delete()
            standalone.delete_questions(records.select_sample_questions(school_class))


def record_deletion(school_class: SchoolClass) -> None:
    counts = records.count_records(school_class)
    Entry.objects.log_create(
        school_class,
        action=Entry.Action.DELETE,
        did="deleted the class and its records",
        changes={label: [str(count), "0"] for label, count in counts.items()},
    )


def delete_records(school_class: SchoolClass) -> None:
    former_students = list(records.select_former_students(school_class).order_by("pk"))
    quizzes = Quiz.objects.filter(pk__in=select_rows(school_class, "exams.Exam").values("quiz"))
    exam_quizzes = [quiz for quiz in quizzes if quiz.is_from_bank]
    submitted_modules = list_submitted_modules(school_class)

    for rows in records.select_unlinked(school_class):
        rows.delete()
    for model in ORDER:
        select_rows(school_class, model).delete()
    class_keys.delete_keys(school_class)

    for quiz in exam_quizzes:
        with suppress(ProtectedError):  # a copy of the class still has this exam
            quiz.delete()
    for user_id, digests in submitted_modules.items():
        lock_user(user_id)
        unused = digests - modules.list_needed(user_id)
        StoredModule.objects.filter(user=user_id, digest__in=unused).delete()
    for user in former_students:
        # If two classes are deleted at once, the second sees that it was the last.
        erasure.hold(User.objects.select_for_update().filter(pk=user.pk))
        if not erasure.keeping(user.pk):
            user.delete()


def list_submitted_modules(school_class: SchoolClass) -> dict[int, set[str]]:
    """Returns the digests of the WebAssembly modules in each student's answers."""
    attempts = select_rows(school_class, "quizzes.Attempt")
    stored = StoredModule.objects.filter(user__in=attempts.values("user"))
    return {
        user_id: modules.list_answered(attempts.filter(user=user_id))
        for user_id in sorted(set(stored.values_list("user", flat=True)))
    }
