"""All staff of a class read and reply. Only instructors send notices."""

from contextlib import nullcontext

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.classes.gates import require_staff, require_staff_of_open_class
from academy.gradebook import grade_changes, section_filter, standings
from academy.help_requests import inbox, remarking
from academy.help_requests.forms import ReplyForm
from academy.help_requests.models import HelpRequest
from academy.quiz_management import scheduling
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

PAGE_SIZE = 50


@login_required
@require_safe
@never_cache
def show_inbox(request: LoggedInRequest, pk: int) -> HttpResponse:
    school_class, may = require_staff(request, pk)
    filters = section_filter.list_filters(school_class, request.user)
    chosen = request.GET.get("section", inbox.choose_default_section(may))
    section = section_filter.find_filter(filters, chosen)
    closed = inbox.select_requests(school_class, section).exclude(closed_at=None)
    shows_closed = request.GET.get("show") == "closed"
    rows = (
        closed.order_by("-closed_at") if shows_closed else inbox.select_open(school_class, section)
    )
    page = {
        "class": school_class,
        "filters": filters,
        "section": section,
        "shows_closed": shows_closed,
        "requests": Paginator(rows, PAGE_SIZE).get_page(request.GET.get("page")),
    }
    return render(request, "help_requests/inbox.html", page)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def answer_request(request: LoggedInRequest, pk: int, request_id: int) -> HttpResponse:
    school_class, may = require_staff(request, pk)
    requests = inbox.select_requests(school_class)
    asked = get_object_or_404(requests, pk=request_id)
    if "pass_on" in request.POST:
        return pass_on(request, asked)
    attempt = asked.graded_attempt
    schedule = school_class.quiz_schedules.filter(quiz=attempt.quiz_id).first() if attempt else None
    may_notify = may.manage and schedule and scheduling.running(schedule)
    data = request.POST if request.method == "POST" else None
    answer = remarking.find_answer(asked, may)
    form = ReplyForm(asked, schedule if may_notify else None, data, answer)
    if form.is_bound and submit_reply(request, form):
        return redirect("help_requests:inbox", pk)
    page = {
        "class": school_class,
        "may": may,
        "subject": asked,
        "thread": requests.filter(user=asked.user_id, place=asked.place),
        "student": school_class.memberships.agreed().filter(user=asked.user_id).first(),
        "about": inbox.find_schedule(asked),
        "schedule": schedule,
        "standing": standings.load_standing(schedule, asked.user) if schedule and answer else None,
        "row": inbox.build_row(asked, request.user),
        "form": form,
    }
    return render(request, "help_requests/reply.html", page, status=422 if form.is_bound else 200)


def pass_on(request: HttpRequest, asked: HelpRequest) -> HttpResponse:
    school_class, _ = require_staff_of_open_class(request, asked.school_class_id or 0)
    waiting = HelpRequest.objects.filter(pk=asked.pk, closed_at=None, passed_on_at=None)
    waiting.update(passed_on_at=timezone.now())
    messages.success(request, "Passed the message on. The instructors find it under Needs you.")
    return redirect("help_requests:inbox", school_class.pk)


def submit_reply(request: LoggedInRequest, form: ReplyForm) -> bool:
    is_closing = "close" in request.POST
    school_class = form.asked.school_class  # a report to the authors has none
    form.fields["text"].required = not is_closing
    if "points" in form.errors or (form.errors and not is_closing):
        return False
    try:
        with (
            grade_changes.review(request, school_class, form.asked.user)
            if school_class
            else nullcontext()
        ):
            done = form.send(request.user, request.POST.get("revision", ""), is_closing=is_closing)
    except Refused as refused:
        form.add_error(None, str(refused))
        return False
    messages.success(request, done)
    return True
