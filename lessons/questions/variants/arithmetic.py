"""The constants and functions of formulas."""

import math
from collections.abc import Callable
from fractions import Fraction
from functools import partial
from typing import Any

from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.notation import Value, write_value
from lessons.questions.variants.reals import (
    MAGNITUDE_MAX,
    NUMBER_MAX,
    WORKING,
    Number,
    add,
    approximate,
    drop_residue,
    find_place,
    from_decimal,
    limit_number,
    require_number,
    round_half_up,
    to_decimal,
)

LIST_MAX = 200
CONSTANTS: dict[str, Callable[[], Value]] = {
    "true": lambda: True,
    "false": lambda: False,
    "pi": lambda: approximate("acos", -1),
}


def require_whole(value: Any, most: int = NUMBER_MAX) -> int:
    if require_number(value).denominator != 1:
        raise FormulaError("a fraction is used where a whole number is needed")
    if abs(value) > most:
        raise FormulaError(f"{value} is above the limit of {most}")
    return int(value)


def round_decimals(value: Number, decimals: Number = 0) -> Number:
    return round_half_up(value, require_whole(decimals, MAGNITUDE_MAX))


def round_significant(value: Number, digits: Number) -> Number:
    if require_whole(digits, MAGNITUDE_MAX) < 1:
        raise FormulaError("a number needs at least one significant digit")
    return round_half_up(value, find_place(value, int(digits)))


def write_fixed(value: Number, decimals: Number) -> str:
    return f"{to_decimal(round_decimals(value, decimals)):.{require_whole(decimals)}f}"


def take_logarithm(value: Number, base: Number | None = None) -> Number:
    return Fraction(approximate("ln", value), 1 if base is None else approximate("ln", base))


def list_range(*bounds: Number) -> tuple[int, ...]:
    return tuple(range(*map(require_whole, bounds))[: LIST_MAX + 1])


def add_all(values: tuple[Number, ...]) -> Number:
    total: Number = 0
    for value in values:
        total = limit_number(add(total, require_number(value)))
    return total


TRIGONOMETRY = ("sin", "cos", "tan", "asin", "acos", "atan", "atan2", "sinh", "cosh", "tanh")
FUNCTIONS: dict[str, Callable[..., Any]] = {
    "abs": abs,
    "floor": math.floor,
    "ceil": math.ceil,
    "round": round_decimals,
    "significant": round_significant,
    "min": min,
    "max": max,
    "sqrt": lambda value: from_decimal(WORKING.sqrt(to_decimal(value))),
    "exp": partial(approximate, "exp"),
    "ln": take_logarithm,
    "log2": lambda value: take_logarithm(value, 2),
    "log10": lambda value: take_logarithm(value, 10),
    "gcd": lambda *values: math.gcd(*map(require_whole, values)),
    "comb": lambda n, k: math.comb(require_whole(n, 1000), require_whole(k)),
    "factorial": lambda n: math.factorial(require_whole(n, 100)),
    "sum": add_all,
    "len": len,
    "any": any,
    "all": all,
    "sorted": lambda values: tuple(sorted(values)),
    "unique": lambda values: tuple({drop_residue(value): value for value in values}.values()),
    "index": lambda values, value: drop_residue(tuple(values)).index(drop_residue(value)),
    "range": list_range,
    "different": lambda *values: len(set(drop_residue(values))) == len(values),
    "text": lambda *values: "".join(map(write_value, values)),
    "join": lambda values, between: write_value(between).join(map(write_value, values)),
    "fixed": write_fixed,
    **{name: partial(approximate, name) for name in TRIGONOMETRY},
}
