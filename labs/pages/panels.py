"""The panels of a lab, and the JavaScript modules that a page with the player loads.

A panel is a file, `static/player/panels/<name>.js`. A page names all modules that it needs in its
HTML, so that the browser fetches them at the same time and not one import after the other.
"""

import re
from functools import cache
from pathlib import Path
from posixpath import dirname, join, normpath
from typing import Any

from django.contrib.staticfiles import finders

from labs.engine.definition import Lab
from labs.pages.pictures import DRAWING, is_static
from labs.pages.subjects import describe_subjects
from labs.runs import known_labs

PLAYER = "player/player.js"
FIGURE = "player/figure.js"
CHALLENGE = "player/challenge.js"
CLUSTER_PANEL = "player/challenge/cluster.js"
IMPORT = re.compile(r'^(?:import|.* from) "((?:\.|/static/)[^"]+)";$', re.MULTILINE)
CHECKS_IN_STRIP = 3  # so few promises are spelled out under the panels; more need a list


@cache
def panels_of(lab: Lab) -> list[dict[str, Any]]:
    """What the lab declares and what every lab like it has. A panel without a file is left out."""
    declared = {panel["panel"] for panel in lab.panels}
    by_hand = any(action.target in ("message", "timer") for action in lab.actions)
    added = [
        {"panel": name, "title": title}
        for name, title, wanted in (
            ("pending", "Pending", by_hand),
            ("challenges", "Challenges", lab.challenges),
            (
                "source",
                "Source",
                known_labs.has_own_nodes(lab) or not known_labs.has(lab.slug),
            ),
        )
        if wanted and name not in declared
    ]
    return [
        panel
        for panel in (*lab.panels, *added)
        if finders.find(module_of(panel["panel"]))
        and (panel["panel"] != "checks" or len(lab.invariants) > CHECKS_IN_STRIP)
    ]


def module_of(panel: str) -> str:
    return f"player/panels/{panel}.js"


def addresses_of(lab: Lab) -> dict[str, str]:
    """The modules of the lab's panels, which the workbench imports by name."""
    return {panel["panel"]: module_of(panel["panel"]) for panel in panels_of(lab)}


@cache
def panel_modules(lab: Lab) -> list[str]:
    """The modules of the lab's panels and all that they import, without those of the player.
    Free play adds the picture that it opens with.
    """
    entries = list(addresses_of(lab).values())
    entries += [figure["module"] for figure in describe_subjects(lab)["figures"][:1]]
    entries += filter(None, [lab.topology.get("picture")])
    needed = dict.fromkeys(module for entry in entries for module in with_imports(entry))
    return [module for module in needed if module not in with_imports(PLAYER)]


def figure_modules(picture: str) -> list[str]:
    """The modules of a figure's picture, without those that every figure has."""
    return [module for module in with_imports(picture) if module not in with_imports(FIGURE)]


@cache
def panel_sheets(lab: Lab) -> list[str]:
    """The style sheets of those panels of the lab that have their own, and of its picture."""
    sheets = dict.fromkeys(f"css/panels/{panel['panel']}.css" for panel in panels_of(lab))
    if picture := lab.topology.get("picture"):
        sheets[f"css/{dirname(picture)}.css"] = None
    return [sheet for sheet in sheets if finders.find(sheet)]


@cache
def with_imports(module: str) -> tuple[str, ...]:
    """A static module and all that it imports, directly or not. For a picture that is no static
    file, only what every picture imports.
    """
    if not is_static(module):
        return with_imports(DRAWING)
    found = {module: None}
    waiting = [module]
    while waiting:
        importer = waiting.pop()
        file = finders.find(importer)
        assert file, f"A module imports {importer}, which is not there."
        for path in IMPORT.findall(Path(file).read_text(encoding="utf-8")):
            imported = resolve_import(importer, path)
            if imported not in found:
                found[imported] = None
                waiting.append(imported)
    return tuple(found)


def resolve_import(importer: str, path: str) -> str:
    """Returns the name of the static file that a module imports under this path."""
    return normpath(join(dirname(importer), path)).removeprefix("/static/")
