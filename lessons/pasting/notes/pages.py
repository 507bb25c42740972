"""A note as a part of a lesson: its title, the levels of its headings, and its anchors."""

import re
from collections import Counter
from dataclasses import dataclass
from unicodedata import normalize

from bs4 import BeautifulSoup, Tag

from lessons.pasting.formulas import Formulas
from lessons.pasting.notes import structure
from lessons.pasting.notes.note import Note
from lessons.pasting.notes.structure import get_words
from lessons.pasting.office import HEADINGS


@dataclass(frozen=True, slots=True, kw_only=True)
class Anchor:
    heading: Tag | None  # the nearest, or None at the top of the page
    is_exact: bool = True
    cited_as: str = ""


class Page:
    def __init__(self, note: Note, soup: BeautifulSoup, formulas: Formulas) -> None:
        self.note, self.soup = note, soup
        self.anchors = collect_anchors(soup, formulas)
        self.blocks = structure.flatten(soup, note)

    @property
    def headings(self) -> list[Tag]:
        return [block for block in self.blocks if block.name in HEADINGS]

    def take_title(self, fallback: str) -> Tag:
        """Returns the title as a heading that is not among the blocks, and ranks the others."""
        named, own = self.note.get_property("title"), self.find_title_heading()
        self.rank_headings(own)
        if own and (not named or simplify(named) in simplify(get_words(own))):
            self.blocks = [block for block in self.blocks if block is not own]
            return own
        return self.soup.new_tag("h2", string=named or fallback)

    def find_title_heading(self) -> Tag | None:
        if not self.headings:
            return None
        first, *others = self.headings
        named = self.note.get_property("title")
        if simplify(get_words(first)) == simplify(named or self.note.name):
            return first
        if first.name == "h1" and self.note.is_marp:
            return first
        is_top = first.name == "h1" or (others and first is self.blocks[0] and not named)
        return first if is_top and all(other.name > first.name for other in others) else None

    def rank_headings(self, title: Tag | None = None) -> None:
        """A lesson has two levels, and skips none. The writer makes the lower ones bold."""
        above: list[str] = []
        for heading in self.headings:
            if heading is title:
                heading.name = "h2"
                continue
            above = [*(level for level in above if level < heading.name), heading.name]
            heading.name = ("h2", "h3", "minor")[min(len(above), 3) - 1]


def simplify(name: str) -> str:
    """Every program makes its own id of a heading, but they agree on its letters and digits."""
    return "".join(filter(str.isalnum, normalize("NFKD", name).casefold()))


def collect_anchors(soup: BeautifulSoup, formulas: Formulas) -> dict[str, Anchor]:
    """By simplified name. The second "Example" is also `example-1`, and Pandoc drops numbers."""
    anchors: dict[str, Anchor] = {}
    unnumbered: dict[str, Anchor] = {}
    above = None
    seen: Counter[str] = Counter()
    for tag in soup.find_all():
        if tag.name in HEADINGS and get_words(tag):
            above, name = tag, simplify(formulas.as_text(get_words(tag)))
            anchors.setdefault(f"{name}{seen[name] or ''}", Anchor(heading=tag))
            unnumbered.setdefault(re.sub(r"^\d+", "", name), Anchor(heading=tag))
            seen[name] += 1
        if written := str(tag.get("id") or tag.get("name") or ""):
            heading = find_named_heading(tag)
            anchors[simplify(written)] = Anchor(
                heading=heading or above, is_exact=bool(heading), cited_as=str(tag.get("cited", ""))
            )
    return {"top": Anchor(heading=None)} | unnumbered | anchors | {"": Anchor(heading=None)}


def find_named_heading(tag: Tag) -> Tag | None:
    """An anchor stands in its heading or just before it, and kramdown's just after it."""
    if heading := tag if tag.name in HEADINGS else tag.find_parent(HEADINGS):
        return heading
    if tag.has_attr("role") or str(tag.get("id")).startswith("^"):
        is_alone = tag.parent is not None and structure.is_empty(tag.parent)
        text = tag.find_previous(string=re.compile(r"\S")) if is_alone else None
    else:
        text = tag.find_next(string=re.compile(r"\S"))
    return text.find_parent(HEADINGS) if text else None
