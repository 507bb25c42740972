"""Pages of the labs, and the one door by which a browser starts a run."""

import json
import uuid

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils.cache import patch_cache_control
from django.views.decorators.cache import cache_control
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import condition, require_GET, require_POST

from labs import runs
from labs.engine.definition import Lab
from labs.engine.errors import LabError
from labs.models import ChallengePassed, LabTried, Run
from labs.pages import challenge_figures, hosts
from labs.pages import source as sources
from labs.pages.cards import Card
from labs.pages.figures import figure_of
from labs.pages.gallery import build_page_context, list_offered_figures
from labs.pages.json_api import body_of, json_view
from labs.pages.player import player_context
from labs.pages.stills import fetch_still
from labs.pages.subjects import encode_subjects, find_subject
from labs.places import Kind, Place
from labs.runs import known_labs, posters, versions, workers
from labs.runs.rights import rights
from labs.users import AnyUser, LoggedInRequest, ensure_user


def list_cards(user: AnyUser) -> list[Card]:
    """All labs, with what the user has done in each."""
    tried = set(LabTried.objects.filter(user=user.pk).values_list("lab", flat=True))
    passes = ChallengePassed.objects.filter(user=user.pk, taken_on=True)
    passed = set(passes.values_list("lab", "challenge"))
    return [_card(one, one.slug in tried, passed) for one in known_labs.listed()]


def _card(lab: Lab, tried: bool, passed: set[tuple[str, str]]) -> Card:
    count = sum((lab.slug, challenge.name) in passed for challenge in lab.challenges)
    total = len(lab.challenges)
    return Card(
        kind="lab",
        slug=lab.slug,
        url=reverse("labs:lab", args=[lab.slug]),
        title=lab.title,
        summary=lab.summary,
        lessons=lab.lessons,
        state=f"{count} of {total} challenges" if count else "Tried" if tried else "",
        done=count == total if total else tried,
        has_free_play=not (known_labs.is_real(lab.slug) or lab.topology.get("picture")),
    )


@require_GET
def lab(request: HttpRequest, slug: str) -> HttpResponse:
    """A lab's own page. It opens with a figure, or with the workbench if the address asks for a
    scenario or for free play, or if the lab has no figure or is about the user's own design.
    """
    asked, place = request.GET.get("scenario"), Place.at(Kind.LAB, slug)
    try:
        found, figure = runs.resolve(slug, None, None)[0], None
        wanted = request.GET.get("challenge")
        challenge = next((one for one in found.challenges if one.name == wanted), None)
        subject = None
        if challenge:
            asked = challenge.scenario
            if challenge_figures.has_figure(found, challenge.name):
                figure = challenge_figures.build_figure(found, challenge)
        elif wanted is not None:
            raise Http404("This lab has no such challenge.")
        elif "play" in request.GET:
            subject = find_subject(found, request.GET["play"])
            asked = subject.scenario if subject else found.scenarios[0].name
        start = challenge or subject
        is_designed = any(one.type == "document" for one in found.parameters)
        if found.figures and asked is None and ("figure" in request.GET or not is_designed):
            best = (list_offered_figures(found) or found.figures)[0]
            figure = figure_of(found.info(), request.GET.get("figure", best.name))
        player = player_context(
            request.user,
            slug,
            asked,
            start.parameters if start else None,
            place=place,
            fresh=asked is not None,
            figure=figure,
        ) | {"takes_on": challenge, "opening_subject": subject}
    except LabError as error:
        raise Http404(str(error)) from error
    left = runs.latest(request.user, place, slug) if figure and not challenge else None
    return render(request, "labs/lab.html", build_page_context(player) | {"left": left})


def _lab_to_read(request: HttpRequest, slug: str) -> Lab:
    """The installed lab, or the `version` and `engine` that the address names."""
    found = known_labs.find(slug) if known_labs.has(slug) else None
    if "version" in request.GET:
        try:
            found = versions.find(slug, int(request.GET["version"]), int(request.GET["engine"]))
        except ValueError, KeyError:
            found = None
    if found is None or not known_labs.has_own_nodes(found):
        raise Http404("There is no such lab.")
    return found


def _etag(request: HttpRequest, slug: str) -> str:
    return sources.etag_of(_lab_to_read(request, slug))


@require_GET
@gzip_page
@cache_control(max_age=300)
@condition(etag_func=_etag)
def source(request: HttpRequest, slug: str) -> JsonResponse:
    """The code that runs in a lab's nodes. Public, as the lab is."""
    told = sources.source_of(_lab_to_read(request, slug))
    return JsonResponse(told, json_dumps_params={"separators": (",", ":")})


@require_GET
@gzip_page
def subjects(request: HttpRequest, slug: str) -> HttpResponse:
    """The subjects of free play, for a figure that opens its workbench. Public, as the lab is."""
    return HttpResponse(encode_subjects(_lab_to_read(request, slug)), "application/json")


@require_GET
@gzip_page
def beginning(request: HttpRequest, slug: str) -> HttpResponse:
    """What a player shows after its poster while nobody takes part, or with `?poster` the poster
    itself, or the run up to a figure's `?still=`. The same for everybody.

    Without chunks, the answer has a `code` and a `text`.
    """
    try:
        parameters = json.loads(request.GET.get("parameters", "{}"))
        read = posters.fetch_poster if "poster" in request.GET else posters.fetch_beginning
        start = slug, request.GET.get("scenario"), parameters
        still = request.GET.get("still")
        chunks = fetch_still(still, *start) if still else read(*start)
    except (runs.RunRequestRefused, LookupError, ValueError) as error:
        raise Http404("No page shows a lab that begins like this.") from error
    except workers.NotReady as error:
        return JsonResponse({"code": "busy", "text": str(error)}, status=202)
    except LabError as error:
        return JsonResponse({"code": "faulty", "text": str(error)})
    response = HttpResponse(chunks, content_type="application/json")
    patch_cache_control(response, max_age=300)
    return response


@require_POST
@json_view
def create_run(request: HttpRequest, slug: str) -> JsonResponse:
    """Start a run. A visitor without an account becomes a guest, whose runs stay when they
    sign up.
    """
    asked = body_of(request, "scenario, parameters, seed, place, host and challenge, each optional")
    runs.resolve(slug, asked.get("scenario"), asked.get("parameters"))
    host = asked.get("host", Run.Host.REAL if known_labs.is_real(slug) else Run.Host.SIMULATOR)
    hosts.check_host(request.user, slug, host)
    user = ensure_user(request)
    if getattr(request, "student_view", None):  # without these two, a run counts for nothing
        asked |= {"place": "", "challenge": ""}
    run = hosts.start(user, slug, host, asked)
    return JsonResponse(
        {"run": str(run.pk), "ws": f"/ws/runs/{run.pk}/", "revision": run.revision}, status=201
    )


@login_required
@require_GET
def run(request: LoggedInRequest, run_id: uuid.UUID) -> HttpResponse:
    """One run: the asker's own, or one of a student they teach. Any other is not found: whether it
    exists is nobody's business.
    """
    found = get_object_or_404(Run.objects.select_related("owner"), pk=run_id)
    may = rights(request.user, found)
    if not may.view or not known_labs.can_show(found):
        raise Http404("This run does not exist, or it is not yours.")
    player = player_context(
        request.user, found.lab, found.scenario, place=found.place, name=found.lab, run=found
    )
    return render(
        request,
        "labs/lab.html",
        build_page_context(player) | {"watched": None if may.manage else found.owner},
    )
