"""Finds the passages that stand under a condition, and leaves out those that `conditions` does not
grant. A condition that is never closed reaches to the end of its file.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

from lessons.content.text_limits import PARAGRAPH_MAX
from lessons.pasting.notes import comments, conditions, pairs, solutions
from lessons.pasting.notes.conditions import Verdict
from lessons.pasting.notes.inline_rules import ELEMENTS, read_attributes
from lessons.pasting.notes.note import CODE, Note, compile_outside_code
from lessons.pasting.private_names import is_restricting, judge_markup
from lessons.pasting.private_titles import FOLDED

UNCLOSED = "A condition is never closed, so the rest of its file was left out."
LOOPS = "A template's conditions and loops are not run, so they were left out with their text."
LIQUID = r"\{%[-+]?\s*+"
RAW_START = rf"{LIQUID}raw *-?%\}}"
RAW = rf"{RAW_START}{pairs.skip_to(RAW_START)}{LIQUID}endraw *-?%\}}"
CONTROL = "if|unless|for|capture|case|macro|ifdef|ifversion"
TEX_IF = r"\\if(?!f\b|thenelse|toggle|bool|[a-z]*empty|strequal)[a-zA-Z@]*+"
# How each language opens, divides and closes a condition. What follows the opening is its test.
BRACKETS = [
    (
        rf"{LIQUID}(?:{CONTROL})\b(?P<test>(?s:.){{0,1000}}?)[-+]?%\}}",
        rf"{LIQUID}else\s*[-+]?%\}}",
        rf"{LIQUID}(?:end|/)(?:{CONTROL})\s*[-+]?%\}}",
    ),
    (r"\{\{-? *(?:if|with|range) [^{}]*\}\}", "", r"\{\{-? *end *-?\}\}"),  # Go
    (r"\{\{? *#(?:if|unless|each)\b[^{}]*\}\}?", "", r"\{\{? */(?:if|unless|each) *\}\}?"),
    (r"<%[-_*]? *(?:if|unless)\b[^%]*%>", "", r"<%[-_*]? *(?:end|\}) *[-_]?%>"),  # ERB and EJS
    (r"\$if\([\w.-]+\)\$", "", r"\$endif\$"),  # Pandoc
    (
        r"(?:^|<|<!-- *)[#@!]if(?:n?def|eq|(?= ))\b.*",
        "",
        r"(?:^|<|<!-- *)[#@!]endif\b.*",
    ),
    (
        r"<!-- *(?i:if)\b.{0,500}?-->",
        "",
        r"<!-- *(?i:end ?if|/if).{0,500}?-->",
    ),
    (r"^if(?:n?def|eval)::.*\[.*\]", "", r"^endif::.*"),  # AsciiDoc
    (rf"(?<!\\newif)(?<![\w:]){TEX_IF}", r"\\else\b", r"\\fi\b"),
]
COMPILED = [[re.compile(part or "(?!)", re.MULTILINE) for part in parts] for parts in BRACKETS]
MAY_BE_WORDS = re.compile(r"<!-- *(?i:if)|[^#@!]*[#@!]if ")  # which opens only if it is closed
TEMPLATE = rf"(?:\{{\{{[<%] *|{LIQUID})"
ATTRIBUTES = r"(?:\"[^\"]*+\"|'[^'\n]*+'|\{(?:[^{}]|\{[^{}]*+\})*+\}|[^<>{}\"']){0,500}+"
OPENING = compile_outside_code(
    rf"(?P<raw>{RAW})"
    rf"|(?P<bracket>{'|'.join(parts[0].replace('?P<test>', '') for parts in BRACKETS)})"
    r"|(?P<division>(?<!:):{3,}+ *+(?:\{[^{}]*+\}|\{.*\}|[\w-]+).*)"
    r"|(?P<span>\]\{[^{}]*+\})"
    rf"|(?P<template>(?:\{{\{{[<%] *|{LIQUID})[\w/.-]++(?s:.){{0,1000}}?(?:[>%]\}}\}}|%\}}))"
    r"|(?P<choice>\{\{[^{}\n]{1,500} if [^{}\n]++\}\})"
    rf"|(?P<element><[A-Za-z][\w.-]*+{ATTRIBUTES}(?<!/)>)"
    r"|(?P<region><!-- *(?i:begin|start)[ :_-]+[\w -]+?-->)"
    r"|(?P<indented>^[ \t]*+\.\. (?:only|ifconfig)::.*)"
    r"|(?P<expression>(?<![\\$\w{}^_])\{[\s!()=>]*+[A-Za-z_][\w.]*+[^{}\n$]{0,200}?"
    r"(?:&&|\|\||\?)(?:\s*+\(?\s*+[<\"'`]| *\( *\n))"
    r"|(?P<command>\\(?:begin\{\w+\*?\}|[a-zA-Z]++(?:<[^<>\n]*>)?(?=\s*\{)))"
)
NAME = re.compile(r"\w[\w/.-]*")
COMPUTED = re.compile(r"`+(?:r|\{(?:r|python|julia)\}) |[ \t>]*```+ *\{(?:r|python|julia)\b")
CHOOSING = re.compile(r"\b(?:if|ifelse|if_else|switch|case_when)\b|&&|\|\||[\"']\)\[")
PRINTING = re.compile(r"""(?:results *=|output:) *["']?asis""")  # so what it prints is text
FOLDING = re.compile("(?i)details|expand|collaps|spoiler|dropdown|accordion|toggle")
ENVIRONMENT = re.compile(  # of LaTeX, beside those with the names of `conditions.STYLING`
    r"(?i)matrix|array|align|cases|gather|split|multline|tabular|itemize|enumerate|description"
    r"|verbatim|listing|minted|picture|tikz|algorithm|equation|math|tree|document|frame|minipage|^cd$"
)
HIDING_TEXT = re.compile(r"""["'](?:\\n)*(?:<!--|:::+ *\{?\.|\\+begin\{comment|\\+iffalse)""")
SHOWING_TEXT = re.compile(r"""(?:-->|:::|\\end\{comment\}|\\fi)(?:\\n)*["']""")
RAW_LATEX = re.compile(r"\{=(?:la)?tex\}")
CODE_SPAN = re.compile(CODE, re.MULTILINE)
OF_THE_SITE = re.compile(r"\b(?:site|page|config|jekyll)\.|solution|answer")


