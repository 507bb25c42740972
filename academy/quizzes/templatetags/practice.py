"""Whether a lesson's page shows the card of a private quiz."""

from typing import Any

from django import template

from academy.quizzes.schedules import visibility
from lessons.models import Quiz

register = template.Library()


@register.simple_tag(takes_context=True)
def may_try(context: dict[str, Any], name: str) -> bool:
    quiz = Quiz.objects.select_related("lesson").filter(name=name).first()
    return quiz is not None and not visibility.why_no_practice(context["request"].user, quiz)
