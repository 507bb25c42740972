"""Leaves out what a document does not show, such as the answer that its author hid.

It leaves no mark, since the document shows nothing there either. The remark says where it was
without quoting it.
"""

import re

from bs4 import BeautifulSoup, NavigableString, Tag

from lessons.pasting import formulas, tree

EXAMPLE = "<span hidden>text</span>"  # for `word`, which has removed the real text already
HIDING = {
    "display": "none",
    "mso-hide": "all",
    "content-visibility": "hidden",
    "opacity": r"0*\.?0+%?",
    "clip": r"rect\([01].*",  # text for screen readers
    **dict.fromkeys(("left", "top", "text-indent"), r"-[0-9]{4,}px"),
}
# An element inside can set these back.
INHERITED = {"visibility": "hidden|collapse", "font-size": r"0*\.?0+[a-z%]*"}
CONTEXT_LENGTH = 30


def remove(soup: BeautifulSoup) -> list[str]:
    """Returns the remark, if anything was hidden."""
    found = find_hidden(soup)
    places = [one for one in found if has_content(one)]
    before = words_before(places[0]) if places else ""
    for one in found:
        one.extract()
    if not places:
        return []
    where = f"after “{before}”" if before else "at the beginning"
    return [f"Hidden text was left out, {'starting ' * (len(places) > 1)}{where}."]


def find_hidden(soup: BeautifulSoup) -> list[Tag | NavigableString]:
    found: list[Tag | NavigableString] = []
    collect(soup, set(), found)
    return found


def collect(parent: Tag, hiding: set[str], found: list[Tag | NavigableString]) -> None:
    """`hiding` has the inherited properties that hide the parent's own text."""
    for node in parent.children:
        if not isinstance(node, Tag):
            found += [node] if hiding and isinstance(node, NavigableString) and node.strip() else []
            continue
        style = tree.style_of(node)
        inherited = {
            name
            for name, pattern in INHERITED.items()
            if (re.fullmatch(pattern, style[name]) if name in style else name in hiding)
        }
        is_hidden = node.has_attr("hidden") or any(
            re.fullmatch(HIDING[name], style[name]) for name in style.keys() & HIDING.keys()
        )
        if is_hidden or (node.name == "img" and "visibility" in inherited):
            found.append(node)
        else:
            collect(node, inherited, found)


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
