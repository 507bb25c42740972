"""Plain text whose indentation has a meaning: an outline, or else code or a drawing."""

import re
from collections.abc import Iterator
from itertools import pairwise

LEVELS_MAX = 8  # of a list, below the line that leads it
PROSE_LENGTH_MIN = 60  # from which a line may have been wrapped
MARK = re.compile(
    r"(?:[^\w\s\"'“(\[$\\<`]\ufe0f?|\d{1,3}[.)])[ \t]|(?:o|[a-z][.)]|[ivx]{1,4}[.)])\t"
)
LETTER = re.compile(r"^(\s+[a-z][.)]) +")
CODE = re.compile(
    r"[{}]$|\);$|^(?:def|class|func|function|procedure) \w+.*[(:]|^(?:for|while|if) .*[=<>(\[].*:$"
    r"|[─│┌┐└┘├┤┬┴┼]|\+--+\+|^\|.* {2}|\w {3,}\w.* {3,}\w"
)


def split_blocks(lines: list[str]) -> Iterator[list[str]]:
    """Each begins with a line at the margin, and has the indented and the empty lines under it."""
    block: list[str] = []
    for line, below in pairwise([*lines, ""]):
        is_at_margin = line[:1].strip() and line.strip(" ;)") not in ("}", "]")
        has_empty_corner = is_row(below) and line.count("\t") == below.count("\t")
        if block and (is_at_margin or has_empty_corner):
            yield block
            block = []
        block.append(line)
    yield block


def is_row(line: str) -> bool:
    return "\t" in line and not line[0].isspace() and not MARK.match(line)


def measure_indent(line: str) -> int:
    expanded = line.expandtabs(4)
    return len(expanded) - len(expanded.lstrip())


def list_levels(block: list[str]) -> list[int]:
    """Counts steps rather than spaces, because people indent by any number of them."""
    above, levels = [0], []
    for line in block:
        if line.strip():
            width = measure_indent(line)
            above = [*(one for one in above if one < width), width]
        levels.append(len(above) - 1)
    return levels


def is_preformatted(block: list[str]) -> bool:
    """Whether a list would spoil it."""
    is_code = sum(bool(CODE.search(line.strip())) for line in block) * 4 >= len(block)
    depth = max(list_levels(block), default=0)
    return depth > LEVELS_MAX or (depth > 0 and is_code and "\\" not in "".join(block))


def write_outline(block: list[str]) -> list[str]:
    """Makes an item of each indented line, with four spaces for each level. Indented paragraphs,
    formulas and the rows of a table stay as they are.
    """
    if len(block) < 2 or is_row(block[0]):
        return block
    block = join_wrapped([LETTER.sub(r"\1\t", line) for line in block])
    indented = [line.strip() for line in block if line.strip() and measure_indent(line)]
    levels, bare = list_levels(block), [line for line in indented if not MARK.match(line)]
    if any("\t" in line or line.startswith(("\\", "$$")) for line in bare):
        return block
    if bare == indented and max(levels, default=0) == 1 and is_prose(block):
        return [line.lstrip(" ") for line in block]
    is_led_by_item = bool(MARK.match(block[0]))
    return [
        "    " * (level - 1 + is_led_by_item) + "- " * (not MARK.match(line.strip())) + line.strip()
        if level and line.strip()
        else line
        for line, level in zip(block, levels, strict=True)
    ]


def is_prose(block: list[str]) -> bool:
    """Whether its indented lines are paragraphs, a quotation or a centred title."""
    lines = [line for line in block if line.strip() and measure_indent(line)]
    is_centred = len(lines) == 1 and measure_indent(lines[0]) > 8
    is_long = 2 * sum(len(line) > PROSE_LENGTH_MIN for line in lines) >= len(lines)
    is_tabbed = all(line[0] == "\t" and line.endswith((".", "!", "?", "”")) for line in lines)
    return is_centred or ((is_long or is_tabbed) and not lines[0].lstrip()[0].islower())


def join_wrapped(block: list[str]) -> list[str]:
    """A long item goes on in a line that begins under its first word."""
    joined: list[str] = []
    previous = ""
    for line in block:
        last = joined[-1] if joined else ""
        mark = MARK.match(last.lstrip())
        is_aligned = mark and measure_indent(line) == measure_indent(last) + len(mark[0])
        is_open = len(previous) > PROSE_LENGTH_MIN and not MARK.match(line.lstrip())
        if is_aligned and is_open and line.strip():
            joined[-1] += f" {line.strip()}"
        else:
            joined.append(line)
        previous = line
    return joined
