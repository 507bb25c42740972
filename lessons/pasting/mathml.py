"""MathML as LaTeX, through `mathml-to-latex`.

The library misreads a few constructs and skips what it does not know. So those constructs are
rewritten first, and a result that lacks a letter or a digit of the source is not used.
"""

import re
from collections import Counter
from html import unescape
from unicodedata import normalize

from bs4 import BeautifulSoup, Tag
from mathml_to_latex.converter import MathMLToLaTeX

from lessons.content import maths

SOURCE_MAX = 20_000  # characters; anything longer would exceed the limit of a formula anyway
TOKENS = ["mi", "mn", "mo", "mtext", "ms"]
ATTRIBUTES = {"mathvariant", "bevelled", "notation"}
# As plain characters, these would be typeset like letters, without the spacing of an operator.
OPERATORS = {
    "∑": "sum",
    "∏": "prod",
    "∫": "int",
    "∬": "iint",
    "∮": "oint",
    "⋃": "bigcup",
    "⋂": "bigcap",
    "≤": "leq",
    "≥": "geq",
    "≠": "neq",
    "≈": "approx",
    "≡": "equiv",
    "≪": "ll",
    "≫": "gg",
    "×": "times",
    "⋅": "cdot",
    "·": "cdot",
    "÷": "div",
    "±": "pm",
    "∧": "land",
    "∨": "lor",
    "∈": "in",
    "∉": "notin",
    "⊂": "subset",
    "⊆": "subseteq",
    "∪": "cup",
    "∩": "cap",
    "→": "to",
    "←": "leftarrow",
    "⇒": "Rightarrow",
    "⇔": "Leftrightarrow",
    "~": "sim",
}
ACCENTS = {  # by element and sign, which may be a combining character
    (name, sign): command
    for name, signs, command in [
        ("mover", "^ˆ\u0302", "hat"),
        ("mover", "~˜\u0303", "tilde"),
        ("mover", "¯‾―\u0304\u0305", "overline"),
        ("mover", "˙\u0307", "dot"),
        ("mover", "¨\u0308", "ddot"),
        ("mover", "→\u20d7", "vec"),
        ("mover", "⏞", "overbrace"),
        ("munder", "_―\u0332", "underline"),
        ("munder", "⏟", "underbrace"),
    ]
    for sign in signs
}
INVISIBLE_OPERATORS = re.compile("[\u2061-\u2064\u200b]")


def to_latex(source: str) -> str | None:
    """None if the formula cannot be translated faithfully."""
    if len(source) > SOURCE_MAX:
        return None
    unprefixed = re.sub(r"<(/?)[\w.-]+:", r"<\1", INVISIBLE_OPERATORS.sub("", source))
    soup = BeautifulSoup(unprefixed, "html.parser")
    original = soup.find("annotation", encoding=re.compile("tex$", re.IGNORECASE))
    if original and original.text.strip() and not maths.unreadable(original.text):
        return original.text
    for annotation in soup.find_all(["annotation", "annotation-xml"]):
        annotation.extract()
    symbols = letters_and_digits(soup.text)
    if soup.find(["apply", "mmultiscripts", "mlongdiv", "mstack"]):
        return None
    try:
        for tag in soup.find_all(True):
            rewrite(tag, soup)
        latex = str(MathMLToLaTeX.convert(str(soup)))
    except Exception:  # the library has no common base for its errors
        return None
    drawn = maths.mathml(latex, "inline")
    is_whole = drawn and not symbols - letters_and_digits(unescape(re.sub("<[^<>]*>", "", drawn)))
    return latex if is_whole else None


def letters_and_digits(text: str) -> Counter[str]:
    return Counter(filter(str.isalnum, normalize("NFKD", text.replace("ˆ", "^"))))


def rewrite(tag: Tag, soup: BeautifulSoup) -> None:
    """The library copies the text of an `mn` unchanged, which lets us write LaTeX into the tree."""

    def raw(latex: str) -> Tag:
        return soup.new_tag("mn", string=latex)

    def enclose(before: str, after: str) -> None:
        tag.insert(0, raw(before))
        tag.append(raw(after))

    children = tag.find_all(True, recursive=False)
    text = " ".join(tag.text.split()) if tag.name in TOKENS else ""
    if tag.name in ("mtext", "ms") or (tag.name == "mi" and re.fullmatch(r"\w\w+", text)):
        command = "mathrm" if tag.name == "mi" else "text"
        words = re.sub(r"\s+", " ", tag.text) if tag.name == "mtext" else text
        tag.name, tag.string = "mn", f"\\{command}{{{escape(words)}}}" if text else r"\;"
    elif tag.name == "mo" and (text in OPERATORS or text == "−"):
        tag.name, tag.string = "mn", f"\\{OPERATORS[text]} " if text in OPERATORS else "-"
    elif len(children) == 2 and (accent := ACCENTS.get((tag.name, children[1].text.strip()))):
        tag.name = "mrow"
        children[1].extract()
        enclose(f"\\{accent}{{", "}")
    elif text and (tag.name == "mn" or not text.isalpha()) and not text.startswith("\\"):
        tag.name, tag.string = "mn", escape(text) if text in "{}%#&_$" or tag.name == "mn" else text
    elif tag.name in ("msub", "msup", "msubsup") and children and children[0].find(True):
        group = children[0].wrap(soup.new_tag("mrow"))  # or the library would add parentheses
        group.insert(0, raw("{"))
        group.append(raw("}"))
        group.wrap(soup.new_tag("mrow"))
    elif tag.name == "mfrac" and re.fullmatch(r"0[a-z]*", str(tag.get("linethickness"))):
        tag.name = "mrow"  # a binomial coefficient
        children[0].insert_after(raw(r"\\"))
        enclose(r"\begin{matrix}", r"\end{matrix}")
    elif tag.name == "mtable":
        tag.wrap(soup.new_tag("mrow"))
        tag.insert_before(raw(r"\begin{matrix}"))
        tag.insert_after(raw(r"\end{matrix}"))
    elif tag.name == "mfenced":
        tag.name, separators = "mrow", "".join(str(tag.get("separators", ",")).split())
        for n, child in enumerate(children[:-1]):
            child.insert_after(raw(separators[n : n + 1] or separators[-1:]))
        left, right = escape(str(tag.get("open", "("))), escape(str(tag.get("close", ")")))
        enclose(f"\\left{left or '.'}", f"\\right{right or '.'}")
    tag.attrs = {name: value for name, value in tag.attrs.items() if name in ATTRIBUTES}


def escape(text: str) -> str:
    return re.sub(r"[{}%#&_$]", r"\\\g<0>", text)
