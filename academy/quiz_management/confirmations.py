"""Asks before a change of dates or time limits ends attempts in progress.

Many forms can shorten an attempt. Instead of predicting what each would do, the change is made in a
transaction, which is rolled back if it has moved a deadline into the past.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from academy.quizzes.models import Attempt, State
from academy.quizzes.schedules import policy

View = Callable[..., HttpResponse]
CONSENTS = ("end_attempts", "close_now")


def ask_before_ending_attempts(view: View) -> View:
    """Decorates a view of the class `pk`, which checks access itself."""

    @wraps(view)
    def ask(request: HttpRequest, pk: int, **kwargs: Any) -> HttpResponse:
        if request.method != "POST" or any(map(request.POST.get, CONSENTS)):
            return view(request, pk, **kwargs)
        now = policy.now()
        attempts = Attempt.objects.filter(school_class=pk, state=State.IN_PROGRESS)
        running = list(attempts.exclude(deadline_at__lte=now).values_list("pk", flat=True))
        if not running:
            return view(request, pk, **kwargs)
        with transaction.atomic():
            response = view(request, pk, **kwargs)
            overdue = Attempt.objects.filter(pk__in=running, deadline_at__lte=now)
            if not (ended := list(overdue.select_related("user", "quiz", "school_class"))):
                return response
            transaction.set_rollback(True)
        list(messages.get_messages(request))  # discards those about the change
        return render_question(request, ended)

    return ask


def render_question(request: HttpRequest, ended: list[Attempt]) -> HttpResponse:
    page = {
        "class": ended[0].school_class,
        "ended": ended,
        "messages": (),
        "fields": [(name, value) for name, values in request.POST.lists() for value in values],
    }
    return render(request, "assessments/end_attempts.html", page, status=409)
