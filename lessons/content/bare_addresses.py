"""Links web addresses that are written without brackets.

This works on parsed text. The parser's own plugin reads the source, and would take a footnote's
call or an escaping backslash in a stored lesson for a part of the address.
"""

import re
from collections.abc import Iterator

from markdown_it.common.normalize_url import normalizeLink
from markdown_it.rules_core import StateCore
from markdown_it.token import Token

LETTER = r"[^\s<>()\[\]\"“”‘’—…]"
ADDRESS = re.compile(
    rf"(?<![\w@./-])((?:https?://|www\.)[\w-]+\.\w(?:{LETTER}|\({LETTER}*\))*(?<![.,;:!?*_~']))"
)


def link_addresses(state: StateCore) -> None:
    for token in state.tokens:
        if token.children and ("://" in token.content or "www." in token.content):
            token.children = list(split_texts(token.children))


def split_texts(children: list[Token]) -> Iterator[Token]:
    links_open = 0
    for child in children:
        links_open += child.nesting * (child.tag == "a")
        if child.type != "text" or links_open:
            yield child
            continue
        for index, words in enumerate(ADDRESS.split(child.content)):
            if index % 2:
                href = normalizeLink(f"https://{words}" if words.startswith("www.") else words)
                yield Token(
                    "link_open", "a", 1, attrs={"href": href, "class": "bare"}, markup="linkify"
                )
                yield child.copy(content=words)
                yield Token("link_close", "a", -1, markup="linkify")
            elif words:
                yield child.copy(content=words)
