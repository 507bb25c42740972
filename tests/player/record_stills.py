"""Records each figure's entry in its lab's stills.yaml, by playing the figure's first guide:

    python3 manage.py test -- tests/player/record_stills.py -n0 -k raft

The guide is played to the result of the entry's `step`, or of its first step for a new entry. An
entry without a `step` was written by hand, and is left alone.
"""

import json
from dataclasses import replace

import msgspec
import pytest

from labs import catalog
from labs.pages.stills import FILE_NAME, Still, read_stills
from tests.lab_page import player
from tests.player.conftest import REPLAYS
from tests.player.figure_page import figure_in
from tests.player.guide_steps import GUIDES, SteadyPace, play_steps

FIRST_GUIDES = {(case.values[1].lab, case.values[1].view.name): case for case in GUIDES[::-1]}


def format_still(name, entry):
    """Each move gets a line of its own."""
    lines = [f"{name}:"]
    for key, value in entry.items():
        if key == "moves":
            lines += ["  moves:", *(f"    - {json.dumps(move)}" for move in value)]
        else:
            lines.append(f"  {key}: {json.dumps(value)}")
    return "".join(f"{line}\n" for line in lines)


def write_still(slug, figure, still):
    stills = msgspec.to_builtins(read_stills(slug) | {figure: still})
    text = "".join(format_still(name, stills[name]) for name in sorted(stills))
    (catalog.folder(slug) / FILE_NAME).write_text(text, encoding="utf-8")
    read_stills.cache_clear()


@pytest.mark.parametrize(("guide", "block"), FIRST_GUIDES.values())
def test_record_a_still(engine_reader, guide, block):
    figure, page = figure_in(block), engine_reader.page
    listed = read_stills(block.lab).get(figure["name"])
    step = listed.step if listed else 1
    if not step:
        pytest.skip("This still was written by hand.")
    REPLAYS.clear()
    play_steps(
        engine_reader, replace(guide, steps=guide.steps[:step]), block, SteadyPace(1_000_000)
    )
    lab = catalog.find(block.lab)
    scenario = lab.scenario(figure["scenario"])
    settings = lab.check_parameters(scenario.parameters | figure["parameters"])
    run = engine_reader.stage.runs.get(player(page, "p.session.run"))
    commands, parameters = (run.log[len(scenario.script) :], run.parameters) if run else ([], {})
    still = Still(
        step=step,
        at_us=round(player(page, "p.clock.t_us")),
        parameters={name: value for name, value in parameters.items() if value != settings[name]},
        moves=tuple((command.at_us, command.action, command.args) for command in commands),
        opening=listed and listed.opening,
    )
    write_still(block.lab, figure["name"], still)
