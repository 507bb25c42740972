"""Numbers in a gradebook: points with at most two decimals, written as people are used to."""

import re
from decimal import ROUND_HALF_UP, Decimal

from academy.tables import Problem, numbers

CENT = Decimal("0.01")
SHARE = Decimal("0.0001")
SIGNS = ("+", "-", "−")  # nobody has points with one, and +5 may mean 5 more
NOTHING = "–"
EXTRA_CREDIT_FACTOR = 2  # a mark beyond twice the points is a typing error
SCIENTIFIC = re.compile(r"[0-9](?:[.,][0-9]+)?E[-+][0-9]+")  # as a spreadsheet writes it


class Unreadable(ValueError):
    """The text is not an acceptable number. Carries the problem, what was expected and an
    example.
    """

    def __init__(self, what: str, expected: str, example: str) -> None:
        super().__init__(f"{what} Expected: {expected}. Example: {example}")
        self.what, self.expected, self.example = what, expected, example

    def to_problem(self, line: int, head: object) -> Problem:
        """In a cell of a table, which may be empty."""
        what, expected = f"{head}: {self.what}", f"{self.expected}, or nothing."
        return Problem(line=line, what=what, expected=expected, example=self.example)


def parse_points(
    text: str, most: Decimal, least: Decimal = Decimal(0), mark: str = "", is_computed: bool = False
) -> Decimal:
    """Parses a number from `least` to `most`. `mark` is the decimal mark, if a table shows it. A
    number that a spreadsheet may have computed keeps all its decimals, and the caller rounds it.
    """
    written = text.strip()
    try:
        value = numbers.read("" if written.startswith(SIGNS) else written, mark, least, most)
    except numbers.Unreadable as error:
        what = str(error) if error.readings else f"{written[:20]!r} {describe_mistake(written)}."
    else:
        too_fine = value != round_points(value) and not is_computed
        if least <= value <= most and not too_fine:
            return value
        what = (
            f"{written!r} has more than 2 decimals." if too_fine else f"{written} is out of range."
        )
    expected = f"a number from {format_points(least)} to {format_points(most)}"
    expected += "" if is_computed else " with at most 2 decimals"
    raise Unreadable(what, expected, make_example(most))


def parse_mark(text: str, points: Decimal, mark: str = "", is_computed: bool = False) -> Decimal:
    """Parses a mark out of these points, which extra credit may exceed."""
    try:
        return parse_points(text, points * EXTRA_CREDIT_FACTOR, mark=mark, is_computed=is_computed)
    except Unreadable as error:
        most = format_points(points * EXTRA_CREDIT_FACTOR)
        expected = f"a number from 0 to {format_points(points)} (with extra credit, to {most})"
        raise Unreadable(error.what, expected, make_example(points)) from None


def describe_mistake(written: str) -> str:
    """Says why a text is not a number of points."""
    if any(sign.isdecimal() and not sign.isascii() for sign in written):
        return "has digits other than 0 to 9"
    if written.endswith("%"):
        return "is a percentage, and points are expected"
    if SCIENTIFIC.fullmatch(written):
        return "is in scientific notation, which may be rounded, so format its cell as a number"
    return "is not a number of points"


def make_example(most: Decimal) -> str:
    return format_points(most * Decimal("0.875"))


def format_points(value: Decimal | None) -> str:
    """Formats a number with at most two decimals, rounding halves up, without trailing zeros."""
    return NOTHING if value is None else trim_zeros(round_points(value))


def format_precise(value: Decimal) -> str:
    """Formats a number for an explanation. It keeps four decimals, so that a fraction gives its
    percentage to two.
    """
    return trim_zeros(value.quantize(SHARE, ROUND_HALF_UP))


def trim_zeros(value: Decimal) -> str:
    return format(value, "f").rstrip("0").rstrip(".")


def round_points(value: Decimal) -> Decimal:
    return value.quantize(CENT, ROUND_HALF_UP)


def format_percent(fraction: Decimal | None) -> str:
    """Formats a fraction of 1 as a percentage, with the percent sign."""
    return NOTHING if fraction is None else f"{format_points(fraction * 100)} %"
