"""A template's variables: a range (`100..900 by 50`), alternatives (`3|5|7`), several values of
either (`5 different of 1..9`), or a formula of the variables above.
"""

import keyword
import re
from collections.abc import Callable
from dataclasses import dataclass
from fractions import Fraction
from hashlib import blake2b
from typing import Any

from lessons.questions.variants.arithmetic import LIST_MAX, require_whole
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.formulas import (
    LENGTH_MAX,
    QUOTED,
    Budget,
    Formula,
    Values,
    parse_formula,
)
from lessons.questions.variants.notation import Value
from lessons.questions.variants.reals import divide_whole, limit_number, require_number

NAME = re.compile(r"[a-z][a-z0-9_]{0,29}")
SEVERAL = re.compile(r"(?P<count>\w+) (?P<different>different )?(?P<sorted>sorted )?of ")
END = r"-?(?:\d{1,20}(?:\.\d{1,20})?|\.\d{1,20})(?:e-?\d{1,2})?"
DASHED_RANGE = re.compile(
    rf"(?P<first>{END}) ?(?P<dash>[-\u2013\u2014…]|\.\.\.|to) ?(?P<last>{END})(?P<by> by .+)?"
)
DRAW_STEPS = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class Variable:
    name: str
    formulas: tuple[Formula, ...]  # the alternatives, or a range's first value, last value and step
    is_range: bool = False
    count: Formula | None = None  # of the values, if the variable is a list
    is_different: bool = False
    is_sorted: bool = False
    hint: str = ""  # for its author, if a range seems to be meant

    @property
    def is_random(self) -> bool:
        return len(self.formulas) > 1

    @property
    def names(self) -> set[str]:
        """The variables that its definition reads."""
        formulas = (*self.formulas, self.count)
        return {name for formula in formulas if formula for name in formula.names}

    def draw(self, seed: str, values: Values, budget: Budget, shift: int = 0) -> Value:
        """Uses hashes, so that a seed gives the same value in every version of Python. `shift`
        moves on from that value, or from one value of a list, by so many candidates.
        """
        size, get_value = self.list_candidates(values, budget)
        if self.count is None:
            return get_value((hash_number(f"{seed}/{self.name}") + shift) % size if size > 1 else 0)
        count = require_whole(self.count.evaluate(values, budget), LIST_MAX)
        if self.is_different and count > size:
            raise FormulaError(f"{self.name} needs {count} different values, but has only {size}.")
        positions: list[int] = []
        tries = 0
        while len(positions) < count:
            budget.spend(DRAW_STEPS)
            position = hash_number(f"{seed}/{self.name}/{tries}")
            position = (position + shift * (tries == shift % count)) % size
            tries += 1
            if not (self.is_different and position in positions):
                positions.append(position)
        return tuple(map(get_value, sorted(positions) if self.is_sorted else positions))

    def list_candidates(self, values: Values, budget: Budget) -> tuple[int, Callable[[int], Value]]:
        """Returns how many values there are to draw from, and the value at each position."""
        if not self.is_range:
            return len(self.formulas), lambda n: self.formulas[n].evaluate(values, budget)
        first, last, step = (require_number(end.evaluate(values, budget)) for end in self.formulas)
        if step <= 0 or last < first:
            raise FormulaError(f"The range of {self.name} is empty.")
        return divide_whole(last - first, step) + 1, lambda n: limit_number(first + n * step)


def hash_number(text: str) -> int:
    return int.from_bytes(blake2b(text.encode(), digest_size=16).digest())


def split_unquoted(text: str, separator: str) -> list[str]:
    parts, start = [], 0
    for found in re.finditer(f"{QUOTED}|({re.escape(separator)})", text):
        if found[1]:
            parts.append(text[start : found.start()])
            start = found.end()
    return [*parts, text[start:]]


def parse_variable(name: str, text: str) -> Variable:
    """Raises FormulaError."""
    if not NAME.fullmatch(name) or keyword.iskeyword(name):
        raise FormulaError(f"A variable cannot be called {name[:40]!r}. Use a name like rate_2.")
    if len(text) > 2 * LENGTH_MAX:
        raise FormulaError(f"The values of {name} have more than {2 * LENGTH_MAX} characters.")
    several = SEVERAL.match(text)
    text = text[several.end() :] if several else text
    hint = check_dashes(name, text)
    first, *rest = split_unquoted(text, "..")
    parts = [first, *split_unquoted(rest[0], " by ")] if rest else split_unquoted(text, "|")
    if rest and (len(rest) > 1 or len(parts) > 3):
        raise FormulaError(f"The range of {name} cannot be read. Write it as 100..900 by 50.")
    if rest and len(parts) == 2:
        parts.append(choose_step(parts))
    return Variable(
        name=name,
        formulas=tuple(map(parse_formula, parts)),
        is_range=bool(rest),
        count=parse_formula(several["count"]) if several else None,
        is_different=bool(several and several["different"]),
        is_sorted=bool(several and several["sorted"]),
        hint=hint,
    )


def check_dashes(name: str, text: str) -> str:
    """Refuses a range with the wrong sign. One that is also a formula only gets a hint, because
    `0.1-0.9` may be in a stored question.
    """
    if not (ends := DASHED_RANGE.fullmatch(text.replace("\u2212", "-"))):
        return ""
    dotted = f"{ends['first']}..{ends['last']}{ends['by'] or ''}"
    is_formula = ends["dash"] == "..." or (ends["dash"] == "-" and not ends["by"])
    if not is_formula or re.fullmatch(r"\d+-\d+", text):
        raise FormulaError(f"Write the range of {name} as {dotted}.")
    if Fraction(ends["first"]) >= Fraction(ends["last"]):
        return ""
    meaning = "a subtraction" if ends["dash"] == "-" else f"a range up to 0.{ends['last']}"
    return f"{text} is {meaning}. Write the range of {name} as {dotted}."


def choose_step(ends: list[str]) -> str:
    """`1..9` counts in ones, and `0.1..0.9` in tenths."""
    decimals = (re.fullmatch(r"\s*-?\d*\.(\d+)\s*", end) for end in ends)
    return f"1e-{max(len(found[1]) if found else 0 for found in decimals)}"


def encode_value(value: Value) -> Any:
    """As JSON that loses no digit."""
    if isinstance(value, tuple):
        return [encode_value(entry) for entry in value]
    return {"fraction": str(value)} if isinstance(value, Fraction) else value


def decode_value(data: Any) -> Value:
    if isinstance(data, list):
        return tuple(map(decode_value, data))
    return Fraction(data["fraction"]) if isinstance(data, dict) else data
