"""Asks before a change of dates or time limits ends attempts in progress.

Many forms can shorten an attempt. Instead of predicting what each would do, the change is made in a
transaction, which is rolled back if it has moved a deadline into the past. Only a browser is
asked, so the POST of a script takes effect at once.
"""

import re
from collections.abc import Callable

from django.contrib import messages
from django.db import transaction
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from academy.quizzes.models import Attempt, State
from academy.quizzes.schedules import policy

type View = Callable[[HttpRequest], HttpResponse]
CONSENTS = ("end_attempts", "close_now")
FORMS = re.compile(
    r"/classes/(\d{1,18})/(?:archive/|plan/(?:item/)?|(?:exceptions|sections)/.+"
    r"|members/\d+/details/|quizzes/\d+/)"
)


def ask_before_ending_attempts(get_response: View) -> View:
    """The views check access themselves."""

    def middleware(request: HttpRequest) -> HttpResponse:
        form = FORMS.fullmatch(request.path_info)
        if not (form and can_ask(request)):
            return get_response(request)
        now = policy.now()
        is_overdue = Q(deadline_at__lte=now) | Q(school_class__archived_at__isnull=False)
        attempts = Attempt.objects.filter(school_class=int(form[1]), state=State.IN_PROGRESS)
        if not (running := list(attempts.exclude(is_overdue).values_list("pk", flat=True))):
            return get_response(request)
        with transaction.atomic():
            response = get_response(request)
            overdue = Attempt.objects.filter(is_overdue, pk__in=running)
            ended = overdue.select_related("user", "quiz", "school_class")
            if response.status_code >= 400 or not ended:
                return response
            transaction.set_rollback(True)
        list(messages.get_messages(request))  # discards those about the change
        return render_question(request, list(ended))

    return middleware


def can_ask(request: HttpRequest) -> bool:
    is_form = request.method == "POST" and "text/html" in request.headers.get("Accept", "")
    return is_form and request.user.is_authenticated and not any(map(request.POST.get, CONSENTS))


def render_question(request: HttpRequest, ended: list[Attempt]) -> HttpResponse:
    ended[0].refresh_from_db()  # its class may have been archived before the rollback
    page = {
        "class": ended[0].school_class,
        "ended": ended,
        "messages": (),
        "fields": [(name, value) for name, values in request.POST.lists() for value in values],
    }
    return render(request, "assessments/end_attempts.html", page, status=409)
