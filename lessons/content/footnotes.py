"""Footnotes stand in a lesson's prose. One that is called and written nowhere would stay on the
page as `[^name]`.
"""

import re
from collections.abc import Iterator

from markdown_it.rules_core import StateCore
from markdown_it.token import Token
from markdown_it.utils import EnvType

from lessons.content.problems import Problem

CALL = re.compile(r"\[\^([^\]\s]{1,60})\]")
EXPECTED = (
    "the footnote and its call in the text of the lesson. In a block, name the source in words."
)
EXAMPLE = "Said.[^flp] and, after an empty line, [^flp]: Fischer, Lynch, Paterson, 1985."


def without_text(token: Token) -> Iterator[tuple[str, int]]:
    """The footnotes that this token calls and that were not found when it was read, each with the
    number of the token's lines above it.
    """
    for child in token.children or ():
        for name in CALL.findall(child.content) if child.type == "text" else ():
            if (at := token.content.find(f"[^{name}]")) >= 0:  # otherwise it is escaped
                yield name, token.content.count("\n", 0, at)


def note_unused(state: StateCore) -> None:
    """Runs before the parser drops the footnotes that are never called, or written twice."""
    written = [token for token in state.tokens if token.type == "footnote_reference_open"]
    last = {token.meta["label"]: token for token in written}
    for token in written:
        label = token.meta["label"]
        is_replaced = last[label] is not token
        if token.map and (is_replaced or state.env["footnotes"]["refs"][f":{label}"] < 0):
            state.env.setdefault("unused_footnotes", []).append((token.map[0], label, is_replaced))


def find_unused(env: EnvType, line: int = 1) -> Iterator[Problem]:
    for row, label, is_replaced in env.get("unused_footnotes", ()):
        why = "a later one has the same name" if is_replaced else "nothing refers to it"
        what = f"Readers do not see the footnote {label[:60]!r}, because {why}."
        yield Problem(
            line=line + row,
            what=what,
            expected="one text for each footnote, and a reference to it.",
            example=EXAMPLE,
            advice=f"{what} You can find it under Source.",
        )
