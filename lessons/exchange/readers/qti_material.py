"""The texts, pictures and formulas of a QTI item, which it calls material, as HTML."""

import re
from collections.abc import Iterator
from html import escape
from xml.etree.ElementTree import Element, tostring

from lessons.exchange.entries import Entry, plain_to_html
from lessons.exchange.xml_tree import content

TEXTS = ("mattext", "matemtext", "mat_formattedtext")
BLANKS = ("response_str", "response_num")
MISSING = {
    "mataudio": "audio",
    "matvideo": "video",
    "matapplet": "program",
    "matapplication": "program",
    "matref": "text",
    "material_ref": "text",
}
PARAGRAPHS = re.compile(r"<(p|div)\b[^<>]*>.*</\1>", re.DOTALL | re.IGNORECASE)
BREAK, GAP = "\0", "\1"  # XML can contain neither


def convert(entry: Entry, parent: Element, skipped: tuple[str, ...] = ()) -> str:
    """The Markdown of all material below `parent`, except within elements that are `skipped`."""
    html = "".join(pieces(entry, parent, skipped)).strip(BREAK + GAP)
    html = re.sub(f"[{BREAK}{GAP}]+", lambda run: " _____ " if GAP in run[0] else BREAK, html)
    return entry.from_html(html.replace(BREAK, "</div><div>"))


def pieces(entry: Entry, parent: Element, skipped: tuple[str, ...]) -> Iterator[str]:
    """A formula stays in the line of the text beside it, and a blank within a text is a gap."""
    if parent.tag == "response_label" and (parent.text or "").strip():
        yield plain_to_html(parent.text or "")
    previous = ""
    for one in parent:
        if one.tag in (*skipped, "altmaterial"):
            continue
        if one.tag in TEXTS:
            yield BREAK * (previous == one.tag) + text(entry, one)
        elif one.tag == "math":
            yield tostring(one, encoding="unicode").removesuffix(escape(one.tail or "", False))
        elif one.tag == "matimage":
            yield f'{BREAK}<img src="{escape(address_of(one))}">{BREAK}'
        elif one.tag == "matbreak":
            yield "<br>"
        elif one.tag in MISSING:
            yield f" {entry.mark_missing(MISSING[one.tag])} "
        elif one.tag == "response_label" and parent.tag == "render_fib":
            yield GAP
        else:
            yield from pieces(entry, one, skipped)
            yield GAP * (one.tag in BLANKS and one.find(".//response_label") is None)
            yield BREAK * (one.tag == "material")
        previous = one.tag


def text(entry: Entry, element: Element) -> str:
    written = content(element)
    if not written.strip():
        return entry.mark_missing("text") if element.get("uri") else ""
    kind = element.get("texttype") or element.get("type") or ""
    is_html = len(element) or re.search("html|smart_text", kind, re.IGNORECASE)
    if not is_html and PARAGRAPHS.fullmatch(written.strip()):
        entry.note("A text is marked as plain, but was read as the HTML that it seems to be.")
        is_html = True
    html = written.strip() if is_html else plain_to_html(written)
    html = f"<em>{html}</em>" if element.tag == "matemtext" else html
    return " " * written[0].isspace() + html + " " * written[-1].isspace()


def address_of(image: Element) -> str:
    return image.get("uri") or f"data:image/any;base64,{image.text or ''}"
