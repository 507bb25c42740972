"""Numbers as people type them: 640,000; 640 000; 640'000; 2,50; 1.234.567,8; 2.5e-3; 640,000
requests. These are the rules for authors' keys; `quantities` builds on them for students' answers.

What is kept is one spelling, which `lines.number` reads: digits, a decimal point, a power of ten.
One comma or point before three digits may set thousands or decimals apart: such a number is refused
with both of its readings, each as it can be written, 1234 and 1.2340. 640,000 can only be
thousands, since nobody writes 640 like that. 98.015 % and 1.234e5 can only be decimals.
"""

import re
import unicodedata
from collections.abc import Sequence
from decimal import Decimal

from lessons.content import number_formats
from lessons.questions import body_lines
from lessons.questions.model import Unreadable

EXAMPLES = "Enter a number, such as 1.5."
PERCENT = ("%", "percent", "per cent")  # nobody means thousands of them
WORD_MIN = 4  # letters of a unit from which on capitals do not matter; MB and Mb are two units
APOSTROPHES = str.maketrans(dict.fromkeys("\u2018\u2019\u02bc\u00b4\u066c`", "'"))
SIGNS = str.maketrans(dict.fromkeys("\u2010\u2012\u2013\u2212", "-") | {"\u066b": ","})
RAISED = {
    char: unicodedata.normalize("NFKC", char)
    for char in "\u2070\u00b9\u00b2\u00b3\u2074\u2075\u2076\u2077\u2078\u2079\u207a\u207b"
}
POWER = re.compile(
    r"(?P<sign>[+-]?)(?:(?P<times>.*\S)\s*[x*\u00d7\u00b7\u22c5]\s*)?10\s*\^\s*(?P<power>[+-]?\d{1,2})"
)
EXPONENT = re.compile(
    r"(?:(?<=10) ?(?:\^|\*\*)|(?<=[\d.]) ?(?P<e>[eE])) ?(?P<open>[({] ?)?"
    r"(?P<sign>[+-]?) ?0??(?P<digits>\d{1,2})(?!\d)(?(open) ?[)}])"
)
TIMES = re.compile(r"(?:X|\\times|\\cdot|[\u2217\u2219\u2022\u2715])(?= ?10\^)")
BRACKETED_POWER = re.compile(r"(?<=[x*\u00d7\u00b7 ])\((10\^[+-]?\d+)\)")
EITHER = re.compile(r"(?P<digits>[+-]?[1-9]\d{0,2})\.(?P<part>\d{3})")
PARTS = re.compile(r"(?P<sign>[+-]?)\s*(?P<digits>[\d.,' ]+)(?P<power>[eE][+-]?\d{1,2})?")


class Ambiguous(Unreadable):
    """Two numbers may be meant."""

    def __init__(self, typed: str, found: Sequence[str]) -> None:
        self.what = f"{typed[:40]!r} can be read as {' or as '.join(found)}."
        self.ways = " or ".join(map(certain, found))
        super().__init__(f"{self.what} Write {self.ways}.")


def read(typed: str, unit: str = "") -> str:
    """The number that was typed, alone or before the `unit` that the question names. Raises
    Unreadable.
    """
    text = simplify_powers(plain(typed))
    for one in (text, without(text, simplify_powers(plain(unit)))):
        found = readings(one)
        if is_percent(unit):
            found = found[-1:]
        if len(found) == 1:
            return found[0]
        if found:
            raise Ambiguous(typed, found)
    raise Unreadable(f"{EXAMPLES} The unit is {unit}." if unit else EXAMPLES)


def is_percent(unit: str) -> bool:
    return plain(unit).casefold() in PERCENT


def certain(number: str, unit: str = "") -> str:
    """A number that is kept, in a spelling that `read` takes for it alone: 12.5 for 12.500, 1.2340
    for 1.234.
    """
    found = EITHER.fullmatch(number)
    if not found or is_percent(unit):
        return number
    part = found["part"].rstrip("0")
    return f"{found['digits']}.{part}{'0' if len(part) == 3 else ''}" if part else found["digits"]


def shortest(number: Decimal) -> str:
    """Digits without an exponent: 150 for 150.0 and for 1.5E+2."""
    return f"{number.normalize():f}"


def plain(text: str) -> str:
    """Digits from 0 to 9, and one kind of space, of minus and of apostrophe. What is raised stays a
    power: 10\u2076 is 10^6.
    """
    raised = re.sub(
        f"[{''.join(RAISED)}]+",
        lambda found: "^" + "".join(RAISED[char] for char in found[0]),
        text,
    )
    shown = unicodedata.normalize("NFKC", raised.translate(APOSTROPHES)).translate(SIGNS)
    seen = (char for char in shown if unicodedata.category(char) != "Cf")
    return " ".join("".join(str(unicodedata.decimal(char, char)) for char in seen).split())


def simplify_powers(text: str) -> str:
    """10^-5 for 10^(-5), 10**-5 and 10^{-5}, and 4e-05 for 4 e-005."""
    text = EXPONENT.sub(lambda found: (found["e"] or "^") + found["sign"] + found["digits"], text)
    return BRACKETED_POWER.sub(r"\1", TIMES.sub("*", text))


def without(text: str, unit: str) -> str:
    """`text` before its unit."""
    same = (
        text.casefold().endswith(unit.casefold()) if len(unit) >= WORD_MIN else text.endswith(unit)
    )
    return text[: len(text) - len(unit)].strip() if same else text


def readings(text: str) -> list[str]:
    """Every number that this may mean: none, one or two."""
    if power := POWER.fullmatch(text):
        text = f"{power['sign']}{power['times'] or 1}e{power['power']}"
    parts = PARTS.fullmatch(text)
    if not parts:
        return []
    digits = parts["digits"].strip()
    found = [one.number for one in number_formats.readings(digits)]
    if digits.endswith(",000"):
        found = found[:1]
    if parts["power"] and EITHER.fullmatch(digits):
        found = found[-1:]
    whole = [f"{parts['sign']}{one}{parts['power'] or ''}" for one in found]
    return [one for one in whole if body_lines.number(one) is not None]
