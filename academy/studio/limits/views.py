"""The part of the desk that shows how good a pass is."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_http_methods

from academy.studio import judgements
from academy.studio.limits import scores, surveys
from academy.studio.models import FirstPass, Judgement
from academy.studio.workspaces import Workspace, in_workspace
from labs.studio import library
from labs.studio.search.landmarks import read_landmarks
from labs.users import require_user


@require_http_methods(["GET", "HEAD", "POST"])
@in_workspace
def limits(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """A POST first asks for the limits, unless they are known or under way."""
    page: dict[str, Any] = {}
    if passed := find_pass(workspace):
        brief = library.briefs()[workspace.design.slug]
        cost_dollars = passed.verdict.get("cost_dollars", 0)
        if request.method == "POST":
            surveys.ask(require_user(request.user), passed.drawing, brief, cost_dollars)
        found = surveys.find_request(request.user, passed.drawing, brief)
        survey = surveys.read_survey(found) if found and "healthy" in found.verdict else None
        own = scores.Figures(cost_dollars, *(survey.figures[1:] if survey else ()))
        # A repair has further scenarios and a larger budget, so no pass compares with it.
        ours = None if workspace.design.is_repair else read_our_figures(brief.slug)
        earlier = [one.figures for one in surveys.list_comparable(request.user, brief)]
        page = {
            "workspace": workspace,
            "request_for_limits": found,
            "survey": survey,
            "margins": survey.list_breaking() if survey else [],
            "scores": scores.list_scores(own, earlier, ours),
            "challenge": ours and scores.write_challenge(own, ours),
            "is_compared": ours is not None,
            "is_on_board": passed.drawing == workspace.drawing,
        }
    return render(request, "studio/parts/scores.html", page)


def find_pass(workspace: Workspace) -> Judgement | FirstPass | None:
    """The last design of a chapter's or a repair's board that has passed. An exam shows none."""
    design = workspace.design
    if not design.is_of_shop or design.item or workspace.why_limited:
        return None
    found = judgements.newest(workspace)
    if found and found.verdict.get("mark_percent") == 100:
        return found
    stored = FirstPass.objects.filter(user=design.user_id, slug=design.slug)
    return stored.first() if design.is_chapter else None


def read_our_figures(slug: str) -> scores.Figures:
    ours = read_landmarks()[slug]
    return scores.Figures(ours.cost_dollars, ours.times, ours.degraded_times)
