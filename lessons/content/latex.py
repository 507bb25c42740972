"""Rewrites the LaTeX that people write, and MathJax accepts, as the subset that math-core reads."""

import re
from collections.abc import Iterator

MACROS = {
    **dict.fromkeys(("mbox", "hbox", "textnormal", "textup", "textmd"), r"\text{#1}"),
    **dict.fromkeys(("mathnormal", "mathclap", "smash"), "{#1}"),
    "pmb": r"\boldsymbol{#1}",
    "substack": r"\begin{subarray}{c}#1\end{subarray}",
    "displaylines": r"\begin{gathered}#1\end{gathered}",
}
SPACED_BREAK = r"\\\\\[-?[\d.]+ ?[a-z]{2}\]"  # with more space between two lines
LOST_LAYOUT = re.compile(rf"{SPACED_BREAK}|\\(?:smash|mathclap)\b|smallmatrix")
REWRITES = {
    r"(\\(?:begin|end))\{split\}": r"\1{aligned}",
    r"(\\(?:begin|end))\{smallmatrix\}": r"\1{matrix}",
    r"\\begin\{eqnarray\*?\}": r"\\begin{array}{rcl}",
    r"\\end\{eqnarray\*?\}": r"\\end{array}",
    SPACED_BREAK: r"\\\\",
    r"\\left\s*<": r"\\left\\langle ",
    r"\\right\s*>": r"\\right\\rangle ",
    r"\\sqrt\s*(\d[\d.]*\d)": r"\\sqrt{\1}",
    r"\\label\{[^{}]*\}": "",
    r"(\d\}?)%": r"\1\\%",
}
UNNUMBERED_REWRITES = {r"\\tag\{([^{}]*)\}": r"\\qquad\\text{(\1)}", r"\\no(?:number|tag)\b": ""}
NUMBERED = re.compile(r"\\begin\{(?:align|equation|gather|multline)\*?\}")
TEXT = re.compile(r"(\\(?:text(?:rm|tt|bf|it|sf|normal)?|[mh]box))\s*\{((?:\\.|[^{}\\])*)\}")
TOKEN = re.compile(r"\\[a-zA-Z]+|\\.|%.*|[{}&]")
NESTING = {"{": 1, r"\begin": 1, "}": -1, r"\end": -1}
LINE_END = r"\\"


def normalise(source: str) -> tuple[str, list[str]]:
    """Returns the formula, and the comments that were removed from it."""
    source = TEXT.sub(escape_text, source)
    rewrites = REWRITES if NUMBERED.search(source) else REWRITES | UNNUMBERED_REWRITES
    for pattern, replacement in rewrites.items():
        source = re.sub(pattern, replacement, source)
    comments = [token for token in TOKEN.findall(source) if token[0] == "%"]
    source = TOKEN.sub(lambda token: "" if token[0][0] == "%" else token[0], source)
    outermost = {token for token, depth in scan_tokens(source) if depth == 0}
    if LINE_END in outermost:
        environment = "aligned" if "&" in outermost else "gathered"
        source = rf"\begin{{{environment}}}{source}\end{{{environment}}}"
    return source, comments


def escape_text(text: re.Match[str]) -> str:
    """Keeps the signs in words such as last_term, and moves a formula out of the text."""
    pieces = re.split(r"(?<!\\)\$([^$]+)\$", text[2])
    escaped = map(escape_words, pieces[::2])
    pieces[::2] = [f"{text[1]}{{{words}}}" for words in escaped]
    return pieces[0] if len(pieces) == 1 else f"{{{''.join(pieces)}}}"


def escape_words(words: str) -> str:
    """The braces keep a space after the sign. LaTeX takes any straight quotation mark to close."""
    opened = re.sub(r"(?<!\S)'(?=\w)", "‘", re.sub(r'(?<!\S)"(?=\w)', "“", words))
    return re.sub(r"\\?([_%#&$])", r"{\\\1}", opened)


def scan_tokens(source: str) -> Iterator[tuple[str, int]]:
    """Commands and special signs, each with the number of groups and environments around it."""
    depth = 0
    for token in TOKEN.findall(source):
        depth += NESTING.get(token, 0)
        yield token, depth


def has_loose_break(source: str) -> bool:
    """Whether a line ends inside braces, where it has no effect."""
    openers, previous = [], ""
    for token in TOKEN.findall(source):
        if NESTING.get(token) == 1:
            openers.append(previous if previous in (r"\substack", r"\displaylines") else token)
        elif token in NESTING:
            del openers[-1:]
        elif token == LINE_END and openers[-1:] == ["{"]:
            return True
        previous = token
    return False
