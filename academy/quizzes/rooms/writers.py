"""Who is writing in a room at this moment. The deadline alone ends it, so it needs no worker."""

from typing import Any, TypedDict

from django.db.models import Q, QuerySet
from django.db.models.functions import JSONObject, Now

from academy.quizzes.models import Attempt, State


class Writing(TypedDict):
    user: int
    attempt: str
    device: str


def select_writing() -> QuerySet[Attempt, Any]:
    """One column, so that `accounts.backends` can load it together with the user."""
    has_time = Q(deadline_at=None) | Q(deadline_at__gt=Now())
    running = Attempt.objects.filter(has_time, state=State.IN_PROGRESS).exclude(device="")
    return running.values_list(JSONObject(user="user", attempt="pk", device="device"), flat=True)


def find_writing(user: Any) -> Writing | None:
    if not user.is_authenticated or user.is_guest:
        return None
    is_loaded = hasattr(user, "writing")
    found: Writing | None = (
        user.writing if is_loaded else select_writing().filter(user=user).first()
    )
    return found
