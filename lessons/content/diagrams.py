"""Shows a `mermaid` block as a picture.

The picture is an SVG image inside its page's HTML. So it is exactly as private as that page, needs
no request during an exam, and can neither run a script nor load anything.
"""

import re
from base64 import b64encode
from dataclasses import dataclass
from html import unescape

from django.template.loader import render_to_string
from markdown_it.common.utils import unescapeAll
from markdown_it.token import Token

from labs.hooks import Hook
from lessons.content.expiry import expire_in, expiring_cache

SOURCE_MAX = 5000  # characters
COUNT_MAX = 50  # in one text
RECHECK_S = 20  # how long a process remembers a failure that may pass
SCALE_MIN = 0.8  # a wide picture shrinks this far, and then scrolls
FENCED = re.compile(
    r"^[ >]*+(?P<marks>`{3,}+|~{3,}+) *mermaid\b.*\n(?:.*\n)*?[ >]*+(?P=marks)",
    re.MULTILINE | re.IGNORECASE,
)
CAPTION = re.compile(r'mermaid +"(.+)"', re.IGNORECASE)
LISTING = re.compile(r'<pre><code class="language-mermaid">([^<]*)</code></pre>', re.IGNORECASE)
FIGURE = re.compile(r'<figure class="diagram">.*?</figure>', re.DOTALL)


@dataclass(frozen=True, slots=True, kw_only=True)
class Drawing:
    svg: str = ""  # empty if the diagram cannot be drawn
    width: int = 0
    height: int = 0
    title: str = ""
    description: tuple[str, ...] = ()
    fault: str = ""
    line: int = 0  # of the fault, from 1 within the diagram, or 0 if it concerns the whole
    remarks: tuple[tuple[int, str], ...] = ()  # on what the picture leaves out, each with its line
    is_provisional: bool = False  # the layout did not finish, so it will be tried again


def is_diagram(token: Token) -> bool:
    return token.type == "fence" and token.info.lower().split()[:1] == ["mermaid"]


def read_caption(token: Token) -> str:
    """The Markdown in quotation marks after `mermaid`, or an empty string."""
    caption = CAPTION.fullmatch(token.info.strip()) if is_diagram(token) else None
    return unescapeAll(caption[1]) if caption else ""


@Hook
def load_drawing(source: str) -> Drawing:
    """Drawings are stored in a table, which the parser does not know."""
    raise NotImplementedError


@expiring_cache(maxsize=2 * COUNT_MAX)
def find_drawing(source: str) -> Drawing:
    drawing = load_drawing(source)
    if drawing.is_provisional:
        expire_in(RECHECK_S)
    return drawing


def replace_listings(html: str) -> str:
    """In sanitised HTML. A diagram that cannot be drawn stays a listing."""
    return LISTING.sub(lambda code: render_figure(find_drawing(unescape(code[1]))) or code[0], html)


def render_figure(drawing: Drawing) -> str:
    context = {
        "drawing": drawing,
        "encoded": b64encode(drawing.svg.encode()).decode(),
        "width_min": round(drawing.width * SCALE_MIN),
    }
    return drawing.svg and render_to_string("lessons/parts/diagram.html", context).strip()
