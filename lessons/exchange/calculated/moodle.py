"""Moodle's formulas are PHP with variables in braces, and `{=formula}` puts one into a text.

Moodle deals only the items of a question's datasets, which the author may have chosen by hand.
"""

import re
from collections.abc import Sequence
from decimal import ROUND_DOWN, Context, Decimal
from functools import partial
from html import unescape
from xml.etree.ElementTree import Element

from lessons.exchange import translation
from lessons.exchange.calculated.calculation import Calculation, read_decimals, read_range
from lessons.exchange.calculated.formulas import (
    ARITHMETIC,
    COMMON_FUNCTIONS,
    Dialect,
    translate_formula,
)
from lessons.exchange.entries import NotUnderstood
from lessons.exchange.translation import Answer
from lessons.exchange.xml_tree import plain, rewrite_texts
from lessons.questions import numbers
from lessons.questions.variants.notation import DECIMALS_MAX
from lessons.questions.variants.template import DISTINCT_MIN

PHP = Dialect(
    operators={
        "||": (1, "{0} or {1}"),
        "&&": (2, "{0} and {1}"),
        "==": (3, "{0} == {1}"),
        **dict.fromkeys(("!=", "<>"), (3, "{0} != {1}")),
        **{sign: (4, f"{{0}} {sign} {{1}}") for sign in ("<", "<=", ">", ">=")},
        **ARITHMETIC,
        "%": (6, "floor(abs({0})) % floor(abs({1})) * (-1 if {0} < 0 else 1)"),
        "**": (8, "{0} ** {1}"),
    },
    prefixes={"-": (7, "-{0}"), "+": (7, "{0}"), "!": (7, "not {0}")},
    functions={
        **COMMON_FUNCTIONS,
        **{(name, 1): name + "({0})" for name in ("exp", "log10", "round", "sinh", "cosh", "tanh")},
        ("round", 2): "round({all})",
        ("atan2", 2): "atan2({all})",
        ("pow", 2): "{0} ** {1}",
        ("fmod", 2): "abs({0}) % abs({1}) * (-1 if {0} < 0 else 1)",
        ("log", 1): "ln({0})",
        ("log1p", 1): "ln(1 + {0})",
        ("expm1", 1): "exp({0}) - 1",
        ("deg2rad", 1): "{0} * pi / 180",
        ("rad2deg", 1): "{0} * 180 / pi",
        ("asinh", 1): "ln({0} + sqrt({0} ** 2 + 1))",
        ("acosh", 1): "ln({0} + sqrt({0} ** 2 - 1))",
        ("atanh", 1): "ln((1 + {0}) / (1 - {0})) / 2",
    },
    refused={
        r"\^": "has ^, which in Moodle is a bitwise XOR. For a power, write pow(a, b)",
        r"[&|~]|<<|>>": "has a bitwise operator, which the site lacks",
        r"0[0-9]+": "has a number with a leading zero, which Moodle reads as octal",
    },
)
EMBEDDED = re.compile(r"\{=(?P<formula>(?:[^{}]++|\{[^{}]++\}){1,500}+)\}|\{[^{}]++\}")
TOLERANCE_KINDS = {"1": "relative", "2": "nominal", "3": "geometric"}
ENDS = {
    "relative": ("{0} - abs({0}) * {1}", "{0} + abs({0}) * {1}"),
    "nominal": ("{0} - {1}", "{0} + {1}"),
    "geometric": ("min({0} / (1 + {1}), {0} * (1 + {1}))", "max({0} / (1 + {1}), {0} * (1 + {1}))"),
}
type Tolerance = tuple[str, Decimal]  # its kind and size


def read_datasets(question: Element, calculation: Calculation) -> None:
    columns = {}
    for dataset in question.iter("dataset_definition"):
        original = f"{{{plain(dataset, 'name')}}}"
        bounds = read_range(*(plain(dataset, tag) for tag in ("minimum", "maximum", "decimals")))
        name = calculation.names[original] = calculation.add_variable(original, bounds)
        columns[name] = {
            plain(item, "number") or str(n): translation.number(plain(item, "value"))
            for n, item in enumerate(dataset.iter("dataset_item"), 1)
        }
    calculation.sets = [
        {name: column[number] for name, column in columns.items()}
        for number in next(iter(columns.values()), {})
        if all(number in column for column in columns.values())
    ]


