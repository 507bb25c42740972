"""Finds keys that do not follow from what a student sees.

Random variants hardly ever look alike if their ranges are wide. So this changes one or two values
of a variant, and looks for a twin with the same text and another key.
"""

import ast
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from fractions import Fraction
from itertools import combinations, islice

from lessons.questions import registry
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.formulas import Budget, Formula, Values
from lessons.questions.variants.notation import Value
from lessons.questions.variants.reals import require_number
from lessons.questions.variants.template import DEAL_DRAWS_MAX, DEAL_STEPS_MAX, Template
from lessons.questions.variants.variant import Variant

VARIANTS = 8  # for which twins are sought
SHIFTS = (1, -1, 7919)  # to a value's neighbours, and to one far away
PAIRS_MAX = 10
NUDGE = Fraction(1, 10**9)
ROUNDING = ("round", "fixed", "significant")


def describe_unseen(template: Template) -> str:
    """A sentence for the author, or nothing."""
    budget = Budget(DEAL_STEPS_MAX)
    for seed, values in islice(draw_originals(template, budget), VARIANTS):
        with suppress(FormulaError):
            for change, cause in list_changes(template, seed, values, budget):
                if has_twin(template, seed, values, change, budget):
                    return f"The key depends on {cause}."
    return ""


def draw_originals(template: Template, budget: Budget) -> Iterator[tuple[str, Values]]:
    for seed in (f"search/{n}" for n in range(DEAL_DRAWS_MAX)):
        values: dict[str, Value] = {}
        with suppress(FormulaError):
            if template.draw_values(seed, budget, values):
                yield seed, values


def list_changes(
    template: Template, seed: str, values: Values, budget: Budget
) -> Iterator[tuple[Values, str]]:
    """Other values that might not show, each with the cause to name if the key follows them."""
    for formula in template.prompt.formulas:
        for name in sorted(formula.names & values.keys()):
            if change := infer_value(formula, name, values, budget):
                yield change, f"digits of {name} that {formula.text[:60]!r} rounds away"
    shown = {formula.text for formula in template.prompt.formulas}
    suspects = set(template.identifying_names) - shown
    others = {
        variable.name: [variable.draw(seed, values, budget, shift) for shift in SHIFTS]
        for variable in template.variables
        if variable.name in suspects
    }
    for name, candidates in others.items():
        for value in candidates:
            yield {name: value}, f"{name}, whose value students cannot see"
    for first, second in islice(combinations(others, 2), PAIRS_MAX):
        for value in others[second][:2]:  # which keeps their difference or their sum
            change = {first: others[first][0], second: value}
            yield change, f"{first} and {second}, whose values students cannot see"


def infer_value(formula: Formula, name: str, values: Values, budget: Budget) -> Values:
    """The value that a student would infer for a variable, if this formula rounds it."""
    match formula.tree, values[name]:
        case ast.Call(
            func=ast.Name(id=function), args=[inner, *_]
        ), int() | Fraction() as value if function in ROUNDING:
            unrounded, step = replace(formula, tree=inner), value * NUDGE
            with suppress(FormulaError, ZeroDivisionError):
                exact = require_number(unrounded.evaluate(values, budget))
                nudged = require_number(unrounded.evaluate({**values, name: value + step}, budget))
                if lost := Fraction(str(formula.evaluate(values, budget))) - exact:
                    return {name: value + lost * step / (nudged - exact)}
    return {}


def has_twin(template: Template, seed: str, values: Values, change: Values, budget: Budget) -> bool:
    changed: dict[str, Value] = {}
    try:
        if not template.draw_values(seed, budget, changed, change):
            return False
        if len({template.prompt.fill(own, budget, exactly=True) for own in (values, changed)}) > 1:
            return False
        original, twin = (template.fill(own, None, budget) for own in (values, changed))
        for variant in original, twin:
            template.kind.check_variant(variant)
    except FormulaError:
        return False
    if list_choices(original) != list_choices(twin) and not is_computed_choice(template):
        return False
    key = template.kind.describe_key(registry.read_unrendered(twin), {})
    return not template.kind.accepts_key(registry.read_unrendered(original), key)


def list_choices(variant: Variant) -> list[str]:
    return sorted(answer.text for answer in variant.answers if answer.id)


def is_computed_choice(template: Template) -> bool:
    """Whether the right choice is one result of the prompt's values. Otherwise the choices may
    themselves be what is given, as in "Which of these is a prime?".
    """
    formulas = template.key_formulas
    if len(formulas) > 1 or any(answer.condition for answer in template.answers):
        return False
    return bool(template.find_sources(formulas) & template.find_sources(template.prompt.formulas))
