"""Text as a word processor gives it without formatting: a line for each paragraph, a bullet and a
tab before each item, and tabs between the cells of a table.
"""

import re
from html import escape
from itertools import groupby
from textwrap import dedent

from lessons.content.text_limits import lines_of
from lessons.pasting import formulas, indentation, outlines

ITEM = re.compile(
    r"(?P<indent>[ \t]*)"
    r"(?:(?P<bullet>[•·◦▪■●○§\uf0b7\uf0a7*–-])[ \t]+|(?P<ring>o)\t"
    r"|(?P<number>\d{1,3})[.)][ \t]+|(?P<letter>[a-z]|[ivx]{1,4})[.)]\t)(?P<words>\S.*)"
)
BULLET_LEVELS = {"◦": 2, "○": 2, "▪": 3, "■": 3, "§": 3, "\uf0a7": 3}
SENTENCE_END = tuple(".!?:;,…”\"')")
HEADING_LENGTH_MAX = 70
WIKI_LINK = re.compile(r"`[^`\n]++`|(?<![^\W_])(?<![^\W_]_)\[\[(?!\s)([^\[\]\n]++)\]\]")


def remove_wiki_links(text: str, remarks: list[str]) -> str:
    def write_words(match: re.Match[str]) -> str:
        if not match[1]:
            return match[0]
        return re.sub(r"#(?=\w)", ": ", match[1].rpartition("|")[2].lstrip("#"))

    result = WIKI_LINK.sub(write_words, text)
    if result != text:
        remarks.append("Wiki links became plain text, because their targets are not in the file.")
    return result


def to_html(text: str) -> str:
    lines = [line.rstrip(" ") for line in lines_of(formulas.join_lines(dedent(text)))]
    html = []
    for is_code, blocks in groupby(indentation.split_blocks(lines), indentation.is_preformatted):
        if is_code:
            code = "\n".join(line for block in blocks for line in block)
            html.append(f"<pre>{escape(code.rstrip())}</pre>")
        else:
            html.append(
                write_prose([one for block in blocks for one in indentation.write_outline(block)])
            )
    return "".join(html)


def write_prose(lines: list[str]) -> str:
    lines = [part for line in unwrapped(lines) for part in outlines.split_items(line)]
    headings = outlines.find_headings(lines)
    lines = [
        outlines.remove_symbols(line) if at in headings else outlines.write_bullet(lines, at)
        for at, line in enumerate(lines)
    ]
    kinds = [kind_of(lines, at) for at in range(len(lines))]
    if len(headings) > 1:  # the author marks headings, so other short lines are not any
        kinds = ["p" if kind == "h2" else kind for kind in kinds]
    kinds = [headings.get(at, kind) for at, kind in enumerate(kinds)]
    html = []
    for kind, group in groupby(zip(kinds, lines, strict=True), key=lambda pair: pair[0]):
        own = [line for _, line in group]
        if kind == "table":
            html.append(f"<table>{''.join(map(row, own))}</table>")
        elif kind == "item":
            html += map(item, own)
        elif kind:
            html += (f"<{kind}>{escape(line.strip())}</{kind}>" for line in own)
    return "".join(html)


def unwrapped(lines: list[str]) -> list[str]:
    """Joins the lines that a PDF or a mail broke in the middle of a sentence."""
    joined: list[list[str]] = []
    length = 0  # of the first part of the last line
    for line in lines:
        is_open = length > 40 and not joined[-1][-1].endswith((".", "!", "?"))
        if is_open and line[:1].islower() and "\t" not in line and not ITEM.match(line):
            joined[-1].append(line)
        else:
            joined.append([line])
            length = len(line)
    return [" ".join(parts) for parts in joined]


def kind_of(lines: list[str], at: int) -> str:
    line = lines[at]
    if not line.strip():
        return ""
    if ITEM.match(line):
        return "item"
    if line.lstrip().startswith(("\\[", "$$")):
        return "p"
    if is_row(lines, at):
        return "table"
    following = next((one for one in lines[at + 1 : at + 3] if one.strip()), "")
    is_short = len(line) <= HEADING_LENGTH_MAX and not line.rstrip("?").endswith(SENTENCE_END)
    leads = following.endswith(SENTENCE_END) and len(following) > len(line)
    return "h2" if is_short and not line[0].islower() and (leads or ITEM.match(following)) else "p"


def is_row(lines: list[str], at: int) -> bool:
    """A tab at the start indents a paragraph, unless a row follows that is just as wide."""
    line, above, below = lines[at], lines[at - 1] if at else "", "".join(lines[at + 1 : at + 2])
    if has_cells(line):
        return (
            has_cells(above)
            or has_cells(below)
            or (above.count("\t") == line.count("\t") and not ITEM.match(above))
        )
    is_as_wide = has_cells(below) and below.count("\t") == line.count("\t")
    return is_as_wide and not line.endswith(SENTENCE_END)


def has_cells(line: str) -> bool:
    return "\t" in line.lstrip("\t") and not ITEM.match(line)


def row(line: str) -> str:
    cells = "".join(f"<td>{escape(cell)}</td>" for cell in line.split("\t"))
    return f"<tr>{cells}</tr>"


def item(line: str) -> str:
    """As Word writes it in HTML, so that `office` builds the list."""
    found = ITEM.match(line)
    assert found is not None
    by_mark = 2 if found["ring"] or found["letter"] else BULLET_LEVELS.get(found["bullet"], 1)
    level = min(9, max(by_mark, 1 + len(found["indent"].expandtabs(4)) // 4))
    mark = line[: found.start("words")].strip()
    return (
        f'<p style="mso-list:l0 level{level}"><span style="mso-list:Ignore">{escape(mark)}</span>'
        f"{escape(found['words'])}</p>"
    )
