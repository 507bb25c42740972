"""The page of a student's nights, and what follows a shift there. `id` is that of the shift."""

import uuid
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect, HttpResponseClientRefresh

from academy.accounts.guests import ensure_user
from academy.oncall import shifts
from academy.oncall.models import Night, Shift
from academy.oncall.nights import records, repairs, searches
from academy.oncall.nights.histories import History, read_history
from academy.site.refusals import Refused
from academy.studio import board
from academy.studio.models import SENTENCE_MAX
from academy.studio.views import judgement_context
from academy.studio.workspaces import Workspace
from labs.catalog.studio.design import read_design
from labs.studio.incidents.files import configure
from labs.studio.judge import as_judged
from labs.studio.ladder import list_open
from labs.studio.repairs import describe_changes
from labs.studio.search.growth import LEVEL_MAX, get_size
from labs.users import AnyUser


def find_night(user: AnyUser, id: uuid.UUID) -> tuple[Night, Shift]:
    night = get_object_or_404(Night, shift=id, user=user.pk)
    assert night.shift
    return night, night.shift


@require_safe
@never_cache
def show_nights(request: HttpRequest) -> HttpResponse:
    history = read_history(request.user)
    if "poll" in request.GET:
        return report_search(request, history.current)
    series, ours = history.find_series(), history.find_series(is_ours=True)
    last = history.nights[-1] if history.nights else None
    is_in_vain = last and last.tried and last in (*series.nights, *ours.nights)
    page = {
        "history": history,
        "series": series,
        "night": history.current,
        "in_vain": last if is_in_vain else None,
        "error": last and last.search and last.search.verdict.get("error"),
        "offers_ours": is_in_vain and not series.is_ours and not ours.is_exhausted,
        "largest": get_size(series.chapter.brief, LEVEL_MAX),
        "records": records.list_records(history),
        "standing": records.describe_standing(history),
    }
    if series.nights or not series.is_ours:
        page["board"] = board.calm(board.sketch("The shop", series.drawing, series.chapter.brief))
    return render(request, "oncall/nights/nights.html", page)


def report_search(request: HttpRequest, night: Night | None) -> HttpResponse:
    """For the page that waits: the progress, and then the way to the console."""
    if night and night.is_searching:
        return render(request, "oncall/nights/progress.html", {"search": night.search})
    if night and night.shift:
        return HttpResponseClientRedirect(f"{night.shift.get_absolute_url()}?acted")
    return HttpResponseClientRefresh()


@require_POST
def search(request: HttpRequest) -> HttpResponse:
    """Starts a search, with `ours` on our shop. `cancel` stops it."""
    try:
        if "cancel" not in request.POST:
            searches.start_search(ensure_user(request), is_ours="ours" in request.POST)
        elif request.user.is_authenticated:
            searches.cancel_search(request.user)
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect("oncall:nights")


@require_POST
def end_shift(request: HttpRequest, id: uuid.UUID) -> HttpResponse:
    _, shift = find_night(request.user, id)
    shifts.end_at_shop(shift)
    return redirect(shift)


@require_safe
@never_cache
def show_repair(request: HttpRequest, id: uuid.UUID) -> HttpResponse:
    night, shift = find_night(request.user, id)
    if not night.is_debriefed or repairs.is_final(night):
        return redirect(shift)
    return render_repair(request, night, {})


def render_repair(request: HttpRequest, night: Night, more: dict[str, Any]) -> HttpResponse:
    design = repairs.open_board(night)
    workspace = Workspace(request.user, design, design.get_absolute_url(), is_own=True)
    brief = workspace.task.brief
    assert brief.chapter
    shown = board.limit_to_chapter(board.data(workspace), brief.chapter, list_open(brief), None)
    page = {
        "night": night,
        "brief": brief,
        "trouble": brief.days[-1],
        "earlier": night.request["replayed"],
        "board": shown | {"trouble": brief.days[-1].name},
        "starts": {"own": night.drawing, "passed": night.repair or None},
        "mitigation": describe_other_mitigation(night),
        "sentence_max": SENTENCE_MAX,
        "sequel": describe_sequel(read_history(request.user), night),
    }
    return render(request, "oncall/nights/repair.html", judgement_context(workspace) | page | more)


def describe_sequel(history: History, night: Night) -> str:
    """Where the next night begins, once this one is repaired."""
    series = history.find_series()
    if night in series.nights:
        return "The next night begins from this design."
    return f"The next night begins from your design of chapter {series.chapter.number} instead."


def describe_other_mitigation(night: Night) -> list[str]:
    """The steps of our mitigation, unless they are those of our repair."""
    design = as_judged(read_design(night.drawing))
    steps = describe_changes(design, configure(design, night.found.mitigation))
    return [] if tuple(steps) == night.found.repair_steps else steps


@require_POST
def accept_risk(request: HttpRequest, id: uuid.UUID) -> HttpResponse:
    night, _ = find_night(request.user, id)
    if not night.is_debriefed:
        raise Http404("A risk can be accepted after the debrief.")
    typed = request.POST.get("risk", "")
    try:
        repairs.accept_risk(night, typed)
    except Refused as refused:
        if not (night.repair or repairs.is_final(night)):
            return render_repair(request, night, {"typed": typed, "risk_refusal": str(refused)})
        messages.error(request, str(refused))
    else:
        messages.success(request, "The risk is in your design document, and will not be replayed.")
    return redirect("oncall:nights")
