"""Decides for each numeric variant how exact an answer must be, and says so in its prompt."""

import math
import re
from dataclasses import dataclass
from fractions import Fraction

from lessons.questions import body_lines
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.notation import (
    DECIMALS_MAX,
    choose_decimals,
    count_digits,
    is_extreme,
    is_short,
    shorten_number,
    write_decimal,
    write_number,
)
from lessons.questions.variants.reals import Number, find_place, round_half_up
from lessons.questions.variants.variant import AnswerLine, Variant

DECIMALS, DIGITS = "decimals", "significant-digits"
CALCULATOR_DIGITS = 12
SPARE_DECIMALS = 2  # a key that ends within so many further places is not rounded
PLACES_MAX = 98  # an answer's power of ten has two digits, and the tolerance needs one more place
UNROUNDED = "Do not round your answer."
IN_WORDS = {"a": 0, "one": 1}
REQUEST = re.compile(
    r"Round to (a|one|\d{1,2}) (?:whole number|decimal places?|(significant) digits?)\.\Z"
)


@dataclass(frozen=True, slots=True)
class Rounding:
    count: int  # of decimal places, or of significant digits
    is_significant: bool = False

    def find_decimals(self, value: Number) -> int:
        is_relative = self.is_significant and value
        return min(find_place(value, self.count) if is_relative else self.count, PLACES_MAX)

    def apply(self, value: Number) -> Number:
        return round_half_up(value, self.find_decimals(value))

    def find_margin(self, value: Number) -> Fraction:
        """Half a unit of the last place."""
        return Fraction(10) ** -self.find_decimals(value) / 2

    def describe(self) -> str:
        noun = "significant digit" if self.is_significant else "decimal place"
        words = {0: "a whole number", 1: f"one {noun}"}
        return f"Round to {words.get(self.count, f'{self.count} {noun}s')}."


def settle_precision(variant: Variant) -> None:
    """Rounds the computed answers. Both the rounded key and its exact value earn full marks."""
    variant.answers.sort(key=lambda answer: not answer.is_right)  # the first match counts
    key = next((answer.number for answer in variant.answers if answer.is_right), None)
    stated, asked = read_rounding(variant), read_request(variant.asked_prompt)
    atol, rtol = (read_tolerance(variant, name) for name in ("atol", "rtol"))
    rounding = None
    if key is not None:
        reach = max(atol, abs(rtol * key))
        rounding = stated or choose_rounding(key, reach)
        tolerance = "" if stated else describe_tolerance(atol, rtol)
        if asked and (not rounding or asked.find_decimals(key) < rounding.find_decimals(key)):
            # The student was told to round more than this version would ask.
            rounding, atol = asked, reach + abs(Fraction(key) - asked.apply(key))
        if rounding:
            margin = rounding.find_margin(key)
            variant.options["atol"] = write_decimal(shorten_number(max(atol, margin)))
            variant.add_sentence(tolerance or rounding.describe())
        elif 0 < variant.key_decimals < CALCULATOR_DIGITS:
            variant.add_sentence(tolerance or Rounding(variant.key_decimals).describe())
        elif reach or key.denominator > 1 or count_digits(key) > CALCULATOR_DIGITS:
            variant.add_sentence(tolerance or UNROUNDED)
    for answer in variant.answers:
        if answer.ends:
            answer.text = write_range(*answer.ends, asked or stated or rounding)
        elif answer.number is not None:
            answer.text = write_answer(answer, answer.number, rounding, bool(atol or rtol))


def write_answer(
    answer: AnswerLine, value: Number, rounding: Rounding | None, has_tolerance: bool
) -> str:
    if rounding:
        return write_decimal(rounding.apply(value))
    if answer.mark != " " and not (is_short(value) or has_tolerance):
        return write_range(value, value, None)
    return write_decimal(round_half_up(shorten_number(value), PLACES_MAX))


def write_range(low: Number, high: Number, rounding: Rounding | None) -> str:
    ends = widen_end(low, -1, rounding), widen_end(high, 1, rounding)
    return "..".join(write_decimal(round_half_up(end, PLACES_MAX)) for end in ends)


def widen_end(end: Number, direction: int, rounding: Rounding | None) -> Number:
    """Moves a range's end just far enough to include its value, however that is rounded."""
    if is_short(end):
        return end
    usual = choose_decimals(end)
    first, last = min(usual, rounding.find_decimals(end) if rounding else usual), usual + 3
    outward, scale = end * direction, Fraction(10) ** last
    rounded = (round_half_up(outward, decimals) for decimals in range(first, last))
    return max(math.ceil(outward * scale) / scale, *rounded) * direction


def read_rounding(variant: Variant) -> Rounding | None:
    decimals, digits = variant.options.pop(DECIMALS, ""), variant.options.pop(DIGITS, "")
    if decimals and digits:
        raise FormulaError("Give either decimal places or significant digits.")
    if decimals and decimals not in map(str, range(DECIMALS_MAX)):
        raise FormulaError(f"The decimal places must be from 0 to {DECIMALS_MAX - 1}.")
    if digits and digits not in map(str, range(1, DECIMALS_MAX + 1)):
        raise FormulaError(f"The significant digits must be from 1 to {DECIMALS_MAX}.")
    return Rounding(int(decimals or digits), bool(digits)) if decimals or digits else None


def read_request(prompt: str) -> Rounding | None:
    """The reverse of `Rounding.describe`, because an attempt stores only that sentence."""
    if not (found := REQUEST.search(prompt)):
        return None
    return Rounding(int(IN_WORDS.get(found[1], found[1])), bool(found[2]))


def read_tolerance(variant: Variant, name: str) -> Fraction:
    value = body_lines.number(variant.options.get(name, "0"))
    if value is None or value < 0:
        raise FormulaError(f"The tolerance {variant.options[name][:40]!r} must be 0 or more.")
    return Fraction(value)


def choose_rounding(key: Number, reach: Number) -> Rounding | None:
    """Enough places that rounding the key hardly moves the range of accepted answers."""
    decimals = choose_decimals(key)
    if round_half_up(key, decimals + SPARE_DECIMALS) == key:
        return None
    if is_significant := is_extreme(key) or abs(key) >= 10**CALCULATOR_DIGITS:
        decimals = find_place(key, 3)
    if reach:
        decimals = max(decimals, min(find_place(reach, 2), find_place(key, 2 * DECIMALS_MAX)))
    return Rounding(decimals - find_place(key, 0), True) if is_significant else Rounding(decimals)


def describe_tolerance(atol: Number, rtol: Number) -> str:
    if rtol:
        return f"You may be off by up to {write_number(rtol * 100)} % of the exact value."
    margin = write_decimal(atol) if is_extreme(atol) else write_number(atol, ",")
    return f"You may be off by up to {margin}." if atol else ""
