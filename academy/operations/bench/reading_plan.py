"""Plans a simulated reader's actions on each page of the Essentials route, from the published
lessons. The player's JavaScript decides when a guide's step is done, so a simulated reader only
approximates it: each step gets one action and then some time to watch.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from lessons.access import readers
from lessons.content import layout
from lessons.content.blocks import GuideBlock, GuideStep, LabBlock
from lessons.content.guide_needs import LINKED_STEP
from lessons.content.lab_references import values_of
from lessons.course import embeds
from lessons.models import Lesson
from lessons.routes import files, steps


@dataclass(frozen=True, slots=True, kw_only=True)
class Move:
    """One step of a guide. With `parameters` it begins a new run, and with `action` it acts."""

    parameters: dict[str, Any] | None = None
    action: str = ""
    args: dict[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Guide:
    key: str
    lab: str
    start: dict[str, Any]  # the request that creates its run
    speed: float
    moves: list[Move]


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    lesson: str
    url: str
    seconds: int  # what the site tells readers that it takes
    sections: tuple[str, ...]
    guides: list[Guide]


def list_pages() -> list[Page]:
    """Without the guides of real labs, which `bench real` measures."""
    lessons = {one.number: one for one in readers.list_readable(readers.VISITOR)}
    route = files.list_routes()[files.DEFAULT]
    return [
        Page(
            lesson=step.lesson,
            url=step.url,
            seconds=60 * max(step.minutes, 1),
            sections=step.page.sections,
            guides=list(list_guides(lessons[step.lesson], step.page.id)),
        )
        for step in steps.list_steps(route, steps.outline_lessons(lessons.values()))
        if step.kind == "page" and step.page
    ]


def list_guides(lesson: Lesson, page: str) -> Iterator[Guide]:
    assert lesson.published is not None
    parts = layout.lay_out_pages(lesson.published.source, frozenset())[page]
    blocks = {part.name: part for part in parts if isinstance(part, LabBlock)}
    for guide in (part for part in parts if isinstance(part, GuideBlock)):
        block = blocks[guide.name]
        info = embeds.find_lab_info(block.lab)
        if info is None or "real" in info:
            continue
        figure: dict[str, Any] = block.view.of(info) if block.view else {"scenario": block.scenario}
        scenarios = {one["name"]: one for one in info["scenarios"]}
        scenario = scenarios.get(figure["scenario"], info["scenarios"][0])
        yield Guide(
            key=guide.key,
            lab=block.lab,
            start={
                "scenario": scenario["name"],
                "parameters": figure.get("parameters", {}) | values_of(block.parameters, info),
                "place": embeds.name_place(lesson.number, block.name),
            },
            speed=scenario.get("speed") or 1,
            moves=[choose_move(step, info, figure) for step in guide.steps],
        )


def choose_move(step: GuideStep, info: Mapping[str, Any], figure: Mapping[str, Any]) -> Move:
    """The step's button or link, or else an option of the first control that it waits for.
    A goal names no move, so any control will do, or else an action from the figure's moments.
    """
    start = None if step.start is None else values_of(dict(step.start), info)
    named = {step.button, *LINKED_STEP.findall(step.html)}
    for one in info["steps"]:
        if one["name"] in named:
            return Move(parameters=start, action=one["action"], args=one["args"])
    words = re.findall(r"[\w.-]+", step.see)
    controls = figure.get("controls", ())
    if step.is_goal and not any(control["name"] in words for control in controls):
        words += [control["name"] for control in controls]
    for control in controls:
        options = [one for one in control["options"] if {control["name"], one["action"]} & {*words}]
        if options:
            option = next((one for one in options if str(one["value"]) in words), options[-1])
            if control["kind"] in ("node", "link"):  # a lab's own step knows where to click
                alike = [one for one in info["steps"] if one["action"] == option["action"]]
                option = alike[0] if alike else {"action": "", "parameters": {}}
            if option["action"]:
                return Move(parameters=start, action=option["action"], args=option["args"])
            return Move(parameters=(start or {}) | option["parameters"])
    for action in info["actions"] if step.is_goal else ():
        args = {arg["name"]: arg.get("default") for arg in action["args"]}
        if action["name"] in figure.get("moments", ()) and None not in args.values():
            return Move(parameters=start, action=action["name"], args=args)
    return Move(parameters=start)
