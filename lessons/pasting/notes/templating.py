"""What a site's generator does before it reads Markdown: Jekyll's Liquid, Quarto's shortcodes and
MkDocs's snippets. Only the uploaded files can be included, and no template is run.
"""

import base64
import re
from html import escape
from textwrap import indent

from lessons.conversion.refusal import Refused
from lessons.pasting.html import escaped, fence_for
from lessons.pasting.notes import SUFFIXES
from lessons.pasting.notes.comments import remove_comments
from lessons.pasting.notes.folder import get_suffix
from lessons.pasting.notes.note import (
    Note,
    compile_outside_code,
    get_text,
    replace_outside_code,
    split_properties,
)
from lessons.pasting.notes.notebooks import write_code

INCLUDED_LENGTH_MAX = 1_000_000
HIGHLIGHT = compile_outside_code(
    r"(?P<indent>^[ \t]*+)?\{%-? *highlight +(?P<language>[\w+#-]+)[^%]*%\} *\n?"
    r"(?P<body>(?s:.*?))\s*\{%-? *endhighlight *-?%\}"
)
RAW = re.compile(r"^[ \t]*\{%-? *(?:end)?raw *-?%\} *\n|\{%-? *(?:end)?raw *-?%\}", re.MULTILINE)
SNIPPET = re.compile(r"^(?P<indent>[ \t]*+)-+8<-+ +[\"'](?P<snippet>.+)[\"'] *$", re.MULTILINE)
TAG = compile_outside_code(
    r"(?P<raw>\{%-? *raw *-?%\}(?s:.*?)\{%-? *endraw *-?%\})"
    r"|(?P<conditional>\{%-? *(?P<condition>if|unless|for|capture) "
    r"(?:\{%-? *(?P=condition) (?s:.*?)end(?P=condition) *-?%\}|(?s:.))*?"
    r"\{%-? *end(?P=condition) *-?%\})"
    r"|(?:\{%-?|\{\{[<%]) *+(?P<tag>/?[\w-]++)\s*+(?P<arguments>(?s:.{0,1000}?))"
    r"\s*(?:[>%]\}\}|-?%\})"
    r"|\{\{-? *+(?P<value>(?:site\.|page\.|config\.|[\"'])[^{}\n]*?) *-?\}\}"
    rf"|{SNIPPET.pattern}|data:image/[\w+.-]+;base64,(?P<picture>[A-Za-z0-9+/]++)=*"
)
ARGUMENT = re.compile(r"(\w+) *= *([\"'])(.*?)\2")
NOT_RUN = "Template commands are not run, so they and what they would show were left out."
WITHHELD = "A page includes a file that was left out."
NO_VALUE = "A template's variable has no value here, so its name is shown."
NOT_INCLUDED = "“(Missing file)” marks an included file that is absent, not text, or circular."


def expand(text: str, note: Note, including: tuple[str, ...] = ()) -> str:
    """Also removes the comments. `including` has the files whose inclusion led to this text."""
    including = including or (note.path,)

    def include_code(snippet: re.Match[str]) -> str:
        path = note.folder.find(snippet["snippet"], including[-1])
        if path in note.folder.withheld:
            return note.mark(WITHHELD, path)
        if path:
            note.folder.used.add(path)
            return indent(note.folder.read(path).rstrip(), snippet["indent"])
        return snippet["indent"] + "(Missing file)" + note.mark(NOT_INCLUDED, snippet["snippet"])

    def replace(match: re.Match[str]) -> str:
        if match["code"] or match["raw"]:
            return SNIPPET.sub(include_code, RAW.sub("", match[0]))
        if match["conditional"]:  # which may be what hides the solutions
            return note.mark(NOT_RUN, match[0].partition("}")[0] + "}")
        if digits := match["picture"]:
            return note.folder.embed(base64.b64decode(digits + "A" * (len(digits) % 4 == 1) + "=="))
        if match["snippet"]:
            return indent(include(match["snippet"], note, including), match["indent"])
        if match["value"]:
            value = evaluate(match["value"], note)
            return match[0] + note.mark(NO_VALUE, match[0]) if value is None else value
        return expand_tag(match, note, including)

    text = remove_comments(replace_outside_code(HIGHLIGHT, write_fence, text), note)
    return TAG.sub(replace, text)


def write_fence(match: re.Match[str]) -> str:
    fence = (match["indent"] or "") + fence_for(match["body"], 3)
    return f"\n{fence}{match['language']}\n{match['body']}\n{fence}\n"


def evaluate(expression: str, note: Note) -> str | None:
    """Filters are ignored, because the usual ones only put the site's address before a path."""
    value = expression.partition("|")[0].strip()
    scope, _, name = value.partition(".")
    if value[0] in "\"'":
        return value.strip("\"'") if re.fullmatch(r"([\"'])[^\"']*\1", value) else None
    if value in ("site.baseurl", "site.url", "site.github.url"):
        return ""
    return get_text(note.properties if scope == "page" else note.folder.settings, name) or None


def expand_tag(match: re.Match[str], note: Note, including: tuple[str, ...]) -> str:
    tag, first = match["tag"], "".join(match["arguments"].split()[:1]).strip("\"'")
    named = {name: escape(value) for name, _, value in ARGUMENT.findall(match["arguments"])}
    picture = next((v for v in named.values() if re.search(r"\.(png|jpe?g|gif|svg|webp)$", v)), "")
    if tag in ("link", "post_url", "ref", "relref"):
        return f"/{first.lstrip('/')}"
    if tag == "meta" and note.get_property(first):
        return note.get_property(first)
    if tag == "video" and first.startswith("http"):
        return f'<iframe src="{escape(first)}"></iframe>'
    if picture:  # every theme has its own template for figures
        caption = named.get("caption") or named.get("description") or named.get("title", "")
        return f'<img src="{picture}" alt="{named.get("alt", caption)}" title="{caption}">'
    if tag == "include" and "content" in named:  # and for callouts
        return f"> [!{first.partition('.')[0]}]\n> {named['content']}\n"
    if tag.startswith("include") and not named:
        return include(first, note, including)
    return note.mark(NOT_RUN, match[0])


def include(address: str, note: Note, including: tuple[str, ...]) -> str:
    path = note.folder.find(address, including[-1])
    if path in note.folder.withheld:
        return note.mark(WITHHELD, path)
    if (
        not path
        or path in including
        or get_suffix(path) == ".ipynb"
        or b"\0\0" in note.folder.files[path]
    ):
        return f"(Missing file: {escaped(address)}){note.mark(NOT_INCLUDED, address)}"
    note.folder.used.add(path)
    if get_suffix(path) not in (*SUFFIXES, ".html", ".svg", ".txt"):
        return write_code(note.folder.read(path).rstrip(), get_suffix(path)[1:])
    text = expand(split_properties(note.folder.read(path))[1], note, (*including, path))
    if len(text) > INCLUDED_LENGTH_MAX:
        raise Refused(f"{path} is too long for a lesson, with what it includes. Divide it.")
    return text.strip("\n")
