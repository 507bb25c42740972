"""What a page needs to show a lab: the context of `templates/labs/player.html`."""

import json
from collections.abc import Mapping
from functools import cache
from typing import Any
from urllib.parse import urlencode

import msgspec
from django.urls import reverse

from labs import catalog, releases, runs
from labs.engine.definition import Lab
from labs.models import ChallengePassed, Run
from labs.pages import real
from labs.pages.brief import brief_html
from labs.pages.figures import figure_of
from labs.pages.panels import (
    CHALLENGE,
    CLUSTER_PANEL,
    FIGURE,
    PLAYER,
    addresses_of,
    figure_modules,
    panel_modules,
    panel_sheets,
    panels_of,
)
from labs.pages.pictures import describe_figure, is_static
from labs.pages.stills import find_opening
from labs.pages.subjects import encode_subjects
from labs.places import Place
from labs.real import demonstrations
from labs.real.definition import RealLab
from labs.releases import installed
from labs.runs import posters
from labs.runs.rights import why_no_sharing
from labs.users import AnyUser

# What the player expects of a lab, and the labs of the first release do not say.
LATER_FIELDS: dict[str, Any] = {"outcomes": [], "labels": {}}
UNUSED = ("brief", "figures", "measures", "givens", "dealers", "puzzles", "story")  # by the player


def player_context(
    user: AnyUser,
    slug: str,
    scenario: str | None = None,
    parameters: Mapping[str, Any] | None = None,
    place: str = "",
    name: str = "",
    run: Run | None = None,
    fresh: bool = False,
    opens_at_us: int | None = None,
    figure: Mapping[str, Any] | None = None,
    with_hints: bool = True,
) -> dict[str, Any]:
    """The lab as data, its first chunk, and the run this user left here, if any (with `fresh`
    none). With `opens_at_us`, the run stands still at that moment at first. A `figure` of
    `figure_of` brings its own set-up, to which `parameters` are added, and always begins fresh.

    Raises runs.RunRequestRefused for a lab that does not exist.
    """
    if figure:
        scenario, fresh = figure["scenario"], True
        parameters = {**figure["parameters"], **(parameters or {})}
    recorded, older = bool(run and run.recorded), bool(run and not runs.is_current(run))
    listed = slug in catalog.slugs() and not older
    if run and older and (version := runs.code_of(run)):
        lab, chosen, settings = runs.resolve_in(version, scenario, parameters)
    else:
        lab, chosen, settings = runs.resolve(slug, scenario, parameters, recorded=recorded)
    left = None if run or fresh else runs.latest(user, place, slug)
    if left:
        chosen = lab.scenario(left.scenario)  # what the page says is said of the run it shows
    run = run or left
    opening = find_opening(slug, figure, parameters or {}) if figure and not run else None
    if isinstance(lab, RealLab):  # it has no workbench
        figure = figure or figure_of(lab.info(), lab.figure_for(chosen.name))
        poster = (
            ""
            if run
            else demonstrations.make_poster(lab, figure["name"], opening.at_us if opening else 0)
        )
    else:
        poster = "" if run else posters.offer_poster(slug, chosen.name, parameters)
    # a run that starts again keeps its documents, since no form asks for them
    documents = {one.name for one in lab.parameters if one.type == "document"}
    kept = {name: run.parameters[name] for name in documents & set(run.parameters)} if run else {}
    context = {
        "lab": lab,
        "brief_html": brief_html(lab.brief),
        "lab_json": _lab_json(lab, with_hints),
        **view_context(lab, figure),
        "poster_json": _for_script(poster),
        "opening_json": _for_script(msgspec.json.encode(opening).decode()) if opening else "",
        "scenario": chosen,
        "parameters": settings,
        "parameters_json": json.dumps(dict(parameters or {}) | kept),
        "run_id": str(run.pk) if run else "",
        "parent_id": str(run.parent_id) if run and run.parent_id else "",
        "recorded": recorded,
        "opens_at_us": "" if opens_at_us is None else str(opens_at_us),
        "place": Place(place),
        "name": name or slug,
        "create_url": reverse("labs:create_run", args=[slug]),
        "beginning_url": _beginning_url(slug, chosen.name, parameters),
        "source_url": _build_versioned_url("labs:source", lab, older),
        "subjects_url": _build_versioned_url("labs:subjects", lab, older),
        "hosts_url": reverse("labs:hosts", args=[slug]) if listed else "",
        "export_url": reverse("labs:lab", args=[slug]) if may_export(place, run) else "",
        "listed": listed,
        "older": older,
        "ws_path": "/ws/runs/",
        "run_url": "/runs/",
        "twin_link": None if run else real.twin_link(slug, figure),
    }
    if not (run or poster):
        context["poster_url"] = f"{context['beginning_url']}&poster"
    if figure and isinstance(lab, RealLab):
        context |= real.view_context(user, lab, figure) | {"listed": True}
    if figure and "challenge" in figure and not run:
        passes = ChallengePassed.objects.filter(user=user.pk, lab=slug, taken_on=True)
        name = figure["challenge"]["name"]
        context["is_passed"] = bool(user.pk) and passes.filter(challenge=name).exists()
    return context