def compile_pair(opener: str, closer: str) -> re.Pattern[str]:
    """For `pairs`, and without what a template only quotes."""
    return re.compile(f"(?P<skipped>{RAW})|(?P<closer>{closer})|{opener}", re.MULTILINE)


BRACKET_PAIRS = {row[0]: compile_pair(row[0].pattern, row[2].pattern) for row in COMPILED}
TEMPLATES = compile_pair(
    rf"{TEMPLATE}(?P<opened>{NAME.pattern})",
    rf"{TEMPLATE}(?:/ *|end_?)(?P<closed>{NAME.pattern}?) *-?[>%]\}}\}}?",
)
TAGS = compile_pair(r"<(?P<opened>[\w.-]++)(?:\s[^<>]*)?(?<!/)>", r"</(?P<closed>[\w.-]++)\s*>")
ENVIRONMENTS = compile_pair(r"\\begin\{(?P<opened>[a-zA-Z]+)", r"\\end\{(?P<closed>[a-zA-Z]+)\*?\}")
REGIONS = compile_pair("(?!)", r"<!-- *(?i:end|stop)\b.{0,500}?-->")
RAW_PAIRS = re.compile(rf"(?P<closer>{LIQUID}endraw)|{RAW_START}")
BRACES = compile_pair(r"(?<!\\)\{", r"(?<!\\)\}")
CLOSER = re.compile(
    r"(?:\{[{%][^{}]*[%}]\}|<[^<>]*>|:{3,}|\\end\{[^{}]*\}|\\fi|\$endif\$|(?:[#@!]|\n)endif.*|\})\Z"
)
CLOSER_LENGTH_MAX = 200


class Passage(NamedTuple):
    start: int
    end: int | None  # None if it is never closed
    remark: str  # or "", if nothing is lost
    kept: str = ""  # the branch that readers get
    lost: str = ""  # without its markup, or "" if it can only be shown as it was written


Match = re.Match[str]


def remove_conditional(text: str, note: Note) -> str:
    pieces, position = [], 0
    for start, end, remark, kept, lost in find_passages(text, note):
        reason, label = remark if end else UNCLOSED, note.locate(text[start:end])
        if lost.strip():
            marker = note.omit(reason, lost, label)
        else:
            marker = note.omit_code(reason, text[start:end], label=label) if remark else ""
        pieces += [text[position:start], marker, remove_conditional(kept, note)]
        position = end or len(text)
    return "".join(pieces) + text[position:]


def find_passages(text: str, note: Note) -> list[Passage]:
    found: list[Passage] = []
    position = 0
    while opening := OPENING.search(text, position):
        passage = FINDERS["code" if opening["code"] else opening.lastgroup or ""](opening, note)
        position = (passage.end or len(text)) if passage else opening.end()
        while passage and found and passage.start < (found[-1].end or 0):  # a span around them
            passage = passage._replace(start=min(passage.start, found.pop().start))
        found += [passage] if passage else []
    return found


