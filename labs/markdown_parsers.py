"""Makes a Markdown parser safe to share between threads, and keeps it from dropping text.

markdown-it's `Ruler` and `mdurl` build their tables on first use, and publish each table before
filling it. A second thread then raises an error, or silently renders text with some rules missing.
"""

from markdown_it import MarkdownIt
from markdown_it.parser_block import RuleFuncBlockType
from markdown_it.rules_block import StateBlock, paragraph

ADDRESS = "https://example.org/a"
LEVEL_MAX = 20  # a list takes two levels, and a quotation or a footnote takes one


def read_deep_blocks(parser: MarkdownIt, rule: RuleFuncBlockType = paragraph) -> None:
    """At its limit of nesting, markdown-it skips the rest of the text without a sign. This hands
    such blocks to `rule` instead. Call it after adding other rules, because it must come first.
    """

    def read(state: StateBlock, first: int, limit: int, silent: bool) -> bool:
        return state.level >= LEVEL_MAX and rule(state, first, limit, silent)

    parser.options["maxNesting"] = LEVEL_MAX + 2
    parser.block.ruler.before(parser.block.ruler.get_all_rules()[0], "too_deep", read)


def warm_up(parser: MarkdownIt) -> MarkdownIt:
    """Call it at import, after the last change of rules, because a change discards the tables."""
    for ruler in (parser.core.ruler, parser.block.ruler, parser.inline.ruler, parser.inline.ruler2):
        ruler.getRules("")
    parser.normalizeLink(ADDRESS)
    parser.normalizeLinkText(ADDRESS)
    return parser
