from typing import Any

from django import template

from academy.classes import join_requests
from academy.quizzes.attempts import devices
from academy.quizzes.models import QuizSchedule
from academy.quizzes.rooms import entry, newcomers
from labs.users import AnyUser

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


@register.inclusion_tag("quizzes/parts/waiting_places.html")
def show_waiting_places(user: AnyUser) -> dict[str, Any]:
    classes = [request.school_class for request in join_requests.select_own(user)]
    return {"places": [(one, bool(newcomers.list_sittings(one))) for one in classes]}
