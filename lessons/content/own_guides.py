"""The guide that a lab brings in its `guide.md`, for pages that embed it without a figure."""

from collections.abc import Mapping
from html import escape
from typing import Any

from labs.engine.definition import Lab
from lessons.content import references, text
from lessons.content.blocks import GuideBlock, GuideStep, LabBlock, Raw
from lessons.content.problems import ContentError


def read_own_guide(lab: Lab, block: LabBlock) -> GuideBlock | None:
    """Returns the lab's guide for this block. Raises ContentError if it has mistakes."""
    if block.view or not (lab.guide or lab.story):
        return None
    if lab.story:
        return make_guide(block, tuple(map(convert_chapter, lab.info()["story"])))
    return parse_guide(lab, block, lab.guide, f"guide.md of the lab {lab.slug}")


def make_guide(block: LabBlock, steps: tuple[GuideStep, ...]) -> GuideBlock:
    return GuideBlock(line=block.line, name=block.name, key=f"{block.name}-own", steps=steps)


def parse_guide(lab: Lab, block: LabBlock, source: str, file_name: str) -> GuideBlock:
    """Returns a numbered list as this block's guide. Raises ContentError if it has mistakes."""
    parsed = text.Text()
    raw = Raw(kind="guide", argument=block.name, options={}, body=source, line=1, body_line=1)
    guide = make_guide(block, text.guide_block(raw, parsed).steps)
    problems = parsed.problems + references.wrong_guide(guide, {block.name: (block, lab.info())})
    if problems:
        raise ContentError(file_name, tuple(problems))
    return guide


def convert_chapter(chapter: Mapping[str, Any]) -> GuideStep:
    """Returns a `Chapter` of `Lab.story` as a step. Its texts are plain text."""
    written = {name: write_value(value) for name, value in chapter["parameters"].items()}
    return GuideStep(
        line=0,
        html=f"<p>{escape(chapter['text'])}</p>",
        see=" then ".join(chapter["until"]) or "0s",
        result=f"<p>{escape(chapter['result'])}</p>",
        start=tuple(written.items()),
        button=chapter["step"],
    )


def write_value(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)
