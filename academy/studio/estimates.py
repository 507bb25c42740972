"""The estimate sheet: notes on the four steps of a design, and five numbers to compare with a run.

Fields are stored as they were typed. The page always says how it read a number, so 1,500 and 1.500
are read as in English.
"""

import re
from collections.abc import Mapping
from typing import Any

from academy.site.refusals import Refused
from labs.catalog.studio.board import ESTIMATES
from lessons.questions import numbers
from lessons.questions.programs import NOT_STORABLE

STEPS = (
    ("scope", "Scope", "What does it do, what does it not do, and what must it never do?"),
    ("scale", "Scale", "What do you assume, and what runs out first?"),
    ("design", "High-level design", "Follow one request. Why is each component there?"),
    ("technology", "Technology", "Which products would you take, and when would you be wrong?"),
)
NOTE_MAX = 2_000
NUMBER_MAX = 40
DAY_S = 86_400
MULTIPLES = {"": 1, "k": 1e3, "thousand": 1e3, "m|mio|million": 1e6, "bn|billion": 1e9}
PREFIXES = {"": 1, "k|kilo": 1e3, "m|mega": 1e6, "g|giga": 1e9, "t|tera": 1e12, "p|peta": 1e15}
PREFIXES |= {"ki": 2**10, "mi": 2**20, "gi": 2**30, "ti": 2**40}
PER = "(/|p|per|an?)"
PERIODS = {
    f"({PER}(s|sec|second))?": 1,
    f"{PER}(min|minute)": 60,
    f"{PER}(h|hour)": 3_600,
    f"{PER}(d|day)": DAY_S,
    f"{PER}(mo|month)": 30 * DAY_S,
}
DOLLARS = r"(\$|usd|dollars?)?"
# For each number: patterns of units, without spaces, and their worth in the unit of the sheet.
UNITS: dict[str, dict[str, float]] = {
    "requests_per_s": {f"(r|q|reqs?|requests?)?{per}": 1 / s for per, s in PERIODS.items()},
    "storage_gb": {f"({prefix})(b|bytes?)": size / 1e9 for prefix, size in PREFIXES.items()},
    "bandwidth_mbit_per_s": {
        f"({prefix})({unit}){per}": size * bits / 1e6 / s
        for prefix, size in PREFIXES.items()
        for unit, bits in (("(?-i:b)|bits?", 1), ("(?-i:B)|bytes?", 8))
        for per, s in PERIODS.items()
    },
    "machines": {"(machine|server|node)s?": 1},
    "cost_dollars": {
        f"{DOLLARS}({PER}(mo|month))?": 1,
        f"{DOLLARS}{PER}(d|day)": 30,
        f"{DOLLARS}{PER}(y|yr|year)": 1 / 12,
    },
}
TYPED = re.compile(r"(?:~|≈|about|ca\.?)? ?(?:\$|usd)?(?P<number>.*\d)(?P<unit>\D*)", re.IGNORECASE)


def kept(fields: Mapping[str, Any]) -> dict[str, str]:
    """Those of the fields that the sheet has. Raises Refused."""
    limits = {name: NOTE_MAX for name, *_ in STEPS} | dict.fromkeys(UNITS, NUMBER_MAX)
    found = {name: fields[name].replace("\r\n", "\n") for name in limits if name in fields}
    for name, text in found.items():
        if len(text) > limits[name] or NOT_STORABLE.search(text):
            raise Refused(f"The field {name} takes a text of at most {limits[name]:,} characters.")
    return found


def value_of(name: str, typed: str) -> float | None:
    """In the unit of the sheet. None where it cannot be read."""
    parts = TYPED.fullmatch(numbers.plain(typed))
    if not parts or not (readings := numbers.readings(parts["number"].strip())):
        return None
    number = float(readings[0 if "," in parts["number"] else -1])
    factor = factor_of(name, parts["unit"].replace(" ", "").rstrip("."))
    return number * factor if factor and number >= 0 else None


def factor_of(name: str, unit: str) -> float | None:
    for multiple, times in MULTIPLES.items():
        for end in range(len(unit) + 1):
            if re.fullmatch(multiple, unit[:end], re.IGNORECASE):
                for pattern, worth in ({"": 1.0} | UNITS[name]).items():
                    if re.fullmatch(pattern, unit[end:], re.IGNORECASE):
                        return times * worth
    return None


def values(estimate: Mapping[str, str]) -> dict[str, float | None]:
    """Of the numbers that were filled in."""
    return {name: value_of(name, estimate[name]) for name in UNITS if estimate.get(name)}


def sheet(estimate: Mapping[str, str]) -> dict[str, Any]:
    """For the template."""
    return {
        "steps": [(*step, estimate.get(step[0], "")) for step in STEPS],
        "numbers": [(*row, estimate.get(row[0], "")) for row in ESTIMATES],
        "values": values(estimate),
        "note_max": NOTE_MAX,
        "number_max": NUMBER_MAX,
    }
