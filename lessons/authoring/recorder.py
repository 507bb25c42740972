"""The page on which an instructor plays a figure to record its guide. The recording stays in the
browser (static/js/editor/recorder) until it is inserted into the lesson as ordinary blocks.
"""

import re
import secrets
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from itertools import islice
from typing import Annotated, Any

import msgspec
from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import render
from django.utils.csp import CSP
from django.views.decorators.cache import never_cache
from django.views.decorators.clickjacking import xframe_options_sameorigin
from django.views.decorators.csp import csp_override
from django.views.decorators.http import require_POST, require_safe

from labs import runs
from labs.engine import measures
from labs.engine.errors import LabError
from labs.engine.figures import CONTROLS_MAX, NUMBERS_MAX
from labs.replay import predictions
from labs.runs import faults
from lessons.access import rights
from lessons.authoring import figure_gallery, vocabulary
from lessons.content import guides, references
from lessons.content.blocks import FigureChoice, LabBlock
from lessons.content.lab_references import values_of, wrong_lab
from lessons.content.text import parse
from lessons.course import embeds
from lessons.questions.workers import NotReady, on_worker

SEEDS_MAX = 60  # as a prediction question tries, since most runs may give no clear answer
EVENTS_MAX = 120_000  # of all runs together, after which no other is begun
SCRIPT_MAX = 20  # lines that a prediction question may have
MAIN_SETTINGS = 3  # up to which rates and times are added
PACE = re.compile(r"_(us|ms|s|rps|per_minute)$")
HEAD = '---\nid: "{number}"\ntitle: Recording\n---\n# Recording\n\n'
type Info = Mapping[str, Any]
Moment = Annotated[int, msgspec.Meta(ge=0, le=measures.MOMENT_US_MAX)]


class RecordedRun(msgspec.Struct, kw_only=True):
    """A recorded run. A line of its script is like `[2000000, "crash(node=leader)"]`."""

    lab: str
    scenario: str
    parameters: dict[str, Any]
    script: Annotated[list[tuple[Moment, str]], msgspec.Meta(max_length=SCRIPT_MAX)]
    shown_us: Moment  # for the tables
    measured_us: Moment


@require_safe
@never_cache
@xframe_options_sameorigin
@csp_override(settings.SECURE_CSP | {"frame-ancestors": [CSP.SELF]})
def show_recorder(request: HttpRequest, number: str) -> HttpResponse:
    """Shows the gallery, or with `?lab=` and `?figure=` that figure, ready to be played."""
    rights.require_writer(request)
    query = request.GET
    # a recording is replayed from its commands, which only a simulation can do
    labs = [info for info in vocabulary.list_labs() if info["figures"] and "real" not in info]
    theme = query.get("theme") if query.get("theme") in ("light", "dark") else "auto"
    context: dict[str, Any] = {"number": number, "theme": theme}
    for info in labs:
        for figure in info["figures"]:
            if (info["slug"], figure["name"]) == (query.get("lab"), query.get("figure")):
                context |= set_up_figure(request, info, figure, f"{number}:recorder")
    if "figure" not in context:
        context["groups"] = figure_gallery.list_groups()
    return render(request, "admin/lessons/recorder.html", context)


def set_up_figure(request: HttpRequest, info: Info, figure: Info, place: str) -> dict[str, Any]:
    defaults = format_default_values(info, figure)
    values = {name: request.GET.get(f"set-{name}", value) for name, value in defaults.items()}
    view = FigureChoice(
        name=figure["name"],
        controls=read_selection(request.GET, figure, "controls"),
        numbers=read_selection(request.GET, figure, "numbers"),
    )
    block = LabBlock(
        line=0,
        lab=info["slug"],
        name=f"take-{secrets.token_hex(4)}",  # or the player would resume an earlier set-up's run
        scenario=None,
        parameters={name: value for name, value in values.items() if value != defaults[name]},
        view=view,
    )
    problems = [problem.describe_for_form() for problem in wrong_lab(block, info)]
    offered = list_offered_values(info, figure)
    settings = {
        name: describe_setting(info, name, values[name], offered.get(name), defaults[name])
        for name in defaults
    }
    problems = problems or check_parameter_combination(
        info, figure, values_of(block.parameters, info)
    )
    lists = {"controls": view.controls, "numbers": view.numbers}
    options = {kind: ", ".join(names) for kind, names in lists.items() if names is not None}
    return {
        "lab": info,
        "figure": figure,
        "controls": list_choices(info, figure, "controls", view.controls),
        "numbers": list_choices(info, figure, "numbers", view.numbers),
        "most": {"controls": CONTROLS_MAX, "numbers": NUMBERS_MAX, "steps": guides.STEPS_MAX},
        "main_settings": [settings[name] for name in offered],
        "other_settings": [settings[name] for name in settings if name not in offered],
        "problems": problems,
        "player": None if problems else embeds.render_player(block, request, place),
        "recorder": {
            "options": {"figure": figure["name"], **options, **block.parameters},
            "moment_us_max": measures.MOMENT_US_MAX,
            "steps_max": guides.STEPS_MAX,
            "script_max": SCRIPT_MAX,
        },
    }


