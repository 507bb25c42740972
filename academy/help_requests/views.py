"""The student's side. A script shows a thread in a dialog, and without it the thread is a page."""

from typing import Any, cast
from uuid import UUID

from django.contrib.auth.decorators import login_required
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.classes.gates import require_member_or_admin
from academy.help_requests import places, sending, status
from academy.help_requests.forms import RequestForm
from academy.help_requests.models import HelpRequest
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def show_thread(request: LoggedInRequest) -> HttpResponse:
    """Earlier messages stay readable when their place or their class has closed."""
    place = request.GET.get("place", "")
    page: dict[str, Any] = {}
    try:
        page["subject"] = draft = places.draft_request(request, place)
        page["form"] = form = build_form(request, draft)
        if form.is_valid():
            draft.text = form.cleaned_data["text"]
            draft.is_regrade = draft.may_be_regrade and form.cleaned_data["is_regrade"]
            draft.user_id = cast(int, request.user.pk)
            sending.send_request(draft, form.get_enrolment())
            return redirect(request.get_full_path())
    except Refused as refused:
        page["refusal"] = str(refused)
    thread = read_own(request, HelpRequest.objects.filter(place=place))
    page.setdefault("subject", thread[-1] if thread else None)
    page |= {"thread": thread, "state": status.describe_thread(thread)}
    name = "thread" if "X-Requested-With" in request.headers else "ask"
    code = 422 if request.method == "POST" else 200
    return render(request, f"help_requests/{name}.html", page, status=code)


def build_form(request: HttpRequest, draft: HelpRequest) -> RequestForm:
    """A graded attempt goes only to its own class. Raises Refused."""
    attempt = draft.graded_attempt
    enrolments = [
        enrolment
        for enrolment in status.load_enrolments(request)
        if attempt is None or enrolment.school_class_id == attempt.school_class_id
    ]
    if attempt and not enrolments:
        raise Refused(sending.NO_CLASS)
    return RequestForm(enrolments, request.POST if request.method == "POST" else None)


def read_own(request: LoggedInRequest, requests: QuerySet[HelpRequest]) -> list[HelpRequest]:
    """Lists the user's own, and marks their replies as read."""
    own = requests.filter(user=request.user.pk)
    own.filter(is_unread=True).update(is_unread=False)
    return list(own.select_related("closed_by").prefetch_related("school_class"))


@login_required
@require_safe
@never_cache
def list_own(request: LoggedInRequest, pk: int) -> HttpResponse:
    school_class, _ = require_member_or_admin(request, pk)
    requests = read_own(request, HelpRequest.objects.filter(school_class=pk).order_by("-pk"))
    return render(request, "help_requests/own.html", {"class": school_class, "requests": requests})


@login_required
@require_safe
@never_cache
def list_replies(request: HttpRequest, pk: UUID) -> HttpResponse:
    """The pages of an attempt poll this once their student has asked something."""
    return render(request, "help_requests/replies.html", status.summarise_attempt(request, pk))
