"""Reports the lines that the parser does not read, which are an error in every kind of text.

A text that was published with them shows what it has always shown. Its rest was never checked, and
its quizzes were never stored, so that rest waits until the author has corrected it.
"""

from collections.abc import Iterator

from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock
from markdown_it.token import Token
from markdown_it.utils import EnvType

from labs.markdown_parsers import LEVEL_MAX, read_deep_blocks
from lessons.content.problems import Problem

LISTS_MAX = (LEVEL_MAX - 1) // 2
NOTICE = "<p><em>The rest of this text cannot be shown, because it is nested too deeply.</em></p>\n"


def mark_unread(parser: MarkdownIt) -> None:
    read_deep_blocks(parser, skip_rest)
    parser.add_render_rule("unread", lambda *call: "" if "as_formerly" in call[-1] else NOTICE)


def skip_rest(state: StateBlock, first: int, limit: int, silent: bool) -> bool:
    """The row also goes into `env`, because the token is dropped with a footnote nobody calls."""
    state.push("unread", "", 0).map = [first, limit]
    state.env.setdefault("unread", []).append(first)
    state.line = limit
    return True


def parse_block(
    parser: MarkdownIt, body: str, line: int, problems: list[Problem], env: EnvType | None = None
) -> list[Token]:
    """Parses the body of a block, which begins in this line, and adds to `problems`."""
    env = {} if env is None else env
    tokens = parser.parse(body, env)
    problems += find_unread(env, line)
    if tokens and tokens[0].type == "front_matter":
        problems.append(report_front_matter(line))
    return tokens


def find_unread(env: EnvType, line: int = 1) -> Iterator[Problem]:
    for row in env.get("unread", ()):
        what = "This is nested too deeply, so the text from here on cannot be read."
        yield Problem(
            line=line + row,
            what=what,
            expected=f"at most {LISTS_MAX} lists inside each other, and fewer inside a quotation "
            "or a footnote.",
            example="- An item with less indentation",
            advice=f"{what} Indent it less: a list can have {LISTS_MAX} levels.",
            is_unread=True,
        )


def report_front_matter(line: int) -> Problem:
    return Problem(
        line=line,
        what="The block begins with dashes, so its text up to the next dashes cannot be read.",
        expected="underscores for a rule at the start of a block.",
        example="___",
        is_unread=True,
    )
