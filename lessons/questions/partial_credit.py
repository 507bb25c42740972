"""Shares of the points: exact fractions to the end, then a Decimal, so that a mark depends on no
rounding in between.
"""

from collections.abc import Iterable, Set
from decimal import Context, Decimal
from fractions import Fraction

DIGITS = 28


def decimal(share: Fraction) -> Decimal:
    """0 to 1, with 28 digits."""
    within = min(max(share, Fraction(0)), Fraction(1))
    return Context(prec=DIGITS).divide(Decimal(within.numerator), Decimal(within.denominator))


def score_selection(chosen: Set[str], right: Set[str], options: Set[str]) -> Fraction:
    """Full marks, less twice the share of the right options that were missed and twice the share of
    the wrong ones that were chosen. One slip among many keeps something, and a guess earns little.
    """
    missed = Fraction(len(right - chosen), len(right) or 1)
    mistaken = Fraction(len(chosen - right), len(options - right) or 1)
    return max(Fraction(0), 1 - 2 * (missed + mistaken))


def mean(shares: Iterable[Fraction]) -> Fraction:
    found = list(shares)
    return sum(found, Fraction(0)) / len(found)
