"""The story of a question. Its reader cannot unfold a step, so only repetitions are folded."""

from collections import Counter
from collections.abc import Hashable

from msgspec.structs import replace

from labs.exercises.story.model import Part, Row, Story

NAMED_MAX = 3  # of the repeated steps in one fold


def name_step(row: Row) -> str:
    return row.title.partition(", sent at ")[0]


def identify_step(row: Row) -> Hashable:
    """Equal for steps that differ only in their time."""
    return name_step(row), row.payload, row.facts


def summarise_repeats(rows: list[Row]) -> str:
    counts = Counter(map(name_step, rows))
    named = [name + f" ({n} times)" * (n > 1) for name, n in counts.most_common(NAMED_MAX)]
    others = ["and more"] * (len(counts) > NAMED_MAX)
    return f"As before: {'; '.join(named + others)}" if rows else ""


def list_rows(story: Story) -> list[Row]:
    return [row for part in story.parts for row in (*part.folded, part.row)]


def collect_steps(story: Story) -> set[Hashable]:
    return set(map(identify_step, list_rows(story)[:-1]))


def unfold_story(story: Story) -> Story | None:
    """None if it has lost some of its folded steps."""
    if any(len(part.folded) < part.folded_count for part in story.parts):
        return None
    told, parts = [part.row for part in story.parts], []
    seen: set[Hashable] = set()
    repeats: list[Row] = []
    for row in list_rows(story):
        if row.kind == "start" and not row.facts:
            continue
        if row.kind == "fault":  # after which the same step says something new
            seen.clear()
        elif row not in told and identify_step(row) in seen:
            repeats.append(row)
            continue
        seen.add(identify_step(row))
        facts = tuple(replace(fact, text=fact.text + fact.more, more="") for fact in row.facts)
        parts.append(Part(summary=summarise_repeats(repeats), row=replace(row, facts=facts)))
        repeats = []
    return replace(story, parts=tuple(parts))
