"""Whoever may write lessons reads and answers the reports of students without a class.

Neither side sees the other's name, because they share no class.
"""

from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.help_requests import inbox
from academy.help_requests.forms import ReplyForm
from academy.help_requests.staff_views import PAGE_SIZE, submit_reply
from labs.users import LoggedInRequest
from lessons.access import rights


@login_required
@require_safe
@never_cache
def list_reports(request: HttpRequest) -> HttpResponse:
    rights.require_writer(request)
    shows_closed = request.GET.get("show") == "closed"
    reports = inbox.select_reports().filter(closed_at__isnull=not shows_closed)
    pages = Paginator(reports.order_by("-closed_at", "pk"), PAGE_SIZE)
    page = {"shows_closed": shows_closed, "requests": pages.get_page(request.GET.get("page"))}
    return render(request, "help_requests/inbox.html", page)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def answer_report(request: LoggedInRequest, request_id: int) -> HttpResponse:
    rights.require_writer(request)
    reports = inbox.select_reports()
    asked = get_object_or_404(reports, pk=request_id)
    form = ReplyForm(asked, None, request.POST if request.method == "POST" else None)
    if form.is_bound and submit_reply(request, form):
        return redirect("help_requests:reports")
    page = {
        "subject": asked,
        "thread": reports.filter(user=asked.user_id, place=asked.place),
        "row": inbox.build_row(asked, request.user),
        "form": form,
    }
    return render(request, "help_requests/reply.html", page, status=422 if form.is_bound else 200)
