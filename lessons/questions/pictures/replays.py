"""Draws the outcome of a puzzle, and a space-time diagram with a row for each step."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.template.loader import render_to_string

from lessons.questions.pictures.rows import Layout
from lessons.questions.pictures.scenes import draw_scene


def draw_replay(replay: Mapping[str, Any]) -> str:
    rows, before = [], replay["start"]
    for step in replay["steps"]:
        rows.append({**step, "cells": lay_out_step(replay["lanes"], before, step)})
        before = step.get("states", before)
    heads = list(zip(replay["lanes"], replay["start"], strict=True))
    context: Layout = {"heads": heads, "rows": rows, "replay": replay}
    context["scene"] = draw_scene(
        replay.get("scene"), missed=replay.get("missed", {}).get("boxes", ())
    )
    return " ".join(render_to_string("quizzes/pictures/replay.html", context).split())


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
