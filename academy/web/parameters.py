"""Reads the values of a query string or a form that no form class checks."""

DIGITS_MAX = 18  # fits PostgreSQL's bigint


def to_non_negative_int(typed: str) -> int:
    """Anything else becomes 0, which is no row's id."""
    return int(typed) if typed.isdecimal() and len(typed) <= DIGITS_MAX else 0
