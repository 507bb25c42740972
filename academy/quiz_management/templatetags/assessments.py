"""The frame of an assessment's page."""

from django import template

from academy.classes.access import access
from academy.quiz_management import frame
from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.regrades import IN_FORCE

register = template.Library()


@register.simple_tag(takes_context=True)
def load_frame(context: template.Context) -> frame.Frame | None:
    """None on a page that is about no single assessment."""
    request, exam = context["request"], context.get("exam")
    part = frame.find_part(request.resolver_match)
    if schedule := context.get("schedule") or (exam and exam.find_schedule()):
        may = context.get("may") or access(request.user, context["class"])
        return frame.build_frame(schedule, may, part)
    return frame.build_draft_frame(exam, part) if exam and exam.pk else None


@register.filter
def count_corrections(schedule: QuizSchedule) -> int:
    return schedule.rules.filter(state__in=IN_FORCE).count() + len(schedule.left_out)
