"""The story of a question. Its reader cannot unfold a step, so only repetitions are folded."""

import re
from collections.abc import Hashable

from msgspec.structs import replace

from labs.exercises.definition import counted
from labs.exercises.story.model import Part, Row, Story


def identify_step(row: Row) -> Hashable:
    """Equal for steps that differ only in their time."""
    return re.sub(r", sent at .*", "", row.title), row.payload, row.facts


def list_rows(story: Story) -> list[Row]:
    return [row for part in story.parts for row in (*part.folded, part.row)]


def collect_steps(story: Story) -> set[Hashable]:
    return set(map(identify_step, list_rows(story)[:-1]))


def unfold_story(story: Story) -> Story | None:
    """None if it has lost some of its folded steps."""
    if any(len(part.folded) < part.folded_count for part in story.parts):
        return None
    told, seen, parts, repeats = [part.row for part in story.parts], set(), [], 0
    for row in list_rows(story):
        if row.kind == "start" and not row.facts:
            continue
        if row.kind == "fault":  # after which the same step says something new
            seen.clear()
        elif row not in told and identify_step(row) in seen:
            repeats += 1
            continue
        seen.add(identify_step(row))
        summary = f"{counted(repeats, 'repetition')} of earlier steps" if repeats else ""
        facts = tuple(replace(fact, text=fact.text + fact.more, more="") for fact in row.facts)
        parts.append(Part(summary=summary, row=replace(row, facts=facts)))
        repeats = 0
    return replace(story, parts=tuple(parts))
