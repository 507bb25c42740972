"""Removes comments and speaker notes before anything else reads the text. One that is never closed
reaches to the end of its file, as in the programs that it was written for.
"""

import re

from lessons.pasting.notes.folder import get_suffix
from lessons.pasting.notes.note import Note, compile_outside_code

LEFT_OUT = "Comments and speaker notes were left out."
UNCLOSED = "A comment is never closed, so the rest of its file or cell was left out."
HIDING = r"\.(?:notes|speaker-notes?|hidden|d-none)(?![\w-])"
PRIVATE_BOX = r"(?:speaker[_-]?notes?|notes|comment|hidden)"
SEPARATOR = re.compile(r"\n(?:\n-{2,}|\n\*{3}|---) *\n")  # which may be one of slides
SLIDE_END = re.compile(r"(?=\n-{2,4} *\n)|\Z")
HEADING = re.compile(r"\n\n#{1,3} ")
OPENING = compile_outside_code(
    r"(?P<slide><!-- *\.slide:[^>]*data-visibility=.hidden)"
    r"|(?P<html>(?<!\\)<!(?=--))"
    r"|(?P<obsidian>(?<!\\)(?<!%[a-z])(?<!\.\df)(?:(?<!\d)|(?=%%.*\D%%))%%)"
    r"|(?P<liquid>\{%-?\s*comment\s*-?%\})|(?P<kramdown>\{::comment\})|(?P<critic>\{>>)"
    r"|(?P<remark>^\?\?\? *$)"
    rf"|(?P<div>(?<!:):{{3,}}+ *+(?:(?:notes|hidden|\{{notes\}})[ :]*$"
    rf"|\{{.{{0,500}}?{HIDING}.*))"
    r"|(?P<jsx>\{\{?-? */\*(?=\s|[^{}\n]*\*/))"
    r"|(?<![^\n]\n)(?P<aside>^(?:%|//|\.\.)(?= +\w(?!.*::)))"  # as in LaTeX, C or Sphinx
    r"|(?P<percent>^[ \t]*+%(?!%))|(?P<speaker>^ *+(?i:notes?):)"
    rf"|(?P<shortcode>\{{\{{[<%] *(?:note(?= *[>%])|{PRIVATE_BOX})(?![\w-])"
    r"[^{}]*(?<!/)[>%]\}\})"
    r"|(?P<component><(?:Speaker)?Notes>)"
    r"|(?<![^\n]\n)^\^ ?[^\W\d].* .*(?:\n.+)*"  # in Deckset
    r"|\{#\s(?s:.{0,2000}?)#\}|\{%-?\s*#[^%]*%\}"
    r"|\[[^\[\]\n^]*+\]: *+(?:#|<>) *+(?:\((?:(?!\]: *[#<]).|\n(?!\n))*?\) *$|[\"'].*|$)"
    r"|\[//\]:.*"
)
CLOSINGS = {
    "html": re.compile(r"--!?>"),
    "obsidian": re.compile("%%"),
    "liquid": re.compile(r"\{%-?\s*endcomment\s*-?%\}"),
    "kramdown": re.compile(r"\{:/(?:comment)?\}"),
    "critic": re.compile(r"<<\}"),
    "jsx": re.compile(r"\*/ *-?\}\}?"),
    "percent": re.compile("$", re.MULTILINE),
    "aside": re.compile(r"(?=\n(?!%|//|\.\.))|\Z"),
    "speaker": SLIDE_END,
    "slide": SLIDE_END,
    "shortcode": re.compile(rf"\{{\{{[<%] */ *(?:note|{PRIVATE_BOX}) *[>%]\}}\}}"),
    "component": re.compile("</(?:Speaker)?Notes>"),
    "remark": re.compile(r"(?=\n--- *\n)|\Z"),
}
SIGNS = re.compile(r"\A(?:\^|\{%?-?\s*#|\[[^\]]*\]: *(?:#|<>)? *[(\"']?)|(?:-?[#%]\}|[)\"'])\Z")
DIV_FENCE = compile_outside_code(r"^[ \t>]*+:{3,}+ *+(?P<attributes>.*)")


def is_opening(markup: str) -> bool:
    return OPENING.match(markup) is not None


def remove_comments(text: str, note: Note) -> str:
    is_percent_code = get_suffix(note.path) in (".ipynb", ".qmd", ".rmd")  # `%%time`, `7 %% 2`
    is_deck = note.is_reveal or bool(SEPARATOR.search(text))
    pieces, kept_from, position = [], 0, 0
    while opening := OPENING.search(text, position):
        position = opening.end()
        is_code = opening["code"] or (opening["obsidian"] and is_percent_code)
        is_text = (opening["percent"] and not note.is_myst) or (opening["speaker"] and not is_deck)
        if is_code or is_text:
            continue
        comment, end = read_comment(opening)
        if opening["speaker"] and not note.is_reveal and (heading := HEADING.search(comment)):
            comment, end = comment[: heading.start()], position + heading.start()
        pieces += [
            text[kept_from : opening.start()],
            note.omit(LEFT_OUT if end else UNCLOSED, comment),
        ]
        kept_from = position = end or len(text)
    return "".join(pieces) + text[kept_from:]


def read_comment(opening: re.Match[str]) -> tuple[str, int | None]:
    """Returns its words, and its end if it has one."""
    text, start = opening.string, opening.end()
    if opening.lastgroup is None:  # the whole comment has matched
        return SIGNS.sub("", opening[0]), start
    if opening["div"]:
        end = find_division_end(opening)
        return text[start:end].rstrip(": "), end
    closing = CLOSINGS[opening.lastgroup].search(text, start)
    words = text[start : closing.start() if closing else None]
    words = words.partition("-->")[2] if opening["slide"] else words
    return words.removeprefix("--"), closing.end() if closing else None


def find_division_end(opening: re.Match[str]) -> int | None:
    depth = 1
    for fence in DIV_FENCE.finditer(opening.string, opening.end()):
        if not fence["code"]:
            depth += 1 if fence["attributes"].strip() else -1
        if not depth:
            return fence.end()
    return None
