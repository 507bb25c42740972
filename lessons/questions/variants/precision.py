"""Decides for each numeric variant how exact an answer must be, and says so in its prompt."""

from fractions import Fraction

from lessons.questions import body_lines
from lessons.questions.variants.arithmetic import (
    DECIMALS_MAX,
    Number,
    choose_decimals,
    count_decimals,
    round_half_up,
    write_number,
)
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.variant import Variant


def settle_precision(variant: Variant) -> None:
    """Rounds the computed answers. Both the rounded key and its exact value earn full marks."""
    variant.answers.sort(key=lambda answer: not answer.is_right)  # the first match counts
    key = next((answer.number for answer in variant.answers if answer.is_right), None)
    decimals = read_decimals(variant.options.pop("decimals", ""))
    atol, rtol = (read_tolerance(variant, name) for name in ("atol", "rtol"))
    if key is None:
        return
    reach, exact = max(atol, abs(rtol * key)), count_decimals(key)
    if decimals is not None:
        sentence = ask_to_round(decimals)
    else:
        if exact is None or exact > choose_decimals(key) + 2:
            decimals = fit_decimals(key, reach)
        sentence = describe_tolerance(atol, rtol) or ask_to_round(decimals)
    if decimals is not None:
        variant.options["atol"] = write_number(max(atol, Fraction(1, 2 * 10**decimals)))
        for answer in variant.answers:
            if answer.number is not None:
                answer.text = write_number(round_half_up(answer.number, decimals))
    if reach or decimals is not None or exact:  # a whole number needs no remark
        variant.add_sentence(sentence)


def read_decimals(written: str) -> int | None:
    if written and written not in map(str, range(DECIMALS_MAX)):
        raise FormulaError(f"The decimal places must be from 0 to {DECIMALS_MAX - 1}.")
    return int(written) if written else None


def read_tolerance(variant: Variant, name: str) -> Fraction:
    value = body_lines.number(variant.options.get(name, "0"))
    if value is None or value < 0:
        raise FormulaError(f"The tolerance {variant.options[name][:40]!r} must be 0 or more.")
    return Fraction(value)


def fit_decimals(key: Number, reach: Number) -> int:
    """Enough places that rounding the key hardly moves the range of accepted answers."""
    decimals = choose_decimals(key)
    while reach and reach * 10**decimals < 10 and decimals < DECIMALS_MAX:
        decimals += 1
    return decimals


def describe_tolerance(atol: Number, rtol: Number) -> str:
    margin = f"{write_number(rtol * 100)} % of the exact value" if rtol else write_number(atol, ",")
    return f"You may be off by up to {margin}." if atol or rtol else ""


def ask_to_round(decimals: int | None) -> str:
    if decimals is None:
        return "Do not round your answer."
    places = {0: "a whole number", 1: "one decimal place"}
    return f"Round to {places.get(decimals, f'{decimals} decimal places')}."
