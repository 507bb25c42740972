"""Making an item of a class's plan homework or an exam. Either is a `QuizSchedule`, so sections,
extensions, accommodations and the gradebook need nothing of their own for it.

Every function that changes something raises Refused, and locks the class before the schedule.
"""

from datetime import datetime
from decimal import Decimal
from types import EllipsisType
from typing import Any

from django.db import transaction

from academy.classes import members
from academy.classes.models import SchoolClass
from academy.gradebook import cell_values, columns
from academy.gradebook.models import Column
from academy.quiz_management import scheduling
from academy.quizzes.attempts import deadlines
from academy.quizzes.homework import jobs as homework
from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.schedules import TIME_LIMIT_S_MAX, Results
from academy.quizzes.schedules import moved_dates, policy
from academy.quizzes.schedules.placements import DATES
from academy.site.refusals import Refused
from lessons.content.route_lines import Line
from lessons.item_bank import task_quizzes
from lessons.models import Question, Quiz
from lessons.questions.registry import is_quick

KEEP = ...
POINTS = Decimal(100)
# An exam's first time limit is a rule of thumb, which has not been measured with students.
QUICK_QUESTION_S = 3 * 60
SLOW_QUESTION_S = 20 * 60  # for one that needs an essay, a lab, an editor or the studio
EXAM_S_MIN = 15 * 60
HOMEWORK_RULES: dict[str, Any] = {"is_homework": True, "attempts_max": None, "shuffle": False}
# Each attempt is dealt a new brief, and the best counts. Without a limit, a classmate's design
# would be right at last. The judge tells its student the mark anyway.
DEALT_RULES: dict[str, Any] = {"attempts_max": 2, "shuffle": False, "results": Results.AT_ONCE}


def find_kind(line: Line) -> str:
    """Returns "homework" if students can practise the item, "exam" if they cannot, and "" if it
    cannot earn a mark.
    """
    if line.kind == "quiz":
        return "exam" if Quiz.objects.filter(name=line.name, is_exam=True).exists() else "homework"
    if line == task_quizzes.DEALT:
        return "exam"
    return "homework" if task_quizzes.write_questions(line) else ""


@transaction.atomic
def grade(
    school_class: SchoolClass, line: Line, *, due_at: datetime, opens_at: datetime | None = None
) -> QuizSchedule:
    """A new schedule closes when it is due, so that missing work counts from then on. One that
    exists keeps its rules and marks, and is moved.
    """
    school_class = members.lock_open(school_class.pk)
    name = task_quizzes.name_quiz(line)
    if schedule := find_schedule(school_class, line):
        return move(restore(schedule), due_at=due_at, opens_at=opens_at or KEEP)
    is_quiz = line.kind == "quiz"
    quiz = Quiz.objects.filter(name=name).first() if is_quiz else task_quizzes.publish_quiz(line)
    if quiz is None or quiz.is_from_bank:  # such an exam is set on its own page
        raise Refused(
            "Only a quiz, an exercise, a design brief, an incident or a lab with challenges can "
            "be graded."
        )
    dates = {"opens_at": opens_at, "due_at": due_at, "closes_at": due_at}
    if quiz.is_exam:
        rules = {"time_limit_s": choose_time_limit_s(quiz)}
    else:
        rules = DEALT_RULES if line == task_quizzes.DEALT else HOMEWORK_RULES
    return scheduling.set_quiz(school_class, quiz, rules=rules | dates, points=POINTS)


def find_schedule(school_class: SchoolClass, line: Line) -> QuizSchedule | None:
    """Also one that is no longer graded."""
    return school_class.quiz_schedules.filter(quiz__name=task_quizzes.name_quiz(line)).first()


def choose_time_limit_s(exam: Quiz) -> int:
    types = Question.objects.filter(uid__in=exam.uids).values_list("uid", "type")
    quick = {uid for uid, name in types if is_quick(name)}
    total_s = 0
    for slot in exam.slots:
        is_short = quick.issuperset(slot.get("of", [slot.get("ask")]))
        total_s += slot.get("pick", 1) * (QUICK_QUESTION_S if is_short else SLOW_QUESTION_S)
    return min(max(total_s, EXAM_S_MIN), TIME_LIMIT_S_MAX)


def restore(schedule: QuizSchedule, *, with_column: bool = True) -> QuizSchedule:
    held = scheduling.lock(schedule)
    if held.ungraded_at is not None:
        held.ungraded_at = None
        held.save(update_fields=["ungraded_at"])
        if with_column:
            columns.restore_column(cell_values.add_schedule(held))
        homework.follow_rules(held)
    return held


@transaction.atomic
def move(
    schedule: QuizSchedule, *, due_at: datetime, opens_at: datetime | EllipsisType | None = KEEP
) -> QuizSchedule:
    """The opening, the closing and the sections' dates move as far on the class's clock as the due
    date does. A student's extension stays where it is, and holds while it is the later date. So
    does a section that has finished before the class, which the change is not meant to reopen.
    """
    zone = members.lock_open(schedule.school_class_id).zone
    held = scheduling.lock(schedule)
    before = moved_dates.read_dates(held)
    distance = moved_dates.measure_distance(moved_dates.get_deadline(before), due_at, zone)
    moved_dates.write_dates(held, moved_dates.shift_dates(before, distance, zone))
    held.due_at, held.closes_at = due_at, held.closes_at and max(held.closes_at, due_at)
    if opens_at is not KEEP:
        held.opens_at = opens_at
    if before == moved_dates.read_dates(held):
        return held
    scheduling.check(held)
    held.save(update_fields=DATES)
    moved_dates.move_sections(held, before)
    deadlines.redate(held)
    cell_values.repost_quiz(held)
    homework.follow_rules(held)
    return held


@transaction.atomic
def ungrade(schedule: QuizSchedule) -> bool:
    """Whether the schedule is kept, which it is once it has an attempt, a mark or an extension."""
    members.lock_open(schedule.school_class_id)
    held = scheduling.lock(schedule)
    column = Column.objects.filter(schedule=held).first()
    if not (scheduling.attempts_at(held) or (column and column.events.exists())):
        scheduling.remove(held)
        return False
    suspend(held)
    return True


def suspend(schedule: QuizSchedule) -> None:
    """It takes no new attempts, and its column leaves the gradebook until `restore` is called."""
    held = scheduling.lock(schedule)
    column = Column.objects.filter(schedule=held).first()
    if held.ungraded_at is None:
        held.ungraded_at = policy.now()
        held.save(update_fields=["ungraded_at"])
        if column is not None and column.removed_at is None:
            column.removed_at = held.ungraded_at
            column.save(update_fields=["removed_at"])
