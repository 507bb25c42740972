"""Where a question is used, without a colleague's exams and classes."""

from django.db.models import Q, QuerySet

from academy.accounts.models import User
from academy.classes.access import managed_by
from academy.quizzes.models import QuizSchedule
from lessons.content.pages import Page
from lessons.content.quiz_display import Display
from lessons.item_bank import quiz_places
from lessons.item_bank.standalone import select_quizzes
from lessons.models import Question, Quiz


def list_lesson_quizzes(question: Question, user: User) -> list[Quiz]:
    visible = Q(is_exam=False) | Q(lesson__held_by=user) | Q(lesson__published__author=user)
    return list(select_published(question).filter(visible, Quiz.LISTED))


def list_pages(question: Question) -> list[tuple[Quiz, Page | None, str]]:
    """The blocks that ask or may draw it in place, each with its page and its address."""
    return [
        (quiz, quiz_places.find_page(quiz), quiz_places.locate_question(quiz, 1))
        for quiz in select_published(question).filter(display=Display.INLINE)
    ]


def select_published(question: Question) -> QuerySet[Quiz]:
    quizzes = select_quizzes(question.uid).filter(is_asked=True, lesson__published__isnull=False)
    return quizzes.select_related("lesson__published").defer("lesson__published__source")


def list_schedules(question: Question, user: User) -> list[QuizSchedule]:
    schedules = QuizSchedule.objects.filter(
        quiz__in=select_quizzes(question.uid),
        school_class__in=managed_by(user).filter(is_sample=False),
    )
    return list(schedules.select_related("quiz", "school_class").order_by("-pk"))
