"""Canvas's formula questions have lines of formulas, of which the last gives the key.

Canvas marks by the answers that it stored with each set of values. These verify our translation,
and replace it if it disagrees: some tools write real answers beside a dummy formula.
"""

import re
from collections.abc import Sequence
from decimal import Context, Decimal
from fractions import Fraction
from functools import partial
from xml.etree.ElementTree import Element

from lessons.exchange import translation
from lessons.exchange.calculated.calculation import Calculation, read_decimals, read_range
from lessons.exchange.calculated.formulas import (
    ANY,
    ARITHMETIC,
    COMMON_FUNCTIONS,
    Dialect,
    translate_formula,
)
from lessons.exchange.entries import NotUnderstood
from lessons.exchange.translation import Answer
from lessons.exchange.xml_tree import content, rewrite_texts
from lessons.questions import numbers
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.formulas import Budget, parse_formula
from lessons.questions.variants.notation import Value
from lessons.questions.variants.precision import DECIMALS, DIGITS, Rounding
from lessons.questions.variants.reals import require_number
from lessons.questions.variants.template import SEARCH_STEPS_MAX

CANVAS = Dialect(
    operators={**ARITHMETIC, "^": (7, "{0} ** {1}")},
    prefixes={"-": (8, "-{0}")},
    functions={
        **COMMON_FUNCTIONS,
        ("e", 0): "exp(1)",
        ("e", 1): "exp({0})",
        ("ln", 1): "ln({0})",
        ("log", 1): "log10({0})",
        ("round", 1): "floor({0} + 0.5)",
        ("if", 3): "{1} if {0} else {2}",
        ("sec", 1): "1 / cos({0})",
        ("cosec", 1): "1 / sin({0})",
        ("cotan", 1): "1 / tan({0})",
        ("deg_to_rad", 1): "{0} * pi / 180",
        ("rad_to_deg", 1): "{0} * 180 / pi",
        ("fact", 1): "factorial({0})",
        ("comb", 2): "comb({all})",
        ("perm", 2): "comb({all}) * factorial({1})",
        ("sum", ANY): "sum([{all}])",
        ("mean", ANY): "sum([{all}]) / len([{all}])",
        ("range", ANY): "max({all}) - min({all})",
        ("sort", ANY): "sorted([{all}])",
        ("at", 2): "{0}[{1}]",
    },
    refused={},
)
CONSTANTS = {"pi": "pi", "e": "exp(1)"}  # which win over variables with these names
EMBEDDED = re.compile(r"\[([^\[\]]+)\]|`([\w.]+)`")  # in classic quizzes, and in New Quizzes
ASSIGNMENT = re.compile(r"\s*([\w.]+)\s*=(.*)", re.DOTALL)
RELIABLE = Context(prec=14)  # the digits of a float


def read_variables(item: Element, calculation: Calculation) -> None:
    """Also masks them in the item's texts."""

    def mask(found: re.Match[str]) -> str:
        name = calculation.names.get((found[1] or found[2]).strip())
        return calculation.mask(found[0], lambda: name) if name else found[0]

    for variable in item.iterfind(".//calculated/vars/var"):
        low, high = (variable.findtext(tag, "") for tag in ("min", "max"))
        original, bounds = (
            variable.get("name", ""),
            read_range(low, high, variable.get("scale", "")),
        )
        calculation.names[original] = calculation.add_variable(original, bounds)
    for material in item.iter("mattext"):
        rewrite_texts(material, partial(EMBEDDED.sub, mask))


def read_set(element: Element, calculation: Calculation) -> dict[str, Decimal]:
    values = {
        calculation.names.get(var.get("name", "")): content(var) for var in element.iter("var")
    }
    if calculation.ranges.keys() - values.keys():
        raise NotUnderstood("one of its sets of values lacks a variable.")
    return {name: translation.number(values[name]) for name in calculation.ranges}


def add_answer(item: Element, calculation: Calculation, answer: Answer) -> None:
    entry, sets = calculation.entry, item.findall(".//var_set")
    calculation.sets = [read_set(element, calculation) for element in sets]
    keys = [translation.number(element.findtext("answer", "")) for element in sets]
    is_scientific = any(
        element.get("scientific_notation", "").lower() in ("true", "1")
        for element in item.iter("formulas")
    )
    # In scientific notation, the decimal places are those of the mantissa.
    written = [key.scaleb(-key.adjusted()) if is_scientific else key for key in keys]
    used = max(
        (len(f"{key.normalize(RELIABLE):f}".partition(".")[2]) for key in written), default=0
    )
    declared = next((element.get("decimal_places") for element in item.iter("formulas")), "")
    decimals = read_decimals(declared) if declared else used
    try:
        name = translate_lines(item, calculation)
        verify_keys(
            calculation, name, keys, Rounding(max(decimals, used) + is_scientific, is_scientific)
        )
    except NotUnderstood as error:
        if not keys:
            raise
        entry.note(f"It keeps its listed values and answers, because {error}")
        name = keep_keys(calculation, keys)
    is_rounded = bool(declared or keys) and used <= decimals < RELIABLE.prec
    row = translation.value_row(entry, answer, calculation.mask_formula(name))
    options = read_tolerance(item) | {
        DIGITS if is_scientific else DECIMALS: str(decimals + is_scientific) * is_rounded
    }
    translation.become(entry, "numeric", [row], **options)
    calculation.finish(keeps_sets=False)


def translate_lines(item: Element, calculation: Calculation) -> str:
    """Returns the variable that holds the key. A line may assign to a name again."""
    name, names = "", dict(calculation.names)
    texts = (content(formula) for formula in item.iter("formula"))
    for line in (line for text in texts for line in text.splitlines() if line.strip()):
        found = ASSIGNMENT.fullmatch(line)
        formula = translate_formula(found[2] if found else line, CANVAS, names | CONSTANTS)
        name = calculation.add_formula(found[1] if found else "key", formula)
        if found:
            names[found[1]] = name
    if not name:
        raise NotUnderstood("it has no formula.")
    return name


def verify_keys(
    calculation: Calculation, name: str, keys: Sequence[Decimal], rounding: Rounding
) -> None:
    budget = Budget(SEARCH_STEPS_MAX)
    for drawn, key in zip(calculation.sets, keys, strict=True):
        values: dict[str, Value] = {variable: Fraction(value) for variable, value in drawn.items()}
        try:
            for variable, formula in calculation.formulas.items():
                values[variable] = parse_formula(formula).evaluate(values, budget)
            difference = abs(require_number(values[name]) - Fraction(key))
        except FormulaError as error:
            raise NotUnderstood(f"its formula fails where Canvas has the answer {key}.") from error
        if difference > rounding.find_margin(Fraction(key)) + abs(Fraction(key)) / 10**12:
            raise NotUnderstood(f"its formula does not give Canvas's answer {key}.")


def keep_keys(calculation: Calculation, keys: Sequence[Decimal]) -> str:
    calculation.formulas.clear()
    name = calculation.add_variable("key", None)
    pairs = zip(calculation.sets, keys, strict=True)
    calculation.sets = [{**values, name: key} for values, key in pairs]
    return name


def read_tolerance(item: Element) -> dict[str, str]:
    """Classic quizzes write `5%`, and other tools say "percent" in an attribute."""
    element = next(item.iter("answer_tolerance"), Element("answer_tolerance"))
    text = content(element).strip()
    size = abs(translation.number(text.removesuffix("%") or "0"))
    if text.endswith("%") or any("percent" in value.lower() for value in element.attrib.values()):
        return {"rtol": numbers.shortest(size / 100)}
    return {"atol": numbers.shortest(size)}
