"""Makes a Markdown parser safe to share between threads.

markdown-it's `Ruler` and `mdurl` build their tables on first use, and publish each table before
filling it. A second thread then raises an error, or silently renders text with some rules missing.
"""

from markdown_it import MarkdownIt

ADDRESS = "https://example.org/a"


def warm_up(parser: MarkdownIt) -> MarkdownIt:
    """Call it at import, after the last change of rules, because a change discards the tables."""
    for ruler in (parser.core.ruler, parser.block.ruler, parser.inline.ruler, parser.inline.ruler2):
        ruler.getRules("")
    parser.normalizeLink(ADDRESS)
    parser.normalizeLinkText(ADDRESS)
    return parser
