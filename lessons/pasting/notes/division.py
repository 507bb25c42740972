"""Refuses notes that one lesson cannot hold, and says where to divide them."""

import re

from lessons.content import text_limits
from lessons.conversion.refusal import Refused
from lessons.pasting.notes.note import compile_outside_code

HEADINGS_MAX = 200  # that a lesson's contents list
FILES_MAX = 100  # whose ids fit into the front matter
HEAD_BYTES, HEAD_LINES = 7000, FILES_MAX + 10  # left free for the front matter
FILLED = 0.8  # of each proposed lesson, because converting and editing add to it
NAMED_MAX = 12
HEADING = compile_outside_code(r"^#{1,3} +(?P<words>.+?)(?: \{#.*)?$")
LIMITS = (
    f"These notes are too long for one lesson, which holds {text_limits.SOURCE_BYTES_MAX // 1024} "
    f"kB, {text_limits.LINES_MAX:,} lines, {HEADINGS_MAX} headings and {FILES_MAX} files. "
    "Nothing was imported."
)


def require_fit(texts: dict[str, str], lessons_max: float = 1) -> None:
    """`texts` has the Markdown of each file, in reading order. Raises Refused."""
    if measure("\n\n".join(texts.values())) <= lessons_max and len(texts) <= FILES_MAX:
        return
    starts, filled = [], 0.0
    for name, share in (part for path in texts for part in list_parts(path, texts[path])):
        if filled and filled + share > FILLED:
            starts.append(name)
            filled = 0
        filled += share
    named = ", ".join(starts[:NAMED_MAX]) + (" and so on" if starts[NAMED_MAX:] else "")
    raise Refused(
        f"{LIMITS} Divide them into {len(starts) + 1} parts, and upload each as its own lesson. "
        f"Begin a new part at {named}."
    )


def measure(text: str) -> float:
    """Returns the share of a lesson that the text fills."""
    return max(
        len(text.encode()) / (text_limits.SOURCE_BYTES_MAX - HEAD_BYTES),
        text.count("\n") / (text_limits.LINES_MAX - HEAD_LINES),
        len(list_headings(text)) / HEADINGS_MAX,
    )


def list_headings(text: str) -> list[re.Match[str]]:
    return [match for match in HEADING.finditer(text) if match["words"]]


def list_parts(path: str, text: str) -> list[tuple[str, float]]:
    """Returns the name and the share of the file, or of its sections if it is too long itself."""
    if (share := measure(text)) <= 1:
        return [(path, max(share, 1 / FILES_MAX))]
    names = {match.start(): f"“{match['words'][:60]}” in {path}" for match in list_headings(text)}
    names[0] = path
    starts, parts = sorted(names), []
    for start, end in zip(starts, [*starts[1:], len(text)], strict=True):
        share = measure(text[start:end])
        count = int(share / FILLED) + 1
        parts.append((names[start], share / count))
        parts += [(f"{n}/{count} of {names[start]}", share / count) for n in range(1, count)]
    return parts
