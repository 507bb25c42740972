"""The clocks and notices of many open pages, from a fixed number of queries for each quiz."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from django.contrib.sessions.models import Session

from academy.quizzes.attempts import devices
from academy.quizzes.attempts.deadlines import rules_of
from academy.quizzes.models import Attempt, State
from academy.quizzes.pages import notices
from academy.quizzes.pages.clock import describe_time_left
from academy.quizzes.schedules import policy


@dataclass(frozen=True, eq=False, slots=True)
class OpenPage:
    attempt: Attempt  # as it was when the socket opened
    scope: Any


def build_updates(pages: Collection[OpenPage]) -> dict[OpenPage, dict[str, Any]]:
    """An update has the form of the clock's reply, and replaces all earlier ones. A page that may
    no longer follow its attempt gets none.
    """
    deadlines = load_deadlines(pages)
    by_attempt = notices.load_notices({page.attempt for page in deadlines})
    rendered = {page: by_attempt[page.attempt.pk].render_update() for page in deadlines}
    rules = dict(rules_of({page.attempt for page in deadlines}))
    now = policy.now()  # last, or the pages would count the time of the rendering as time left
    return {
        page: describe_time_left(page.attempt, deadline, rules[page.attempt.pk], now)
        | {"notices": rendered[page]}
        for page, deadline in deadlines.items()
    }


def load_deadlines(pages: Collection[OpenPage]) -> dict[OpenPage, datetime | None]:
    """A socket outlives a logout, a new password and a move to another device, so its page is left
    out after any of them.
    """
    keys = {page: page.scope["session"].session_key for page in pages}
    sessions = Session.objects.filter(pk__in=keys.values(), expire_date__gt=policy.now())
    valid_keys = set(sessions.values_list("pk", flat=True))
    running = Attempt.objects.filter(
        pk__in=[page.attempt.pk for page in pages], state=State.IN_PROGRESS, user__is_active=True
    )
    rows: dict[UUID, Any] = {
        row["pk"]: row for row in running.values("pk", "deadline_at", "device", "user__password")
    }
    return {
        page: row["deadline_at"]
        for page in pages
        if (row := rows.get(page.attempt.pk))
        and keys[page] in valid_keys
        and row["user__password"] == page.scope["user"].password
        and row["device"] in ("", devices.identify(page.scope["cookies"]))
    }
