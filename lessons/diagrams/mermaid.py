"""Lays out a diagram. This runs in a child process, which starts quickly because it has no Django.

`mmdr` wraps merman, a port of Mermaid to Rust. Unlike merman's own package, it has wheels for Linux
and macOS on both x86-64 and ARM.
"""

import json
import math
import re
from bisect import bisect_left
from html import unescape
from typing import Any
from xml.etree.ElementTree import Element, SubElement, register_namespace, tostring

from defusedxml.ElementTree import fromstring

from lessons.diagrams import descriptions

SVG = "http://www.w3.org/2000/svg"
SVG_BYTES_MAX = 400_000
FONT = "Arial, Liberation Sans, Helvetica, sans-serif"  # an image cannot use the page's fonts
INK, LINE, FILL, BORDER = "#1b1f24", "#4c535b", "#e4eef7", "#0a5a9c"
SETTINGS = {
    "theme": "base",
    "layout": "dagre",
    "look": "classic",
    "htmlLabels": False,
    "fontFamily": FONT,
    "themeVariables": {
        "primaryColor": FILL,
        "primaryBorderColor": BORDER,
        "primaryTextColor": INK,
        "lineColor": LINE,
        "noteBkgColor": "#faf0d7",
        "noteBorderColor": "#8a6100",
        "actorLineColor": "#8a9199",
        "activationBkgColor": FILL,
        "activationBorderColor": BORDER,
        "sequenceNumberColor": "#ffffff",
        "clusterBkg": "#f3f1ea",
        "clusterBorder": "#b9b4a5",
        "edgeLabelBackground": "#ffffff",
    },
    "flowchart": {"htmlLabels": False, "minNodeWidth": 0, "wrappingWidth": 200},
    "state": {"minNodeWidth": 0, "wrappingWidth": 200},
    "sequence": {
        "mirrorActors": False,
        "width": 80,
        "actorMargin": 24,
        "diagramMarginX": 8,
        "diagramMarginY": 16,
    },
}
# Any font is scaled to the width that the layout assumes, and no line runs through a label.
# A Gantt chart has no line for today, because it is drawn only once.
STYLE = """
text { font-size-adjust: ch-width 0.545 }
.today { display: none }
.edgeLabel rect { opacity: 1 !important; fill: #fff !important }
.statediagram text { font-size-adjust: ch-width 0.51 }
.statediagram .edgeLabel text { transform: translateY(-50%); transform-box: fill-box }
.messageText, .loopText, .loopText tspan {
  stroke: #fff !important; stroke-width: 4px; stroke-linejoin: round; paint-order: stroke
}
"""
REASONS = {
    "statement separator": "write a message with a colon, as in “Ann->>Bob: vote”, and a "
    "semicolon as “#59;”",
    "structural characters": 'put a label with brackets in quotation marks, as in a["f(x)"]',
    "no actorOrder": "add a message below it",
}
NUMBER_SIGN = re.compile(r"(?<![\"'])(?<!rect )(?<!box )#(?=\d++(?!;))")  # "entry #3" is no comment
OUTLINE, EXTRA_DIGITS = re.compile(r"<path [^<>]*>"), re.compile(r"(?<=\.\d\d)\d+")
ENTITY = re.compile(r"&#?\w+;")
FORMATTING = re.compile(r"<(b|i|u|em|strong|small|code)>(.*?)</\1>")
# Mermaid would drop <vote, 3> as a tag, so a letter of the same width stands in for its bracket.
BRACKET, STAND_IN = re.compile(r"(?<!<)<(?!/?br\b)(?=/?[^\W\d])", re.IGNORECASE), "\u1438"


def draw_diagram(source: str) -> dict[str, Any]:
    """Returns the fields of a `Drawing`."""
    source = FORMATTING.sub(r"\2", source)
    try:
        svg = render_svg(source)
    except ValueError as error:
        return explain_error(source, str(error))
    svg = OUTLINE.sub(lambda path: EXTRA_DIGITS.sub("", path[0]), svg)
    if len(svg.encode()) > SVG_BYTES_MAX:
        return {"fault": "Its picture is too large. Divide it into smaller diagrams."}
    root = fromstring(svg)
    for words in root.iterfind(".//{*}tspan"):  # some labels come escaped twice
        words.text = ENTITY.sub(lambda entity: unescape(entity[0]), words.text or "")
    title, description = descriptions.describe_diagram(root, source)
    if not description or "viewBox" not in root.attrib:
        return {"fault": "It has nothing to show yet."}
    width, height = (math.ceil(float(size)) for size in root.get("viewBox").split()[2:])
    root.attrib.update(width=str(width), height=str(height), style="")
    remove_unused_shapes(root, svg)
    SubElement(root, f"{{{SVG}}}style").text = STYLE
    register_namespace("", SVG)
    return {
        "svg": tostring(root, encoding="unicode"),
        "width": width,
        "height": height,
        "title": title,
        "description": tuple(description),
    }


def render_svg(source: str) -> str:
    import mmdr  # the web process does not need it

    if "sequenceDiagram" in source:
        source = NUMBER_SIGN.sub("#35;", source)
    text = f"{BRACKET.sub(STAND_IN, source).strip()}\n%%{{init: {json.dumps(SETTINGS)}}}%%"
    return str(mmdr.render(text).svg()).replace(STAND_IN, "&lt;")


def explain_error(source: str, error: str) -> dict[str, Any]:
    """The library names no line, so this finds the shortest beginning with the same error."""
    lines = source.rstrip().split("\n")

    def fails_alike(count: int) -> bool:
        try:
            render_svg("\n".join(lines[:count]))
        except ValueError as other:
            return str(other) == error
        return False

    if "diagram type" in error:
        return {"fault": "Begin with sequenceDiagram, flowchart or stateDiagram-v2.", "line": 1}
    if "end of input" in error:
        return {"fault": "It ends too early. Is an “end” or a bracket missing?", "line": len(lines)}
    line = bisect_left(range(len(lines)), True, lo=1, key=fails_alike)
    reason = re.sub(r"^Diagram parse error \(.*?\): | at \d+$|; expected.*", "", error)[:120]
    reason = next((plain for term, plain in REASONS.items() if term in error), reason)
    reason = reason[:1].lower() + reason[1:].rstrip(".")
    return {"fault": f"“{lines[line - 1].strip()[:60]}” cannot be read: {reason}.", "line": line}


def remove_unused_shapes(root: Element, svg: str) -> None:
    """Unused icons and arrowheads are half of a small picture."""
    for parent in root.iter():
        for shape in (*parent.findall("{*}symbol"), *parent.findall("{*}marker")):
            if f"#{shape.get('id')}" not in svg:
                parent.remove(shape)
