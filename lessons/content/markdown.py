"""CommonMark and tables to HTML that can be trusted: raw HTML is off, and what comes out is
sanitised all the same.
"""

import re
from collections.abc import Sequence
from functools import lru_cache
from typing import Any

import nh3
from django.urls import reverse
from markdown_it import MarkdownIt
from markdown_it.token import Token
from mdit_py_plugins.colon_fence import colon_fence_plugin
from mdit_py_plugins.dollarmath import dollarmath_plugin
from mdit_py_plugins.footnote import footnote_plugin
from mdit_py_plugins.front_matter import front_matter_plugin

from labs.markdown_parsers import warm_up
from labs.studio import library
from lessons.content import (
    bare_addresses,
    comments,
    diagrams,
    footnotes,
    links,
    maths,
    media,
    tables,
)
from lessons.content.unread import mark_unread

TAGS = {
    "a",
    "abbr",
    "blockquote",
    "br",
    "code",
    "del",
    "em",
    "h1",
    "h2",
    "h3",
    "h4",
    "hr",
    "img",
    "li",
    "ol",
    "p",
    "pre",
    "s",
    "section",
    "span",
    "strong",
    "sub",
    "sup",
    "table",
    "tbody",
    "td",
    "th",
    "thead",
    "tr",
    "ul",
    *maths.TAGS,
    *("b", "i", "u"),  # in the words of a formula
}
ATTRIBUTES = {
    "a": {"href", "title", "class", "id", "data-lab", "data-step", "data-params", "data-moment"},
    "h2": {"id"},
    "h3": {"id"},
    "img": {"src", "alt", "title"},
    "code": {"class"},
    "p": {"class"},
    "td": {"class"},
    "th": {"class"},
    "ol": {"start", "class"},
    "li": {"id", "class"},
    "section": {"class"},
    "span": {"class"},
    "sup": {"class"},
    **dict.fromkeys(maths.TAGS, maths.ATTRIBUTES),
}
SCHEMES = {"http", "https", "mailto"}
CLEANER = nh3.Cleaner(
    tags=TAGS, attributes=ATTRIBUTES, url_schemes=SCHEMES, link_rel="noopener noreferrer"
)
ALIGN = re.compile(r"text-align:(left|right|center)")


def reader(*, for_questions: bool = False) -> MarkdownIt:
    """In questions and guides, a comment or an address may be the very thing that is asked about,
    and a click on a choice must not leave the page. So both stay text there.
    """
    md = MarkdownIt("commonmark", {"html": False, "typographer": True}).enable(
        ["table", "smartquotes", "strikethrough"]
    )
    md.use(front_matter_plugin).use(colon_fence_plugin).use(footnote_plugin, inline=False)
    md.use(
        dollarmath_plugin,
        allow_labels=False,
        allow_space=False,
        allow_digits=False,
        allow_blank_lines=False,
    )
    md.inline.ruler.at("math_inline", maths.read_inline)
    md.inline.ruler.before("math_inline", "math_inline_double", maths.read_double)
    for name in ("math_inline", "math_inline_double", "math_block"):
        md.add_render_rule(name, maths.render_formula)
    md.block.ruler.at("table", tables.read_table, {"alt": ["paragraph", "reference"]})
    md.core.ruler.before("footnote_tail", "unused_footnotes", footnotes.note_unused)
    md.use(tables.allow_line_breaks)
    if not for_questions:
        md.use(comments.hide_comments)
        md.core.ruler.push("bare_addresses", bare_addresses.link_addresses)
    return warm_up(md.use(mark_unread))


MARKDOWN = reader()
QUESTION_MARKDOWN = reader(for_questions=True)
BACK_LINK = re.compile(r'<a href="#fnref[\d:]+" class="footnote-backref"')  # shows only an arrow


