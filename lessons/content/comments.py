"""Hides `<!-- comments -->` from readers.

A comment around a heading or a block stays text, and gets a warning. Earlier releases showed all
comments, so links, progress and marks may depend on what is inside.
"""

import re

from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock
from markdown_it.rules_inline import StateInline

START, END = "<!--", "-->"
STRUCTURE = re.compile(r"#{1,3} |:::|\[\^[^\]\s]+\]:")


def hide_comments(parser: MarkdownIt) -> None:
    parser.block.ruler.before("table", "comment_block", read_block, {"alt": ["paragraph"]})
    parser.inline.ruler.before("autolink", "comment", read_inline)
    for name in ("comment", "comment_block"):
        parser.add_render_rule(name, lambda *_: "")


def read_inline(state: StateInline, silent: bool) -> bool:
    if not state.src.startswith(START, state.pos):
        return False
    if (end := state.src.find(END, state.pos + len(START), state.posMax)) < 0:
        return False
    if not silent:
        state.push("comment", "", 0).content = state.src[state.pos : end + len(END)]
    state.pos = end + len(END)
    return True


def read_block(state: StateBlock, first: int, limit: int, silent: bool) -> bool:
    """A comment that has its lines to itself, and may contain empty ones."""
    start = state.bMarks[first] + state.tShift[first]
    if not state.src.startswith(START, start) or state.is_code_block(first):
        return False
    for row in range(first, limit):
        line = state.src[state.bMarks[row] + state.tShift[row] : state.eMarks[row]]
        _, end, rest = line.removeprefix(START).partition(END)
        if rest.strip() or STRUCTURE.match(line) or (row > first and line.startswith(START)):
            return False
        if end and silent:
            return row > first  # one line does not divide its paragraph
        if end:
            token = state.push("comment_block", "", 0)
            token.content = state.getLines(first, row + 1, state.blkIndent, False).strip()
            token.map, state.line = [first, row + 1], row + 1
            return True
    return False
