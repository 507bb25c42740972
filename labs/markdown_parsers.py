"""Makes a Markdown parser safe to share between threads.

markdown-it's `Ruler` and `mdurl` build their tables on first use, and publish each table before
filling it. A second thread then raises an error, or silently renders text with some rules missing.
"""

from markdown_it import MarkdownIt

# An autolink needs mdurl's tables for both encoding and decoding.
SAMPLE = "*A* [link](https://example.org/a) and <https://example.org/b>."


def warm_up(parser: MarkdownIt) -> MarkdownIt:
    """Call it at import, after the last change of rules, because a change discards the tables."""
    parser.parse(SAMPLE)
    return parser