def mask_texts(question: Element, calculation: Calculation, *, has_choices: bool) -> None:
    def mask(owner: Element, found: re.Match[str]) -> str:
        if formula := found["formula"]:
            return calculation.mask(found[0], lambda: display_formula(formula, owner, calculation))
        name = calculation.names.get(unescape(found[0]))
        return calculation.mask(found[0], lambda: name) if name else found[0]

    for child in question:
        if child.tag in ("questiontext", "answer") or child.tag.endswith("feedback"):
            is_formula = child.tag == "answer" and not has_choices
            for holder in child.findall("feedback" if is_formula else "."):
                rewrite_texts(holder, partial(EMBEDDED.sub, partial(mask, child)))


def display_formula(text: str, owner: Element, calculation: Calculation) -> str:
    """An answer says how many decimal places or significant figures its texts show."""
    formula = translate_formula(unescape(text), PHP, calculation.names)
    if not (length := plain(owner, "correctanswerlength")):
        is_exact = not re.search(r"/|\*\*|\w\(|\bpi\b", formula)
        return formula if is_exact else f"significant({formula}, {DECIMALS_MAX - 1})"
    if plain(owner, "correctanswerformat") == "2":
        return f"significant({formula}, {max(read_decimals(length), 1)})"
    return f"fixed({formula}, {read_decimals(length)})"


def read_tolerance(answer: Element) -> Tolerance:
    kind = plain(answer, "tolerancetype").lower() or "relative"
    if (kind := TOLERANCE_KINDS.get(kind, kind)) not in ENDS:
        raise NotUnderstood(f"its tolerance has the unknown type {kind[:40]!r}.")
    size = abs(translation.number(plain(answer, "tolerance") or "0"))
    return kind if size else "nominal", size


def add_answers(question: Element, calculation: Calculation, given: Sequence[Answer]) -> None:
    """The key's tolerance becomes the question's. An answer with another one becomes a range."""
    entry, rows = calculation.entry, []
    answers = translation.without_catch_all(entry, given)
    sources = (source for source in question.findall("answer") if plain(source) != "*")
    pairs = list(zip(answers, map(read_tolerance, sources), strict=True))
    key, shared = next((pair for pair in pairs if pair[0].is_right), (None, None))
    if shared is None:
        raise NotUnderstood("none of its answers gives all points.")
    if answers != sorted(answers, key=lambda answer: not answer.is_right):
        entry.note("Its right answers are now tried before the others.")
    if shared[0] == "geometric":  # which is narrower towards zero. A range adds the rest.
        shared = "relative", Context(prec=2, rounding=ROUND_DOWN).divide(shared[1], 1 + shared[1])
    for answer, tolerance in pairs:
        formula = translate_formula(answer.text, PHP, calculation.names)
        name = calculation.add_formula("key" if answer.is_right else "answer", formula)
        if answer is key or tolerance == shared:
            rows.append(translation.value_row(entry, answer, calculation.mask_formula(name)))
        if tolerance != shared:
            rows.append(
                translation.value_row(entry, answer, write_range(name, tolerance, calculation))
            )
    option = "rtol" if shared[0] == "relative" else "atol"
    translation.become(entry, "numeric", rows, **{option: numbers.shortest(shared[1])})
    entry.bank.remark(
        "The site rounds a calculated key to suit its tolerance, and not to Moodle's answer length."
    )


def write_range(name: str, tolerance: Tolerance, calculation: Calculation) -> str:
    kind, size = tolerance
    if not size:
        calculation.entry.note("An answer without a tolerance now has that of the right answer.")
    ends = (end.format(name, numbers.shortest(size)) for end in ENDS[kind])
    return "..".join(
        calculation.mask_formula(f"significant({end}, {DECIMALS_MAX})") for end in ends
    )


def choose_values(question: Element, calculation: Calculation) -> None:
    """Keeps the items, unless there are so few that students could memorise them."""
    entry = calculation.entry
    if plain(question, "synchronize").lower() not in ("", "0", "false"):
        entry.note("Its values are no longer synchronised with those of other questions.")
    if not calculation.finish(keeps_sets=len(calculation.list_distinct_sets()) >= DISTINCT_MIN):
        return
    if calculation.sets:
        entry.note(
            "Its values are now drawn from their whole ranges. If its few sets of values were "
            "chosen by hand, add a condition."
        )
    if any(plain(element) == "loguniform" for element in question.iter("distribution")):
        entry.note("Its log-uniform values are now drawn uniformly.")
