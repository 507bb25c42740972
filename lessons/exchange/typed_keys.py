"""Reads a key that students have to type, with the code that will read their answers."""

import re
from contextlib import suppress
from decimal import Decimal
from typing import NamedTuple

from lessons.questions import numbers, quantities, units, value_answers
from lessons.questions.model import Unreadable

AFTER_AMOUNT = re.compile(r"(?P<currency>[$€£]?) ?\.?\d(?:.*\d)?(?P<unit>\D*?)\.?$")
MULTIPLIER = re.compile(rf"(?:{'|'.join(units.MULTIPLIERS)}|k)s?\b ?", re.IGNORECASE)
PLURAL = re.compile(r" (?:[a-z]+ )?[a-z]{2,}s")
RATIO = re.compile(r"(\d+) ?/ ?(\d+)")
PLUS_MINUS = re.compile(r"±|\+ ?/ ?[-−–]|\+-")
OR = re.compile(
    r",? \(?(?:or(?! (?:more|less|fewer|later|not)\b)|(?:also )?accept:?|aka) "
    r"|(?<=[^\W\d]{2}) [/|] (?=\w\w)",
    re.IGNORECASE,
)
GLOSSED = re.compile(r"(\w[^()]+) \((\w[^()]+)\)")  # "2PC (two-phase commit)"
SIGNS = ("%", "dollar", "euro", "pound", "time")  # as `units` names them


class Quantity(NamedTuple):
    number: str  # as `quantities` spells it
    unit: str

    @property
    def value(self) -> Decimal:
        return Decimal(self.number)


def read_quantity(key: str, prompt: str = "", unit: str = "") -> Quantity | None:
    """In `unit`, or else in the key's own. None if a student's answer could not be read so."""
    if len(key) <= value_answers.NUMBER_LENGTH_MAX:
        unit = unit or find_unit(key)
        with suppress(Unreadable):
            return Quantity(quantities.read_quantity(key, unit, prompt=prompt), unit)
    return None


def split_tolerance(key: str, prompt: str) -> tuple[str, str]:
    """Both "150 ms (± 10)" and "150 ± 10 ms" have the key "150 ms". "n ± 1" has no tolerance."""
    parts = PLUS_MINUS.split(re.sub("[()]", "", key), maxsplit=1)
    value, *rest = (part.strip(" ,") for part in parts)
    if not rest or not is_numeric(value, prompt):
        return key, ""
    unit = find_unit(rest[0])
    return value if find_unit(value) or unit == "%" else f"{value} {unit}".strip(), rest[0]


def split_alternatives(key: str) -> list[str]:
    """Of "2PC or two-phase commit". Empty if the key is one answer."""
    if not OR.search(key):
        return list(glossed.groups()) if (glossed := GLOSSED.fullmatch(key)) else []
    parts = (one.strip() for part in OR.split(key) for one in part.split(", "))
    return [one if "(" in one else one.removesuffix(")") for one in parts if one]


def read_tolerance(text: str, key: Decimal, unit: str) -> Decimal | None:
    """In the key's unit. Per cent are a share of the key, unless that is in per cent itself."""
    is_share = find_unit(text) == "%" and unit != "%"
    if (size := read_quantity(text, unit="%" if is_share else unit)) is None:
        return None
    return key * size.value / 100 if is_share else size.value


def find_unit(key: str) -> str:
    """A word such as "million" belongs to the number."""
    found = AFTER_AMOUNT.search(numbers.plain(key))
    if found is None:
        return ""
    unit = found["unit"].strip()
    multiplier = MULTIPLIER.match(unit)
    return found["currency"] + unit[multiplier.end() if multiplier else 0 :]


def is_measure(unit: str) -> bool:
    """Whether it is a unit that the site knows, and not just any word."""
    parsed = units.parse_unit(unit)
    return not parsed.is_count or bool(parsed.period) or parsed.quantity in SIGNS


def is_numeric(key: str, prompt: str) -> bool:
    """For a question of no stated type. "2PC", "404 Not Found" and "24/7" are names."""
    quantity, is_counted = read_quantity(key, prompt), units.HOW_MANY.search(prompt)
    if quantity is None:
        return False
    if not quantity.unit:
        ratio = RATIO.fullmatch(key)
        is_name = ratio and int(ratio[1]) > int(ratio[2])
        return bool(is_counted or (re.search(r"\d", numbers.plain(key)) and not is_name))
    is_counting = key.endswith(f" {quantity.unit}") and quantity.unit.islower() and is_counted
    return bool(is_measure(quantity.unit) or is_counting or PLURAL.fullmatch(f" {quantity.unit}"))
