"""What the board is given, and what its script asks for as JSON."""

import math
import uuid
from itertools import chain
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.guests import ensure_user
from academy.quizzes.attempts.refusals import AttemptOver, Conflict
from academy.studio import drafts, watching, workspaces
from academy.studio.briefs import drop_secrets
from academy.studio.workspaces import Workspace, in_workspace
from labs import runs
from labs.catalog.studio import LAB
from labs.catalog.studio.board import palette, parameters
from labs.catalog.studio.brief import Brief, Scenario
from labs.catalog.studio.chapter import Chapter
from labs.catalog.studio.cluster import configs_of
from labs.catalog.studio.design import COMPONENTS_MAX, Design, plain, read_design
from labs.catalog.studio.prices import quote
from labs.catalog.studio.scenarios import victims
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.catalog.studio.wiring import Wiring
from labs.engine.errors import ParameterError
from labs.models import Run
from labs.pages.compare import viewable
from labs.pages.json_api import body_of, json_view
from labs.pages.player import player_context
from labs.places import Kind, Place
from labs.studio.dealt import pools
from labs.studio.judge import OVERSPEND_PERCENT_MAX, SEEDS, as_judged
from labs.studio.ladder import Open
from labs.studio.problems import problems
from labs.users import require_user

UNTOUCHED_RUNS_MAX = 5  # of one design, so that pressing "Run" does not fill the quota of runs
OTHER_PAGE = "A different drawing was saved in another tab or window."


def picture(name: str, drawing: dict[str, Any], brief: Brief) -> dict[str, Any]:
    """The data of a board that only shows a drawing."""
    return sketch(name, drawing, brief) | {"problems": list_problems(read_design(drawing), brief)}


def sketch(name: str, drawing: dict[str, Any], brief: Brief) -> dict[str, Any]:
    """Without the problems, which take most of the time. A calm picture has no list of them."""
    return {
        "name": name,
        "design": drawing,
        "palette": palette(brief),
        "prices": list_prices(read_design(drawing), brief),
        "budget_dollars": brief.budget_dollars,
        "read_only": True,
        "urls": {},
    }


def data(workspace: Workspace) -> dict[str, Any]:
    urls = {door: f"{workspace.url}{door}/" for door in ("run", "player")}
    if workspace.can_change:
        urls["save"] = workspace.save_url
    shown = picture(workspace.design.name, workspace.drawing, workspace.task.brief)
    if workspace.task.brief.slug in (pools.SLUG, pools.PRACTICE_SLUG):
        shown["palette"] |= {"wires_by_hand": True}
    return shown | {
        "id": str(workspace.design.pk),
        "revision": workspace.revision,
        "read_only": not workspace.can_change,
        "urls": urls,
        "hides_loads": bool(workspace.design.item and not workspace.task.brief.chapter),
        "zero_dollars": find_zero_dollars(workspace.task.brief) if workspace.is_marked else None,
    }


def find_zero_dollars(brief: Brief) -> int | None:
    """The bill at which the mark is zero, if the brief marks strictly."""
    dollars = math.ceil(brief.budget_dollars * (100 + OVERSPEND_PERCENT_MAX) / 100)
    return dollars if brief.marks_strictly else None


def calm(board: dict[str, Any]) -> dict[str, Any]:
    return board | {"calm": True}


def limit_to_chapter(
    board: dict[str, Any], chapter: Chapter, opened: Open, earlier: Open | None
) -> dict[str, Any]:
    """A calm board that offers only what is `opened`. What was not open `earlier` is marked as new,
    in an unguided chapter only from the first hint on.
    """
    offered = [*opened.parts, *opened.settings]
    new = sorted({*offered} - {*earlier.parts, *earlier.settings}) if earlier else []
    offer = {"open": offered, "wires_by_hand": chapter.wires_by_hand}
    guidance = {"first_hint": {"new": new}} if chapter.unguided else {}
    palette = board["palette"] | offer | {"new": [] if chapter.unguided else new}
    return calm(board) | guidance | {"palette": palette, "trouble": chapter.trouble}


def review(design: Design, brief: Brief) -> dict[str, Any]:
    """What can be said of a drawing without running it."""
    return {"problems": list_problems(design, brief), "prices": list_prices(design, brief)}


def list_problems(design: Design, brief: Brief) -> Any:
    return plain(problems(design, brief.public()))


def list_prices(design: Design, brief: Brief) -> dict[str, Any]:
    return {box.id: quote(box, brief) for box in design.boxes}


def sent(request: HttpRequest) -> tuple[Design, dict[str, Any]]:
    """The design in a request, and all of its fields. Raises runs.RunRequestRefused."""
    asked = body_of(request, "a design")
    try:
        return read_design(asked.get("design")), asked
    except ParameterError as error:
        raise runs.RunRequestRefused("bad_args", str(error)) from error


