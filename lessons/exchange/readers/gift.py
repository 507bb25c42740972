"""GIFT, as Moodle exports it and as people type it.

This is more lenient than Moodle where the meaning is clear: an empty line may be missing between
questions or stand among answers, and `=` or a formula's braces need no backslash.
"""

import re
from collections.abc import Callable, Iterator
from decimal import Decimal

from lessons.content.text_limits import lines_of
from lessons.conversion.refusal import Refused
from lessons.exchange import translation
from lessons.exchange.entries import Bank, Entry, NotUnderstood
from lessons.exchange.readers import moodle_xml
from lessons.exchange.translation import Answer

LINES_MAX = 100_000
MARKS_MAX = 500  # signs in one question that begin an answer or a gap
# While a question is taken apart, each escaped character is a noncharacter instead.
ESCAPED = "\\:#={}~n"
HIDDEN = "".join(chr(0xFDD0 + n) for n in range(len(ESCAPED)))
SHOWN = str.maketrans(HIDDEN, ESCAPED.replace("n", "\n"))
ESCAPE = re.compile(r"\\([\\:#={}~]|n(?!(?:e|eq|eg|u|ot|otin|abla|i|leq|geq|mid|exists)\b))")
FORMULA = re.compile(
    r"\$\$[^$\n]{1,500}\$\$|\\\((?:(?!\\\().){1,500}?\\\)|\\\[(?:(?!\\\[).){1,500}?\\\]"
)
CATEGORY = re.compile(r"\s*\$CATEGORY:(.*)", re.IGNORECASE)
NAME = re.compile(r"\s*::(.*?)::", re.DOTALL)
FORMAT = re.compile(r"\s*\[(html|markdown|plain|moodle)\]")
BRACES = re.compile(r"\{([^{}]*)\}")
TRUTH = re.compile(r"(T|TRUE|F|FALSE)\s*(?:#([^#]*)(?:#(.*))?)?", re.IGNORECASE | re.DOTALL)
WEIGHT = re.compile(r"\s*%\s*(-?\d+(?:[.,]\d+)?)\s*%")
LINE_MARK = re.compile(r"^[ \t]*[=~]", re.MULTILINE)
MARK = re.compile("~=|[=~]")  # `~=` is another spelling of `=`
MARK_AMONG_LINES = re.compile(
    r"^[ \t]*(?:~=(?![=>])|[=~])|(?<=\s)(?:~=|[=~])(?![\s=>])", re.MULTILINE
)

type Convert = Callable[[str], str]


def read(text: str, bank: Bank) -> None:
    if max(text.count("\n"), text.count("\r")) > LINES_MAX:
        raise Refused(f"The file has more than {LINES_MAX:,} lines. Split it.")
    category = ""
    for line, source in paragraphs(text):
        if named := CATEGORY.match(source):
            category = moodle_xml.category_of(named[1].translate(SHOWN), bank)
            continue
        with bank.entry(line=line, category=category) as entry:
            question(source, entry)


def hidden(line: str) -> str:
    def hide(sign: str) -> str:
        return HIDDEN[ESCAPED.index(sign)]

    line = ESCAPE.sub(lambda found: hide(found[1]), line)
    return FORMULA.sub(lambda found: re.sub("[{}=~#]", lambda one: hide(one[0]), found[0]), line)


def paragraphs(text: str) -> Iterator[tuple[int, str]]:
    """The first line and the source of each question or category."""
    lines: list[str] = []
    first = depth = 0
    after_gap = has_answers = False
    for number, written in enumerate(lines_of(text), 1):
        source = hidden(written).rstrip()
        line = source.lstrip()
        if not line or line.startswith("//"):
            after_gap = after_gap or not line
            continue
        if lines and begins_another(line, lines, depth > 0, has_answers, after_gap):
            yield first, "\n".join(lines)
            lines, depth, has_answers = [], 0, False
        first = first if lines else number
        lines.append(source if lines else line)
        depth += line.count("{") - line.count("}")
        after_gap, has_answers = False, has_answers or "}" in line
    if lines:
        yield first, "\n".join(lines)


def begins_another(
    line: str, before: list[str], is_open: bool, has_answers: bool, after_gap: bool
) -> bool:
    if CATEGORY.match(line) or CATEGORY.match(before[0]) or NAME.match(line):
        return True
    if is_open:
        return after_gap and not line.startswith(("=", "~", "#", "}"))
    if has_answers:
        return after_gap or (before[-1].endswith("}") and line[0].isupper() and "{" in line)
    only_name = len(before) == 1 and NAME.fullmatch(before[0])
    return after_gap and not (only_name or line.startswith("{"))


