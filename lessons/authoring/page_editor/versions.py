"""Shows both sides of each conflict in a merged text, so that its author only has to choose."""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from django.http import HttpRequest
from django.template.loader import render_to_string

from lessons.authoring.page_editor import nodes, pieces
from lessons.content import merge
from lessons.content.blocks import LabBlock, QuizBlock, options_of
from lessons.content.text import EXPLICIT_ID, Prose, parse

FOOTNOTE_LABEL = re.compile(r"\[\^[^\]\s]+\]:?")


def describe_conflicts(request: HttpRequest, number: str, source: str) -> list[dict[str, Any]]:
    """Each has the `marked` text to replace, and two `sides` with a `label`, `text` and `html`."""
    conflicts = list(merge.CONFLICT.finditer(source))
    ours, theirs = (
        describe_sides(request, number, source, conflicts, side) for side in ("ours", "theirs")
    )
    return [
        {"marked": conflict[0], "sides": sides}
        for conflict, *sides in zip(conflicts, ours, theirs, strict=False)
    ]


def describe_sides(
    request: HttpRequest, number: str, source: str, conflicts: list[re.Match[str]], side: str
) -> Iterator[dict[str, str]]:
    """A conflict may be one line of a block, so the block is read from the side's whole text."""
    whole = merge.CONFLICT.sub(rf"\g<{side}>", source)
    lesson, removed_rows = nodes.read_lesson(whole), 0
    for conflict in conflicts:
        first = source.count("\n", 0, conflict.start()) - removed_rows
        rows = range(first, first + conflict[side].count("\n"))
        removed_rows += conflict[0].count("\n") - len(rows)
        html = [
            render_block(request, number, whole, block, rows)
            for block in lesson["blocks"]
            if block["first"] < rows.stop and rows.start <= block["last"]
        ]
        if first < lesson["headRows"]:
            html.insert(0, render_to_string("admin/lessons/editor/settings.html", lesson))
        yield {"label": conflict[f"{side}_label"], "text": conflict[side], "html": "".join(html)}


def render_block(
    request: HttpRequest, number: str, source: str, block: dict[str, Any], rows: range
) -> str:
    text, lines = parse(source), source.split("\n")[block["first"] : block["last"] + 1]
    parts = {part.line - 1: part for part in text.parts if not isinstance(part, Prose)}
    part = parts.get(block["first"])
    if part is None:
        words = FOOTNOTE_LABEL.sub("", EXPLICIT_ID.sub("", "\n".join(lines)))
        return pieces.render_prose(words)
    if isinstance(part, LabBlock):  # two running labs would hide what differs
        context = {"part": part, "options": options_of("\n".join(lines[1:]))[0]}
        return render_to_string("admin/lessons/editor/lab_settings.html", context)
    if isinstance(part, QuizBlock):
        touched = tuple(
            question
            for question in part.questions
            if question.line <= rows.stop
            and rows.start <= question.line + question.source.count("\n")
        )
        part = replace(part, questions=touched)
    return pieces.render_block(request, number, text, part)
