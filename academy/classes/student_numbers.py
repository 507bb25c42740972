"""A spreadsheet drops the leading zeros of a number, so 481516 may be the student 00481516."""

from collections.abc import Iterable


class Spellings:
    """The student numbers or user names that a class knows."""

    def __init__(self, known: Iterable[str]) -> None:
        self.by_digits: dict[str, set[str]] = {}
        for number in filter(str.isdecimal, known):
            self.by_digits.setdefault(number.lstrip("0"), set()).add(number)

    def find(self, written: str) -> str:
        """As the class knows it. Where only zeros tell two numbers apart, they have to match."""
        known = self.by_digits.get(written.lstrip("0"), ()) if written.strip("0") else ()
        return next(iter(known)) if len(known) == 1 else written

    def restore(self, written: str) -> str:
        """With the zeros that either the file or the class has."""
        return max(written, self.find(written), key=len)
