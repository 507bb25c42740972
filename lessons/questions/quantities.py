"""Reads a student's answer to a number question, and converts it into the question's unit.

The site is in English, so 1,500 is fifteen hundred and 1.500 is one and a half. An answer can also
be a fraction, a number in words, a number in another unit, or a duration such as `1 h 30 min`.
Whatever `numbers.read` accepts keeps the value that it has there, so the question's own unit is
matched first. Authors' keys use only `numbers`, which refuses what is ambiguous.
"""

import re
import unicodedata
from contextlib import suppress
from dataclasses import replace
from decimal import Context, Decimal
from fractions import Fraction
from itertools import pairwise, starmap
from typing import NamedTuple

from lessons.questions import body_lines, numbers, units
from lessons.questions.model import Unreadable
from lessons.questions.units import Unit
from lessons.questions.variants.notation import write_decimal

KEPT = Context(prec=20)  # digits of a fraction or a conversion that does not come out even
SHOWN = Context(prec=10)
HALF = Fraction(1, 2)
SLASHES = str.maketrans(dict.fromkeys("\u2044\u2215\u00f7", "/"))
EXAMPLES = "Enter a number, such as 1.5, 3/2 or 2.5e-3."
SMALL = (
    "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen "
    "sixteen seventeen eighteen nineteen"
)
TENS = "twenty thirty forty fifty sixty seventy eighty ninety"
WORDS = {word: value for value, word in enumerate(SMALL.split())}
WORDS |= {word: 10 * tens for tens, word in enumerate(TENS.split(), 2)}
ONES = "|".join(SMALL.split()[1:10])
BELOW_100 = rf"(?:(?:{TENS.replace(' ', '|')})[ -](?:{ONES})|{'|'.join(WORDS)})"
IN_WORDS = re.compile(
    rf"(?:(?P<hundreds>{ONES}|a) hundred (?:and )?(?={BELOW_100}\b))?"
    rf"(?P<words>{BELOW_100}|half(?: an?)?|an?)\b",
    re.IGNORECASE,
)
ANOTHER_NUMBER = re.compile(
    rf"[\d_]|\b(?:{BELOW_100}|or|half|dozen|thirds?|quarters?)\b", re.IGNORECASE
)
DIGITS = r"(?:\d+(?:[.,' ]\d+)*|[.,]\d+)"
POWER = r"10 ?\^ ?[+-]?\d{1,2}"
DECIMAL = rf"(?:{POWER}|{DIGITS}(?:[eE][+-]?\d{{1,2}}| ?[x*×·⋅] ?{POWER})?)"
FRACTION = re.compile(
    rf"(?:(?P<whole>\d+) (?=\d\d?/))?(?P<top>{DECIMAL}) ?/ ?(?P<bottom>{DECIMAL})"
)
FRAME = re.compile(
    r"(?:[~≈=]|(?:about|around|roughly|approximately|approx|ca)\b\.?)? ?(?P<sign>[+-]|minus )? ?"
    r"(?P<currency>[$€£]?) ?(?P<rest>.*?)\.?",
    re.IGNORECASE,
)
DOUBTFUL = re.compile(rf"{numbers.EITHER.pattern}(?!\d)")
NEXT_TERM = re.compile(r"(?<=[^\W\d])(?<!\d[eE]|\dx)(?<! x),? ?(?:and )?(?=\d)")


class Term(NamedTuple):
    amount: Fraction
    unit: Unit
    factor: Fraction  # into the question's unit


def read_quantity(typed: str, unit: str = "", *, prompt: str = "", converts: bool = True) -> str:
    """The number in `unit`, spelled as `body_lines.number` reads it. `prompt` is the question in
    plain words. Without `converts` or a unit, nothing is converted. Raises Unreadable.
    """
    if not _swaps_bits_and_bytes(numbers.plain(typed), numbers.plain(unit)):
        with suppress(Unreadable):
            return numbers.read(typed, unit)
    frame = FRAME.fullmatch(_normalise(typed))
    assert frame is not None  # every part of it is optional
    is_percent = numbers.is_percent(unit)
    if is_percent and FRACTION.fullmatch(frame["rest"]):
        raise Unreadable(f"“{typed}” may be a share or a percentage. Give your answer in {unit}.")
    expected, terms = units.parse_expected(numbers.plain(unit), prompt), []
    for term in NEXT_TERM.split(frame["rest"]):
        amount, written = _split_amount(term, is_percent)
        if amount is None or ANOTHER_NUMBER.search(written):
            raise _refuse(typed)
        found = _parse_unit(written, frame["currency"], expected)
        factor = Fraction(1) if found == Unit() else units.find_factor(found, expected)
        is_converted = bool(found.period or not found.is_count) and found.size != expected.size
        if factor is None or (is_converted and not (converts and unit)):
            wanted = f"in {unit}" if unit else "as a number alone, like 1500 or 0.25"
            raise Unreadable(f"“{typed}” cannot be marked. Give your answer {wanted}.")
        terms.append(Term(amount, found, factor))
    total = sum((term.amount * term.factor for term in terms), Fraction(0))
    number = _spell(total if frame["sign"] in (None, "+") else -total)
    if body_lines.number(number) is None or not all(starmap(_can_follow, pairwise(terms))):
        raise _refuse(typed)
    doubtful = DOUBTFUL.match("-" * number.startswith("-") + frame["rest"])
    if doubtful and Decimal(doubtful[0]) == Decimal(number):
        return doubtful[0]  # so that `describe_reading` asks about it
    return numbers.certain(number, unit)


