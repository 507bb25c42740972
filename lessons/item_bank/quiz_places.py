"""Finds the place of a quiz block, and of its inline questions, in the published lesson."""

from django.urls import reverse

from lessons.content.pages import Page
from lessons.course.outlines import load_shape
from lessons.models import Quiz


def name_question(quiz: Quiz, slot: int) -> str:
    return name_anchor(quiz.name, slot)


def name_anchor(quiz_name: str, slot: int) -> str:
    return f"q{slot}-{quiz_name}"


def find_page(quiz: Quiz) -> Page | None:
    shape = load_shape(quiz.lesson) if quiz.lesson and quiz.lesson.published_id else None
    return shape.find_quiz_page(quiz.name) if shape and quiz.name in shape.quizzes else None


def locate_question(quiz: Quiz, slot: int) -> str:
    """The lesson's own address, if it no longer has the block."""
    lesson, page = quiz.lesson, find_page(quiz)
    assert lesson is not None
    if page is None:
        return reverse("lesson", args=[lesson.number])
    return f"{load_shape(lesson).page_address(lesson.number, page)}#{name_question(quiz, slot)}"
