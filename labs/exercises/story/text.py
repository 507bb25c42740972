"""A story as lines for a terminal."""

from collections.abc import Iterator

from labs.exercises.story.model import Story
from labs.sandbox.student.library.source_files import name_line

INDENT = " " * 13


def list_lines(story: Story, source: str = "") -> Iterator[str]:
    """With the `source`, a line of a second file is named as in that file."""
    for part in story.parts:
        row = part.row
        if part.summary:
            yield f"{INDENT[2:]}({part.summary})"
        yield f"{row.t_us / 1e6:7.3f} s  {row.title} {row.payload}".rstrip()
        for fact in row.facts:
            fate = fact.fate and f"({fact.fate})"
            place = ", from ".join(
                name_line(source, one) for one in (fact.line, fact.caller) if one
            )
            line = place and f"[line {place}]"
            yield INDENT + " ".join(filter(None, (fact.verb, fact.text + fact.more, fate, line)))
