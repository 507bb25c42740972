"""Plays the run that a prediction asked about, below the question and its outcome."""

import uuid
from collections.abc import Mapping
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.quizzes.marking import marks
from academy.quizzes.models import AttemptItem
from academy.quizzes.pages import feedback, presentation
from academy.quizzes.pages.drafts import item_of
from academy.quizzes.schedules import visibility
from labs import runs
from labs.engine.errors import LabError
from labs.models import Run
from labs.pages.player import player_context
from labs.places import Kind, Place
from labs.replay import predictions


def find_feedback(item: AttemptItem) -> tuple[presentation.Row | None, Mapping[str, Any]]:
    """The marked question and the facts behind its mark, as far as the student may see them: in a
    graded attempt, or in practice once the key of this variant is shown.
    """
    attempt = item.attempt
    if attempt.is_over and not attempt.page_slot:
        [graded] = (row for row in marks.graded([attempt])[attempt.pk] if row.item.pk == item.pk)
        shows = presentation.releases(attempt).narrow(item.question_version)
        row = presentation.reviewed(graded, shows)
        return row, row.facts
    if not item.tries or visibility.why_no_feedback(attempt):
        return None, {}
    row = feedback.build_row(item)
    return row, row.grade.facts if row.grade and row.show_key else {}


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def replay_prediction(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """A POST makes the student's copy of the run, which a GET then shows."""
    item = item_of(request, pk, slot)
    row, facts = find_feedback(item)
    if "measured" not in facts:
        raise Http404("There is no run to play.")
    if item.attempt.is_over:
        place = Place.at(Kind.REVIEW, item.pk)
    else:  # practice can deal another run for the same question
        place = Place.at(Kind.CHECKED, item.pk, facts["seed"])
    copies = Run.objects.filter(owner=request.user.pk, place=place, share_key=None)
    run = copies.filter(origin=Run.Origin.COPY).last()  # not one begun from it
    if request.method == "POST":
        try:
            run = run or predictions.play(request.user, facts, place)
            return redirect("quizzes:replay", pk, slot)
        except LabError as error:
            messages.error(request, str(error))
    if run is None or not runs.code_of(run):
        return redirect("quizzes:attempt", pk)
    opens_us = facts.get("opens_us") or facts["at_us"]
    player = player_context(
        request.user,
        run.lab,
        run.scenario,
        place=place,
        name=run.lab,
        run=run,
        opens_at_us=opens_us,
    )
    page = {"attempt": item.attempt, "row": row, "opens_us": opens_us, "at_us": facts["at_us"]}
    return render(request, "quizzes/replay.html", {"player": player, **player, **page})
