"""Leaves out what a document does not show, such as the answer that its author hid.

It leaves no mark, since the document shows nothing there either. The remark says where it was
without quoting it, and `set_aside` keeps it for its author's review.
"""

import re
from collections.abc import Iterator
from html import escape
from typing import NamedTuple

from bs4 import BeautifulSoup, NavigableString, Tag

from lessons.pasting import formulas, private_names, private_titles, tree
from lessons.pasting.colours import WHITE, Paint
from lessons.pasting.omissions import HIDDEN as HIDDEN

COMMENTS = "Comments were left out."
DELETIONS = "Tracked deletions were left out."
MARGINS = "The pages' headers and footers were left out."
COMMENT_CLASS, DELETION_CLASS, MARGIN_CLASS = "MsoCommentText", "msoDel", "MsoHeader"  # of Word
REASONS = {COMMENT_CLASS: COMMENTS, DELETION_CLASS: DELETIONS, MARGIN_CLASS: MARGINS}
MARK_MIN = 0xF0000  # of the characters for private use, each of which marks one place
MARK = re.compile("[\U000f0000-\U000ffffd]")
UNMARKED = ["a", "sub", "sup", "svg"]  # whose text is rewritten
HIDING = {
    "display": "none",
    "mso-hide": "all",
    "content-visibility": "hidden",
    "opacity": r"0*\.?0+%?|0?\.0[0-4]\d*",
    "transform": r"scale[xy]?\(0(?:,0)?\)",
    "clip-path": r"inset\((?:50|100)%\)|circle\(0\w*\)",
    "clip": r"rect\([01].*",  # text for screen readers
    **dict.fromkeys(("left", "top", "margin-left", "text-indent"), r"-[0-9]{4,}px"),
}
# An element inside can set these back.
INHERITED = {
    "visibility": "hidden|collapse",
    "font-size": r"0*\.?0+[a-z%]*|(?:0?\.\d+|1(?:\.0+)?)p[xt]",
}
SIZES = ("height", "max-height", "width", "max-width")
CONTEXT_LENGTH = 30
SHOWING = re.compile(r"<[a-z][^<>]*>")
HIDING_ATTRIBUTE = re.compile(
    r""" (?:hidden|class|color|bgcolor|style(?!=.mso-list))=(?:"[^"]*"|'[^']*')"""
)


class Aside(NamedTuple):
    """The content that was removed from one place."""

    mark: str  # which now ends the text before it, or "" at the beginning
    reason: str
    html: str


def set_aside(soup: BeautifulSoup, remarks: list[str]) -> list[Aside]:
    """Takes out what is hidden, and what the markup names as private."""
    reasons = {id(tag): reason for tag, reason in find_named(soup)}
    reasons |= {id(node): describe(node) for node in find_hidden(soup)}
    groups: dict[tuple[int, str], list[Tag | NavigableString]] = {}
    texts: list[NavigableString | None] = [None]  # the visible ones

    def visit(parent: Tag, is_marked: bool) -> None:
        for node in parent.children:
            if isinstance(node, Tag | NavigableString) and id(node) in reasons:
                groups.setdefault((len(texts) - 1, reasons[id(node)]), []).append(node)
            elif isinstance(node, Tag):
                is_label = tree.style_of(node).get("mso-list") == "ignore"
                visit(node, is_marked and not is_label and node.name not in UNMARKED)
            elif isinstance(node, NavigableString) and is_marked and node.strip():
                texts.append(node)

    visit(soup, True)
    asides = []
    for (n, reason), nodes in groups.items():
        if any(map(has_content, nodes)):
            asides.append(Aside(chr(MARK_MIN + n % 0xFFFE) * bool(n), reason, write_shown(nodes)))
    remarks += remove(soup)
    remarks += (aside.reason for aside in asides if aside.reason != HIDDEN)
    for node in (node for nodes in groups.values() for node in nodes):
        node.extract()
    for n in {n for n, _ in groups}:
        if (text := texts[n]) and text.parent:
            words = text.rstrip()
            text.replace_with(words + chr(MARK_MIN + n % 0xFFFE) + text[len(words) :])
    return asides


def keep_comments(html: str) -> str:
    """As hidden text. Those of programs, such as `<!--EndFragment-->`, begin without a space."""

    def write(found: re.Match[str]) -> str:
        is_written = re.match(r"<!--\s++\w(?![\w-]*+:\w)", found[0])  # unlike `wp:paragraph`
        words = escape(found[0][4:-3])
        return f"<span hidden class={COMMENT_CLASS}>{words}</span>" if is_written else found[0]

    return tree.UNSHOWN.sub(write, html)


