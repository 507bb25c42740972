"""Lists the pictures that the workbench can put on its stage, and the runs that each can draw."""

import json
from dataclasses import asdict
from functools import cache
from typing import Any

from django.templatetags.static import static

from labs.engine.definition import Lab
from labs.engine.errors import ParameterError
from labs.engine.figures import Figure
from labs.pages.gallery import is_replaced, list_offered_figures
from labs.pages.pictures import describe_names, find_picture, is_static
from labs.real.definition import RealLab


def list_subjects(lab: Lab) -> list[Figure]:
    """Free play opens with the first. An archived lab keeps the pictures that it had."""
    if isinstance(lab, RealLab) or lab.topology.get("picture"):
        return []
    figures = list(filter(None, [getattr(lab, "free_play", None)]))
    if hasattr(lab, "subjects"):
        figures += lab.adapt_figures()
    elif not _find_figure_panel(lab):
        return figures
    names = {figure.name for figure in figures}
    return figures + [figure for figure in list_offered_figures(lab) if figure.name not in names]


def find_subject(lab: Lab, name: str) -> Figure | None:
    """Returns the first subject for an empty name, or None if the lab has no picture. A link to a
    replaced figure still opens its scenario.
    """
    subjects = [figure for figure in list_subjects(lab) if name in ("", figure.name)]
    if not subjects and is_replaced(lab.slug, name):
        subjects = [figure for figure in lab.figures if figure.name == name]
    if name and not subjects:
        raise ParameterError(f"{lab.title} has no subject {name[:40]!r}.")
    return next(iter(subjects), None)


def list_replaced_subjects(lab: Lab) -> list[Figure]:
    """No menu offers these, but they still draw the runs of scenarios that no subject draws."""
    if not (subjects := list_subjects(lab)):
        return []  # the oldest archived labs have no figures at all
    drawn = {name for figure in subjects for name in _describe_runs(lab, figure)["scenarios"]}
    replaced = (figure for figure in lab.figures if is_replaced(lab.slug, figure.name))
    return [figure for figure in replaced if figure.scenario not in drawn]


@cache
def describe_subjects(lab: Lab) -> dict[str, Any]:
    """The data for static/player/workbench/subjects.js, with each owner's names only once."""
    figures, names = [], {}
    replaced = list_replaced_subjects(lab)
    for figure in list_subjects(lab) + replaced:
        picture = find_picture(lab.slug, figure.picture)
        owner = picture.lab or lab
        names[owner.slug] = describe_names(lab, owner)
        figures.append(
            asdict(figure)
            | {"module": picture.module, "owner": owner.slug}
            | _describe_runs(lab, figure)
            | ({"replaced": True} if figure in replaced else {})
        )
    return {"figures": figures, "names": names}


def encode_subjects(lab: Lab) -> str:
    """Returns the subjects as JSON, with the addresses of their pictures."""
    subjects = describe_subjects(lab)
    modules = (figure["module"] for figure in subjects["figures"])
    addresses = {module: static(module) if is_static(module) else module for module in modules}
    return json.dumps(subjects | {"addresses": addresses}, separators=(",", ":"))


def _describe_runs(lab: Lab, figure: Figure) -> dict[str, Any]:
    """A picture draws the runs of its `scenarios` that have the parameters which it `needs`."""
    if figure is getattr(lab, "free_play", None):
        scenarios = [scenario.name for scenario in lab.scenarios]
        return {"scenarios": scenarios, "needs": figure.parameters, "dedicated": True}
    if panel := _find_figure_panel(lab):
        alike = [name for name, like in panel.get("like", {}).items() if like == figure.scenario]
        return {"scenarios": [figure.scenario, *alike], "needs": {}}
    options = [option for control in figure.controls for option in control.options]
    free = {name for option in options for name in option.parameters} | set(figure.adjustable)
    for subject in getattr(lab, "subjects", ()):
        if subject.figure == figure.name:
            free |= set(subject.parameters)  # in which a run from the lesson differs
    needs = {name: value for name, value in figure.parameters.items() if name not in free}
    return {"scenarios": [figure.scenario], "needs": needs}


def _find_figure_panel(lab: Lab) -> dict[str, Any] | None:
    """A lab with this panel declares that its pictures cope with any run of their scenarios."""
    return next((panel for panel in lab.panels if panel["panel"] == "figure"), None)
