"""Labs inside attempts: playing a challenge, and choosing the run that counts."""

import uuid
from collections.abc import Sequence
from hashlib import blake2b
from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.attempts.challenges import ChallengeRun
from academy.quizzes.models import AttemptItem, State
from academy.quizzes.pages import attempts, presentation
from academy.quizzes.pages.drafts import item_of
from academy.site.refusals import Refused
from labs import runs
from labs.models import Run
from labs.pages.challenge_figures import build_dealt_figure
from labs.pages.json_api import json_view
from labs.pages.player import player_context
from labs.users import require_user


def challenge_of(request: HttpRequest, pk: uuid.UUID, slot: int) -> AttemptItem:
    item = item_of(request, pk, slot)
    if not challenges.is_challenge(item):
        raise Http404("This question has no lab to play in.")
    return item


def run_of(item: AttemptItem, written: str) -> Run:
    """A run of this challenge. Any other is not found."""
    try:
        id = uuid.UUID(written)
    except ValueError as error:
        raise Http404("This run does not exist, or it is not one of this challenge.") from error
    return get_object_or_404(
        Run, pk=id, owner=item.attempt.user_id, place=challenges.place_of(item)
    )


@require_safe
@never_cache
def lab(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """The challenge in its figure, with the newest run or the one asked for. The attempt's page
    fetches only a `part`: the figure, or the list of tries.
    """
    item = challenge_of(request, pk, slot)
    row, part = presentation.asked(item), request.GET.get("part")
    if part == "tries":
        return render(request, "quizzes/parts/tries.html", {"name": row.name, "view": row.view})
    found = challenges.begun(item)
    page: dict[str, Any] = {"row": row} | standing(item, found)
    chosen = request.GET.get("run") or (str(found[0].id) if found else "")
    if chosen:
        run = run_of(item, chosen)
        page["run"] = run
        if code := runs.code_of(run):
            # an older version of the lab is played in the workbench
            has_figure = runs.is_current(run) and challenges.has_figure(item)
            figure = build_dealt_figure(code, item.dealt) if has_figure else None
            player = player_context(
                request.user,
                run.lab,
                run.scenario,
                place=run.place,
                name=run.lab,
                run=run,
                figure=figure,
                with_hints=False,  # the question prints them, except in an exam
            )
            page |= player | {
                "player": player,
                "create_url": reverse("quizzes:runs", args=[pk, slot]),
                "hosts_url": "",  # the runs of an attempt are simulated
            }
    template = "quizzes/parts/challenge_figure.html" if part == "figure" else "quizzes/lab.html"
    return render(request, template, page)


@require_POST
def begin(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """Another run, from a button. On the attempt's page, that button also sends the answers."""
    item = challenge_of(request, pk, slot)
    if "submit_key" in request.POST:
        answers = attempts.in_form(request, attempts.items_of(item.attempt))
        if trouble := attempts.save_all(request, item.attempt, answers):
            return trouble
    try:
        run = challenges.begin(item, require_user(request.user))
    except (Refused, runs.RunRequestRefused) as refused:
        messages.error(request, str(refused))
        return redirect("quizzes:attempt", pk)
    return redirect(f"{reverse('quizzes:lab', args=[pk, slot])}?run={run.pk}")


@require_POST
@json_view
def create_run(request: HttpRequest, pk: uuid.UUID, slot: int) -> JsonResponse:
    """Another run, from the player. Whatever it asks for, the scenario, the parameters and the seed
    are those dealt.
    """
    item = challenge_of(request, pk, slot)
    try:
        run = challenges.begin(item, require_user(request.user))
    except Refused as refused:
        raise runs.RunRequestRefused("denied", str(refused)) from refused
    return JsonResponse(
        {"run": str(run.pk), "ws": f"/ws/runs/{run.pk}/", "revision": run.revision}, status=201
    )


@require_POST
@never_cache
def choose(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """Only this run counts; without one, a run that meets the challenge."""
    item = challenge_of(request, pk, slot)
    chosen = request.POST.get("run", "")
    rest = {name: part for name, part in (item.draft or {}).items() if name != "run"}
    answer = rest | {"run": str(run_of(item, chosen).pk)} if chosen else rest or None
    try:
        lifecycle.save(
            pk,
            require_user(request.user),
            slot,
            lifecycle.Sent(answer=answer, base_rev=item.draft_rev),
        )
    except Refused as refused:
        messages.error(request, str(refused))
    shown = urlencode({"run": request.POST.get("shown") or chosen})
    return redirect(f"{reverse('quizzes:lab', args=[pk, slot])}?{shown}")


@require_safe
@never_cache
def verdict(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """A piece of the lab's page: the runs there are, which of them counts and what its replay says.
    Asked for again and again while the student plays; nothing is sent where it is as it `was`.
    """
    item = challenge_of(request, pk, slot)
    shown = request.GET.get("run", "")
    page = standing(item, challenges.begun(item), ask=True) | {
        "run": run_of(item, shown) if shown else None
    }
    if request.GET.get("was") == page["state"]:
        return HttpResponse(status=204)
    return render(request, "quizzes/parts/verdict.html", page)


def standing(item: AttemptItem, found: Sequence[ChallengeRun], ask: bool = False) -> dict[str, Any]:
    """What the piece shows. `verdict`: a row, words why the run does not count, "" while a worker
    finds out, none where nobody asked.
    """
    counting = challenges.counting(found, (item.draft or {}).get("run", ""))
    counts = counting.chosen if counting.is_chosen else counting.met
    says = seen(item, Run.objects.get(pk=counts.id), ask) if counts else None
    outcome = getattr(says, "outcome", says)
    met, counted = sum(one.met for one in found), counts.id if counts else ""
    state = f"{len(found)}.{met}.{counted}.{counting.is_chosen}.{outcome}"
    page = {
        "item": item,
        "attempt": item.attempt,
        "runs": found,
        "counting": counting,
        "counts": counts,
        "verdict": says,
    }
    return page | {"state": blake2b(state.encode(), digest_size=8).hexdigest()}


def seen(item: AttemptItem, run: Run, ask: bool = False) -> Any:
    if not runs.code_of(run):
        return "It was made with an older version of the lab, whose code is no longer here."
    return (
        challenges.look(item, run)
        if ask and item.attempt.state == State.IN_PROGRESS
        else challenges.verdict_of(item, run)
    )
