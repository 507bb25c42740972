"""Points the links between notes at the headings of the lesson that they become."""

import re
from itertools import chain, count
from unicodedata import normalize
from urllib.parse import unquote

from bs4 import Tag

from lessons.conversion.refusal import Refused
from lessons.media.album import Album
from lessons.pasting import html
from lessons.pasting.formulas import PLACEHOLDER
from lessons.pasting.notes import SUFFIXES, contents
from lessons.pasting.notes.folder import get_suffix
from lessons.pasting.notes.note import list_strings
from lessons.pasting.notes.pages import Anchor, Page, simplify
from lessons.pasting.notes.structure import add_markers, get_words

ID_LENGTH_MAX = 40
NOWHERE = "Links became plain text, because their targets are not among the imported pages."
NEARBY = "Some links lead to the section or page around their target, which is not a heading here."
ATTACHED = "Linked files were attached, so readers can download them."


class Linker:
    """Gives each link its `target` in the lesson, and each heading its `anchor`."""

    def __init__(self, pages: list[Page], album: Album) -> None:
        self.pages, self.album = {page.note.path: page for page in pages}, album
        self.aliases = {simplify(name): page for page in pages for name in list_aliases(page)}
        self.needs_ids = len(pages) > 1

    def connect(self) -> None:
        headings = [heading for page in self.pages.values() for heading in page.headings]
        name_headings(headings)
        for page in self.pages.values():
            for block in page.blocks:
                for link in block.find_all("a"):
                    address = str(link.get("href", "")).strip()
                    if remark := self.resolve(link, address, page):
                        add_markers(block, page.note.mark(remark, unquote(address)))
        for heading in () if self.needs_ids else headings:
            del heading["anchor"]

    def resolve(self, link: Tag, address: str, page: Page) -> str:
        """Returns a remark, if the link needs one."""
        if outside := html.target(re.sub("^//", "https://", address)):
            link["target"] = outside
            return ""
        file, _, fragment = address.partition("#")
        file, name = file.partition("?")[0], simplify(unquote(fragment).rpartition("#")[2])
        target = self.find_page(file, name, page)
        if target is None:
            return self.attach(link, file, page)
        anchor = target.anchors.get(name, Anchor(heading=None, is_exact=False))
        heading = find_section(anchor, target)
        if heading is None or (not file and name not in target.anchors):
            return NOWHERE
        link["target"], self.needs_ids = f"#{heading['anchor']}", True
        classes = link.get_attribute_list("class")
        if "reference" in classes:
            link.string = anchor.cited_as or get_words(anchor.heading or heading)
        if "embed" in classes:
            return "Notes that were shown within other notes became links."
        is_lowered = anchor.heading is not None and anchor.heading.name == "minor"
        return "" if anchor.is_exact and not is_lowered else NEARBY

    def find_page(self, file: str, anchor: str, origin: Page) -> Page | None:
        if not file:  # the labels of a Quarto book hold in all of its chapters
            return next((p for p in (origin, *self.pages.values()) if anchor in p.anchors), origin)
        if path := contents.find_note(origin.note.folder, file, origin.note.path):
            return self.pages.get(path)
        name = unquote(file).rstrip("/").removesuffix(".html")
        return self.aliases.get(simplify(name)) or self.aliases.get(simplify(name.split("/")[-1]))

    def attach(self, link: Tag, file: str, page: Page) -> str:
        folder = page.note.folder
        path = folder.find(file, page.note.path)
        if path is None or get_suffix(path) in SUFFIXES:  # notes would bring their comments along
            return NOWHERE
        if path in folder.withheld:
            return NOWHERE
        try:
            link["target"] = f"media:{self.album.attach(folder.files[path], path)}"
        except Refused:
            return NOWHERE
        folder.used.add(path)
        return ATTACHED


def list_aliases(page: Page) -> list[str]:
    values = [page.note.properties.get(key) for key in ("aliases", "permalink", "slug")]
    return [page.note.name, *list_strings(values)]


def name_headings(headings: list[Tag]) -> None:
    taken: set[str] = set()
    for heading in headings:
        words = normalize("NFKD", PLACEHOLDER.sub("", get_words(heading))).lower()
        slug = "-".join(re.findall("[a-z0-9]+", words.encode("ascii", "ignore").decode()))
        base = slug.lstrip("0123456789-")[:ID_LENGTH_MAX].rstrip("-") or "section"
        names = chain([base], (f"{base}-{number}" for number in count(2)))
        heading["anchor"] = name = next(name for name in names if name not in taken)
        taken.add(name)


def find_section(anchor: Anchor, page: Page) -> Tag | None:
    """Returns the nearest heading that has an id in the lesson."""
    heading = anchor.heading
    if heading and not heading.has_attr("anchor"):
        heading = heading.find_previous_sibling(anchor=True)
    return heading or next(iter(page.headings), None)
