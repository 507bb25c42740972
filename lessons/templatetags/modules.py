from collections.abc import Iterable
from contextlib import suppress
from typing import Any

from django import template

from lessons.course import modules
from lessons.models import Lesson, Module

register = template.Library()
# Where pages keep the lesson that they are about: lessons, quizzes, attempts, marking, concepts.
SUBJECTS = [
    template.Variable(path)
    for path in (
        "listed_in",
        "lesson",
        "quiz.lesson",
        "attempt.quiz.lesson",
        "schedule.quiz.lesson",
        "one.lesson",
    )
]


@register.simple_tag(takes_context=True)
def module_of_page(context: template.Context) -> Module:
    """That of the page's lesson. Other pages name the built-in module, without a query."""
    for subject in SUBJECTS:
        with suppress(template.VariableDoesNotExist):
            if isinstance(lesson := subject.resolve(context), Lesson):
                return modules.find_module(lesson)
    return modules.make_built_in_module()


@register.simple_tag
def by_module(lessons: Iterable[Lesson]) -> list[tuple[Module, list[Lesson]]]:
    return modules.group_lessons(lessons)


@register.simple_tag
def module_headings(rows: Iterable[Any]) -> dict[str, Module]:
    """By the number of each module's first `row.lesson`. A single module needs no heading."""
    listed = [row.lesson for row in rows]
    if len({lesson.module for lesson in listed}) < 2:
        return {}
    return {own[0].number: module for module, own in modules.group_lessons(listed)}
