"""Where a question is used, without a colleague's exams and classes."""

from typing import Any

from django.db.models import Q

from academy.classes.access import managed_by
from academy.quizzes.models import QuizSchedule
from lessons.item_bank.standalone import select_quizzes
from lessons.models import Question, Quiz


def list_lesson_quizzes(question: Question, user: Any) -> list[Quiz]:
    visible = Q(is_exam=False) | Q(lesson__held_by=user) | Q(lesson__published__author=user)
    quizzes = select_quizzes(question.uid).filter(is_asked=True, lesson__published__isnull=False)
    return list(quizzes.filter(visible).select_related("lesson"))


def list_schedules(question: Question, user: Any) -> list[QuizSchedule]:
    schedules = QuizSchedule.objects.filter(
        quiz__in=select_quizzes(question.uid), school_class__in=managed_by(user)
    )
    return list(schedules.select_related("quiz", "school_class").order_by("-pk"))
