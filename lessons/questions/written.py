"""A question as its author wrote it, in parts: what a form edits and a question bank carries.

The block in the lesson is the only thing that is stored. `read` takes one apart, and `block` writes
one in which no text can be mistaken for the syntax around it.
"""

import re
import secrets
from collections import defaultdict
from decimal import Decimal
from itertools import pairwise

import msgspec

from lessons.content.blocks import options_of
from lessons.questions import body_lines, numbers, registry
from lessons.questions.forms import Row, Rows
from lessons.questions.model import Answers, Raw

FENCE = re.compile(r"^( {0,3})(?=:::)", re.MULTILINE)
OPTION_NAME = re.compile(r"[a-z][a-z0-9_-]*")
BAR = re.compile(r"(?<=\s)\|(?=\s|$)")
TEXTS = ("text", "answer", "feedback", "condition")
NUMBERS = ("points", "weight", "atol", "rtol")  # options and columns


class Written(msgspec.Struct, kw_only=True):
    """All texts are CommonMark."""

    uid: str = ""
    options: dict[str, str] = {}
    prompt: str = ""
    rows: list[Row] = []

    @property
    def type(self) -> str:
        return self.options.get("type", "")


class Malformed(ValueError):
    """The block has a line that no field could hold, so writing it back would lose that line."""


def layout_of(question: Written) -> Rows | None:
    return registry.type_of(question.type).author_form(question.options).rows


def read(uid: str, source: str) -> Written:
    """`source` is what stands between the fences. Raises Malformed."""
    options, body, _ = options_of(source)
    question = Written(uid=uid, options=options, prompt=body.strip("\r\n"))
    layout = layout_of(question)
    if layout is None:
        return question
    raw = Raw(
        uid=uid, options=options, body=body, line=1, body_line=1, source="", render=lambda *_: ""
    )
    answers = Answers()
    question.rows = [row(text, layout) for _, text in body_lines.split(raw, layout.start, answers)]
    if answers.problems:
        raise Malformed(answers.problems[0].what)
    question.prompt = answers.prompt.strip("\r\n")
    columns_from_options(question, layout)
    return question


def row(text: str, layout: Rows) -> Row:
    found = layout.pattern.fullmatch(text)
    if not found:
        raise Malformed(f"The line {text[:40]!r} cannot be read.")
    values = found.groupdict("")
    values[layout.last], values["feedback"] = body_lines.feedback(values[layout.last])
    return values


def columns_from_options(question: Written, layout: Rows) -> None:
    def listed(option: str, sign: str) -> list[list[str]]:
        entries = question.options.get(option, "").split(",")
        return [[part.strip() for part in one.split(sign)] for one in entries if one.strip()]

    weights = {one[0]: one[-1] for one in listed("weights", "=")}
    edges = [edge for chain in listed("before", "<") for edge in pairwise(chain)]
    for one in question.rows:
        if layout.has("weight"):
            one["weight"] = weights.get(one["id"], "")
        if layout.has("pinned"):
            one["pinned"] = "x" * ([one["id"]] in listed("pinned", ","))
        if layout.has("after"):
            one["after"] = " ".join(first for first, then in edges if then == one["id"])


def options_from_columns(rows: list[Row], layout: Rows) -> dict[str, str]:
    options = {}
    if layout.has("weight"):
        weighed = [one for one in rows if one["weight"] and one["text"]]
        options["weights"] = ", ".join(f"{one['id']}={one['weight']}" for one in weighed)
    if layout.has("pinned"):
        options["pinned"] = ", ".join(one["id"] for one in rows if one["pinned"])
    if layout.has("after"):
        ids = {one["id"] for one in rows}
        options["before"] = ", ".join(
            f"{first} < {one['id']}"
            for one in rows
            for first in one["after"].split()
            if first in ids
        )
    if layout.has("points") and rows:
        points = (body_lines.number(one["points"]) or Decimal(0) for one in rows)
        options["points"] = numbers.shortest(sum(points, Decimal(0)))
    return options


def block(question: Written) -> str:
    """The block with its fences. Empty rows and options are left out."""
    layout, options, lines = layout_of(question), with_numbers(question.options), []
    prompt = FENCE.sub(r"\1\\", "\n".join(question.prompt.splitlines()).strip("\n"))
    if layout is not None:
        rows = filled([with_numbers(one) for one in question.rows])
        options |= options_from_columns(rows, layout)
        prompt = re.sub(f"^(?={layout.start})", " ", prompt, flags=re.MULTILINE)
        lines = [line(n, one, layout) for n, one in enumerate(rows, 1)]
    head = [
        f":{name}: {one_line(value)}"
        for name, value in options.items()
        if value.strip() and OPTION_NAME.fullmatch(name)
    ]
    gap = [""] if prompt.lstrip().startswith(":") else []  # or it could be read as an option
    body = [*gap, prompt, *([""] if lines else []), *lines]
    return "\n".join([f":::{{question}} {one_line(question.uid)}", *head, *body, ":::"])


def with_numbers(fields: dict[str, str]) -> dict[str, str]:
    """Numbers as a block writes them, so that `2,5` and `.5` can be typed into a form."""
    return fields | {name: as_number(fields[name]) for name in NUMBERS if name in fields}


def as_number(typed: str) -> str:
    """What can be read in two ways or in none stays as it is, for the question's type to judge."""
    found = numbers.readings(typed.strip())
    is_written = body_lines.number(typed) is not None and not typed.startswith(".")
    return numbers.shortest(Decimal(found[0])) if len(found) == 1 and not is_written else typed


def filled(rows: list[Row]) -> list[Row]:
    """The rows that say something, each with its ids. Equal right sides of pairs share one."""
    found: list[Row] = []
    pairs: dict[str, str] = {}
    for given in rows:
        one = defaultdict(str, {name: one_line(value) for name, value in given.items()})
        if any(one[name] for name in TEXTS):
            one["id"] = one["id"] or new_id()
            if one["answer"] not in pairs:
                is_free = one["pair"] and one["pair"] not in pairs.values()
                pairs[one["answer"]] = one["pair"] if is_free else new_id()
            one["pair"] = pairs[one["answer"]]
            found.append(one)
    return found


def new_id() -> str:
    """Random, because a student's page has the ids: counting them would give an order away."""
    return secrets.token_hex(3)


def line(number: int, values: Row, layout: Rows) -> str:
    safe = values.copy()
    safe[layout.last] = BAR.sub(r"\\|", values[layout.last])
    text = layout.line(number, safe)
    return f"{text} | {values['feedback']}" if values["feedback"] else text


def one_line(text: str) -> str:
    return " ".join(part.strip() for part in text.splitlines() if part.strip())
