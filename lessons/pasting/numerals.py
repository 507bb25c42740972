"""The letters and Roman numerals with which lists are counted."""

import re
from string import ascii_lowercase

TENS = ["", "x", "xx", "xxx"]
UNITS = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"]
ROMAN = [ten + unit for ten in TENS for unit in UNITS]  # by value


def as_letter(number: int) -> str:
    return ascii_lowercase[number - 1] if 1 <= number <= len(ascii_lowercase) else str(number)


def as_roman(number: int) -> str:
    return ROMAN[number] if 1 <= number < len(ROMAN) else str(number)


def read(label: str, expected: int) -> int | None:
    """The number in a label such as "2.1" or "(c)", or None for a bullet. "i" can be 1 or 9, so
    `expected` is the number that would continue the list.
    """
    if digits := re.findall("[0-9]{1,6}", label):
        return int(digits[-1])
    found = re.match(r"\(?(\w{1,7})[.)]", label.lower())
    if found is None:
        return None
    if found[1] in ROMAN and found[1] != as_letter(expected):
        return ROMAN.index(found[1])
    return ascii_lowercase.find(found[1]) + 1 if re.fullmatch("[a-z]", found[1]) else expected
