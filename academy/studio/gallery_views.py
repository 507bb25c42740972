"""The gallery of a class, for its members."""

import uuid
from collections import Counter
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRefresh

from academy.accounts.models import User
from academy.classes.gates import require_member_or_admin
from academy.quizzes.schedules import visibility
from academy.studio import board, briefs, gallery_entries, passes
from academy.studio.models import Exhibit
from academy.studio.views import task_or_404
from labs import runs
from labs.catalog.studio import LAB
from labs.catalog.studio.board import parameters
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import read_design
from labs.models import Run
from labs.studio.judge import SEEDS
from labs.users import LoggedInRequest
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import name_quiz


def class_context(request: HttpRequest, pk: int) -> dict[str, Any]:
    school_class, may = require_member_or_admin(request, pk)
    return {"class": school_class, "may_remove": may.manage and not school_class.archived}


def gallery_context(request: LoggedInRequest, pk: int, slug: str) -> dict[str, Any]:
    page, brief = class_context(request, pk), task_or_404(request, slug).brief
    why_closed = briefs.why_limited(request.user, slug) or why_pass_first(request.user, slug)
    entries = [] if why_closed else gallery_entries.entries(page["class"], brief)
    return page | {
        "brief": brief.public(),
        "why_closed": why_closed,
        "entries": entries,
        "seeds": SEEDS,
    }


def why_pass_first(user: User, slug: str) -> str:
    is_homework = visibility.list_open_homework(user, name_quiz(Line("brief", slug)))
    if is_homework and passes.find(user, slug) is None:
        return "This brief is your homework, so its gallery opens when your design has passed."
    return ""


@login_required
@require_safe
@never_cache
def galleries(request: LoggedInRequest, pk: int) -> HttpResponse:
    page, tasks = class_context(request, pk), briefs.offered(request.user)
    shown = Exhibit.objects.filter(seat__school_class=pk)
    counts = Counter(shown.values_list("slug", flat=True))
    page["briefs"] = [(task.brief, counts[slug]) for slug, task in tasks.items()]
    page["own"] = [(one, tasks.get(one.slug)) for one in shown.filter(user=request.user.pk)]
    return render(request, "studio/galleries.html", page)


@login_required
@require_safe
@never_cache
def gallery(request: LoggedInRequest, pk: int, slug: str) -> HttpResponse:
    """While the asker's own design is judged, the page asks through htmx whether to reload."""
    page = gallery_context(request, pk, slug)
    own = next((one for one in page["entries"] if one.exhibit.user_id == request.user.pk), None)
    if request.headers.get("HX-Request"):
        return HttpResponse(status=204) if own and not own.verdict else HttpResponseClientRefresh()
    return render(request, "studio/gallery.html", page | {"own": own})


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def pair(request: LoggedInRequest, pk: int, slug: str) -> HttpResponse:
    """Two designs side by side. POST plays them under one clock."""
    page, chosen = gallery_context(request, pk, slug), request.GET.getlist("design")
    both = [one for one in page["entries"] if str(one.exhibit.pk) in chosen]
    if len(both) != 2:
        messages.error(request, "Choose exactly two designs of the gallery.")
        return redirect("studio:gallery", pk, slug)
    brief = page["brief"]
    if request.method == "POST":
        try:
            with transaction.atomic():
                return redirect("labs:beside", *(play(request.user, one, brief) for one in both))
        except runs.RunRequestRefused as refused:
            messages.error(request, refused.text)
    sides = [(one, board.picture(one.label, one.exhibit.drawing, brief)) for one in both]
    return render(request, "studio/pair.html", page | {"sides": sides})


def play(user: User, entry: gallery_entries.Entry, brief: Brief) -> uuid.UUID:
    """The run outlives the exhibit, so it never has the name of the maker."""
    settings = parameters(read_design(entry.exhibit.drawing), brief)
    run = runs.create(user, LAB.slug, parameters=settings, seed=SEEDS[0], place="gallery")
    Run.objects.filter(pk=run.pk).update(name=f"{brief.title}: {entry.label}")
    return run.pk


@login_required
@require_POST
def change_exhibit(request: LoggedInRequest, pk: int, id: uuid.UUID) -> HttpResponse:
    """The maker sets `named` or withdraws, at any time. An instructor can only withdraw."""
    may_remove = class_context(request, pk)["may_remove"]
    row = Exhibit.objects.filter(pk=id, seat__school_class=pk)
    if "named" in request.POST or not may_remove:
        row = row.filter(user=request.user.pk)
    slug = get_object_or_404(row).slug
    if "named" in request.POST:
        row.update(named=request.POST["named"] == "yes")
    else:
        gallery_entries.withdraw(row)
        messages.success(request, "The design is no longer in the gallery.")
    if briefs.find(request.user, slug):
        return redirect("studio:gallery", pk, slug)
    return redirect("studio:galleries", pk)
