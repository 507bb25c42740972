"""The time that an attempt has left. Staff can change it, and only the server decides that it is
up. Open pages get each change from `clock_socket`, and poll while that is silent.
"""

import uuid
from datetime import datetime, timedelta
from typing import Any

from django.http import HttpRequest, JsonResponse
from django.middleware.csrf import get_token
from django.template.loader import render_to_string
from django.utils.html import format_html
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from academy.classes.templatetags.class_dates import class_time
from academy.quizzes.attempts import contact, deadlines, devices
from academy.quizzes.models import Attempt, State
from academy.quizzes.pages import notices
from academy.quizzes.pages.attempts import own
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.policy import Policy

DUE = "quizzes/parts/due.html"


@require_safe
@never_cache
def clock(request: HttpRequest, pk: uuid.UUID) -> JsonResponse:
    """{over, csrf} and `time_left`. A login in another tab changes the token of the page's forms.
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
    return describe_time_left(attempt, attempt.deadline_at, policy.of_attempt(attempt))


def describe_time_left(
    attempt: Attempt, deadline: datetime | None, rules: Policy, now: datetime | None = None
) -> dict[str, Any]:
    """`left_ms`: none without a deadline. `ends`: the deadline as HTML. If the attempt can go on
    after it is due, there are also `due_ms`, and `due` with the due time and what being late costs.
    """
    due_at = None if attempt.continues_id else rules.due_at  # its lateness is settled
    clock: dict[str, Any] = {"left_ms": None, "ends": ""}
    if not (deadline or due_at):
        return clock
    now = now or policy.now()
    if deadline:
        word = "Due" if deadline == due_at else "Ends"
        ends = format_html("{} {}", word, class_time(deadline, attempt.school_class, "seconds"))
        clock = {"left_ms": count_ms(now, deadline), "ends": ends}
    if due_at and (deadline is None or due_at < deadline):
        cut_off = next((one for one in rules.cut_offs if now <= one[0]), None)
        page = {"rules": rules, "cut_off": cut_off, "school_class": attempt.school_class}
        clock["ends"] = clock["ends"] and format_html("{}.", clock["ends"])
        clock |= {"due_ms": count_ms(now, due_at), "due": render_to_string(DUE, page)}
    return clock


def count_ms(now: datetime, until: datetime) -> int:
    return max(0, (until - now) // timedelta(milliseconds=1))
