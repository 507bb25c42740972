"""XML from outside, as elements without namespaces that know their line.

A document type with declarations of its own is refused, so no entity is ever expanded or fetched.
"""

import re
from collections.abc import Callable
from html.entities import html5
from typing import Any
from xml.etree.ElementTree import Element, SubElement, TreeBuilder, tostring
from xml.parsers import expat

from lessons.conversion.refusal import Refused

DEPTH_MAX = 100
ELEMENTS_MAX = 500_000
LINE = "__line"  # an attribute that the parser adds
DECLARATION = re.compile(r"<\?xml\b[^>]{0,200}\?>")
FORBIDDEN = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")  # as Word leaves them in texts


class Builder:
    def __init__(self) -> None:
        self.tree, self.depth, self.elements = TreeBuilder(), 0, 0
        parser = self.parser = expat.ParserCreate()
        parser.buffer_text = True
        parser.UseForeignDTD(True)  # so that an entity of HTML is skipped instead of an error
        parser.StartDoctypeDeclHandler = self.doctype
        parser.StartElementHandler, parser.EndElementHandler = self.start, self.end
        parser.CharacterDataHandler = self.tree.data
        parser.SkippedEntityHandler = self.entity

    def doctype(self, name: str, system: Any, public: Any, has_declarations: int) -> None:
        if has_declarations:
            raise Refused("The XML declares entities or types of its own, which is not allowed.")

    def entity(self, name: str, is_parameter: int) -> None:
        self.tree.data(html5.get(f"{name};", f"&{name};"))

    def start(self, tag: str, attributes: dict[str, str]) -> None:
        self.depth, self.elements = self.depth + 1, self.elements + 1
        if self.depth > DEPTH_MAX or self.elements > ELEMENTS_MAX:
            raise Refused(
                f"The XML has more than {ELEMENTS_MAX:,} elements or {DEPTH_MAX} levels. Split it."
            )
        line = {LINE: str(self.parser.CurrentLineNumber)}
        self.tree.start(tag.rpartition(":")[2], attributes | line)

    def end(self, tag: str) -> None:
        self.depth -= 1
        self.tree.end(tag.rpartition(":")[2])


def parse(text: str) -> Element:
    """Raises Refused."""
    builder = Builder()
    try:
        builder.parser.Parse(FORBIDDEN.sub(" ", DECLARATION.sub("", text, count=1)), True)
    except expat.ExpatError as error:
        what = expat.ErrorString(error.code)
        raise Refused(f"The XML is damaged in line {error.lineno}: {what}.") from error
    return builder.tree.close()


def line_of(element: Element) -> int:
    return int(element.attrib[LINE])


def content(element: Element | None) -> str:
    """Its text, with any markup that was written into it without escaping."""
    if element is None:
        return ""
    children = (tostring(one, encoding="unicode", method="html") for one in element)
    return (element.text or "") + "".join(children)


def plain(parent: Element, tag: str = ".") -> str:
    """Moodle writes some values directly, and others into a child `text`."""
    found = parent.find(f"{tag}/text")
    return (parent.findtext(tag, "") if found is None else content(found)).strip()


def rewrite_texts(parent: Element, rewrite: Callable[[str], str]) -> None:
    for element in parent.iter():
        element.text, element.tail = rewrite(element.text or ""), rewrite(element.tail or "")


def add(parent: Element, tag: str, text: str | None = None, /, **attributes: str) -> Element:
    made = SubElement(parent, tag, attributes)
    made.text = text
    return made
