from typing import Any

from django import template

from academy.quizzes.attempts import devices
from academy.quizzes.models import QuizSchedule
from academy.quizzes.rooms import entry

register = template.Library()


@register.inclusion_tag("quizzes/parts/code_form.html", takes_context=True)
def ask_for_code(
    context: Any, schedule: QuizSchedule, button: str, label: str = "Code shown in the room"
) -> dict[str, Any]:
    """The cookie comes with the form, so that a second press is from the same device."""
    request = context["request"]
    devices.ensure_device(request)
    is_admitted = entry.is_admitted(schedule, request.user)
    return {"schedule": schedule, "button": button, "label": label, "is_admitted": is_admitted}