def _can_follow(first: Term, second: Term) -> bool:
    """As 30 min follows 1 h. Anything else is a second answer, or the same one again."""
    are_durations = all(
        term.unit.quantity == units.TIME and not term.unit.period for term in (first, second)
    )
    return are_durations and max(second.amount, Fraction(1)) * second.factor < first.factor


def describe_reading(number: str, unit: str) -> str:
    """The sentence that tells a student how their answer was read. It asks about a point that may
    separate thousands, and must never know the key, which that would give away.
    """
    exact = Decimal(number)
    shown = SHOWN.plus(exact)
    if shown == shown.to_integral_value():  # or 0.99999999999 would be read as about 1
        shown = exact
    about = "" if shown == exact else "about "
    reading = f"Read as {about}{write_decimal(shown)} {unit}".rstrip() + "."
    if not DOUBTFUL.fullmatch(number) or numbers.is_percent(unit):
        return reading
    return f"{reading} Did you mean {number.replace('.', ',')}?"


def _swaps_bits_and_bytes(typed: str, unit: str) -> bool:
    """As in Mb/s for MB/s. `numbers` ignores the case of so long a unit."""
    ending = typed[len(typed) - len(unit) :]
    if ending.casefold() != unit.casefold() or ending.islower() or ending.isupper():
        return False
    return units.parse_unit(ending).is_in_bytes != units.parse_unit(unit).is_in_bytes


def _normalise(typed: str) -> str:
    """As `numbers.plain`, which alone would turn 1½ into 11/2."""
    spaced = "".join(
        f" {char}" if unicodedata.decomposition(char).startswith("<fraction>") else char
        for char in typed
    )
    return numbers.simplify_powers(numbers.plain(spaced)).translate(SLASHES)


def _split_amount(text: str, is_percent: bool) -> tuple[Fraction | None, str]:
    """The number with which the text begins, if it has one, and the text after it."""
    amount = None
    if found := FRACTION.match(text):
        top, bottom = (_parse_decimal(found[part], False) for part in ("top", "bottom"))
        if top is not None and bottom:
            amount = int(found["whole"] or 0) + top / bottom
    elif found := re.match(DECIMAL, text):
        amount = _parse_decimal(found[0], is_percent)
    elif found := IN_WORDS.match(text):
        words = re.split("[ -]", found["words"].casefold())
        whole = HALF if words[0] == "half" else Fraction(sum(WORDS.get(word, 1) for word in words))
        hundreds = WORDS.get(found["hundreds"].casefold(), 1) if found["hundreds"] else 0
        amount = 100 * hundreds + whole
        if words[0] in ("a", "an") and found.end() == len(text):
            amount = None
    rest = text[found.end() :].strip() if found else text
    if amount is not None and (half := re.match(r"and a half\b", rest, re.IGNORECASE)):
        return amount + HALF, rest[half.end() :].strip()
    return amount, rest


def _parse_decimal(text: str, is_percent: bool) -> Fraction | None:
    readings = numbers.readings(text)  # with thousands first, and with decimals last
    if not readings:
        return None
    return Fraction(Decimal(readings[0 if "," in text and not is_percent else -1]))


def _parse_unit(written: str, currency: str, expected: Unit) -> Unit:
    """A currency's sign stands before the number, and what follows cannot name anything else."""
    found = units.parse_unit(written, expected)
    if not currency:
        return found
    money = units.parse_unit(currency).quantity
    if found.quantity not in ("", money):
        return Unit(quantity=f"{currency} {found.quantity}")
    return replace(found, quantity=money)


def _spell(value: Fraction) -> str:
    return write_decimal(KEPT.divide(value.numerator, value.denominator))


def _refuse(typed: str) -> Unreadable:
    return Unreadable(f"“{typed}” cannot be read as a number. {EXAMPLES}")
