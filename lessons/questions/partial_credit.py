"""Shares of the points: exact fractions to the end, then a Decimal, so that a mark depends on no
rounding in between.
"""

from collections.abc import Iterable, Set
from decimal import Context, Decimal
from fractions import Fraction

DIGITS = 28
SELECTION_RULE = (
    "Ticking half of the wrong choices, or missing half of the right ones, leaves no points."
)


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


def explain_selection(chosen: Set[str], right: Set[str], options: Set[str]) -> str:
    """The deductions of `score_selection` in words. Nothing if there are none."""
    sentences = [
        f"You {verb} {describe_count(len(slips), len(group), noun)}, which costs "
        f"{describe_share(Fraction(2 * len(slips), len(group)))}."
        for verb, slips, group, noun in (
            ("missed", right - chosen, right, "right choice"),
            ("ticked", (chosen & options) - right, options - right, "wrong choice"),
        )
        if slips
    ]
    return " ".join([*sentences, SELECTION_RULE]) if sentences else ""


def describe_count(count: int, total: int, noun: str) -> str:
    return f"the only {noun}" if count == total == 1 else f"{count} of the {total} {noun}s"


def describe_share(share: Fraction) -> str:
    return "all the points" if share >= 1 else f"{round(share * 100)} % of the points"


def mean(shares: Iterable[Fraction]) -> Fraction:
    found = list(shares)
    return sum(found, Fraction(0)) / len(found)
