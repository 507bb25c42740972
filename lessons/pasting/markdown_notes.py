"""Notes in Markdown, as Obsidian and similar programs keep them."""

import re
from html import escape

from markdown_it import MarkdownIt
from mdit_py_plugins.dollarmath import dollarmath_plugin

from labs.markdown_parsers import warm_up

SIGNS = re.compile(
    r"^#{1,6} [^\t\n]++$|^```|^={3,}$|^\|? ?:?-{3,}+:? ?\||(?<![\w*])\*\*\w[^*\n]*+\*\*|\]\(http",
    re.MULTILINE,
)
CODE = r"^```(?s:.*?)(?:^```|\Z)|`[^`\n]++`"
WIKI_LINK = re.compile(rf"{CODE}|(!?)(?<!\w)\[\[(?!\s)([^\[\]\n]++)\]\]", re.MULTILINE)
LATEX = re.compile(rf"{CODE}|\\\(((?:(?!\\[()]).)+)\\\)", re.MULTILINE)
SUB_ITEM = re.compile(rf"{CODE}|^(\t++| {{3,}}+)([a-h])[.)] ", re.MULTILINE)
NEW_LINE = re.compile(rf"{CODE}|(\n)(?=\**+[A-Z])", re.MULTILINE)
UNWRAPPED = re.compile(r"^[^|/\n]{121}", re.MULTILINE)  # so the file's line breaks are meant
PROPERTIES = re.compile(r"\A---\n\w+:.*\n(?:.*\n){0,50}?---\n")
TASK = re.compile(r"(<li>(?:\n<p>)?)\[([ xX])\] ")


def write_formula(latex: str, options: dict[str, bool]) -> str:
    return rf"\[{escape(latex)}\]" if options["display_mode"] else rf"\({escape(latex)}\)"


PARSER = MarkdownIt("commonmark", {"html": False}).enable(["table", "strikethrough"])
PARSER.use(dollarmath_plugin, allow_space=False, allow_digits=False, renderer=write_formula)
warm_up(PARSER)


def remove_wiki_links(text: str, remarks: list[str]) -> str:
    def write_words(match: re.Match[str]) -> str:
        if not match[2]:
            return match[0]
        if match[1]:
            return f"(Missing file: {match[2].partition('|')[0]})"
        return re.sub(r"#(?=\w)", ": ", match[2].rpartition("|")[2].lstrip("#"))

    result = WIKI_LINK.sub(write_words, text)
    if result != text:
        remarks.append("Wiki links became plain text, because their targets are not in the file.")
    return result


def number_sub_item(match: re.Match[str]) -> str:
    """Markdown has no lists with letters."""
    return f"{match[1]}{ord(match[2]) - ord('a') + 1}. " if match[2] else match[0]


def convert_to_html(text: str, remarks: list[str]) -> str:
    text, count = PROPERTIES.subn("", text)
    if count:
        remarks.append("The properties at the top of the file were left out.")
    text = LATEX.sub(lambda match: f"${match[1].strip()}$" if match[1] else match[0], text)
    text = re.sub(r"(?m)^( *+)(?:•|[✓✔✅]\ufe0f?) ", r"\1- ", text)
    text = SUB_ITEM.sub(number_sub_item, text)
    if UNWRAPPED.search(text):
        text = NEW_LINE.sub(lambda match: "  \n" if match[1] else match[0], text)
    html = PARSER.render(text).replace("<br />\n", "<br>")
    return TASK.sub(lambda task: task[1] + ("☐ " if task[2] == " " else "☑ "), html)
