"""Writes the values of formulas, and decides how many digits they need."""

from decimal import Decimal
from fractions import Fraction

from lessons.questions.variants.reals import WORKING, Number, find_place, round_half_up, to_decimal

Value = Number | bool | str | tuple["Value", ...]
DECIMALS_MAX = 15
NINES_MAX = 18
WHOLES = (1, 100)  # of a probability, and of a percentage
SMALL, LARGE = Fraction(1, 10**9), 10**20  # numbers beyond these get a power of ten


def count_decimals(value: Number) -> int | None:
    """How many decimal places write the number exactly, or None if it needs too many."""
    return next((n for n in range(DECIMALS_MAX + 1) if 10**n % value.denominator == 0), None)


def count_digits(value: Number) -> int:
    """The significant ones."""
    return len(to_decimal(value).normalize(WORKING).as_tuple().digits)


def is_short(value: Number) -> bool:
    """Whether it is written without rounding."""
    return count_decimals(value) is not None or count_digits(value) <= DECIMALS_MAX


def is_extreme(value: Number) -> bool:
    return not -LARGE < value < LARGE or (value.denominator > 1 and -SMALL < value < SMALL)


def choose_decimals(value: Number) -> int:
    """At least two decimal places and three significant digits. An availability also keeps two
    digits after its nines, and a very large number only its significant digits.
    """
    if is_extreme(value):
        return find_place(value, 3)
    gap = min(abs(whole - Fraction(value)) for whole in WHOLES)
    after_nines = find_place(gap, 2) if gap * 10**NINES_MAX >= 1 else 0
    is_near = value < 1 or gap < Fraction(1, 100) or 99 < value < 100
    return max(2, find_place(value, 3), after_nines if is_near else 0)


def shorten_number(value: Number) -> Number:
    return value if is_short(value) else round_half_up(value, choose_decimals(value))


def write_decimal(value: Number | Decimal) -> str:
    """With all its digits, as in 150, 0.05 or 3.4e38."""
    digits = (value if isinstance(value, Decimal) else to_decimal(value)).normalize(WORKING)
    return f"{digits:e}".replace("+", "") if is_extreme(Fraction(value)) else f"{digits:f}"


def write_number(value: Number, separator: str = "") -> str:
    """Writes a number exactly if that is possible, with the `separator` between thousands."""
    if value.denominator == 1:
        return f"{value.numerator:,}".replace(",", separator)
    if count_decimals(value) is None and is_extreme(value := shorten_number(value)):
        return write_decimal(value)
    return f"{to_decimal(value):,f}".replace(",", separator)


def write_value(value: Value, separator: str = "") -> str:
    if isinstance(value, tuple):
        return ", ".join(map(write_value, value))
    if isinstance(value, bool):
        return str(value).lower()
    return value if isinstance(value, str) else write_number(value, separator)
