"""Two runs of one lab side by side, and what a player asks about the relatives of its run."""

import uuid
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.template.loader import render_to_string
from django.views.decorators.http import require_GET, require_POST

from labs import runs
from labs.models import Run
from labs.pages.player import player_context
from labs.runs import known_labs, lineage
from labs.runs.rights import rights
from labs.users import LoggedInRequest, ensure_user

LEAD_US = 1_500_000  # the page opens this long before the runs part, so that one sees them do it


def viewable(request: HttpRequest, run_id: uuid.UUID) -> Run:
    """A run the asker may see. Any other is not found: whether it exists is nobody else's
    business.
    """
    run = get_object_or_404(Run.objects.select_related("parent"), pk=run_id)
    if not rights(request.user, run).view or not known_labs.can_show(run):
        raise Http404("This run does not exist, or it is not yours.")
    return run


@require_POST
def start_pair(request: HttpRequest, slug: str) -> HttpResponse:
    """Start both runs of one of the lab's `comparisons`, with the seed of the first. A visitor
    without an account becomes a guest.
    """
    offered = known_labs.find(slug).comparisons if known_labs.has(slug) else {}
    pair = offered.get(request.POST.get("comparison", ""))
    if pair is None:
        raise Http404("There is no such comparison.")
    user = ensure_user(request)
    try:
        with transaction.atomic():
            a = runs.create(user, slug, pair[0])
            b = runs.create(user, slug, pair[1], seed=a.seed)
    except runs.RunRequestRefused as refused:
        messages.error(request, refused.text)
        return redirect("labs:runs")
    return redirect("labs:beside", a.pk, b.pk)


@login_required
@require_GET
def side_by_side(request: LoggedInRequest, a: uuid.UUID, b: uuid.UUID) -> HttpResponse:
    """Two players under one clock. Runs of two different labs have nothing to be compared by."""
    pair = [viewable(request, a), viewable(request, b)]
    titles = [(runs.code_of(run) or known_labs.find(run.lab)).title for run in pair]
    recorded = any(run.recorded for run in pair)
    if recorded or pair[0].lab != pair[1].lab:
        return render(
            request,
            "labs/compare_refused.html",
            {"sides": list(zip(pair, titles, strict=True)), "recorded": recorded},
            status=400,
        )
    parts_us = lineage.parts_at_us(*pair)
    abouts = [lineage.about(run) for run in pair]
    context = {
        "title": titles[0],
        "slug": pair[0].lab,
        "place": pair[0].place,
        "sides": [
            _side(request, letter, run, about)
            for letter, run, about in zip("AB", pair, abouts, strict=True)
        ],
        "abouts": abouts,
        "opens_at_us": max(0, (parts_us or 0) - LEAD_US),
    }
    return render(request, "labs/compare.html", context)


def _side(request: LoggedInRequest, letter: str, run: Run, about: dict[str, Any]) -> dict[str, Any]:
    try:
        player = player_context(
            request.user,
            run.lab,
            run.scenario,
            place=run.place,
            name=f"{run.lab}-{letter.lower()}",
            run=run,
        )
    except runs.RunRequestRefused as refused:  # its scenario is gone from the lab
        raise Http404(refused.text) from refused
    html = render_to_string(
        "labs/player.html", {"player": player, **player, "letter": letter}, request
    )
    return {"letter": letter, "label": about["label"], "html": html}


@login_required
@require_GET
def lineage_of(request: LoggedInRequest, run_id: uuid.UUID) -> JsonResponse:
    """The run's parent, siblings and branches, as JSON."""
    return JsonResponse(lineage.family(request.user, viewable(request, run_id)))
