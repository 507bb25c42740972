"""Who is writing in a room at this moment. The deadline alone ends it, so it needs no worker."""

from typing import Any, TypedDict, cast

from django.db.models import Q, QuerySet
from django.db.models.functions import JSONObject, Now

from academy.quizzes.models import Attempt, State
from labs.users import AnyUser


class Writing(TypedDict):
    user: int
    attempt: str
    device: str


def select_writing() -> QuerySet[Attempt, Any]:
    """One column, so that `accounts.backends` can load it together with the user."""
    has_time = Q(deadline_at=None) | Q(deadline_at__gt=Now())
    running = Attempt.objects.filter(has_time, state=State.IN_PROGRESS).exclude(device="")
    return running.values_list(JSONObject(user="user", attempt="pk", device="device"), flat=True)


def find_writing(user: AnyUser) -> Writing | None:
    if not user.is_authenticated or user.is_guest:
        return None
    if hasattr(user, "writing"):  # the login has loaded it
        return cast("Writing | None", user.writing)
    return select_writing().filter(user=user).first()