def question(source: str, entry: Entry) -> None:
    if named := NAME.match(source):
        entry.name, source = named[1].translate(SHOWN).strip(), source[named.end() :]
    form = "moodle"
    if stated := FORMAT.match(source):
        form, source = stated[1], source[stated.end() :]

    def convert(text: str) -> str:
        own = FORMAT.match(text)
        words = text[own.end() if own else 0 :].translate(SHOWN).strip()
        return moodle_xml.converted(entry, words, own[1] if own else form)

    if sum(map(source.count, "=~{")) > MARKS_MAX:
        raise NotUnderstood(f"it has more than {MARKS_MAX} answers or gaps.")
    groups = list(BRACES.finditer(source))
    if len(groups) > 1:
        groups = [one for one in groups if looks_like_answers(one[1].strip())] or groups
    if len(groups) != 1:
        entry.written.prompt = convert(source)
        raise NotUnderstood(why_no_question(source, len(groups)))
    before, after = source[: groups[0].start()], source[groups[0].end() :]
    entry.written.prompt = convert(prompt_of(before, after))
    body, _, general = groups[0][1].partition("####")
    translation.explain(entry, convert(general))
    answers(body.strip(), entry, convert)


def prompt_of(before: str, after: str) -> str:
    """Answers within a sentence leave a gap. A full stop after a finished one is a slip."""
    rest = re.sub(r"</?\w+\s*/?>|\s", "", after)
    if rest == "." and before.rstrip().endswith((".", "?", "!")):
        return before
    return f"{before}_____{after}" if rest else before + after


def looks_like_answers(body: str) -> bool:
    return not body or body[0] in "=~#" or bool(TRUTH.fullmatch(body)) or "~" in body


def why_no_question(source: str, groups: int) -> str:
    if groups:
        return f"it has {groups} gaps or sets of answers, and a question here has one."
    if "{" in source:
        return "its answers have no closing brace."
    return "it has no answers in braces, so it is a description and not a question."


def answers(body: str, entry: Entry, convert: Convert) -> None:
    if not body:
        entry.original_type = "essay"
        translation.become(entry, "essay")
    elif truth := TRUTH.fullmatch(body):
        entry.original_type = "truefalse"
        wrong = Answer(feedback=convert(truth[2] or ""))
        right = Answer(share=translation.ALL, feedback=convert(truth[3] or ""))
        true, false = (right, wrong) if truth[1][0] in "Tt" else (wrong, right)
        translation.true_or_false(entry, true, false)
    elif body.startswith("#"):
        entry.original_type = "numerical"
        given = [weighed(mark, text, convert) for mark, text in marked(body[1:].strip())]
        translation.numeric(entry, [with_span(entry, one) for one in given])
    elif re.match(r"\d*:[A-Z_]+:", body):
        raise NotUnderstood("it is an embedded answer (cloze), which the site does not have.")
    else:
        listed(marked(body), entry, convert)


def listed(parts: list[tuple[str, str]], entry: Entry, convert: Convert) -> None:
    marks = {mark for mark, _ in parts}
    given = [weighed(mark, text, convert) for mark, text in parts]
    if "~" in marks:
        entry.original_type = "multichoice"
        for one in given:
            one.text = convert(one.text)
        is_single = "=" in marks and (
            any(one.is_right for one in given) or sum(one.share > 0 for one in given) < 2
        )
        is_single |= not any(answer.share > 0 for answer in given)
        (translation.single if is_single else translation.multiple)(entry, given)
    elif all("->" in one.text for one in given):
        entry.original_type = "matching"
        sides = [(one.text.partition("->"), one.feedback) for one in given]
        if any(not one.is_right for one in given):
            entry.note("Each pair now earns an equal part of the points.")
        pairs = [
            (Answer(text=convert(left), feedback=said), convert(f"[plain]{right}"))
            for (left, _, right), said in sides
        ]
        translation.matching(entry, pairs)
    else:
        entry.original_type = "shortanswer"
        for one in given:
            one.text = re.sub(f"^{FORMAT.pattern}", "", one.text).translate(SHOWN).strip()
        translation.short(entry, given, wildcards=True)


def marked(body: str) -> list[tuple[str, str]]:
    """Each answer with its `=` or `~`. Where they stand on lines of their own, such a sign within
    a line is text, unless it begins a word.
    """
    by_line = len(LINE_MARK.findall(body)) > 1
    marks = list((MARK_AMONG_LINES if by_line else MARK).finditer(body))
    ends = [*(one.start() for one in marks), len(body)]
    parts = [(one[0][-1], body[one.end() : end]) for one, end in zip(marks, ends[1:], strict=True)]
    if first := body[: ends[0]].strip():
        is_choice = any(mark == "~" and text.strip()[:1] != "#" for mark, text in parts)
        parts.insert(0, ("~" if is_choice else "=", first))
    return parts


def weighed(mark: str, text: str, convert: Convert) -> Answer:
    """Its text is still as written."""
    share = Decimal(mark == "=")
    if weight := WEIGHT.match(text):
        share, text = translation.number(weight[1].replace(",", ".")) / 100, text[weight.end() :]
    words, _, feedback = text.partition("#")
    if "->" in words and not feedback.strip():  # a pair has no feedback, so this is `-> C#`
        words = text
    return Answer(text=words.strip(), share=share, feedback=convert(feedback))


def with_span(entry: Entry, answer: Answer) -> Answer:
    answer.text = answer.text or "*"
    if answer.text != "*":
        low, dots, high = answer.text.partition("..")
        value, _, tolerance = answer.text.partition(":")
        if dots:
            answer.span = translation.read_key(entry, low), translation.read_key(entry, high)
        else:
            key = translation.read_key(entry, value)
            answer.span = translation.around(key, translation.number(tolerance or "0"))
    return answer
