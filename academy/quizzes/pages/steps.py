"""Shows a puzzle's state after each move in practice. Nothing is stored, so it counts as no try.

A step is posted to the address of the question's Check, whose view decides whether the asker may
have feedback. The request names only moves, and never a case.
"""

from collections.abc import Mapping
from typing import Any

from django.http import HttpRequest, JsonResponse

from academy.quizzes.pages import presentation
from academy.quizzes.schedules import visibility
from labs.engine.errors import LabError
from lessons.item_bank import dealing
from lessons.models import QuestionVersion
from lessons.questions import registry
from lessons.questions.model import Unreadable


def is_requested(request: HttpRequest) -> bool:
    return request.POST.get("check") == "step"


def refuse(reason: str) -> JsonResponse:
    return JsonResponse({"text": reason}, status=409)


def play(
    request: HttpRequest, version: QuestionVersion, dealt: Mapping[str, Any], name: str
) -> JsonResponse:
    """`name` is the prefix of the question's fields."""
    variant_id = dealing.get_variant_id(dealt)
    if why := visibility.why_no_steps(request.user, version.question_id, variant_id):
        return refuse(why)
    kind = registry.type_of(version.question.type)
    try:
        return JsonResponse(kind.play_steps(dealt, presentation.read_fields(request.POST, name)))
    except (Unreadable, LabError) as error:
        return refuse(str(error))