def find_named(soup: BeautifulSoup) -> list[tuple[Tag, str]]:
    """Conversion loses the name of a class, and where a folded box ends, so the gate cannot."""
    found = []
    for tag in soup.find_all():
        reasons = list(map(private_names.judge_markup, list_classes(tag)))
        if tag.name == "aside" and "notes" in list_classes(tag):  # of reveal.js
            reasons.append(private_titles.STAFF_NOTES)
        if tag.name == "details":
            reasons.append(private_titles.FOLDED)
        if reason := next(filter(None, reasons), ""):
            found.append((tag, f"A passage was left out. {reason}"))
    return found


def list_classes(tag: Tag) -> list[str]:
    return " ".join(filter(None, tag.get_attribute_list("class"))).split()


def describe(node: Tag | NavigableString) -> str:
    classes = list_classes(node) if isinstance(node, Tag) else []
    return next((REASONS[name] for name in classes if name in REASONS), HIDDEN)


def write_shown(nodes: list[Tag | NavigableString]) -> str:
    """Returns their HTML without what hides them. Those of different blocks stay apart."""
    html, block = "", None
    for node in nodes:
        above, block = block, node.find_parent(["p", "li", "td", "div"])
        html += "<p></p>" * (block is not above)
        html += node.output_ready() if isinstance(node, NavigableString) else str(node)
    html = re.sub(r"<(/?)details\b", r"<\1div", html)
    html = re.sub(r"</?del\b[^<>]*>", "", html)
    return SHOWING.sub(lambda tag: HIDING_ATTRIBUTE.sub("", tag[0]), html)


def remove(soup: BeautifulSoup) -> list[str]:
    """Returns the remark, if anything was hidden."""
    found = find_hidden(soup)
    places = [one for one in found if has_content(one) and describe(one) == HIDDEN]
    before = words_before(places[0]) if places else ""
    for one in found:
        one.extract()
    if not places:
        return []
    where = f"after “{before}”" if before else "at the beginning"
    return [f"Hidden text was left out, {'starting ' * (len(places) > 1)}{where}."]


def find_hidden(soup: BeautifulSoup) -> list[Tag | NavigableString]:
    """Finds invisible text. A copy from a dark page may lack its background, so only dark text
    shows that the page is white.
    """
    nodes = list(walk(soup, set(), Paint().apply(soup, tree.style_of(soup))))
    page = WHITE if any(paint and paint.is_dark_on_page for _, paint in nodes) else None
    return [node for node, paint in nodes if paint is None or paint.is_invisible(page)]


def walk(
    parent: Tag, hiding: set[str], paint: Paint
) -> Iterator[tuple[Tag | NavigableString, Paint | None]]:
    """Yields each text with its paint, and with None whatever is hidden in any colour. `hiding`
    has the inherited properties that hide the parent's own text.
    """
    for node in parent.children:
        if isinstance(node, NavigableString) and node.strip():
            yield node, None if hiding else paint
        elif isinstance(node, Tag):
            style = tree.style_of(node)
            inherited = {
                name
                for name, pattern in INHERITED.items()
                if (re.fullmatch(pattern, style[name]) if name in style else name in hiding)
            }
            if is_hidden(node, style) or (node.name == "img" and "visibility" in inherited):
                yield node, None
            else:
                yield from walk(node, inherited, paint.apply(node, style))


def is_hidden(tag: Tag, style: dict[str, str]) -> bool:
    is_clipped = any(
        style.get(f"overflow{axis}") in ("hidden", "clip") for axis in ("", "-x", "-y")
    )
    return (
        tag.has_attr("hidden")
        or DELETION_CLASS in list_classes(tag)
        or any(re.fullmatch(HIDING[name], style[name]) for name in style.keys() & HIDING.keys())
        or (is_clipped and any(re.fullmatch("0[a-z%]*|1px", style.get(one, "")) for one in SIZES))
    )


def has_content(node: Tag | NavigableString) -> bool:
    is_picture = isinstance(node, Tag) and (node.name == "img" or node.find("img") is not None)
    return is_picture or bool(node.get_text().strip())


def words_before(node: Tag | NavigableString) -> str:
    words: list[str] = []
    for text in node.find_all_previous(string=re.compile(r"\S"), limit=CONTEXT_LENGTH):
        words[:0] = formulas.PLACEHOLDER.sub("…", str(text)[-200:]).split()
    whole = "".join(filter(str.isprintable, " ".join(words)))
    if len(whole) <= CONTEXT_LENGTH:
        return whole
    return "…" + whole[-CONTEXT_LENGTH:].split(" ", 1)[-1]
