"""The clock on the pages of an attempt in progress: its questions, labs, code and designs."""

from typing import Any

from django import template

from academy.quizzes.models import Attempt, State
from academy.quizzes.pages.clock import time_left

register = template.Library()


@register.inclusion_tag("quizzes/parts/clock.html")
def attempt_clock(attempt: Attempt) -> dict[str, Any]:
    return {"attempt": attempt, **time_left(attempt)} if attempt.state == State.IN_PROGRESS else {}