def list_offered_values(info: Info, figure: Info) -> dict[str, list[Any]]:
    """Returns the settings that matter in a figure, with the values that its picture can show:
    the positions of its controls, and those that it declares or else its rates and times.
    """
    offered = {name: list(values) for name, values in figure["adjustable"].items()}
    for control in figure["controls"]:
        for option in control["options"]:
            if len(option["parameters"]) == 1:  # several may make sense only together
                [(name, value)] = option["parameters"].items()
                offered.setdefault(name, []).append(value)
    if figure["adjustable"]:
        return offered
    paces = (pace for pace in suggest_paces(info, figure) if pace[0] not in offered)
    return offered | dict(islice(paces, max(0, MAIN_SETTINGS - len(offered))))


def suggest_paces(info: Info, figure: Info) -> Iterator[tuple[str, list[Any]]]:
    """Yields the rates and times that a figure sets, or the lab's if it sets nothing, each halved
    and doubled. Unlike a count, they change how a picture moves but not what it must hold.
    """
    own = get_own_values(info, figure)
    known = {parameter["name"]: parameter for parameter in info["parameters"]}
    controlled = {
        name
        for control in figure["controls"]
        for option in control["options"]
        for name in (*option["args"], *option["parameters"])
    }
    for name in reversed(own) if own else known:
        parameter = known[name]
        if name in controlled or parameter["type"] not in ("int", "float") or not PACE.search(name):
            continue
        value = own.get(name, parameter["default"])
        half = value // 2 if parameter["type"] == "int" else value / 2
        values = [
            one
            for one in (half, value, 2 * value)
            if one and not check_parameter_combination(info, figure, {name: one})
        ]
        if len(values) > 1:
            yield name, values


def describe_setting(
    info: Info, name: str, value: str, offered: list[Any] | None, default: str
) -> dict[str, Any]:
    """Returns a field of the form, which takes any number unless it has `options`."""
    parameter = next(parameter for parameter in info["parameters"] if parameter["name"] == name)
    allowed = offered or ((True, False) if parameter["type"] == "bool" else parameter["choices"])
    choices = dict.fromkeys([*map(format_value, allowed), default, value] if allowed else [])
    labels = {**info["labels"], **parameter["labels"], "true": "On", "false": "Off"}
    options = [
        (choice, labels.get(choice) or f"{choice} {parameter['unit']}".strip())
        for choice in choices
    ]
    return {**parameter, "value": value, "options": options}


def check_parameter_combination(info: Info, figure: Info, changed: Info) -> list[str]:
    """Reports parameters that are each allowed, but not together."""
    parameters = figure["parameters"] | changed
    try:
        runs.resolve(info["slug"], figure["scenario"], parameters)
    except LabError as error:
        return [str(error)]
    return []


def get_own_values(info: Info, figure: Info) -> dict[str, Any]:
    scenario = next(one for one in info["scenarios"] if one["name"] == figure["scenario"])
    return {**scenario["parameters"], **figure["parameters"]}


def format_default_values(info: Info, figure: Info) -> dict[str, str]:
    """Returns the figure's parameters as a lesson writes them."""
    defaults = {parameter["name"]: parameter["default"] for parameter in info["parameters"]}
    values = defaults | get_own_values(info, figure)
    return {name: format_value(value) for name, value in values.items()}


