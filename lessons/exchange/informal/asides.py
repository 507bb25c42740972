"""Text in a list that is not for students: comments, a teacher's notes, and headings of parts."""

import re
from collections.abc import Sequence

from lessons.exchange.informal.labels import read_label
from lessons.exchange.informal.lines import Line

OPENING, CLOSING = "<!--", "-->"
NOTE = re.compile(
    r"[(\[]?(?:(?:teacher|instructor|author|grader|marker|ta)(?:['’]?s)? (?:note|comment)s?"
    r"|notes? (?:to|for) (?:self|(?:the )?(?:teacher|instructor|grader|marker|ta)s?)"
    r"|todo|fixme) ?:",
    re.IGNORECASE,
)
# Directly after a key, these are about the question above.
AFTERWORD = re.compile(
    r"[(\[]?(?:comments?|remarks?|source|statistics|last (?:year|term|time)) ?:", re.IGNORECASE
)
PART = re.compile(
    r"(?i:part|section|chapter|unit|week|lecture|module) (?:\d{1,2}|[A-H]|[IVX]{1,4})"
    r"(?: ?[:.–—-](?: [^.?:]{1,60})?)?"
)


def split_comments(lines: Sequence[Line]) -> tuple[list[Line], list[Line]]:
    """Returns the lines without HTML's comments, and the lines of those comments."""
    kept, comments, is_inside = [], [], False
    last_closing = max((n for n, line in enumerate(lines) if CLOSING in line.text), default=-1)
    for index, line in enumerate(lines):
        start = 0 if is_inside else find_comment(line)
        if start is None or index > last_closing:
            kept.append(line)
            continue
        closing = line.text.find(CLOSING, start)
        is_inside = closing < 0
        end = len(line.text) if is_inside else closing + len(CLOSING)
        comments.append(line.cut(start, end))
        kept += [part for part in (line.cut(0, start), line.cut(end)) if part.text]
    return kept, [line for line in comments if line.text not in (OPENING, CLOSING)]


def find_comment(line: Line) -> int | None:
    """Where one begins. As code, as a whole choice or within a sentence, it is what is asked."""
    start = line.text.find(OPENING)
    if start < 0 or (line.looks and "code" in line.looks[start].tags):
        return None
    is_trailing = line.text.endswith(CLOSING) and read_label(line).end < start - 1
    return start if start == 0 or is_trailing else None
