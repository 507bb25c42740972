"""Template tags that show a student an attempt's mark as the gradebook counts it."""

from decimal import Decimal
from typing import Any

from django import template
from django.db.models import F, QuerySet

from academy.gradebook import cell_values
from academy.gradebook.models import Column, GradebookEvent
from academy.quizzes.models import Attempt
from labs.ids import ClassId, UserId
from labs.queries import compile_once
from lessons.access.snapshots import read_once

register = template.Library()


@register.simple_tag
def weigh_attempt(attempt: Attempt, percent: Decimal) -> dict[str, Decimal] | None:
    """In the points of its column. The site writes a task's questions, so theirs mean nothing."""
    columns = Column.objects.filter(
        schedule__quiz=attempt.quiz_id, schedule__school_class=attempt.school_class_id
    )
    column = columns.first() if attempt.quiz.task else None
    return {"points": column.points * percent / 100, "max": column.points} if column else None


@register.inclusion_tag("gradebook/parts/instead.html")
def show_decision(attempt: Attempt) -> dict[str, Any]:
    """Says so if a grade by hand or an exemption counts in place of the attempts."""
    if attempt.school_class_id is None:
        return {}
    log = _list_decisions(ClassId(attempt.school_class_id), UserId(attempt.user_id))
    cell = cell_values.evaluate_log(event for event in log if event.quiz_id == attempt.quiz_id)
    return {"cell": cell} if cell.state in cell_values.BY_HAND else {}


@read_once
@compile_once
def _list_decisions(school_class: ClassId | None, user: UserId) -> QuerySet[Any]:
    log = GradebookEvent.objects.filter(school_class=school_class, user=user).order_by("pk")
    by_staff = log.exclude(state=GradebookEvent.State.GRADED).defer("why")
    return by_staff.annotate(quiz_id=F("column__schedule__quiz"))