def format_value(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def read_selection(query: QueryDict, figure: Info, kind: str) -> tuple[str, ...] | None:
    """Returns the chosen controls or numbers, or None if they are the figure's own."""
    names = tuple(query.getlist(kind))
    is_own = not (names or "set-up" in query) or names == tuple(
        item["name"] for item in figure[kind]
    )
    return None if is_own else names


def list_choices(
    info: Info, figure: Info, kind: str, names: tuple[str, ...] | None
) -> dict[str, list[dict[str, Any]]]:
    """Lists the controls or numbers that are the figure's own or were added to it, and apart from
    them those of the lab's other figures.
    """
    own = {item["name"]: item for item in figure[kind]}
    borrowed = {item["name"]: item for other in info["figures"] for item in other[kind]}
    choices: dict[str, list[dict[str, Any]]] = {"chosen": [], "others": []}
    for name, item in (own | borrowed | own).items():
        label = item["label"] or ", ".join(option["label"] for option in item["options"])
        is_checked = name in (own if names is None else names)
        choice = {"kind": kind, "name": name, "label": label, "checked": is_checked}
        choices["chosen" if is_checked or name in own else "others"].append(choice)
    return choices


@require_POST
def check_recording(request: HttpRequest, number: str) -> JsonResponse:
    """Returns the problems that these blocks would have in a lesson."""
    rights.require_writer(request)
    text = parse(HEAD.format(number=number) + request.POST.get("source", ""))
    problems = text.problems or references.check(text, embeds.find_lab_info, {})
    return JsonResponse({"problems": [problem.describe_for_form() for problem in problems]})


@require_POST
def suggest_questions(request: HttpRequest) -> JsonResponse:
    """Returns what a prediction question can ask and show about a recorded run."""
    rights.require_writer(request)
    try:
        run = msgspec.json.decode(request.POST.get("played", ""), type=RecordedRun)
        return JsonResponse(probe_run(msgspec.to_builtins(run)))
    except NotReady as error:
        return JsonResponse({"text": str(error)}, status=422)
    except (msgspec.DecodeError, LabError, LookupError) as error:
        return JsonResponse({"text": f"This run cannot become a question. {error}"}, status=422)


@on_worker
def probe_run(recorded: Mapping[str, Any]) -> dict[str, list[dict[str, Any]]]:
    """Finds the measures and tables that are clear in at least one run, each with an example."""
    run = msgspec.convert(recorded, RecordedRun)
    lab, scenario, settings = runs.resolve(run.lab, run.scenario, run.parameters)
    script = [predictions.line(lab.slug, at_us, line, settings) for at_us, line in run.script]
    commands = predictions.log(lab.slug, scenario.name, run.parameters, script)
    probes: list[tuple[Any, Callable[[measures.Moment], Any], int]] = [
        *((measure, measure.take, run.measured_us * measure.at) for measure in lab.measures),
        *((given, given.show, run.shown_us * given.at) for given in lab.givens),
    ]
    results: dict[int, Any] = {}
    events: list[int] = []

    def probe_moment(moment: measures.Moment) -> None:
        events.append(len(moment.events))
        for n, (_, take, at_us) in enumerate(probes):
            if at_us == moment.at_us and n not in results:
                with suppress(LabError, LookupError):  # most measures fit one kind of run only
                    results[n] = take(moment)

    for seed in range(SEEDS_MAX):
        if sum(events) > EVENTS_MAX or len(results) == len(probes):
            break
        with faults.contain(faults.identify(lab, settings, "recording", recorded)):
            measures.replay(
                lab, settings, seed, commands, {at_us: probe_moment for _, _, at_us in probes}
            )
    entries = [
        ({"name": source.name, "title": source.title, "at": source.at}, results[n])
        for n, (source, _, _) in enumerate(probes)
        if n in results
    ]
    return {
        "measures": [
            entry | {"example": f"{result.value}. {result.why}".strip()}
            for entry, result in entries
            if isinstance(result, measures.Measured)
        ],
        "tables": [
            entry for entry, result in entries if isinstance(result, measures.Table) and result.rows
        ],
    }
