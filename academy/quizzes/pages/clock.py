"""The time that an attempt has left. Staff can change it, and only the server decides that it is
up. Open pages get each change from `clock_socket`, and poll while that is silent.
"""

from __future__ import annotations

import uuid
from datetime import datetime, timedelta
from typing import Any

from django.http import HttpRequest, JsonResponse
from django.middleware.csrf import get_token
from django.utils.html import format_html
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from academy.classes.models import SchoolClass
from academy.classes.templatetags.class_dates import class_time
from academy.quizzes.attempts import contact, deadlines, devices
from academy.quizzes.models import Attempt, State
from academy.quizzes.pages import notices
from academy.quizzes.pages.attempts import own
from academy.quizzes.schedules import policy


@require_safe
@never_cache
def clock(request: HttpRequest, pk: uuid.UUID) -> JsonResponse:
    """{over, left_ms, ends, csrf}. A login in another tab changes the token of the page's forms.
    `notices` is added if they differ from those that the page says it shows.
    """
    found = own(request, pk)
    left = time_left(found)
    if found.state == State.IN_PROGRESS and left["left_ms"] == 0:
        deadlines.end_alone(pk)
        found.refresh_from_db(fields=["state", "deadline_at"])
        left = time_left(found)
    over = found.state != State.IN_PROGRESS or devices.is_displaced(found)
    if not (over or found.practice):
        contact.note_contacts([found])
    reply = {"over": over, **left, "csrf": get_token(request)}
    if not over and (current := notices.of(found)).ids != request.GET.get("notices", ""):
        reply["notices"] = current.render_update()
    return JsonResponse(reply)


def time_left(attempt: Attempt) -> dict[str, Any]:
    return describe_time_left(attempt.deadline_at, attempt.school_class)


def describe_time_left(
    deadline: datetime | None, school_class: SchoolClass | None, now: datetime | None = None
) -> dict[str, Any]:
    """`left_ms`: none without a deadline. `ends`: the deadline as HTML."""
    if deadline is None:
        return {"left_ms": None, "ends": ""}
    ends = class_time(deadline, school_class, "seconds")
    left_ms = (deadline - (now or policy.now())) // timedelta(milliseconds=1)
    return {"left_ms": max(0, left_ms), "ends": format_html("Ends {}", ends)}
