"""Warns of what readers would not see as its author meant it."""

import re
from collections.abc import Iterator

from markdown_it.token import Token

from lessons.content import diagrams, maths
from lessons.content.problems import Problem

VERBATIM = re.compile(r"(`++).+?\1", re.DOTALL)
# A pattern of the source, and what to say if it is left over as text.
LEFTOVERS = (
    (
        re.compile(r"(?<!\\)<!--"),
        "Readers see this comment.",
        "a closed comment outside questions and guides, with no heading or block in it.",
        "<!-- For next year -->",
        "Delete it if it is not meant for them.",
    ),
    (
        re.compile(
            r"(?<![\\$])(?:\$\$(?!\$)|\$ [^$\n]*[^\s$\d] \$(?!\d)|\$ [^$\n]*[\\^_=+][^$\n]*\$(?!\d)"
            r"|\\(?:begin|d?frac|sqrt|text)\{|\\(?:cdot|times|leq?|geq?|lfloor|log|sum)\b)"
        ),
        "Readers see this formula as it is typed.",
        "dollar signs that touch the formula, or $$ as a paragraph with no empty line in it.",
        maths.EXAMPLE,
        "Select it, and press Formula in the toolbar.",
    ),
)


def find_losses(token: Token, line: int) -> Iterator[Problem]:
    if token.type == "inline":
        yield from find_leftovers(token, line)
    elif token.type.startswith("math_"):
        for what, expected in maths.convert_token(token).warnings:
            yield Problem(line=line, what=what, expected=expected, example=maths.EXAMPLE)
    elif token.type == "tr_open" and "dropped" in token.meta:
        yield Problem(
            line=line,
            what=f"The row has too many cells, so “{token.meta['dropped'][:40]}” is left out.",
            expected="as many cells as headings, and a backslash before any other bar.",
            example=r"| read \| write | 2 |",
        )
    elif diagrams.is_diagram(token):
        drawing = diagrams.find_drawing(token.content)
        if drawing.fault:
            yield report_diagram(line + drawing.line, drawing.fault)
        for below, remark in drawing.remarks:
            yield Problem(
                line=line + below,
                what=remark,
                expected="only what the picture can show.",
                example="Shop->>Bank: prepare",
                advice=remark,
            )


def report_diagram(line: int, fault: str) -> Problem:
    return Problem(
        line=line,
        what=f"The diagram cannot be drawn, so readers see its source. {fault}",
        expected="a diagram in Mermaid's notation.",
        example="Shop->>Bank: prepare",
        advice=f"The diagram cannot be drawn. {fault}",
    )


def find_leftovers(inline: Token, line: int) -> Iterator[Problem]:
    if not any(sign in inline.content for sign in "$\\<"):
        return
    shown = "".join(child.content for child in inline.children or () if child.type == "text")
    prose = VERBATIM.sub(lambda span: "\n" * span[0].count("\n"), inline.content)
    for pattern, what, expected, example, advice in LEFTOVERS:
        for match in pattern.finditer(prose):
            if match[0] in shown:
                below = prose.count("\n", 0, match.start())
                yield Problem(
                    line=line + below,
                    what=what,
                    expected=expected,
                    example=example,
                    advice=f"{what} {advice}",
                )
                break
