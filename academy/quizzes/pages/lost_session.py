"""Middleware: a student whose session ended during an attempt logs in and comes back to it.

Scripts get 401 and keep the answers in the browser. The form of a page without JavaScript waits in
the visitor's new session, and is saved when the owner of the attempt has logged in.
"""

import uuid

from django.contrib import messages
from django.contrib.auth.views import redirect_to_login
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.urls import reverse
from django.utils.deprecation import MiddlewareMixin
from django_htmx.http import HttpResponseClientRedirect

from academy.quizzes.models import Attempt, State

LOG_IN = "You are not logged in. Log in to continue your attempt."
UNSAVED = "unsaved_attempt"  # in the session: [attempt, form]


class LoginNeeded(Http404):
    """A visitor or a guest asks for an attempt that may be that of their account."""

    def __init__(self, attempt: uuid.UUID) -> None:
        super().__init__(LOG_IN)
        self.attempt = attempt


class AskForLogin(MiddlewareMixin):
    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponse | None:
        if not isinstance(error, LoginNeeded):
            return None
        by_script = request.headers.get("X-Requested-With") == "fetch"
        if by_script or "application/json" in request.headers.get("Accept", ""):
            return JsonResponse({"code": "login", "text": LOG_IN}, status=401)
        messages.info(request, LOG_IN)
        back = reverse("quizzes:attempt", args=[error.attempt])
        if request.headers.get("HX-Request"):
            return HttpResponseClientRedirect(redirect_to_login(back).url)
        if request.method != "POST":
            return redirect_to_login(request.get_full_path())
        keep_form(request, error.attempt)
        return redirect_to_login(back)


def keep_form(request: HttpRequest, pk: uuid.UUID) -> None:
    """Only a form with the attempt's key, so that strangers cannot fill the table of sessions."""
    key = Attempt.objects.filter(pk=pk, state=State.IN_PROGRESS).values_list("submit_key").first()
    if key and str(key[0]) == request.POST.get("submit_key"):
        form = request.POST.copy()
        form["do"] = "save"  # the student looks at the answers again before handing in
        request.session[UNSAVED] = [str(pk), form.urlencode()]


def take_form(request: HttpRequest, pk: uuid.UUID) -> QueryDict | None:
    """The form that was kept for this attempt, once."""
    if request.session.get(UNSAVED, [""])[0] != str(pk):
        return None
    return QueryDict(request.session.pop(UNSAVED)[1])