def to_html(tokens: Sequence[Token]) -> str:
    """Sanitised HTML of these tokens."""
    html = sanitise(MARKDOWN.renderer.render(list(tokens), MARKDOWN.options, {}))
    return diagrams.replace_listings(BACK_LINK.sub(r'\g<0> title="Back to the text"', html))


def to_former_html(tokens: Sequence[Token]) -> str:
    """With formulas and diagrams as in 0.5.0, for keys that must stay the same."""
    return sanitise(MARKDOWN.renderer.render(list(tokens), MARKDOWN.options, {"as_formerly": True}))


def count_line_ends(child: Token) -> int:
    ends_line = child.type in ("softbreak", "hardbreak") and not child.markup  # unlike <br>
    return ends_line + child.content.count("\n")


@lru_cache(maxsize=1024)
def inline(source: str) -> str:
    """Sanitised HTML of a line of CommonMark, without a paragraph around it."""
    tokens = MARKDOWN.parseInline(source)
    resolve(tokens, 1)
    return to_html(tokens)


def sanitise(html: str) -> str:
    return CLEANER.clean(html)


def resolve(tokens: Sequence[Token], line: int) -> tuple[list[Any], list[tuple[int, str]]]:
    """Rewrite the links that only lessons have, and table alignment in place. `line` is added
    to the tokens' own, which count from 0.

    Returns the links read and (line, target) of those that could not be.
    """
    read: list[Any] = []
    unread: list[tuple[int, str]] = []
    here = line
    for token in tokens:
        here = line + token.map[0] if token.map else here
        align_by_class(token)
        at = here
        for child in token.children or ():
            at += count_line_ends(child)
            if child.type == "link_open":
                resolve_link(child, at, read, unread)
            elif child.type == "image":
                resolve_picture(child, at, read)
    return read, unread


def align_by_class(token: Token) -> None:
    """Inline styles are forbidden on our pages."""
    align = ALIGN.fullmatch(str(token.attrs.pop("style", "")))
    if align:
        token.attrSet("class", f"align-{align[1]}")


def resolve_link(token: Token, line: int, read: list[Any], unread: list[tuple[int, str]]) -> None:
    href = str(token.attrGet("href") or "")
    scheme, _, rest = href.partition(":")
    link: Any = READERS[scheme](rest, line) if scheme in READERS else None
    if isinstance(link, links.LabLink):
        token.attrs.update(link.attributes)
    elif isinstance(link, links.LessonLink):
        token.attrs["href"] = reverse("lesson", args=[link.number]) + (
            f"#{link.anchor}" if link.anchor else ""
        )
    elif isinstance(link, links.ConceptLink):
        token.attrs.update({"href": reverse("concept", args=[link.slug]), "class": "concept"})
    elif isinstance(link, media.MediaLink):
        token.attrs.update({"href": media.address_of(link.name), "class": "attachment"})
    elif scheme == "video" and rest.startswith(("https://", "http://")):
        token.attrs.update({"href": rest, "class": "video"})
    elif href == "studio:on-call":
        token.attrs["href"] = reverse("practice", args=["incidents"])
    elif scheme == "studio" and (not rest or rest in library.briefs()):
        token.attrs["href"] = (
            reverse("studio:brief", args=[rest]) if rest else reverse("practice", args=["briefs"])
        )
    elif href.startswith("#"):
        link = (line, href[1:])
    elif scheme not in SCHEMES or not rest.strip("/"):
        unread.append((line, href))
        token.attrs["href"] = "#"
    if link:
        read.append(link)


def resolve_picture(token: Token, line: int, read: list[Any]) -> None:
    """A picture that is not stored here leaves only its words."""
    link, words = media.read_picture(token, line), media.alt_of(token)
    if link is None:
        token.type, token.content, token.children = "text", words, None
        return
    token.attrSet("src", media.address_of(link.name))
    token.children = [Token("text", "", 0, content=words)]
    read.append(link)


READERS = {
    "lab": links.read_lab,
    "lesson": links.read_lesson,
    "concept": links.read_concept,
    "media": media.read_link,
}