def leave_out(opening: Match, end: int | None, verdict: Verdict = None) -> Passage | None:
    return None if verdict else enclose(opening, end, conditions.describe(verdict))


def enclose(opening: Match, end: int | None, remark: str) -> Passage:
    body = "" if opening.groupdict().get("code") else opening.string[opening.end() : end]
    closer = CLOSER.search(body, max(0, len(body) - CLOSER_LENGTH_MAX)) if end else None
    body = body[: closer.start()] if closer else body
    return Passage(opening.start(), end, remark, lost=body.removeprefix("{"))


def find_end(opening: Match, pattern: re.Pattern[str], name: str = "") -> int | None:
    return pairs.find_end(pattern, opening.string, opening.end(), name)


def find_bracket(opening: Match, note: Note) -> Passage | None:
    text, start = opening.string, opening.start()
    opener, divider, closer = next(row for row in COMPILED if row[0].match(text, start))
    closing = pairs.find_closing(BRACKET_PAIRS[opener], text, opening.end())
    remark = LOOPS if opening[0].startswith("{") else conditions.UNDECIDED
    if closing is None:
        is_words = MAY_BE_WORDS.match(opening[0]) and not pairs.find_closing(
            compile_pair("(?!)", closer.pattern), text, opening.end()
        )
        return None if is_words else enclose(opening, None, remark)
    body = text[opening.end() : closing.start()]
    test = re.fullmatch(rf"(?:{LIQUID}if |\\if) *(true|false) *(?:-?%\}})?", opening[0])
    if not test or opener.search(body) or re.search(rf"{LIQUID}el(?:s?e? ?if)", body):
        return Passage(start, closing.end(), remark, lost=body)
    met, unmet = [*divider.split(body, 1), ""][:2]
    kept, lost = (met, unmet) if test[1] == "true" else (unmet, met)
    return Passage(start, closing.end(), conditions.UNMET if lost.strip() else "", kept, lost)


def find_division(opening: Match, note: Note) -> Passage | None:
    attributes = read_attributes(re.sub(" *= *", "=", opening[0]))
    attributes["class"] += " " + "".join(re.findall(r"^:+ *([\w-]+)", opening[0]))
    verdict = conditions.judge_attributes(attributes, note)
    return None if verdict else leave_out(opening, comments.find_division_end(opening), verdict)


def find_span(opening: Match, note: Note) -> Passage | None:
    """Its attributes come last, so it is read backwards."""
    verdict = conditions.judge_attributes(read_attributes(re.sub(" *= *", "=", opening[0])), note)
    if verdict:
        return None
    text, depth = opening.string, 0
    reach = max(0, opening.start() - PARAGRAPH_MAX)
    start = max(reach, text.rfind("\n\n", reach, opening.start()) + 1)
    paragraph = CODE_SPAN.sub(lambda code: " " * len(code[0]), text[start : opening.start() + 1])
    for bracket in reversed(list(re.finditer(r"(?<!\\)[\[\]]", paragraph))):
        depth += 1 if bracket[0] == "]" else -1
        if not depth:  # otherwise, all of its paragraph goes
            start += bracket.start()
            break
    words = text[start : opening.start()].removeprefix("[")
    return Passage(start, opening.end(), conditions.describe(verdict), lost=words)


def find_template(opening: Match, note: Note) -> Passage | None:
    """A shortcode of Hugo or a block of Liquid, which need not have an end."""
    if re.match(r"\W*/", opening[0]) or re.search(r"/ *[>%]\}", opening[0]):
        return None
    end = find_end(opening, TEMPLATES, "".join(NAME.findall(opening[0])[:1]))
    if end is None:
        verdict = conditions.judge_attributes(read_tag(opening[0]), note)
        return leave_out(opening, opening.end(), verdict)
    return judge_wrapper(opening, end, note)


def find_element(opening: Match, note: Note) -> Passage | None:
    """An element of HTML or a component of MDX."""
    name = NAME.findall(opening[0])[0]
    verdict = conditions.judge_attributes(read_tag(opening[0]), note)
    if verdict and name.lower() in ELEMENTS and not name.istitle():
        return None
    end = find_end(opening, TAGS, name)
    if not verdict:
        return leave_out(opening, opening.end() if name == "img" else end, verdict)
    is_component = name[0].isupper() or "-" in name or is_restricting(name) or judge_markup(name)
    return judge_wrapper(opening, end, note) if is_component else None


def read_tag(tag: str) -> dict[str, str]:
    written = re.findall(r"(?<![\w-])([\w-]++) *= *(\"[^\"]*\"|'[^']*'|\{.*\}|[^\s>]+)", tag)
    return {key.replace("className", "class"): value.strip("\"'") for key, value in written}


