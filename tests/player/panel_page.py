"""Opens a computed run, and reads its panels and its rows."""

import json
from typing import Any

from labs.catalog import find
from labs.engine.commands import Command
from tests.lab_page import show_panel

FIND = (
    "const p = document.querySelector('lab-run'); const shown = p?.view && "
    "p.view.tabs.panels[p.view.tabs.shown];"
)


def player(page: Any, script: str, argument: Any = None) -> Any:
    return page.evaluate(f"(argument) => {{ {FIND} return {script}; }}", argument)


def until(page: Any, script: str, timeout: float = 30_000) -> None:
    page.wait_for_function(f"() => {{ {FIND} return p?.view && ({script}); }}", timeout=timeout)


def scrub(page: Any, moment_s: float) -> None:
    player(page, f"p.transport.jump({round(moment_s * 1e6)})")
    until(page, f"p.playback.here && p.viewer.now.t_us === {round(moment_s * 1e6)}")


def a_run(stage: Any, lab: str, scenario: str, until_s: float, **parameters: Any) -> str:
    """A run of a scenario, computed so far; the lab's page is opened on it, paused."""
    stage.lab = lab
    stage.until_us_max = round((until_s + 2) * 1e6)  # or the player would ask far ahead
    chosen = find(lab).scenario(scenario)
    run = stage.make(
        seed=chosen.seed, until_us=round(until_s * 1e6), **{**chosen.parameters, **parameters}
    )
    kept = stage.runs[run]
    if chosen.script:
        kept.log, kept.chunks = [Command(i + 1, *step) for i, step in enumerate(chosen.script)], []
        kept.compute(round(until_s * 1e6))
    stage.open(scenario=scenario, run=run)
    until(stage.page, "p.playback.state && p.view.cluster.plan")
    if player(stage.page, "p.clock.playing"):
        stage.page.get_by_role("button", name="Pause", exact=True).click()
    # what it played on a slow machine was not watched
    player(stage.page, "(p.transport.jump(0), p.viewer.seen_us = 0)")
    return run


def rows_of(stage: Any, run: str) -> list[list[Any]]:
    return [row for _, chunk in stage.runs[run].chunks for row in json.loads(chunk.events)]


def keyframe(stage: Any, run: str, index: int = 0) -> dict[str, Any]:
    return json.loads(stage.runs[run].chunks[index][1].keyframe)


def field_at(stage: Any, run: str, node: str, field: str, t_us: int) -> Any:
    """A field by the rows alone."""
    value = keyframe(stage, run)["nodes"][node]["state"].get(field)
    for row in rows_of(stage, run):
        if row[2] > t_us:
            break
        if row[0] == "state" and row[3] == node and field in row[4]:
            told = row[4][field]
            spliced = isinstance(told, dict) and "drop" in told
            value = (
                [*value[: told["at"]], *told["items"], *value[told["at"] + told["drop"] :]]
                if spliced
                else told
            )
    return value


def tab(page: Any, name: str) -> None:
    show_panel(page, name)
