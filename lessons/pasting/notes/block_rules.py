"""The blocks that the dialects add to CommonMark. Each becomes HTML that `structure` knows."""

import re
from html import escape

from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock, html_block
from markdown_it.rules_core import StateCore
from markdown_it.token import Token

from lessons.pasting.notes.inline_rules import is_html, read_attributes
from lessons.pasting.private_names import judge_markup

INDENTED = re.compile(r"(?P<sign>!!!|\?\?\?|===)[+!]? *(?P<kind>[\w-]+|(?=\"))(?P<title>.*)")
FENCE = re.compile(r"(?::{3,}+|/{3,}+) *+(?P<kind>\{[\w-]+\}|[\w-]*+)(?P<rest>.*?)[ :]*")
ALERT = re.compile(r"\[!(?P<kind>[\w-]+)(?:\|[^\]]*)?\](?P<fold>[+-]?) *(?P<title>.*)\n?")
CONTENTS = re.compile(r"\[\[?_?toc_?\]\]?|(?:[*-]|1\.) .*\n *\{: *toc *\}|\{: *toc *\}", re.I)
ABBREVIATION = re.compile(r"\*\[([^\]]+)\]: *(.+)")
GRID = re.compile(r"\+(?:[-=:]{2,}\+)+")
MARKDOWN_BLOCK = re.compile(r"#{1,6} |[-*+>] |\d+[.)] |```|~~~|\||:::|---|!!! |\[[^\]]+\]: ")
VERBATIM = re.compile(r"<(?:pre|script|style|svg|math)\b", re.IGNORECASE)
LAYOUT = ("columns", "column", "incremental", "nonincremental", "fragment", "caption", "center")
THEOREMS = {
    "thm": "theorem",
    "lem": "lemma",
    "cor": "corollary",
    "prp": "proposition",
    "def": "definition",
    "exm": "example",
    "exr": "exercise",
}
CALLOUTS = {"note", "tip", "hint", "info", "important", "warning", "caution", "danger", "new"}
CALLOUTS |= {"proof", "solution", "remark", "aside", "success", *THEOREMS.values()}
FOLDING = ("details", "dropdown", "spoiler")


def add_block_rules(parser: MarkdownIt) -> None:
    interrupted = ["paragraph", "reference", "blockquote", "list"]
    for rule in (read_indented, read_fence, read_line, read_grid):
        parser.block.ruler.before("table", rule.__name__, rule, {"alt": interrupted})
    parser.block.ruler.at("html_block", read_html, {"alt": interrupted})
    parser.core.ruler.after("block", "alerts", read_alerts)


def get_line(state: StateBlock, line: int) -> str:
    """Without its indentation, and empty if it is indented code."""
    if state.is_code_block(line):
        return ""
    return state.src[state.bMarks[line] + state.tShift[line] : state.eMarks[line]].rstrip()


def push_html(state: StateBlock, html: str, start: int, end: int) -> None:
    token = state.push("html", "", 0)
    token.content, token.map, state.line = html, [start, end], end


def make_title(kind: str, title: str, is_folded: bool) -> list[Token]:
    opening = f'<p class="callout-title{" folded" * is_folded}" title="{escape(kind)}">'
    return [
        Token("html", "", 0, content=opening),
        Token("inline", "", 0, content=title, children=[]),
        Token("html", "", 0, content="</p>"),
    ]