def judge_wrapper(opening: Match, end: int | None, note: Note) -> Passage | None:
    name = NAME.findall(opening[0])[0]
    if end is None or comments.is_opening(opening[0]):
        return None
    if judge_markup(name):
        return enclose(opening, end, solutions.LEFT_OUT)
    if FOLDING.search(name) and not opening[0].startswith("<details"):  # which keeps its title
        return enclose(opening, end, f"A passage was left out. {FOLDED}")
    if not conditions.is_styling(name) and name.lower() not in ELEMENTS:
        return enclose(opening, end, conditions.UNKNOWN_TEMPLATE)
    return leave_out(opening, end, conditions.judge_attributes(read_tag(opening[0]), note))


def find_region(opening: Match, note: Note) -> Passage | None:
    """Such as `<!-- begin instructor -->`, which a script of the author cuts out."""
    name = re.split("[ :_-]+", opening[0][4:-3].strip(), maxsplit=1)[-1]
    if not (is_restricting(name) or judge_markup(name)):
        return None
    return leave_out(opening, find_end(opening, REGIONS))


def find_indented(opening: Match, note: Note) -> Passage | None:
    """A directive of reStructuredText."""
    name, _, argument = opening[0].partition("::")
    verdict = conditions.evaluate(argument) if name.endswith("only") else None
    depth = len(opening[0]) - len(opening[0].lstrip())
    body = re.compile(rf"(?:\s*\n[ \t]{{{depth + 1},}}\S.*)*").match(opening.string, opening.end())
    return leave_out(opening, body.end() if body else None, verdict)


def find_expression(opening: Match, note: Note) -> Passage | None:
    """Of MDX, such as `{isStaff && <p>…</p>}`."""
    end = find_end(opening, BRACES)
    return Passage(opening.start(), end, conditions.UNDECIDED) if end else None


def find_command(opening: Match, note: Note) -> Passage | None:
    """An environment of LaTeX, or a command with all its arguments."""
    name = re.findall(r"[a-zA-Z]+", opening[0].removeprefix("\\begin{"))[0]
    if opening[0].startswith("\\begin{"):
        if ENVIRONMENT.search(name) or conditions.is_styling(name):
            return None
        return leave_out(opening, find_end(opening, ENVIRONMENTS, name))
    is_private = len(name) > 3 and (is_restricting(name) or judge_markup(name))
    if not (is_private or re.match(r"\\(?:if(?!f\b)|note\b|mode<)", opening[0])):
        return None
    end: int | None = opening.end()
    while end and (brace := re.compile(r"[ \t]*(?:%.*)?\n?[ \t]*\{").match(opening.string, end)):
        end = find_end(brace, BRACES)
    return leave_out(opening, end) if end != opening.end() else None


def find_in_code(code: Match, note: Note) -> Passage | None:
    """Code is only shown, unless a generator runs it or reads the templates in it."""
    text, is_choosing = code.string, COMPUTED.match(code[0]) and CHOOSING.search(code[0])
    if is_choosing and HIDING_TEXT.search(code[0]):  # it writes the start of a comment
        return leave_out(code, find_later_code(code, SHOWING_TEXT))
    if is_choosing and (not code["fence"] or PRINTING.search(code[0])):
        return leave_out(code, code.end())
    is_latex = RAW_LATEX.search(code[0]) or RAW_LATEX.match(text, code.end())
    if is_latex and re.search(rf"(?<!\\newif){TEX_IF}|\\begin\{{(?:comment|solution)", code[0]):
        return leave_out(code, find_later_code(code, re.compile(r"\\fi\b|\\end\{[cs]o")))
    opening = COMPILED[0][0].search(text, *code.span()) if code["fence"] else None
    if opening is None or pairs.find_closing(RAW_PAIRS, text, opening.start()):
        return None
    is_jekyll = "_config.yml" in note.folder.files and not note.folder.has_book
    passage = find_bracket(opening, note) if is_jekyll or OF_THE_SITE.search(opening[0]) else None
    return passage._replace(lost="") if passage and passage.end else None


def find_later_code(code: Match, sign: re.Pattern[str]) -> int | None:
    """Returns the end of the first code with the sign, from this one on."""
    spans = CODE_SPAN.finditer(code.string, code.start())
    return next((span.end() for span in spans if sign.search(span[0])), None)


FINDERS: dict[str, Callable[[Match, Note], Passage | None]] = {
    "code": find_in_code,
    "raw": lambda opening, note: None,
    "bracket": find_bracket,
    "division": find_division,
    "span": find_span,
    "template": find_template,
    "choice": lambda opening, note: leave_out(opening, opening.end()),
    "element": find_element,
    "region": find_region,
    "indented": find_indented,
    "expression": find_expression,
    "command": find_command,
}