def may_export(place: str, run: Run | None) -> bool:
    """Whether the menu offers a picture, a film and a link, which could pass an answer on."""
    return not (Place(place).is_of_question or (run and why_no_sharing(run)))


def view_context(lab: Lab, figure: Mapping[str, Any] | None) -> dict[str, Any]:
    """The data that the view needs. A figure leaves the workbench's share for later."""
    modules = {} if isinstance(lab, RealLab) else addresses_of(lab)
    challenge = figure.get("challenge") if figure else None
    entry, preloaded = (FIGURE, []) if figure else (PLAYER, panel_modules(lab))
    if figure and figure["picture"]:
        figure = describe_figure(lab, figure)
        modules |= {figure["module"]: figure["module"]}
        preloaded = figure_modules(figure["module"])
    elif figure:
        modules |= {"cluster": CLUSTER_PANEL}
        preloaded = figure_modules(CLUSTER_PANEL)
    if challenge:
        entry, preloaded = CHALLENGE, [*figure_modules(CHALLENGE), *preloaded]
    return {
        "figure": figure,
        "figure_json": _for_script(json.dumps(figure)),
        "subjects_json": "" if figure else _for_script(encode_subjects(lab)),
        "takes_on": challenge,
        "entry": entry,
        "cluster_picture": lab.topology.get("picture"),
        "preloaded": preloaded,
        "panels": {name: module for name, module in modules.items() if is_static(module)},
        "served_pictures": [module for module in modules.values() if not is_static(module)],
        "panel_sheets": panel_sheets(lab),
    }


def _build_versioned_url(route: str, lab: Lab, older: bool) -> str:
    version = f"?version={lab.version}&engine={releases.engine_version_of(lab)}"
    return reverse(route, args=[lab.slug]) + (version if older else "")


def _beginning_url(slug: str, scenario: str, parameters: Mapping[str, Any] | None) -> str:
    asked = {"scenario": scenario, "parameters": json.dumps(dict(parameters or {}))}
    return f"{reverse('labs:beginning', args=[slug])}?{urlencode(asked)}"


@cache
def _lab_json(lab: Lab, with_hints: bool) -> str:
    info = {**LATER_FIELDS, **lab.info(), "panels": panels_of(lab)}
    if "palette" in info["topology"] and (current := installed.lab(lab.slug)):
        # The board is today's, also for an old run, and needs what today's palette says of a type.
        info["topology"] = {**info["topology"], "palette": current.topology["palette"]}
    if not with_hints:
        info["challenges"] = [{**challenge, "hints": []} for challenge in info["challenges"]]
    used = {name: info[name] for name in info if name not in UNUSED}
    return _for_script(json.dumps(used, separators=(",", ":")))


def _for_script(text: str) -> str:
    """JSON that is safe inside a script element."""
    return text.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")
