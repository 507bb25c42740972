"""Renders a Markdown file of docs/teaching as a page of the site.

The files are written for a repository browser, so their relative links are translated here. Only
the teaching pages are shipped with the site, so a link to another part of the manual becomes text
that names the file. Mermaid diagrams are drawn as in a lesson.
"""

import posixpath
import re
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from urllib.parse import urlsplit

from django.urls import reverse
from django.utils.html import format_html
from django.utils.safestring import SafeString, mark_safe
from markdown_it import MarkdownIt
from markdown_it.token import Token

from academy.runtime.paths import shipped
from labs.markdown_parsers import read_deep_blocks, warm_up
from lessons.content import diagrams

FOLDER = shipped("docs/teaching")
INDEX = "README"
MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table")
read_deep_blocks(MARKDOWN)
warm_up(MARKDOWN)


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    title: str
    sections: list[tuple[str, str]]  # anchor and heading
    html: SafeString  # without the title


def find(name: str) -> Path | None:
    """The file with this path below the folder. The path is compared with those that exist."""
    return {one.relative_to(FOLDER).as_posix(): one for one in FOLDER.rglob("*.*")}.get(name)


def render(source: str) -> Page:
    _, title, _, *tokens = MARKDOWN.parse(source)
    sections = []
    for token, following in pairwise(tokens):
        if token.type == "heading_open":
            token.attrs["id"] = anchor(following.content)
            if token.tag == "h2":
                sections.append((anchor(following.content), following.content))
        elif token.type == "table_open":
            token.attrs["tabindex"] = "0"  # a keyboard must reach what scrolls
        translate_links(following.children or [])
    html = diagrams.replace_listings(MARKDOWN.renderer.render(tokens, MARKDOWN.options, {}))
    return Page(title=title.content, sections=sections, html=mark_safe(html))  # noqa: S308 - raw HTML is off


def anchor(heading: str) -> str:
    """The id that repository browsers give a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def translate_links(inline: list[Token]) -> None:
    for place, token in enumerate(inline):
        if token.type == "image":
            token.attrs["src"] = reverse("manual:image", args=[Path(str(token.attrs["src"])).stem])
        elif token.type == "link_open":
            target = urlsplit(str(token.attrs["href"]))
            if target.path.startswith("../"):
                closing = next(one for one in inline[place:] if one.type == "link_close")
                file = posixpath.normpath(f"docs/teaching/{target.path}")
                token.type = closing.type = "html_inline"
                closing.content = format_html(" (<code>{}</code>)", file)
            elif target.path and not target.scheme:
                fragment = f"#{target.fragment}" if target.fragment else ""
                token.attrs["href"] = address(Path(target.path).stem) + fragment


def address(slug: str) -> str:
    return reverse("manual:index") if slug == INDEX else reverse("manual:page", args=[slug])
