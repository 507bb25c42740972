"""Converts between typed or pasted text and the Markdown that shows it as it is.

Typed text is plain, apart from markup that nobody writes by accident: `code`, fenced code,
$formulas$, *emphasis* around whole words, links, pictures, lists and tables. Everything else that
Markdown would interpret is escaped.
"""

import re
import secrets
from collections.abc import Callable, Iterator
from itertools import groupby

from lessons.content.markdown import QUESTION_MARKDOWN, READERS, SCHEMES
from lessons.questions.variants.substitution import PLACEHOLDER

TARGETS = "|".join(sorted({*SCHEMES, *READERS, "video", "studio"}))
VERBATIM = (
    r"(?<!`)(?P<ticks>`++).+?(?<!`)(?P=ticks)(?!`)"
    r"|(?<![\w$])\$(?![\s$])(?:\\.|[^$\\])++(?<!\s)\$(?=(?:th|s)\b|[^\w{(]|$)"
    rf"|!?\[(?:\\.|[^\[\]\\])*+\]\((?:#|(?:{TARGETS}):)[^\s()]*+(?: \"(?:\\.|[^\"\\])*+\")?\)"
)
EMPHASIS = (
    r"(?<![^\s(“‘\"'])(?P<stars>\*{1,3})(?=[\w`$“‘\"'(\[])(?P<words>.{1,500}?)"
    r"(?<=[\w`$”’\"').!?:%])(?P=stars)(?![^\s.,;:!?)”’\"'-])"
)
SIGN = (
    r"\\(?![^\W_])|[`\[$]|(?<=\S)\*|\*(?=\S)|(?<![^\W_])_|_(?![^\W_])|&(?=#?\w+;)"
    r"|<(?=[^\s<>]+>)|\{(?=#|see:)|(?<==> )\{|(?<=~)~|~(?=~)"
)
TYPED = re.compile(f"(?P<verbatim>{VERBATIM})|{EMPHASIS}|{SIGN}")
ESCAPED = re.compile(rf"\\(?P<sign>[!-/:-@\[-`{{-~])|{VERBATIM}")
LINE_START = re.compile(r"^(\d{1,9}(?=[.)](?:\s|$))|(?=[-+*](?:\s|$)|[#>=|]|[-:][-:|\s]))")
VERBATIM_BLOCK = re.compile(
    r"(^(?P<fence>`{3,}+|~{3,}+)[^`\n]*\n(?:.*\n)*?(?P=fence)[ \t]*$"
    r"|^\$\$(?:[^$\n]|\n(?!\n))++\$\$[ \t]*$)",
    re.MULTILINE,
)
ITEM = re.compile(r"\s*(?:[-*+]|\d{1,3}[.)]) +(?=\S)")
TABLE_RULE = re.compile(r"(?=.*\|)(?=.*--)[-:| ]+")
INDENT = "&nbsp;"


def to_markdown(typed: str) -> str:
    return "\n\n".join(
        "\n".join(lines) if is_verbatim else escape_paragraph(lines)
        for lines, is_verbatim in paragraphs(typed)
    )


def from_markdown(source: str) -> str | None:
    """None if no typed text would look the same."""
    typed = "\n\n".join(
        "\n".join(lines) if is_verbatim else unescape_paragraph(lines)
        for lines, is_verbatim in paragraphs(source)
    )
    return typed if look_of(to_markdown(typed)) == look_of(source) else None


def mask_formulas(text: str) -> tuple[str, Callable[[str], str]]:
    """Replaces each `{{ formula }}` with a word, which no conversion changes. Also returns the
    function that puts the formulas back.
    """
    stem, formulas = f"f{secrets.token_hex(4)}", []

    def mask(found: re.Match[str]) -> str:
        formulas.append(found[0])
        return f"{stem}{len(formulas) - 1}x"

    def unmask(converted: str) -> str:
        return re.sub(rf"{stem}(\d+)x", lambda found: formulas[int(found[1])], converted)

    return PLACEHOLDER.sub(mask, text), unmask


def look_of(source: str) -> str:
    """Quotation marks are straightened, because an escaped one stays straight."""
    return re.sub(
        "[‘’]", "'", re.sub("[“”]|&quot;", '"', " ".join(QUESTION_MARKDOWN.render(source).split()))
    )


def paragraphs(text: str) -> Iterator[tuple[list[str], bool]]:
    """The lines of each, and whether it is a block of code or a displayed formula."""
    pieces = VERBATIM_BLOCK.split("\n".join(text.splitlines()))
    for at in range(0, len(pieces), 3):  # text, a block, and the block's fence
        for has_text, lines in groupby(map(str.rstrip, pieces[at].split("\n")), bool):
            if has_text:
                yield list(lines), False
        if at + 1 < len(pieces):
            yield [pieces[at + 1]], True


def is_table(lines: list[str]) -> bool:
    return len(lines) > 1 and bool(TABLE_RULE.fullmatch(lines[1]))


def list_start(lines: list[str]) -> int:
    """The index of the line with which a list begins. One line alone, such as `- 5`, is no list."""
    items = [at for at, line in enumerate(lines) if ITEM.match(line)]
    return items[0] if len(items) > 1 and items[-1] == len(lines) - 1 else len(lines)


def escape_paragraph(lines: list[str]) -> str:
    if is_table(lines):
        return "\n".join(map(escape_words, lines))
    start = list_start(lines)
    alone = [lines[0].strip()] if len(lines) == 1 else lines[:start]
    prose = "\\\n".join(map(escape_line, alone))
    return "\n".join(filter(None, [prose, *map(escape_item, lines[start:])]))


def escape_item(line: str) -> str:
    marker = ITEM.match(line)
    start = marker.end() if marker else len(line) - len(line.lstrip())
    return line[:start] + escape_line(line[start:])


def escape_line(line: str) -> str:
    words = line.lstrip()
    indent = len(line[: len(line) - len(words)].expandtabs(4))
    return INDENT * indent + LINE_START.sub(r"\1\\", escape_words(words))


def escape_words(text: str) -> str:
    def escape(found: re.Match[str]) -> str:
        if stars := found["stars"]:
            return stars + escape_words(found["words"]) + stars
        return found[0] if found["verbatim"] else f"\\{found[0]}"

    return TYPED.sub(escape, text)


def unescape_paragraph(lines: list[str]) -> str:
    """A line that was only wrapped joins the one before it."""
    joined, is_rigid = lines[:1], is_table(lines)
    for line in lines[1:]:
        backslashes = len(joined[-1]) - len(joined[-1].rstrip("\\"))
        if backslashes % 2:
            joined[-1:] = [joined[-1][:-1], line]
        elif is_rigid or ITEM.match(line):
            joined.append(line)
        else:
            joined[-1] += f" {line.lstrip()}"
    return "\n".join(map(unescape_line, joined))


def unescape_line(line: str) -> str:
    indented = re.sub(f"^(?:{INDENT})+", lambda found: found[0].replace(INDENT, " "), line)
    return ESCAPED.sub(lambda found: found["sign"] or found[0], indented)
