"""Tables whose formulas and code contain bars, as `$2|E|$` does.

Such a bar ends a cell, as on GitHub, unless the row would then have too many cells.
"""

import re

from markdown_it.rules_block import StateBlock, table

RULE = re.compile(r"(?=.*\|)(?=.*-)[-:| \t]+")
BAR = re.compile(r"(?<!\\)\|")
VERBATIM = re.compile(r"\\.|(`++).+?\1|\$\$[^$]+\$\$|\$(?!\s)[^$]++(?<!\s)\$(?!\d)")
MASK = "\0"  # which the parser has removed from the source


def read_table(state: StateBlock, first: int, limit: int, silent: bool) -> bool:
    """The parser's rule. The cells that it leaves out of a row are in the row's `meta`."""
    source, known = state.src, len(state.tokens)

    def locate(row: int) -> slice:
        return slice(state.bMarks[row] + state.tShift[row], state.eMarks[row])

    if first + 2 > limit or not RULE.fullmatch(rule := source[locate(first + 1)]):
        return table(state, first, limit, silent)
    width = len(split_cells(rule))

    def mask_row(row: int) -> None:
        if len(split_cells(line := source[place := locate(row)])) > width:
            masked = VERBATIM.sub(lambda span: BAR.sub(MASK, span[0]), line)
            state.src = state.src[: place.start] + masked + state.src[place.stop :]

    mask_row(first)
    if (is_table := table(state, first, limit, True)) and not silent:
        terminators = state.md.block.ruler.getRules("blockquote")
        for row in range(first + 2, limit):
            if state.isEmpty(row) or any(ends(state, row, limit, True) for ends in terminators):
                break
            mask_row(row)
        table(state, first, limit, False)
    for token in state.tokens[known:]:
        if MASK in token.content:
            token.content = token.content.replace(MASK, "|")
        if token.type == "tr_open" and token.map:
            extra = "|".join(split_cells(state.src[locate(token.map[0])])[width:]).strip("| ")
            if extra:
                token.meta["dropped"] = extra.replace(MASK, "|")
    state.src = source
    return is_table


def split_cells(line: str) -> list[str]:
    return BAR.split(line.strip().removeprefix("|").removesuffix("|"))
