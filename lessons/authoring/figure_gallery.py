"""The gallery from which an author inserts a figure, and a lecturer presents one.

No image is stored. Each card fetches the figure's own player when it comes into sight, and stops
it within its poster, so a new or changed figure has its picture at once.
"""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from labs import runs
from labs.engine.errors import LabError
from labs.pages.figures import figure_of
from labs.pages.gallery import list_offered_figures
from labs.pages.player import player_context
from lessons.access import rights
from lessons.authoring import vocabulary

FEATURED = ("raft", "sharding", "caching")


def list_groups() -> list[dict[str, Any]]:
    """Lists each lab with its figures. The featured labs and their best figures come first."""
    ranks = {slug: rank for rank, slug in enumerate(FEATURED)}
    labs = sorted(vocabulary.list_labs(), key=lambda lab: ranks.get(lab["slug"], len(ranks)))
    return [
        {"lab": lab, "figures": figures}
        for lab in labs
        if (figures := list_offered_figures(runs.lab(lab["slug"])))
    ]


@require_safe
def show_thumbnail(request: HttpRequest, slug: str, figure: str) -> HttpResponse:
    rights.require_writer(request)
    return render_thumbnail(request, slug, figure)


def render_thumbnail(request: HttpRequest, slug: str, figure: str) -> HttpResponse:
    try:
        shown = figure_of(runs.lab(slug).info(), figure)
        context = player_context(request.user, slug, place=f"gallery#{slug}-{figure}", figure=shown)
    except (LabError, LookupError) as error:
        raise Http404 from error
    return render(request, "labs/player.html", context | {"twin_link": None})
