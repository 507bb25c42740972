r"""Formulas in HTML as a lesson's formulas: MathML, LaTeX between `\(…\)`, `\[…\]` or `$$…$$`, the
equation images of Canvas and Moodle, and superscripts and subscripts.

While the rest becomes Markdown, a numbered placeholder stands for each formula, so that nothing
escapes or splits it. What cannot be read leaves a remark and a mark in its place.
"""

import re
from dataclasses import dataclass
from html import unescape

from bs4 import BeautifulSoup, Tag

from lessons.content import maths
from lessons.pasting import mathml

PLACEHOLDER = re.compile("\ue000([0-9]+)\ue001")
INLINE_TAG = r"</?(?:br|span|font|b|i|em|strong)\b[^<>]*+>"
LINE_TAG = r"</?(?:p|div)\b[^<>]*+>"
SYMBOL = rf"(?:(?!\\[(\[]|\$\$)(?>\\\\|[^<]|<(?![a-zA-Z/!])|{INLINE_TAG}))"
# A displayed formula may span paragraphs only if its opening sign ends one.
DISPLAYED = rf"(?:{SYMBOL}{{1,2000}}?|\s*+{LINE_TAG}(?:{SYMBOL}|{LINE_TAG}){{1,2000}}?)"
FORMULA = re.compile(
    r"<!--.*?(?:-->|\Z)|<(?P<skipped>script|style)\b.*?(?:</(?P=skipped)>|\Z)"
    r"|(?P<mathml><(?P<math>(?:\w+:)?math)\b(?:(?!<(?P=math)\b).)*?</(?P=math)\s*>)"
    r"|(?P<image><img\b(?:[^<>\"]|\"[^\"]*+\")*+>)|<[a-z/][^<>]*+>"
    rf"|\\\((?P<inline>{SYMBOL}{{1,2000}}?)\\\)|\\\[(?P<display>{DISPLAYED})\\\]"
    rf"|\$\$(?P<dollars>{DISPLAYED})\$\$",
    re.DOTALL | re.IGNORECASE,
)
ON_SEVERAL_LINES = re.compile(
    r"^[ \t]*(\\\[|\$\$)[ \t]*\r?\n(?:[ \t]*+\S.*+\n){1,20}?[ \t]*(\\\]|\$\$)", re.M
)
IN_MARKDOWN = re.compile(
    r"\\.|(?P<code>(?P<ticks>`++).*?(?<!`)(?P=ticks)(?!`))"
    r"|(?P<base>(?<![\w.])(?:[0-9]++(?:\.[0-9]++)?|[^\W\d_]))?"
    + "(?P<formulas>(?:\ue000[0-9]+\ue001)+)",
    re.DOTALL,
)
# These draw a formula a second time beside its MathML.
TYPESET = re.compile(r"^(katex|MathJax(_CHTML|_SVG)?|mwe-math-element)$")
SCRIPTS = {
    "sup": dict(zip("0123456789+-−–=()ni ", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾ⁿⁱ ", strict=True)),
    "sub": dict(zip("0123456789+-−–=()aeijkmnx ", "₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎ₐₑᵢⱼₖₘₙₓ ", strict=True)),
}
# Its digits stay as they are, because the import of questions writes one in place of a variable.
LONG_NUMBER = re.compile("[0-9]{10}")
UNREADABLE = "A formula could not be read, so it is shown as its source."
READS_THE_SAME = re.compile(r"st|nd|rd|th|TM|[®™©°*†‡′″]+|\[.*\]|")  # when it is not raised


@dataclass(frozen=True, slots=True, kw_only=True)
class Formula:
    latex: str  # empty if it could not be translated
    source: str  # as text, which is what code and titles show
    is_displayed: bool = False
    is_script: bool = False  # it belongs to the number or letter before it


class Formulas:
    """Those of one document. `remarks` is the list to which it adds its own."""

    def __init__(self, remarks: list[str]) -> None:
        self.held: list[Formula] = []
        self.remarks = remarks

    def take_out(self, html: str) -> str:
        return FORMULA.sub(
            lambda found: self.hold(formula) if (formula := read(found)) else found[0],
            re.sub("[\ue000\ue001]|&#(?:x0*e00[01]|0*5734[45])\\b;?", "", html, flags=re.I),
        )

    def hold(self, formula: Formula) -> str:
        self.held.append(formula)
        return f"\ue000{len(self.held) - 1}\ue001"

    def script(self, tag: Tag, markdown: str) -> str:
        """A superscript or subscript, in Unicode's own characters where it has them."""
        text, small = re.sub(r"\s+", " ", tag.text), SCRIPTS[tag.name]
        if tag.find(["call", "a", "img"]) or READS_THE_SAME.fullmatch(text.strip()):
            return markdown
        if set(text) <= small.keys() and not (tag.find(list(SCRIPTS)) or LONG_NUMBER.search(text)):
            return "".join(small[one] for one in text)
        formula = Formula(latex=self.latex_of(tag), source=text, is_script=True)
        return self.hold(formula) + " " * text.endswith(" ")

    def latex_of(self, node: object) -> str:
        if isinstance(node, Tag):
            inner = "".join(map(self.latex_of, node.children)).strip()
            return {"sup": f"^{{{inner}}}", "sub": f"_{{{inner}}}"}.get(node.name, inner)
        text = mathml.escape(str(node).replace("\\", "∖").replace("^", "ˆ"))
        words = re.sub(r"[^\W\d_]{2,}(?: [^\W\d_]+)*", r"\\text{\g<0>}", text)
        return PLACEHOLDER.sub(lambda found: self.held[int(found[1])].latex, words)

    def as_text(self, text: str) -> str:
        return PLACEHOLDER.sub(lambda found: self.held[int(found[1])].source, text)

    def put_back(self, markdown: str, has_cells: bool = True) -> str:
        if not self.held:
            return markdown
        return IN_MARKDOWN.sub(lambda found: self.replace(found, has_cells), markdown)

    def replace(self, found: re.Match[str], has_cells: bool) -> str:
        if not found["formulas"]:
            return self.as_text(found[0])
        formulas = [self.held[int(n)] for n in PLACEHOLDER.findall(found["formulas"])]
        base, text = found["base"] or "", found.string
        before, after = (
            text[max(0, found.start() - 2) : found.start()],
            text[found.end() : found.end() + 2],
        )
        latex = " ".join(one.latex for one in formulas)
        if formulas[0].is_script:
            latex, base = (base or "{}") + latex, ""
        if not all(one.latex for one in formulas) or not is_usable(latex):
            return (found["base"] or "") + " ".join(map(self.mark, formulas))
        if formulas[0].is_displayed and not base and not (before + after).strip("\n"):
            return f"$${latex}$$"
        # A bar would end a table's cell, and a dollar sign next to a digit would be a price.
        if has_cells:
            latex = re.sub(r"\\\||\|", lambda bar: r"\vert " if bar[0] == "|" else r"\Vert ", latex)
        gap = " " * (before + base)[-1:].isdigit()
        return f"{base}{gap}${latex.strip()}${' ' * after[:1].isdigit()}"

    def mark(self, formula: Formula) -> str:
        if formula.latex:
            self.remarks.append(UNREADABLE)
            return f"`{formula.latex.replace('`', chr(39)).replace('|', '∣')}`"
        self.remarks.append("A formula could not be read, and its place is marked.")
        return "(Missing formula)"


def read(found: re.Match[str]) -> Formula | None:
    """None for what `FORMULA` only matches in order to skip it."""
    if source := found["mathml"]:
        latex = tidy(mathml.to_latex(source) or "")
        is_block = re.match(r"<[^<>]*\bdisplay=[\"']block", source)
        return Formula(latex=latex, source=latex or "(formula)", is_displayed=bool(is_block))
    if found["image"]:
        latex = tidy(latex_in_image(found["image"]))
        return Formula(latex=latex, source=latex) if latex else None
    latex = tidy(text_of(found["inline"] or found["display"] or found["dollars"] or ""))
    is_displayed = not found["inline"]
    return (
        Formula(latex=latex, source=text_of(found[0]), is_displayed=is_displayed) if latex else None
    )


def latex_in_image(html: str) -> str:
    if not re.search("equation|texrender", html):
        return ""
    image = BeautifulSoup(html, "html.parser").find("img")
    if image is None:
        return ""
    is_equation = {"equation_image", "texrender"} & set(image.get_attribute_list("class"))
    described = str(image.get("alt") or image.get("title") or "").removeprefix("LaTeX:")
    return str(image.get("data-equation-content") or (described if is_equation else ""))


def text_of(html: str) -> str:
    lines = re.sub(rf"<br\b[^<>]*>|{LINE_TAG}", "\n", html, flags=re.IGNORECASE)
    return unescape(re.sub(INLINE_TAG, "", lines, flags=re.IGNORECASE))


def tidy(latex: str) -> str:
    """On one line, and without the wrapper that Wikipedia puts around every formula."""
    line = " ".join("".join(one if one.isprintable() else " " for one in latex).split())
    line = re.sub(r"^\{\\(?:display|text)style (.*)\}$", r"\1", line)
    return re.sub(r"(?<!\\)((?:\\\\)*)\\$", r"\1", line).strip()


def is_usable(latex: str) -> bool:
    return "$" not in latex.replace(r"\$", "") and not maths.unreadable(latex)


def drop_typeset_copies(soup: BeautifulSoup) -> None:
    for box in soup.find_all(class_=TYPESET):
        if held := PLACEHOLDER.search(box.text):
            box.string = held[0]


def join_lines(text: str) -> str:
    """Puts each displayed formula of a plain text on one line, so that it stays one paragraph."""
    return ON_SEVERAL_LINES.sub(lambda found: " ".join(found[0].split()), text)
