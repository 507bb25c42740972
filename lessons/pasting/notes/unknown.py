"""Remarks on what still looks like markup after every step has had its turn. It stays in the text,
because it may be text after all.
"""

import re

from bs4 import BeautifulSoup, Tag

from lessons.pasting.notes.note import Note
from lessons.pasting.report import MARKER

UNKNOWN = "This looks like markup that the site does not understand, so readers see it as typed."
MARKUP = re.compile(
    r"</[A-Za-z][\w.:-]*>|<[A-Za-z][\w.:-]*(?: +[\w:-]+=[^<>]*|\s*/)>"  # components, unknown tags
    r"|\{\{.{0,300}?\}\}|\{%.{0,300}?%\}|\{#\w.{0,300}?\}"  # templates
    r"|\{[+~=-]{2}.{1,300}?[+~=-]{2}\}"  # CriticMarkup
    r"|\[\[[^\W\d][^\[\],]*\]\]|\[![A-Za-z]+\]|@\[\w+\]|(?<![\w:]):{1,3}[a-z][\w-]+[\[{]"
    r"|\\[a-zA-Z]{2,}\{[^{}]*\}|^(?::{3}|!!! |\.\. [\w-]+::|#\+\w+|export (?:const|default) ).*"
)
ROLE = re.compile(r"(?:\{[a-z][\w:-]*\}|(?<!\S):[a-z][\w:-]*:)$")  # before a span of code


def mark_markup(soup: BeautifulSoup, note: Note) -> None:
    for text in soup.find_all(string=True):
        if text.find_parent(["pre", "code", "kbd", "svg"]):
            continue
        words, after = MARKER.sub("", str(text)), text.next_sibling
        is_before_code = isinstance(after, Tag) and after.name == "code"
        found = MARKUP.search(words) or (ROLE.search(words) if is_before_code else None)
        if found and not re.match(r"\{\{-? *(?:site|page|config)\.|\\(?:eqref|ref|cite)", found[0]):
            text.insert_after(note.mark(UNKNOWN, found[0]))  # the others have their own remarks
