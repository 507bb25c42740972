"""Sets an exam, which makes it an ordinary quiz with a schedule, and keeps the two in step."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from academy.accounts.models import User
from academy.audit.models import record
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exams.drafts import Draft, load_draft
from academy.exams.models import Exam, generate_seed
from academy.gradebook import categories, columns
from academy.gradebook.models import Category
from academy.planning import copies
from academy.planning.models import Item
from academy.quiz_management import exam_names, graded_items, scheduling
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import kept_questions
from academy.site.refusals import Refused
from lessons.models import Quiz


def lock_exam(exam: Exam) -> QuizSchedule | None:
    """Reloads it under the lock of its class. Returns its schedule, locked too. Raises Refused."""
    members.lock_open(exam.school_class_id)
    try:
        exam.refresh_from_db()
    except Exam.DoesNotExist as error:
        raise Refused("Somebody deleted this exam in the meantime.") from error
    schedule = exam.find_schedule()
    return schedule and scheduling.lock(schedule)


@transaction.atomic
def set_exam(
    exam: Exam,
    user: User,
    *,
    rules: Mapping[str, Any],
    points: Decimal = graded_items.POINTS,
    weight: Decimal | None = None,
    category: Category | None = None,
) -> QuizSchedule:
    """`rules` are fields of the schedule. A category that is not saved yet is created, and then it
    gets the weight. Raises Refused.
    """
    if lock_exam(exam):
        raise Refused("This exam is already published. Change its settings instead.")
    columns.check_title(exam.school_class, exam.title)
    if category and category.pk is None:
        categories.save_category(
            category,
            name=category.name,
            weight=Decimal(1) if weight is None else weight,
            drop_lowest=0,
            columns=(),
        )
        weight = None
    schedule = scheduling.set_quiz(
        exam.school_class,
        store_quiz(load_draft(exam, user)),
        rules={
            "time_limit_s": 60 * exam.minutes,
            "instructions": exam.instructions,
            "shuffle": exam.shuffle,
            "shuffle_choices": not exam.shuffle,
            **rules,
        },
        points=points,
        weight=weight,
    )
    schedule.column.category = category
    weight = categories.choose_weight(schedule.column) if weight is None else weight
    columns.change_column(schedule.column, category=category, weight=weight)
    exam.save()
    return schedule


def store_quiz(draft: Draft) -> Quiz:
    """Also narrows the exam's slots to their pools. The caller saves the exam."""
    exam, quiz, slots = draft.exam, draft.exam.quiz, draft.build_quiz_slots()
    for row in draft.rows:
        row.slot["candidates"] = row.uids
    if quiz and (quiz.title, quiz.slots) == (exam.title, slots):
        return quiz
    if quiz is None or is_shared(quiz, exam):
        name = exam_names.generate_name(quiz.name if quiz else "")
        quiz = Quiz(name=name, is_asked=False, is_exam=True)
    quiz.title, quiz.slots = exam.title, slots
    quiz.save()
    exam.quiz = quiz
    return quiz


def is_shared(quiz: Quiz, exam: Exam) -> bool:
    return Exam.objects.filter(quiz=quiz).exclude(pk=exam.pk).exists()


def update_quiz(draft: Draft, schedule: QuizSchedule) -> None:
    """The caller holds the schedule, at which nobody has begun an attempt."""
    before, quiz = schedule.quiz, store_quiz(draft)
    select_plan_items(schedule).update(name=quiz.name)
    if schedule.column.title == before.title:
        columns.change_column(schedule.column, title=quiz.title)
    schedule.quiz = quiz
    schedule.kept_versions = {
        uid: version for uid, version in schedule.kept_versions.items() if uid in draft.questions
    }
    schedule.fixed_keys = kept_questions.find_fixed_keys(schedule)
    schedule.save(update_fields=["quiz", "kept_versions", "fixed_keys"])
    draft.prepare_runs()
    sizes = [str(before.size), str(quiz.size)]
    record(schedule.school_class, f"changed the exam {quiz}"[:120], {"questions": sizes})


@transaction.atomic
def grade_again(exam: Exam) -> None:
    """For one that was removed from the plan after somebody had taken it."""
    if schedule := lock_exam(exam):
        graded_items.restore(schedule)


def select_plan_items(schedule: QuizSchedule) -> QuerySet[Item]:
    items = Item.objects.filter(plan__school_class=schedule.school_class_id)
    return items.filter(kind="quiz", name=schedule.quiz.name)


def remove_from_plan(instance: QuizSchedule, **signal: Any) -> None:
    """Receives `post_delete`. Without its schedule, an exam is a draft again."""
    if instance.quiz.is_from_bank:
        select_plan_items(instance).delete()


def copy_exams(source: SchoolClass, copy: SchoolClass, **signal: Any) -> None:
    """Receives `class_copied`. With another seed, next term's printed versions are new."""
    for exam in source.exams.all():
        copied = copies.clone(exam, school_class_id=copy.pk, seed=generate_seed())
        if (schedule := copied.find_schedule()) and schedule.left_out:
            remove_left_out(copied, schedule)


def remove_left_out(exam: Exam, schedule: QuizSchedule) -> None:
    """Takes those questions out of the exam itself, so that editing it does not bring them back."""
    for slot in exam.slots:
        slot["candidates"] = [uid for uid in slot["candidates"] if uid not in schedule.left_out]
    exam.slots = [slot for slot in exam.slots if slot["candidates"]]
    exam.rejected = [*exam.rejected, *schedule.left_out]
    if exam.slots and (instructor := exam.school_class.created_by):
        update_quiz(load_draft(exam, instructor), schedule)
        schedule.left_out = []
        schedule.save(update_fields=["left_out"])
    exam.save()
