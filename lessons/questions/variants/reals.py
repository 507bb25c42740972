"""The numbers of formulas.

A number is an exact fraction, so `ceil(500/300*3)` is 5. An irrational one is a fraction with 300
digits, which its long denominator gives away. Rounding errors stay in the last of those digits, so
a result whose trusted digits end early is taken to be exact: `ln(64)/ln(2)` is 6.
"""

import math
from decimal import Context, Decimal
from fractions import Fraction
from functools import lru_cache
from threading import Lock
from typing import Any

from lessons.questions.variants.errors import FormulaError

Number = int | Fraction
WORKING, TRUSTED, SHORT = Context(prec=300), Context(prec=220), Context(prec=150)
EXACT_BITS_MAX = 512  # of a denominator
MAGNITUDE_MIN, MAGNITUDE_MAX = -1000, 100  # as powers of ten; anything smaller is 0
NUMBER_MAX = 10**MAGNITUDE_MAX
PERIODIC = ("sin", "cos", "tan")
MPMATH = Lock()  # its precision and its caches are global


def require_number(value: Any) -> Number:
    if not isinstance(value, int | Fraction):
        raise FormulaError("a text or a list is used as a number")
    return value


def is_approximate(value: Any) -> bool:
    return type(value) is Fraction and value.denominator.bit_length() > EXACT_BITS_MAX


def to_decimal(value: Number) -> Decimal:
    return WORKING.divide(require_number(value).numerator, value.denominator)


def from_decimal(value: Decimal) -> Number:
    if value.adjusted() > MAGNITUDE_MAX:
        raise OverflowError
    if value.adjusted() < MAGNITUDE_MIN:
        return 0
    short = SHORT.normalize(value)
    number = Fraction(short if short == TRUSTED.plus(value) else value)
    return number.numerator if number.denominator == 1 else number


def limit_number(value: Number) -> Number:
    numerator, denominator = value.numerator, value.denominator
    if denominator.bit_length() > EXACT_BITS_MAX:
        return from_decimal(to_decimal(value))
    if abs(numerator) > NUMBER_MAX * denominator:
        raise OverflowError
    return numerator if denominator == 1 else value


def drop_residue(value: Any) -> Any:
    """What stands for a value in comparisons, so that `sqrt(8)` equals `2 * sqrt(2)`."""
    if type(value) is tuple:
        return tuple(map(drop_residue, value))
    return TRUSTED.divide(value.numerator, value.denominator) if type(value) is Fraction else value


def add(left: Any, right: Any) -> Any:
    """Also joins texts and lists."""
    may_cancel = is_approximate(left) or is_approximate(right)
    return 0 if may_cancel and drop_residue(left) == drop_residue(-right) else left + right


def divide_whole(left: Number, right: Number) -> int:
    if is_approximate(left) or is_approximate(right):
        return math.floor(limit_number(Fraction(left, right)))
    return left // right


def take_remainder(left: Number, right: Number) -> Any:
    return add(left, -right * divide_whole(left, right))


def raise_to_power(base: Number, exponent: Number) -> Number:
    bits = max(base.numerator.bit_length(), base.denominator.bit_length())
    if exponent.denominator == 1 and bits * abs(exponent.numerator) <= 2 * EXACT_BITS_MAX:
        return Fraction(base) ** int(exponent)
    if exponent.denominator == 1 and 0 < exponent < 10**6:  # which spares loading mpmath
        return from_decimal(WORKING.power(to_decimal(base), int(exponent)))
    return approximate("power", base, exponent)


@lru_cache(maxsize=1024)
def approximate(function: str, *values: Number) -> Number:
    """Calls the function of mpmath that has this name."""
    import mpmath  # few formulas need it, and it is slow to load

    with MPMATH, mpmath.workdps(WORKING.prec):
        given = [mpmath.fdiv(*require_number(value).as_integer_ratio()) for value in values]
        result = getattr(mpmath, function)(*given)
        if not isinstance(result, mpmath.mpf) or not mpmath.isfinite(result):
            raise ValueError(function)
        if abs(result) > 10 * NUMBER_MAX:
            raise OverflowError
        is_residue = function in PERIODIC and abs(result) * 10**TRUSTED.prec < abs(given[0])
        if is_residue or abs(result) * 10**-MAGNITUDE_MIN < 1:
            return 0
        return from_decimal(Decimal(str(result)))


def round_half_up(value: Number, decimals: int = 0) -> Number:
    """As taught at school: 2.5 becomes 3, and -2.5 becomes -3."""
    scale = Fraction(10) ** decimals
    rounded = math.floor(abs(Fraction(require_number(value))) * scale + Fraction(1, 2)) / scale
    return -rounded if value < 0 else rounded


def find_place(value: Number, digits: int) -> int:
    """The decimal places that leave so many significant digits. -3 stands for thousands."""
    return digits - 1 - to_decimal(value).adjusted()
