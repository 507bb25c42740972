"""Quarto's cross-references. A target such as `{#tbl-cost}` shows the name by which it is cited."""

from collections import Counter
from textwrap import shorten

from bs4 import BeautifulSoup, Tag

from lessons.pasting.notes.block_rules import THEOREMS
from lessons.pasting.office import HEADINGS

KINDS = {"fig": "diagram", "tbl": "table", "eq": "equation", "lst": "listing", **THEOREMS}
CAPTION_LENGTH_MAX = 60


def name_targets(soup: BeautifulSoup, counts: Counter[str]) -> None:
    """Gives each the attribute `cited`. A picture goes by its caption, because the lesson numbers
    its figures anew whenever one is added.
    """
    for tag in soup.find_all(id=True):
        prefix, _, label = str(tag["id"]).partition("-")
        if prefix not in KINDS or not label or tag.find_parent(HEADINGS):
            continue
        before = tag.previous_sibling
        if isinstance(before, Tag) and (caption := str(before.get("data-caption", ""))):
            tag["cited"] = (
                f"Figure “{shorten(caption.rstrip('.'), CAPTION_LENGTH_MAX, placeholder='…')}”"
            )
            continue
        kind = KINDS[prefix].capitalize()
        counts[kind] += 1
        tag["cited"] = name = f"{kind} {counts[kind]}"
        title = tag.find("p", class_="callout-title")
        if title and (words := title.find(string=True)) and str(words).startswith(kind):
            words.replace_with(str(words).replace(kind, name, 1))
        elif prefix == "eq":
            tag.append(soup.new_tag("p", string=f"({name})"))
        elif tag.name == "span" and tag.parent and tag.parent.name == "p":
            tag.parent.insert(0, soup.new_tag("b", string=f"{name}. "))
        else:
            tag.insert_before(soup.new_tag("b", string=name))
