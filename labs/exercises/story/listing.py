"""The source beside a story, in blocks such as functions. A long source opens with a few."""

import re
from collections import Counter
from collections.abc import Collection, Sequence

from labs.exercises.story.model import Row
from labs.exercises.story.steps import Step

LINES_MAX = 50  # that are open at first
CITED = 3  # what a line gains for each told step in which it changed something
HEAD = re.compile(r" {0,4}(@|def |async def |class )")
ASIDE = re.compile(r'\s*(#|""".*"""$|global |from \w+ import |(node\.|self\.)?show\w*\(.*\)$)')

Block = list[tuple[int, str]]  # numbered lines, without the blank ones


def split_blocks(source: str) -> list[Block]:
    blocks: list[Block] = []
    previous = ""
    for number, text in enumerate(source.split("\n"), start=1):
        if text.strip():
            is_head = HEAD.match(text) or not (previous or text[0].isspace())
            if not blocks or (is_head and not previous.startswith(("@", "#"))):
                blocks.append([])
            blocks[-1].append((number, text))
        previous = text.strip()
    return blocks


def choose_lines(source: str, steps: Sequence[Step], told: Collection[Row]) -> tuple[int, ...]:
    """All lines of a short source. Else some blocks, without comments and what only shows
    values. Those come first in which the told steps changed something or ran rare lines.
    """
    blocks = split_blocks(source)
    if sum(map(len, blocks)) <= LINES_MAX:
        return tuple(line for block in blocks for line, _ in block)
    runs = Counter(line for step in steps for line in step.lines)
    ran = {line for row in told for line in row.lines}
    cited = Counter(
        line
        for row in told
        for line in {fact.line for fact in row.facts if fact.kind in ("change", "save", "load")}
    )

    def score(block: Block) -> float:
        body = (line for line, text in block if line in ran and not HEAD.match(text))
        return float(sum(runs[line] ** -0.25 + CITED * cited[line] for line in body) / len(block))

    bare = ([one for one in block if not ASIDE.match(one[1][:200])] for block in blocks)
    ranked = [block for block in bare if block and "def show" not in block[0][1]]
    lines: list[int] = []
    for block in sorted(ranked, key=score, reverse=True):
        if len(lines) + len(block) <= LINES_MAX or not lines:
            lines += (line for line, _ in block)
    return tuple(sorted(lines))
