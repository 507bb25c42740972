"""A still is the moment at which a figure is printed, with the moves that lead to it.

No image is stored: the site computes the run, and the figure's own picture draws it. A lab lists
its stills in `stills.yaml`, so that they can change without a new version of the lab.

An entry may also have an *opening*: the moment of the untouched run, or of the shipped recording,
that a reader sees first.
"""

import json
import logging
from collections.abc import Mapping
from functools import cache
from typing import Any
from urllib.parse import urlencode

import msgspec
import yaml

from labs.engine.definition import Lab, Scenario
from labs.engine.errors import LabError
from labs.engine.figures import Option
from labs.engine.limits import RUN_US_MAX
from labs.pages.pictures import list_lab_folders
from labs.real.definition import RealLab
from labs.runs import faults, posters
from labs.runs.checks import resolve
from labs.runs.posters import Move

log = logging.getLogger(__name__)

FILE_NAME = "stills.yaml"
BEFORE_MOVE_US, AFTER_MOVE_US = 2_000_000, 5_000_000  # of watching, in an improvised still


class Opening(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    at_us: int
    question: str = ""  # stands above a guide that has to be started, unless that asks its own
    hides: tuple[str, ...] = ()  # the numbers that would give a prediction away


class Still(
    msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True
):
    step: int = 0  # of the guide from which tests/player/record_stills.py has recorded it
    at_us: int
    parameters: dict[str, Any] = {}
    moves: tuple[Move, ...] = ()
    opening: Opening | None = None


@cache
def read_stills(slug: str) -> dict[str, Still]:
    """Reads a lab's stills by the name of their figure or scenario. A faulty file is logged."""
    try:
        text = (list_lab_folders()[slug][1] / FILE_NAME).read_text(encoding="utf-8")
        return msgspec.convert(yaml.safe_load(text) or {}, dict[str, Still])
    except KeyError, FileNotFoundError:
        return {}
    except (OSError, ValueError, yaml.YAMLError, msgspec.ValidationError) as error:
        log.warning("%s of the lab %s cannot be read: %s", FILE_NAME, slug, error)
        return {}


def find_opening(
    slug: str, figure: Mapping[str, Any], parameters: Mapping[str, Any]
) -> Opening | None:
    """A challenge has none. Neither has a figure whose parameters an author has changed, because
    the same moment of another run may show anything.
    """
    if "challenge" in figure or parameters != figure["parameters"]:
        return None
    still = read_stills(slug).get(figure["name"])
    return still.opening if still else None


def build_still_context(player: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the changes to a player's context with which it waits for the chunks of its still."""
    lab, scenario, figure = player["lab"], player["scenario"], player["figure"]
    name = figure["name"] if figure else scenario.name
    if isinstance(lab, RealLab):  # its moves are those of its recording
        still = read_stills(lab.slug).get(name, Still(at_us=RUN_US_MAX))
    else:
        still = choose_still(lab, name, scenario, player["parameters"])
    url = player["beginning_url"]
    return {
        "beginning_url": url if isinstance(lab, RealLab) else f"{url}&{urlencode({'still': name})}",
        "opening_json": "",
        "opens_at_us": str(still.at_us),
        "parameters_json": json.dumps(json.loads(player["parameters_json"]) | still.parameters),
        "poster_json": "",
        "poster_url": "",
        "twin_link": None,
    }


def fetch_still(name: str, slug: str, scenario: str | None, parameters: posters.Parameters) -> str:
    """Returns a JSON list of the frames up to the still, and raises like `fetch_poster`."""
    posters.fetch_poster(slug, scenario, parameters)
    lab, chosen, settings = resolve(slug, scenario, parameters)
    still = choose_still(lab, name, chosen, settings)
    changed = {**(parameters or {}), **still.parameters}
    return posters.make_frames(slug, scenario, changed, still.at_us + 1, still.moves)


def choose_still(lab: Lab, name: str, scenario: Scenario, settings: Mapping[str, Any]) -> Still:
    """Returns the listed still if it is possible with these settings, which an author may have
    changed. Otherwise it uses the figure's first control, or just lets the scenario play.
    """
    ready_us = max([scenario.opens_at_us, *(at_us for at_us, _, _ in scenario.script)])
    move_us = ready_us + round(BEFORE_MOVE_US * scenario.speed)
    at_us = move_us + round(AFTER_MOVE_US * scenario.speed)
    improvised = [
        Still(at_us=at_us, moves=((move_us, option.action, option.args),))
        if option.action
        else Still(at_us=at_us, parameters=option.parameters)
        for option in list_first_moves(lab, name)
    ]
    stills = filter(None, [read_stills(lab.slug).get(name), *improvised])
    return next((one for one in stills if is_possible(one, lab, settings)), Still(at_us=at_us))


def list_first_moves(lab: Lab, figure_name: str) -> list[Option]:
    """Lists the first button of each group, and then the far end of each setting."""
    controls = next((one.controls for one in lab.figures if one.name == figure_name), ())
    return [
        control.options[0 if control.start in (None, control.options[-1].value) else -1]
        for control in sorted(controls, key=lambda control: control.kind != "buttons")
    ]


def is_possible(still: Still, lab: Lab, settings: Mapping[str, Any]) -> bool:
    changed = {**settings, **still.parameters}
    try:
        with faults.contain_setup(lab, changed):
            checked = lab.check_parameters(changed)
            for _, action, args in still.moves:
                lab.check_action(action, args, checked)
    except LabError:
        return False
    return True
