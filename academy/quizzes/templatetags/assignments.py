from collections.abc import Iterable
from typing import Any

from django import template

from academy.quizzes.homework import help
from academy.quizzes.homework.copies import Copy
from academy.quizzes.models import Attempt, AttemptItem, Help
from academy.quizzes.pages import assignments
from academy.quizzes.pages.presentation import Row
from academy.quizzes.schedules import visibility
from lessons.content.route_lines import Kind, Line
from lessons.item_bank import homework_questions
from lessons.item_bank.task_quizzes import name_quiz
from lessons.models import Quiz

register = template.Library()


@register.inclusion_tag("quizzes/parts/assignment_note.html", takes_context=True)
def assignment_note(context: Any, kind: Kind, slug: str) -> dict[str, Any]:
    """Tells a student what their work on this page earns."""
    request = context.get("request")
    return assignments.describe_note(request, name_quiz(Line(kind, slug))) if request else {}


@register.simple_tag
def find_homework(attempt: Attempt) -> Copy | None:
    """The student's best answers so far, if this attempt's quiz is their open homework."""
    own = visibility.list_open_homework(attempt.user, attempt.quiz.name)
    return Copy(own[0], attempt.user_id) if own else None


@register.filter
def locate_exam_practice(quiz: Quiz) -> str:
    return homework_questions.locate_practice(quiz.line)


@register.filter
def has_essay(rows: Iterable[Row]) -> bool:
    return any(row.kind.by_hand for row in rows)


@register.filter
def is_mere_practice(attempt: Attempt | None) -> bool:
    """A preview has no attempt."""
    return bool(attempt and visibility.is_mere_practice(attempt))


@register.filter
def is_halved(item: AttemptItem) -> bool:
    """Whether its student has taken the solution of this variant in their open homework."""
    subject = help.name_subject(item.question_version.question.uid, item.dealt)
    own = visibility.list_open_homework(item.attempt.user, item.attempt.quiz.name)
    return Help.objects.filter(
        schedule__in=own, user=item.attempt.user_id, subject=subject
    ).exists()
