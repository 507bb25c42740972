"""EDN as Jepsen prints it, read into the values of JSON.

Keywords, symbols and characters become text, and lists and sets become arrays. A tag is dropped and
its value stays, because a history has records such as `#jepsen.history.Op{...}`, and any object of
the JVM in its errors. The library edn_format refuses unknown tags and tells no lines.

Source: the specification at github.com/edn-format/edn.
"""

import json
import re
from collections.abc import Iterator
from typing import Any, Final

from labs.engine.histories.history import HistoryError

DEPTH_MAX: Final = 100
WORD: Final = re.compile(
    r"""(?:[\s,]|;[^\n]*)*+(
        \#?"(?:[^"\\]|\\.)*+"  |  \#[{_]  |  [][(){}"]  |  \\.\w*  |  [^][(){}\s,;"]+  |  \Z
    )""",
    re.VERBOSE | re.DOTALL,
)
NUMBER: Final = re.compile(r"([+-]?\d{1,200})(?:N?|(\.\d*)?([eE][+-]?\d{1,2})?M?)")
CLOSERS: Final = {"[": "]", "(": ")", "{": "}", "#{": "}"}
CONSTANTS: Final = {"nil": None, "true": True, "false": False}


def operations(text: str) -> Iterator[tuple[int, Any]]:
    """Each form with its line. A vector or list at the top gives its elements instead.

    Raises HistoryError.
    """
    reader = _Reader(text)
    for word in reader.until(""):
        for first in reader.until(CLOSERS[word]) if word in ("[", "(") else [word]:
            yield reader.line(), reader.form(first, 0)


class _Reader:
    def __init__(self, text: str) -> None:
        self.text, self.words = text, WORD.finditer(text)
        self.at = 0  # where the last word begins
        self.counted, self.lines = 0, 1  # the text before `counted` has so many lines

    def line(self) -> int:
        self.lines += self.text.count("\n", self.counted, self.at)
        self.counted = self.at
        return self.lines

    def refusal(self, reason: str) -> HistoryError:
        return HistoryError(self.line(), f"not EDN: {reason}")

    def until(self, closer: str, depth: int = 0) -> Iterator[str]:
        """The first word of each form, which the caller reads. The empty word is the end."""
        for found in self.words:
            word = found[1]
            if word:
                self.at = found.start(1)
            if word == closer:
                return
            if word == "#_":
                self.following(word, depth + 1)
            elif word:
                yield word
        raise self.refusal("the file ends in the middle of an operation or a list")

    def following(self, mark: str, depth: int) -> Any:
        self.check(depth)
        for word in self.until("", depth):
            return self.form(word, depth)
        raise self.refusal(f"nothing follows {mark[:40]}")

    def check(self, depth: int) -> None:
        if depth > DEPTH_MAX:
            raise self.refusal(f"it is nested more than {DEPTH_MAX} levels deep")

    def form(self, word: str, depth: int) -> Any:
        if word[0] == ":":
            return word[1:]
        if word in CLOSERS:
            self.check(depth)
            items = [self.form(one, depth + 1) for one in self.until(CLOSERS[word], depth)]
            return self.map(items) if word == "{" else items
        if word in '])}"':
            raise self.refusal("a string has no end" if word == '"' else f"{word} closes nothing")
        if word[0] == '"':
            return self.string(word)
        if word[0] == "#" and word[1:2] not in ("#", '"', "'"):
            return self.following(word, depth + 1)
        if number := NUMBER.fullmatch(word):
            return float(word.removesuffix("M")) if number[2] or number[3] else int(number[1])
        return CONSTANTS.get(word, word)

    def map(self, items: list[Any]) -> dict[str, Any]:
        if len(items) % 2:
            raise self.refusal("a map has a key without a value")
        return dict(zip(map(str, items[::2]), items[1::2], strict=True))

    def string(self, word: str) -> str:
        try:
            return str(json.loads(word, strict=False))
        except json.JSONDecodeError:
            raise self.refusal(f"the string {word[:40]} has an unknown escape") from None
