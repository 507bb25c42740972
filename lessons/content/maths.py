"""Formulas: LaTeX between dollars becomes MathML, which browsers draw and screen readers speak
without any script.
"""

import re
from functools import lru_cache
from html import escape
from typing import Any
from xml.etree.ElementTree import Element, ParseError

from defusedxml.ElementTree import fromstring
from latex2mathml.converter import convert
from markdown_it.common.utils import escapeHtml
from markdown_it.rules_inline import StateInline
from mdit_py_plugins.dollarmath.index import math_inline_dollar

SOURCE_MAX = 400  # characters of one formula
TAGS = {
    "math",
    "mrow",
    "mi",
    "mn",
    "mo",
    "mtext",
    "mspace",
    "mfrac",
    "msqrt",
    "mroot",
    "msub",
    "msup",
    "msubsup",
    "munder",
    "mover",
    "munderover",
    "mtable",
    "mtr",
    "mtd",
    "mstyle",
    "mpadded",
    "mphantom",
}
ATTRIBUTES = {
    "display",
    "stretchy",
    "fence",
    "form",
    "accent",
    "linethickness",
    "mathvariant",
    "columnalign",
    "scriptlevel",
    "displaystyle",
    "width",  # of a space
}
ON_ONE_LINE = {
    "mfrac": "{}/{}",
    "msup": "{}^{}",
    "msub": "{}_{}",
    "msubsup": "{}_{}^{}",
    "mroot": "{}^(1/{})",
    "msqrt": "√{}",
}
RAISED = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
EXAMPLE = r"$\lfloor n/2 \rfloor + 1$"
DOLLARS = math_inline_dollar(allow_space=False, allow_digits=False)


def read_inline(state: StateInline, silent: bool) -> bool:
    """The plugin's rule. For a formula at the start of a text, it takes the text's last character
    for the one before the dollar sign, and so it would see a price in `$n$ is 5`.
    """
    source = state.src
    if state.pos == 0 and source.startswith("$"):
        state.src += " "
    found = bool(DOLLARS(state, silent))
    state.src = source
    return found


@lru_cache(maxsize=1024)
def mathml(source: str, display: str) -> str | None:
    """MathML, or None where the formula cannot be read. `display`: inline or block."""
    if len(source) > SOURCE_MAX:
        return None
    try:
        found = convert(source, display=display)
    # the library raises errors of many kinds, and none of them tells more than the formula itself
    except Exception:
        return None
    return None if "<mi>\\" in found else found  # an unknown command comes back as a name


def render_inline(self: Any, tokens: Any, at: int, options: Any, env: Any) -> str:
    return (
        mathml(tokens[at].content.strip(), "inline")
        or f"<code>{escapeHtml(tokens[at].content)}</code>"
    )


def render_block(self: Any, tokens: Any, at: int, options: Any, env: Any) -> str:
    source = tokens[at].content
    drawn = mathml(source.strip(), "block") or f"<code>{escapeHtml(source)}</code>"
    return f'<p class="formula">{drawn}</p>'


def unreadable(source: str) -> bool:
    return mathml(source.strip(), "inline") is None


def flatten(html: str) -> str:
    """Writes each formula as text, for lists that drop markup and would show 2³ as 23."""

    def as_text(found: re.Match[str]) -> str:
        try:
            return escape(text_of(fromstring(found[0].replace("&nbsp;", " "))))
        except ParseError:
            return found[0]

    return re.sub(r"<math\b.*?</math>", as_text, html, flags=re.DOTALL)


def text_of(element: Element) -> str:
    parts = [text_of(one) for one in element]
    form = ON_ONE_LINE.get(element.tag.rpartition("}")[2], "")
    if not form or form.count("{}") != len(parts):
        return (element.text or "") + "".join(parts)
    grouped = (one if re.fullmatch(r"[\w.]+|.|\([^()]*\)", one) else f"({one})" for one in parts)
    return re.sub(r"\^([0-9]+)$", lambda power: power[1].translate(RAISED), form.format(*grouped))
