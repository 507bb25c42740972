"""What is wrong with a text, said so that its author can put it right."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from difflib import get_close_matches

LISTED_MAX = 24
QUOTED = re.compile(r"(?<![\w”])'([^']*)'(?!\w)")
MARKUP = re.compile(r"\\+(?=[^\w\s])|(?<![\w ])\*\*|\*\*(?![\w ])|`")


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """`line` counts from 1; `example` is a line that would have been right. `remedy`
    names the editor's button that corrects it, perhaps with an argument after a colon
    (static/js/editor/remedies.js). Without one, the editor offers the form of the block.
    `is_pending` marks a check that a worker has not finished, which is not the author's mistake.
    `is_computed` marks one that comes from a formula's values, which a release may correct.
    `is_unread` marks text that the parser has skipped (`lessons.content.unread`).
    `advice` replaces the other words for an author who filled in a form and never saw the source.
    Without it, `expected` must also read well after “Use”.
    """

    line: int
    what: str
    expected: str
    example: str
    remedy: str = ""
    advice: str = ""
    is_pending: bool = False
    is_computed: bool = False
    is_unread: bool = False

    def describe(self) -> str:
        """Without the example, which is markup."""
        return self.what if self.is_pending else f"{self.what} Expected: {self.expected}"

    def describe_for_form(self) -> str:
        """Without lists of names, which a form offers by their titles."""
        if self.remedy == "rename" and not self.advice:
            return "This is a copy, so the site cannot tell it from its original."
        if self.advice or self.is_pending:
            return self.advice or self.what
        what = QUOTED.sub(lambda quoted: f"“{MARKUP.sub('', quoted[1])}”", self.what)
        words = what if "one of " in self.expected else f"{what} Use {self.expected}"
        return words.replace("`", "")

    def __str__(self) -> str:
        if self.is_pending:
            return f"line {self.line}: {self.what}"
        return f"line {self.line}: {self.what} Expected: {self.expected} Example: {self.example}"


def one_of(wrong: str, known: Iterable[str]) -> str:
    """For `expected`: the names that would have been right, and the nearest of them."""
    names = list(known)
    near = get_close_matches(wrong.lower()[:100], names, n=1)
    if len(names) > LISTED_MAX:
        listed = f"{', '.join(get_close_matches(wrong[:100], names, n=6, cutoff=0))} and others"
    else:
        listed = ", ".join(names) or "(there is none)"
    return f"one of {listed}." + (f" Did you mean {near[0]!r}?" if near else "")


class ContentError(ValueError):
    """A text that cannot be published. `problems` are in the order of the lines."""

    def __init__(self, name: str, problems: tuple[Problem, ...]) -> None:
        self.name = name
        self.problems = problems
        super().__init__("\n".join(f"{name}, {problem}" for problem in problems))
