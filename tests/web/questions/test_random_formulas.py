"""Random formulas agree with FLINT's ball arithmetic, which shares no code with the site's.

A ball is an interval that certainly contains the true value. At 2,400 digits, one that contains a
whole number is taken to be that number.
"""

import operator
from decimal import Decimal
from random import Random

import pytest
from flint import arb, ctx

from lessons.item_bank import question_store
from lessons.questions import registry
from lessons.questions.variants.formulas import Budget, parse_formula
from tests.tiers import repeats


def settle(ball):
    whole = (ball + arb("0.5")).floor()
    return whole if whole.is_exact() and ball.contains(whole) else ball


def floor(ball):
    return settle(ball).floor()


UNARY = {
    **{
        name + "({0})": getattr(arb, name)
        for name in ("sqrt", "exp", "sin", "cos", "tan", "asin", "acos", "atan", "sinh", "cosh")
    },
    "tanh({0} % 20)": lambda x: (x - 20 * floor(x / 20)).tanh(),
    "ln({0})": arb.log,
    "log2({0})": lambda x: x.log_base(2),
    "log10({0})": lambda x: x.log_base(10),
    "abs({0})": abs,
    "(-{0})": operator.neg,
    # Detours that end on a value at which rounding jumps.
    "(sqrt({0})^2)": lambda x: x.sqrt() ** 2,
    "(({0}^(1/3))^3)": lambda x: (x.log() / 3).exp() ** 3,
    "exp(ln({0}))": lambda x: x.log().exp(),
    "(ln(7^({0} % 30)) / ln(7))": lambda x: x - 30 * floor(x / 30),
    "(({0} + pi) - pi)": lambda x: x,
    "(2 * sin({0} * pi / 6))": lambda x: 2 * (x * arb.pi() / 6).sin(),
}
JUMPS = {
    "floor({0})": floor,
    "ceil({0})": lambda x: -floor(-x),
    "round({0}, 1)": lambda x: x.sgn() * floor(abs(x) * 10 + arb("0.5")) / 10,
    "({0} % 1)": lambda x: x - floor(x),
}
BINARY = {
    "({0} + {1})": operator.add,
    "({0} - {1})": operator.sub,
    "({0} * {1})": operator.mul,
    "({0} / {1})": operator.truediv,
    "({0}^{1})": operator.pow,
    "({0} // {1})": lambda x, y: floor(x / y),
    "({0} % {1})": lambda x, y: x - y * floor(x / y),
    "max({0}, {1})": arb.max,
    "atan2({0}, {1})": arb.atan2,
    "(1 if {0} < {1} else 2)": lambda x, y: arb(1 if x < y else 2),
}
LEAVES = [
    "1",
    "2",
    "3",
    "4",
    "6",
    "10",
    "64",
    "1000",
    "0.07",
    "0.25",
    "2.5",
    "0.999",
    "4e-19",
    "3e21",
]


def draw_formula(dice, depth):
    """A formula with its value, all of whose parts are defined and within the site's limits."""
    if depth == 0:
        leaf = dice.choice(LEAVES)
        return leaf, settle(arb(leaf))
    while True:
        table = dice.choice([UNARY, UNARY, JUMPS, BINARY, BINARY])
        pattern, function = dice.choice(list(table.items()))
        depths = [depth - 1, dice.randrange(depth)] if table is BINARY else [depth - 1]
        texts, values = zip(*(draw_formula(dice, own) for own in depths), strict=True)
        value = settle(function(*values))
        if value == 0 or arb("1e-45") < abs(value) < arb("1e45"):
            return pattern.format(*texts), value


@pytest.fixture(autouse=True)
def _high_precision():
    with ctx.workdps(2400):
        yield


def test_a_random_formula_has_its_true_value():
    dice = Random(1)
    for _ in range(repeats(2_000, 20_000)):
        text, expected = draw_formula(dice, dice.randint(1, 4))
        value = parse_formula(text).evaluate({}, Budget(10_000))
        error = abs(arb(value.numerator) / value.denominator - expected)
        assert error <= abs(expected) * arb("1e-60"), text


def test_a_random_key_accepts_the_true_value_and_refuses_one_that_is_two_percent_off():
    dice, kind = Random(2), registry.type_of("numeric")
    for _ in range(repeats(400, 4_000)):
        text, expected = draw_formula(dice, dice.randint(1, 3))
        source = f":type: numeric\n:points: 1\n:let-key: {text}\nHow much?\n- [x] {{{{ key }}}}"
        question = question_store.parse_question("q", source)
        for value, fraction in (expected, 1), (expected * arb("1.02"), int(expected == 0)):
            typed = f"{Decimal(value.str(50, radius=False)):e}"
            answer = kind.read(question, {}, {"value": [typed]})
            assert kind.grade(question, {}, answer).fraction == fraction, (text, typed)
