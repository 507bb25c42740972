"""The units of a number question, and the factors between them.

A unit is an optional multiplier, what is measured, and an optional period: `ms`, `GiB`, `Mbit/s`,
`thousand requests per day`. Two units can be converted if they measure the same thing, and if both
or neither are rates. Months and years differ in length, so they convert only into each other.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from fractions import Fraction

TIME, MONTHS, SIZE = "<time>", "<months>", "<size>"  # unlike any noun
type Measure = tuple[str, Fraction]  # what is measured, and how much of its base unit


def _spell_out(quantity: str, sizes: Mapping[str, int | Fraction]) -> dict[str, Measure]:
    return {
        name: (quantity, Fraction(size)) for names, size in sizes.items() for name in names.split()
    }


MULTIPLIERS = {"hundred": 100, "thousand": 10**3, "million": 10**6, "billion": 10**9}
MULTIPLIERS |= {"trillion": 10**12, "mn": 10**6, "mio": 10**6, "mil": 10**6, "bn": 10**9}
LETTER_MULTIPLIERS = {"k": 10**3, "m": 10**6, "b": 10**9}
PERIODS = _spell_out(
    TIME,
    {
        "ns nsec nanosecond": Fraction(1, 10**9),
        "μs us usec μsec microsecond": Fraction(1, 10**6),
        "ms msec milli millisec millisecond": Fraction(1, 10**3),
        "s sec second": 1,
        "m min minute": 60,
        "h hr hour": 3_600,
        "d day": 86_400,
        "wk week": 7 * 86_400,
    },
) | _spell_out(MONTHS, {"mo month": 1, "y yr year": 12})
PREFIXES = {"": 1} | {
    name: base ** (power + 1)
    for base, spellings in (
        (1000, "k kilo, m mega, g giga, t tera, p peta"),
        (1024, "ki kibi, mi mebi, gi gibi, ti tebi, pi pebi"),
    )
    for power, names in enumerate(spellings.split(","))
    for name in names.split()
}
SYNONYMS = {"percent": "%", "per cent": "%", "pct": "%", "req": "request", "op": "operation"}
SYNONYMS |= {"$": "dollar", "usd": "dollar", "€": "euro", "eur": "euro", "£": "pound"}
SYNONYMS |= {"machine": "server", "msg": "message", "x": "time", "×": "time"}
RATES = {"rps": "request", "qps": "query", "tps": "transaction", "iops": "operation", "hz": ""}
RATE = re.compile(r"(?P<what>.*?)(?:/|\b(?:per|an?|each|every) ) ?(?P<period>[^\W\d]+)", re.I)
FILLER = "per|an?|of|in|at|on|to|and|or|the|do|does|did|is|are|has|have|can|may|must|will|would"
HOW_MANY = re.compile(rf"how many((?: (?!(?:{FILLER})\b)[a-z]+){{1,3}})", re.IGNORECASE)
BITS_OR_BYTES = re.compile(r"(?P<prefix>[a-z]*?) ?(?P<name>bits?|bytes?|b)(?P<rate>ps)?", re.I)


@dataclass(frozen=True, slots=True, kw_only=True)
class Unit:
    quantity: str = ""  # TIME, MONTHS, SIZE or the noun that is counted; "" if it names nothing
    period: str = ""  # TIME or MONTHS in a rate
    nouns: frozenset[str] = frozenset()  # other words that the question has for what is counted
    multiplier: int = 1
    is_in_bytes: bool = False
    size: Fraction = Fraction(1)  # in seconds, months, bits or pieces; in a rate, per base period

    @property
    def is_count(self) -> bool:
        return self.quantity not in (TIME, MONTHS, SIZE)


def parse_unit(text: str, expected: Unit | None = None) -> Unit:
    """Parse a unit. A student's is parsed beside the question's, which decides whether `m` means
    minutes or million, and whether `gb` means bits or bytes.
    """
    text = text.strip()
    if (rate := RATE.fullmatch(text)) and (period := _find_period(rate["period"])):
        unit = parse_unit(rate["what"], expected)
        return replace(unit, period=period[0], size=unit.size / period[1])
    first, _, rest = text.partition(" ")
    if multiplier := _find_multiplier(first, bool(rest), expected):
        unit = parse_unit(rest, expected)
        return replace(unit, multiplier=unit.multiplier * multiplier)
    if text.casefold() in RATES:
        return Unit(quantity=RATES[text.casefold()], period=TIME)
    if period := _find_period(text):
        return Unit(quantity=period[0], size=period[1])
    return _parse_size(text, expected) or Unit(quantity=_name_noun(text))


def parse_expected(unit: str, prompt: str) -> Unit:
    """A question's unit, completed by what its prompt counts, as in "How many log entries"."""
    found = parse_unit(unit)
    asked = HOW_MANY.findall(prompt)
    words = asked[-1].casefold().split() if asked else []
    if words and not unit:
        found = parse_unit(" ".join(words[: 2 if words[0] in MULTIPLIERS else 1]))
    nouns = {_name_noun(word) for word in words} if found.is_count else set()
    return replace(found, nouns=frozenset(nouns - MULTIPLIERS.keys()))


def find_factor(typed: Unit, expected: Unit) -> Fraction | None:
    """What converts a number from one unit into the other, or None if nothing does."""
    multiplier = Fraction(typed.multiplier, expected.multiplier)
    is_same_count = typed.is_count and expected.is_count and _counts_the_same(typed, expected)
    # "20 thousand" and "900 events" leave the rest to the unit beside the field.
    if not typed.period and (is_same_count or not typed.quantity):
        return multiplier
    if typed.period == expected.period and (typed.quantity == expected.quantity or is_same_count):
        return multiplier * typed.size / expected.size
    return None


def _counts_the_same(typed: Unit, expected: Unit) -> bool:
    """An unknown word never does, because it may be "dozen" or "or more"."""
    known = {*map(_name_noun, expected.quantity.split()), *expected.nouns}
    return set(map(_name_noun, typed.quantity.split())) <= known


def _find_multiplier(word: str, has_more: bool, expected: Unit | None) -> int | None:
    name = word.casefold()
    # Alone, a letter could also be minutes, or a size that lacks its B.
    is_clear = expected is not None and (
        expected.is_count or (name == "k" and expected.quantity != SIZE)
    )
    if name in LETTER_MULTIPLIERS and (has_more or is_clear):
        return LETTER_MULTIPLIERS[name]
    return MULTIPLIERS.get(name.removesuffix("s"))


def _find_period(word: str) -> Measure | None:
    name = word.casefold()
    return PERIODS.get(name) or (PERIODS.get(name.removesuffix("s")) if len(name) > 2 else None)


def _parse_size(text: str, expected: Unit | None) -> Unit | None:
    found = BITS_OR_BYTES.fullmatch(text)
    if not found or (prefix := found["prefix"].casefold()) not in PREFIXES:
        return None
    if prefix and text == f"{prefix}b":  # without capitals, which would tell Gb from GB
        is_in_bytes = expected is None or expected.is_in_bytes
    else:
        is_in_bytes = found["name"] == "B" or found["name"].casefold().startswith("byte")
    return Unit(
        quantity=SIZE,
        period=TIME if found["rate"] else "",
        is_in_bytes=is_in_bytes,
        size=Fraction(PREFIXES[prefix] * (8 if is_in_bytes else 1)),
    )


def _name_noun(text: str) -> str:
    """The same name for the singular and the plural, and for common abbreviations."""
    singular = re.sub(r"ies$", "y", text.casefold()).removesuffix("s").replace("-", " ")
    return SYNONYMS.get(singular, singular)
