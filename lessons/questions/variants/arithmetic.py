"""The numbers and functions of formulas.

Numbers are exact fractions, so `ceil(500/300*3)` is 5. An irrational result is computed with spare
digits and then rounded, so `log2(8)` is exactly 3.
"""

import math
from collections.abc import Callable
from decimal import Context, Decimal
from fractions import Fraction
from typing import Any

from lessons.questions.variants.errors import FormulaError

Number = int | Fraction
Value = Number | bool | str | tuple["Value", ...]
WORKING, KEPT = Context(prec=40), Context(prec=30)
EXACT_BITS_MAX = 512  # a longer fraction is rounded
MAGNITUDE_MAX = 100  # as a power of ten
NUMBER_MAX = 10**MAGNITUDE_MAX
LIST_MAX = 200
DECIMALS_MAX = 15
CONSTANTS: dict[str, Value] = {"true": True, "false": False, "pi": Fraction(str(math.pi))}


def require_number(value: Any) -> Number:
    if not isinstance(value, int | Fraction):
        raise FormulaError("a text or a list is used as a number")
    return value


def require_whole(value: Any, most: int = NUMBER_MAX) -> int:
    if require_number(value).denominator != 1:
        raise FormulaError("a fraction is used where a whole number is needed")
    if abs(value) > most:
        raise FormulaError(f"{value} is above the limit of {most}")
    return int(value)


def to_decimal(value: Number) -> Decimal:
    return WORKING.divide(require_number(value).numerator, value.denominator)


def from_decimal(value: Decimal) -> Number:
    if value.adjusted() > MAGNITUDE_MAX:
        raise OverflowError
    return 0 if value.adjusted() < -MAGNITUDE_MAX else Fraction(KEPT.plus(value))


def limit_number(value: Number) -> Number:
    numerator, denominator = value.numerator, value.denominator
    if abs(numerator) > NUMBER_MAX * denominator:
        raise OverflowError
    if denominator.bit_length() > EXACT_BITS_MAX:
        return from_decimal(to_decimal(value))
    return numerator if denominator == 1 else value


def raise_to_power(base: Number, exponent: Number) -> Number:
    bits = max(base.numerator.bit_length(), base.denominator.bit_length())
    if exponent.denominator == 1 and bits * abs(exponent.numerator) <= 2 * EXACT_BITS_MAX:
        return Fraction(base) ** int(exponent)
    return from_decimal(WORKING.power(to_decimal(base), to_decimal(exponent)))


def round_half_up(value: Number, decimals: Number = 0) -> Number:
    """As taught at school: 2.5 becomes 3, and -2.5 becomes -3."""
    scale = Fraction(10) ** require_whole(decimals, 2 * DECIMALS_MAX)
    rounded = math.floor(abs(Fraction(require_number(value))) * scale + Fraction(1, 2)) / scale
    return -rounded if value < 0 else rounded


def count_decimals(value: Number) -> int | None:
    """How many decimal places write the number exactly, or None if it needs too many."""
    return next((n for n in range(DECIMALS_MAX + 1) if 10**n % value.denominator == 0), None)


def choose_decimals(value: Number) -> int:
    """At least two decimal places and three significant digits."""
    return min(max(2, 2 - to_decimal(value).adjusted()), 2 * DECIMALS_MAX)


def write_number(value: Number, separator: str = "") -> str:
    """Writes a number exactly if that is possible, with the `separator` between thousands."""
    if value.denominator == 1:
        return f"{value.numerator:,}".replace(",", separator)
    if count_decimals(value) is None:
        value = round_half_up(value, choose_decimals(value))
    return f"{to_decimal(value):,f}".replace(",", separator)


def write_value(value: Value, separator: str = "") -> str:
    if isinstance(value, tuple):
        return ", ".join(map(write_value, value))
    if isinstance(value, bool):
        return str(value).lower()
    return value if isinstance(value, str) else write_number(value, separator)


def write_fixed(value: Number, decimals: Number) -> str:
    return f"{to_decimal(round_half_up(value, decimals)):.{require_whole(decimals)}f}"


def take_logarithm(value: Number, base: Number | None = None) -> Number:
    divisor = 1 if base is None else WORKING.ln(to_decimal(base))
    return from_decimal(WORKING.divide(WORKING.ln(to_decimal(value)), divisor))


def list_range(*bounds: Number) -> tuple[int, ...]:
    return tuple(range(*map(require_whole, bounds))[: LIST_MAX + 1])


def add_all(values: tuple[Number, ...]) -> Number:
    total: Number = 0
    for value in values:
        total = limit_number(total + require_number(value))
    return total


def approximate(function: Callable[..., float]) -> Callable[..., Number]:
    return lambda *values: Fraction(f"{function(*map(require_number, values)):.14f}")


TRIGONOMETRY = ("sin", "cos", "tan", "asin", "acos", "atan", "atan2", "sinh", "cosh", "tanh")
FUNCTIONS: dict[str, Callable[..., Any]] = {
    "abs": abs,
    "floor": math.floor,
    "ceil": math.ceil,
    "round": round_half_up,
    "min": min,
    "max": max,
    "sqrt": lambda value: from_decimal(WORKING.sqrt(to_decimal(value))),
    "exp": lambda value: from_decimal(WORKING.exp(to_decimal(value))),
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
    "unique": lambda values: tuple(dict.fromkeys(values)),
    "index": lambda values, value: tuple(values).index(value),
    "range": list_range,
    "different": lambda *values: len(set(values)) == len(values),
    "text": lambda *values: "".join(map(write_value, values)),
    "join": lambda values, between: write_value(between).join(map(write_value, values)),
    "fixed": write_fixed,
    **{name: approximate(getattr(math, name)) for name in TRIGONOMETRY},
}