@require_POST
@in_workspace
@json_view
def save(request: HttpRequest, workspace: Workspace) -> JsonResponse:
    """{design, revision}. 409 has what another page saved, and 410 means the attempt is over."""
    design, asked = sent(request)
    base = runs.whole_number("revision", asked.get("revision"), 0, 2**30)
    try:
        revision = drafts.save(workspace, plain(design), base, asked)
    except Conflict:
        stored = workspaces.own(require_user(workspace.user), workspace.design.pk)
        theirs = {"revision": stored.revision, "design": stored.drawing}
        return JsonResponse({"code": "conflict", "text": OTHER_PAGE, **theirs}, status=409)
    except AttemptOver as over:
        return JsonResponse({"code": "over", "text": str(over)}, status=410)
    return JsonResponse({"revision": revision, **review(design, workspace.task.brief)})


@require_POST
@in_workspace
@json_view
def run(request: HttpRequest, workspace: Workspace) -> JsonResponse:
    """{design, seed}: a run of the asker's own, with the HTML of its player. With {scenario, turn}
    it begins with that scenario, as the judge's run does.
    """
    design, asked = sent(request)
    brief = drop_secrets(watching.find_brief(workspace, asked.get("scenario")))
    user = ensure_user(request)
    rehearsal = read_rehearsal(asked, design, brief)
    seed = asked.get("seed")
    if rehearsal and seed is None:  # the judge gives each turn its own seed
        seed = SEEDS[(rehearsal["turn"] - 1) % len(SEEDS)]
    with transaction.atomic():
        made = runs.create(
            user,
            LAB.slug,
            parameters=parameters(as_judged(design) if rehearsal else design, brief),
            seed=seed,
            place=Place.at(Kind.DESIGN, workspace.design.pk),
        )
        if rehearsal:
            command: dict[str, Any] = {"at_us": 0, "action": "rehearse", "args": rehearsal}
            runs.append(user, made.pk, client_id=uuid.uuid4(), revision=0, branch=False, **command)
            made.refresh_from_db()
    only_rehearsed = Q(revision=1, commands__at_us=0, commands__action="rehearse")
    untouched = Run.objects.filter(
        Q(revision=0) | only_rehearsed, owner=made.owner, place=made.place, name="", branches=None
    )
    Run.objects.filter(pk__in=untouched.values("pk")[UNTOUCHED_RUNS_MAX:]).delete()
    answer = {
        "run": str(made.pk),
        "ws": f"/ws/runs/{made.pk}/",
        "revision": made.revision,
        "url": reverse("labs:run", args=[made.pk]),
        "html": player_html(request, made),
    }
    if rehearsal:
        scenario = (ORDINARY_DAY, *brief.public().days)[rehearsal["day"]]
        answer |= {"title": scenario.title or scenario.name, "seconds": scenario.seconds}
    return JsonResponse(answer, status=201)


def read_rehearsal(asked: dict[str, Any], design: Design, brief: Brief) -> dict[str, int] | None:
    """The arguments of the action `rehearse`, if a request names a scenario."""
    if "scenario" not in asked:
        return None
    offered = (ORDINARY_DAY, *brief.public().days)
    day = next((n for n, one in enumerate(offered) if one.name == asked["scenario"]), None)
    if day is None:
        raise runs.RunRequestRefused("bad_args", "The brief has no such open scenario.")
    turn = asked["turn"] if "turn" in asked else find_home_turn(offered[day], design, brief)
    return {"day": day, "turn": runs.whole_number("turn", turn, 0, COMPONENTS_MAX - 1) + 1}


def find_home_turn(scenario: Scenario, design: Design, brief: Brief) -> int:
    """The turn that hits the first users' own region, since few would notice a lost standby."""
    try:
        configs = list(configs_of(Wiring(design, brief)))
    except ParameterError:  # it is too large, and its run is refused
        return 0
    home = brief.users[0].region
    at_home = {home} | {one.id for one in configs if one.region == home}
    possible = (enumerate(victims(incident, configs)) for incident in scenario.incidents)
    return next((turn for turn, victim in chain(*possible) if victim in at_home), 0)


@require_safe
@in_workspace
def player(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    try:
        found = viewable(request, uuid.UUID(request.GET.get("run", "")))
    except ValueError as error:
        raise Http404("There is no such run.") from error
    return HttpResponse(player_html(request, found))


def player_html(request: HttpRequest, run: Run) -> str:
    page = player_context(request.user, run.lab, run.scenario, place=run.place, run=run)
    return render_to_string("labs/player.html", page, request)
