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

from lessons.diagrams import descriptions, labels, notation

SVG = "http://www.w3.org/2000/svg"
SVG_BYTES_MAX = 400_000
FONT = "Arial, Liberation Sans, Helvetica, sans-serif"  # an image cannot use the page's fonts
INK, LINE, FILL, BORDER = "#1b1f24", "#4c535b", "#e4eef7", "#0a5a9c"
# Paul Tol's palettes for colour-blind readers: strong for lines and bars, light behind labels.
SERIES = ("#0077bb", "#ee7733", "#009988", "#cc3311", "#aa3377", "#33bbee", "#555555")
SLICES = (
    *("#77aadd", "#ee8866", "#eedd88", "#44bb99", "#ffaabb", "#99ddff"),
    *("#bbcc33", "#dddddd", "#aaaa00", "#c2a5cf", "#d9f0d3", "#999999"),
)
# A participant's width and margin. A wider pair is used if a narrower one breaks a word.
SPACINGS = ((80, 24), (110, 36), (150, 50), (200, 50), (260, 50))
SETTINGS: dict[str, Any] = {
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
        "xyChart": {"backgroundColor": "#ffffff", "plotColorPalette": ",".join(SERIES)},
        "critBkgColor": "#f6c9c0",
        "pieOpacity": "1",
        "pieStrokeColor": "#ffffff",
        "pieOuterStrokeWidth": "0px",
        **{f"pie{number}": colour for number, colour in enumerate(SLICES, 1)},
    },
    "flowchart": {"htmlLabels": False, "minNodeWidth": 0, "wrappingWidth": 200},
    "state": {"minNodeWidth": 0, "wrappingWidth": 200},
    "sequence": {
        "mirrorActors": False,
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
.classDiagram .edgeLabel *, .erDiagram .edgeLabel * { text-anchor: start !important }
.messageText, .loopText, .loopText tspan, .erDiagram .edgeLabel tspan {
  stroke: #fff !important; stroke-width: 4px; stroke-linejoin: round; paint-order: stroke
}
"""
REASONS = {
    "statement separator": "write a message with a colon, as in “Ann->>Bob: vote”, and a "
    "semicolon as “#59;”",
    "structural characters": 'put a label with brackets in quotation marks, as in a["f(x)"]',
    "no actorOrder": "add a message below it",
}
OUTLINE, EXTRA_DIGITS = re.compile(r"<path [^<>]*>"), re.compile(r"(?<=\.\d\d)\d+")
ENTITY = re.compile(r"&#?\w+;")
# Mermaid would drop <vote, 3> as a tag, so a letter of the same width stands in for its bracket.
BRACKET, STAND_IN = re.compile(r"(?<!<)<(?!/?br\b)(?=/?[^\W\d])", re.IGNORECASE), "\u1438"


def draw_diagram(source: str) -> dict[str, Any]:
    """Returns the fields of a `Drawing`."""
    try:
        svg = render_whole_words(source)
    except ValueError as error:
        return explain_error(source, str(error))
    svg = OUTLINE.sub(lambda path: EXTRA_DIGITS.sub("", path[0]), svg)
    if len(svg.encode()) > SVG_BYTES_MAX:
        return {"fault": "Its picture is too large. Divide it into smaller diagrams."}
    root = fromstring(svg)
    for words in root.iterfind(".//{*}tspan"):  # some labels come escaped twice
        words.text = ENTITY.sub(lambda entity: unescape(entity[0]), words.text or "")
    title, description = descriptions.describe_diagram(root, notation.rewrite_source(source))
    if not description or "viewBox" not in root.attrib:
        return {"fault": "It has nothing to show yet."}
    width, height = fit_frames(root)
    root.attrib.update(width=str(width), height=str(height), style="")
    labels.colour_labels(root)
    labels.shift_scripts(root)
    remove_unused_shapes(root, svg)
    SubElement(root, f"{{{SVG}}}style").text = STYLE
    register_namespace("", SVG)
    return {
        "svg": tostring(root, encoding="unicode"),
        "width": width,
        "height": height,
        "title": labels.spell_scripts(title),
        "description": tuple(map(labels.spell_scripts, description)),
        "remarks": tuple(notation.list_remarks(source)),
    }


def fit_frames(root: Element) -> tuple[int, int]:
    """Returns the size. Mermaid cuts off a last frame that holds a message to the sender itself."""
    left, top, width, height = map(float, root.attrib["viewBox"].split())
    borders = (float(line.get("y2", 0)) for line in descriptions.select(root, "loopLine"))
    height = max([height, *(border + 8 - top for border in borders)])
    root.set("viewBox", f"{left} {top} {width} {height}")
    return math.ceil(width), math.ceil(height)


def render_whole_words(source: str) -> str:
    for spacing in SPACINGS:
        svg = render_svg(source, spacing)
        if "sequenceDiagram" not in source or not labels.has_broken_word(fromstring(svg), source):
            break
    return svg


def render_svg(source: str, spacing: tuple[int, int] = SPACINGS[0]) -> str:
    import mmdr  # the web process does not need it

    sequence = SETTINGS["sequence"] | {"width": spacing[0], "actorMargin": spacing[1]}
    settings = json.dumps(SETTINGS | {"sequence": sequence})
    text = BRACKET.sub(STAND_IN, notation.rewrite_source(source)).strip()
    text += f"\n%%{{init: {settings}}}%%"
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
