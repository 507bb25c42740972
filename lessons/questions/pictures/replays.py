"""Draws the outcome of a puzzle, and a space-time diagram with a row for each step."""

from collections.abc import Mapping, Sequence
from html import escape
from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from lessons.questions.pictures.rows import Layout
from lessons.questions.pictures.scenes import draw_scene


def draw_replay(replay: Mapping[str, Any]) -> str:
    outline, steps, before, missed = [], [], replay["start"], replay.get("missed", {})
    for number, step in enumerate(replay["steps"], 1):
        outline.append(name_step(step["text"], number == missed.get("step")))
        steps.append(draw_step(number, step, lay_out_step(replay["lanes"], before, step)))
        before = step.get("states", before)
    context: Layout = {
        "replay": replay,
        "heads": list(zip(replay["lanes"], replay["start"], strict=True)),
        "outline": SafeString(" ".join(outline)),
        "steps": SafeString(" ".join(steps)),
        "scene": draw_scene(replay.get("scene"), missed=missed.get("boxes", ())),
    }
    return " ".join(render_to_string("quizzes/pictures/replay.html", context).split())


def name_step(text: str, is_missed: bool) -> str:
    if is_missed:
        return f'<li class="puzzle-missed"><span>{escape(text)} <b>✗ went wrong</b></span></li>'
    return f"<li><span>{escape(text)}</span></li>"


def draw_step(number: int, step: Mapping[str, Any], cells: list[Layout]) -> str:
    opening, result = "<li>", escape(str(step.get("result", "")))
    if step.get("is_impossible"):
        opening, result = '<li class="puzzle-impossible">', f"<em>Impossible.</em> {result}"
    lanes = f'<div class="puzzle-lanes"> {" ".join(map(draw_cell, cells))} </div>' if cells else ""
    return f"{opening} <p><b>{number}. {escape(step['text'])}.</b> {result}</p> {lanes} </li>"


def draw_cell(cell: Layout) -> str:
    lane = f'<span class="visually-hidden">{escape(cell["lane"])}:</span>'
    state = f"<small>{lane} {escape(str(cell['state']))}</small>" if cell["state"] else ""
    return f'<span data-part="{cell["part"]}"> {state} </span>'


def lay_out_step(lanes: list[str], before: Sequence[str], step: Mapping[str, Any]) -> list[Layout]:
    """Each lane's part of the arrow, and its state if the step has changed that."""
    ends = [lanes.index(lane) for lane in (step["actor"], step["target"]) if lane in lanes]
    parts = dict.fromkeys(ends, "dot")
    if len(parts) == 2:
        way = "right" if ends[0] < ends[1] else "left"
        parts = dict.fromkeys(range(min(ends), max(ends)), "line")
        parts |= {ends[0]: f"dot line from-{way}", ends[1]: f"line to-{way}"}
    states = zip(lanes, before, step.get("states", before), strict=True)
    return [
        {"lane": lane, "part": parts.get(number, ""), "state": new if new != old else ""}
        for number, (lane, old, new) in enumerate(states)
    ]
