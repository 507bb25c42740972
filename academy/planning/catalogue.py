"""What a plan can hold: the steps of routes, whole lessons, exams and named dates."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import cast

from django.urls import reverse

from labs.pages.cards import Kind as CardKind
from lessons.access import readers
from lessons.content.reader_text import QUESTION_S
from lessons.content.route_lines import Kind, Line
from lessons.models import Quiz
from lessons.progress import tracking
from lessons.routes.steps import (
    EVERYTHING,
    Outline,
    Step,
    find_step,
    list_page_steps,
    list_steps,
    make_page_step,
    make_quiz_step,
    outline_lessons,
)

Course = tuple[Outline, ...]
TASKS: tuple[CardKind, ...] = ("lab", "exercise", "brief", "incident")


@dataclass(frozen=True, slots=True, kw_only=True)
class Material:
    title: str
    url: str = ""
    lesson: str = ""  # its number; labs, exercises and briefs belong to none
    lesson_title: str = ""
    steps: tuple[Step, ...] = ()
    host: str = ""  # as in `Step`; `lesson_title` is then the host's


def load_course() -> Course:
    return outline_lessons(tracking.list_published())


def load_public_course() -> Course:
    """What a route puts into a plan. A limited lesson may be a colleague's, or hold only an exam,
    so it reaches a class only when its instructor adds it.
    """
    return outline_lessons(readers.list_readable(readers.VISITOR))


def find_material(kind: str, name: str, course: Course) -> Material | None:
    """None if the site does not have it, or no longer publishes it."""
    if kind == "date":
        return Material(title=name)
    if found := index_course(course).get((kind, name)):
        return found
    if kind not in ("page", *TASKS):
        return None
    step = find_step(Line(cast(Kind, kind), name), course)
    return index_course(course).get(step.line, describe_step(step)) if step else None


@lru_cache(maxsize=8)
def index_course(course: Course) -> Mapping[tuple[str, str], Material]:
    """By kind and name. It lacks tasks outside lessons, and sections that begin no page."""
    found: dict[tuple[str, str], Material] = {
        (step.kind, step.name): describe_step(step) for step in list_steps(EVERYTHING, course)
    }
    for lesson in course:
        pages = lesson.shape.pages
        found["lesson", lesson.number] = Material(
            title=f"Lesson {lesson.number} {lesson.title}",
            url=reverse("lesson", args=[lesson.number]),
            lesson=lesson.number,
            steps=tuple(make_page_step(lesson, page) for page in pages if not page.optional),
        )
        for name in lesson.shape.quizzes:
            if ("quiz", name) not in found:  # an exam, which stands on no page
                found["quiz", name] = describe_step(make_quiz_step(lesson, None, name))
    titles = {lesson.number: lesson.title for lesson in course}
    return {
        key: replace(material, lesson_title=titles.get(material.host or material.lesson, ""))
        for key, material in found.items()
    }


def list_checks(step: Step, course: Course) -> list[Line]:
    """The short quizzes of a page, which a class can grade although a route may pass over them."""
    if step.kind != "page" or step.page is None:
        return []
    [lesson] = (lesson for lesson in course if lesson.number == step.lesson)
    _, *checks = list_page_steps(lesson, step.page, quick_only=True)
    return [check.line for check in checks]


def describe_step(step: Step) -> Material:
    lesson = "" if step.kind in TASKS else step.lesson
    return Material(title=step.title, url=step.url, lesson=lesson, steps=(step,), host=step.host)


def describe_quiz(quiz: Quiz, time_limit_s: int | None) -> Material:
    """For an exam from the bank, or a quiz whose lesson is withdrawn or held back."""
    url = reverse("quizzes:quiz", args=[quiz.name])
    minutes = max(1, round((time_limit_s or quiz.size * QUESTION_S) / 60))
    return describe_step(Step(line=quiz.line, title=str(quiz), url=url, minutes=minutes))
