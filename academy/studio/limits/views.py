"""The page of a chapter's limits, and the run in which a design gives way."""

import uuid
from collections.abc import Callable
from functools import wraps
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRefresh
from msgspec import UNSET
from msgspec.structs import replace

from academy.judging import requests
from academy.site.refusals import Refused
from academy.studio import briefs, watching
from academy.studio.chapters.pages import describe_place, read_chapter
from academy.studio.chapters.shops import Chapter, Shop
from academy.studio.limits import surveys
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read
from labs.studio.search.faults import LOADS
from labs.studio.search.landmarks import read_landmarks
from labs.users import require_user

type View = Callable[..., HttpResponse]


def after_pass(view: View) -> View:
    """Gives the view the asker's shop and a chapter that they have passed and may look at."""

    @never_cache
    @wraps(view)
    def guarded(request: HttpRequest, slug: str, **names: Any) -> HttpResponse:
        shop, chapter = read_chapter(request, slug)
        if chapter.passed is None:
            messages.info(
                request, "You can find the limits of your shop once it has passed this chapter."
            )
            return redirect(chapter.url)
        if why := briefs.why_limited(request.user, slug):
            messages.info(request, f"{why} You can find its limits when that is over.")
            return redirect("studio:shop")
        return view(request, shop, chapter, **names)

    return guarded


@require_http_methods(["GET", "HEAD", "POST"])
@after_pass
def limits(request: HttpRequest, shop: Shop, chapter: Chapter) -> HttpResponse:
    """A POST asks for a survey, or with `cancel` stops it."""
    slug = chapter.brief.slug
    if request.method == "POST":
        try:
            if "cancel" in request.POST:
                requests.cancel(surveys.select(request.user, slug))
            else:
                surveys.ask(require_user(request.user), chapter)
        except Refused as refused:
            messages.error(request, str(refused))
        return redirect("studio:limits", slug)
    finished = list(map(surveys.read_survey, surveys.select_finished(request.user, slug)))
    latest = next(iter(finished), None)
    drawing = surveys.find_accepted(request.user, chapter).drawing
    page = {
        "judgement": surveys.select(request.user, slug).first(),
        "surveys": finished,
        "latest": latest,
        "is_current": latest and latest.judgement.drawing == drawing,
        "load_max": LOADS[-1],
    }
    if latest:
        page |= compare_with_landmarks(latest)
    return render(request, "studio/limits/limits.html", describe_place(shop, chapter) | page)


def compare_with_landmarks(survey: surveys.Survey) -> dict[str, Any]:
    landmarks = sorted(read_landmarks().get(survey.slug, ()), key=lambda one: one.cost_dollars)
    own = (survey.times, survey.degraded_times)
    sturdier = (
        one
        for one in landmarks
        if one.times >= own[0] and one.degraded_times >= own[1]
        if (one.times, one.degraded_times) != own
    )
    return {
        "landmarks": landmarks,
        "cheaper": next((one for one in landmarks if one.cost_dollars < survey.cost_dollars), None),
        "sturdier": next(sturdier, None),
    }


@require_safe
@after_pass
def progress(request: HttpRequest, shop: Shop, chapter: Chapter) -> HttpResponse:
    found = surveys.select(request.user, chapter.brief.slug).first()
    if found is None or not found.is_open:
        return HttpResponseClientRefresh()
    page = {"judgement": found, "brief": chapter.brief}
    return render(request, "studio/limits/progress.html", page)


@require_POST
@after_pass
def watch(request: HttpRequest, shop: Shop, chapter: Chapter, id: uuid.UUID) -> HttpResponse:
    """The form's `day` names the scenario of one of the survey's margins."""
    slug = chapter.brief.slug
    found = get_object_or_404(surveys.select_finished(request.user, slug), pk=id)
    limits = surveys.read_survey(found).limits
    margins = (limits.healthy, limits.degraded)
    days = tuple({one.scenario.name: one.scenario for one in margins if one.scenario}.values())
    brief = replace(read(found.brief, Brief), days=days, chapter=UNSET)
    verdict = {"days": [plain(one.result) for one in margins if one.result]}
    back = reverse("studio:limits", args=[slug])
    return watching.watch(request, found.drawing, brief, verdict, "limits", back)