def read_indented(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """MkDocs's `!!! note "Title"`, its folded form with `???`, and its tabs."""
    match = INDENTED.fullmatch(get_line(state, start))
    if not match or (match["sign"] == "===" and match["kind"]):
        return False
    if silent:
        return True
    stop, depths = start + 1, [state.sCount[start] + 4]
    while stop < end and (state.isEmpty(stop) or state.sCount[stop] > state.sCount[start] + 1):
        depths += [] if state.isEmpty(stop) else [state.sCount[stop]]
        stop += 1
    title = re.sub(r'^(?:inline(?: end)? *)?(?:"(.*)"$)?', r"\1", match["title"].strip())
    push_html(state, "<blockquote>", start, start + 1)
    state.tokens += make_title(match["kind"], title, match["sign"] == "???")
    outer = state.blkIndent, state.lineMax
    state.blkIndent, state.lineMax = min(depths), stop
    state.md.block.tokenize(state, start + 1, stop)
    state.blkIndent, state.lineMax = outer
    push_html(state, "</blockquote>", stop - 1, stop)
    return True


def read_fence(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """One line that opens or closes a division, such as Quarto's `::: {.callout-tip}`."""
    if not (match := FENCE.fullmatch(get_line(state, start))) or silent:
        return bool(match)
    if not match["kind"] and not match["rest"]:
        push_html(state, "</section>", start, start + 1)
        return True
    is_pandoc = match["rest"].lstrip().startswith("{")
    attributes = read_attributes(match["rest"] if is_pandoc else "")
    name, classes = attributes.get("id", ""), attributes["class"].split()
    kind = match["kind"].strip("{}").removeprefix("callout-") or find_callout(classes)
    kind = kind or THEOREMS.get(name.partition("-")[0], "")
    if "panel-tabset" in (kind, *classes):
        kind, classes = "", ["panel-tabset"]
    kind = kind or ("solution" if name.startswith("sol-") else "")  # in Quarto
    title = attributes.get("title") or attributes.get("name", "")
    title = title if is_pandoc else match["rest"].strip(" |[]")
    is_callout = title or (kind and kind not in LAYOUT)
    role = escape(" ".join(["callout", *filter(judge_markup, classes)] if is_callout else classes))
    push_html(state, f'<section id="{escape(name)}" class="{role}">', start, start + 1)
    if is_callout:
        is_folded = attributes.get("collapse", "").lower() == "true" or kind in FOLDING
        state.tokens += make_title(kind, title, is_folded)
    return True


def find_callout(classes: list[str]) -> str:
    """Returns the kind of callout that a theme's class such as `alert-warning` stands for."""
    words = (re.sub(r"^(?:callout|alert|notice|prompt|block)-+|-title$", "", c) for c in classes)
    is_plain = {"callout", "alert", "notice", "admonition", "column-margin"}.intersection(classes)
    return next((word for word in words if word in CALLOUTS), "note" if is_plain else "")


def read_line(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """A table of contents, a pause in a slide, or an abbreviation."""
    line = get_line(state, start)
    pair = f"{line}\n{get_line(state, start + 1)}" if start + 1 < end else line
    contents = CONTENTS.fullmatch(pair) or CONTENTS.fullmatch(line)
    abbreviation = ABBREVIATION.fullmatch(line)
    if not (contents or abbreviation or line in (". . .", r"\newpage", r"\pagebreak")):
        return False
    if silent:
        return True
    html, stop, mark = "", start + 1, state.env["note"].mark
    if contents:
        html = mark("A table of contents was left out, because a lesson makes its own.")
        stop += contents[0].count("\n")
    elif abbreviation:
        html = escape(f"{abbreviation[1]}: {abbreviation[2]}")
        html += mark("Abbreviations are explained in the text instead of in tooltips.")
    push_html(state, f"<p>{html}</p>", start, stop)
    return True


def read_grid(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """Pandoc's grid table, which cannot be told from a drawing of boxes."""
    if not (match := GRID.fullmatch(get_line(state, start))) or silent:
        return bool(match)
    rows = range(start, end)
    stop = next((row for row in rows if not get_line(state, row).startswith(("+", "|"))), end)
    marker = state.env["note"].mark("Tables that are drawn with + and - are shown as code.")
    drawing = escape(state.getLines(start, stop, state.blkIndent, False))
    push_html(state, f"<pre>{drawing}{marker}</pre>", start, stop)
    return True


def read_html(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """Unlike CommonMark, most dialects go on reading Markdown within a block of HTML."""
    line = get_line(state, start)
    if not is_html(line, state.env) or not html_block(state, start, end, silent):
        return False
    if silent or VERBATIM.search(state.tokens[-1].content):
        return True
    rows = range(start + 1, state.line)
    stop = next((row for row in rows if MARKDOWN_BLOCK.match(get_line(state, row))), state.line)
    token, state.line = state.tokens[-1], stop
    token.type, token.children, token.map = "inline", [], [start, stop]
    token.content = " ".join(state.getLines(start, stop, state.blkIndent, False).split()) + " "
    return True


def read_alerts(state: StateCore) -> None:
    """The `> [!WARNING]` of GitHub and Obsidian."""
    tokens = state.tokens
    for at in reversed(range(len(tokens) - 2)):
        if tokens[at].type == "blockquote_open" and (match := ALERT.match(tokens[at + 2].content)):
            tokens[at + 2].content = tokens[at + 2].content[match.end() :]
            tokens[at + 1 : at + 1] = make_title(
                match["kind"], match["title"], match["fold"] == "-"
            )
