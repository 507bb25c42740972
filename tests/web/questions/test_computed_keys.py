"""An author's own formula gives the right key, or the author is told."""

from pathlib import Path

import pytest

from lessons.item_bank import dealing, question_store
from lessons.questions import registry
from lessons.questions.variants import survey
from lessons.questions.variants.formulas import Budget, parse_formula
from lessons.questions.variants.substitution import parse_pattern

EXAMPLES = Path(__file__).parent / "examples"


def load(name, index=0):
    block = (EXAMPLES / f"{name}.md").read_text().split(":::\n")[index] + ":::\n"
    return question_store.read_block(block)[0]


def write(key, prompt="How much?", type="numeric", **options):
    lines = [
        f":{name.replace('_', '-')}: {value}" for name, value in ({"let_n": 20} | options).items()
    ]
    source = "\n".join([f":type: {type}", ":points: 1", *lines, prompt, f"- [x] {key}"])
    return question_store.parse_question("q", source)


def list_accepted(question, typed):
    assert not question.problems
    kind = registry.type_of(question.type)
    answers = {text: kind.read(question, {}, {"value": [text]}) for text in typed}
    return [text for text in typed if kind.grade(question, {}, answers[text]).fraction == 1]


@pytest.mark.parametrize(
    ("name", "right", "wrong"),
    [
        ("log-residue", ["6"], ["7"]),
        ("nines", ["0.999657"], ["1", "0.999"]),
        ("range-key", ["6.667", "6.67", "20/3", "10"], ["6.66", "10.001"]),
        ("large-key", ["3.4e38", "3.4 × 10³⁸", str(2**128)], ["3.5e38"]),
        (
            "typed-power",
            ["4.2*10^(-5)", "4.2 X 10^{-5}", "4.2*(10**-5)", "4.2 E-005"],
            ["4.2*10^(5)"],
        ),
    ],
)
def test_an_example_has_its_right_key(name, right, wrong):
    assert list_accepted(load(name), right + wrong) == right


@pytest.mark.parametrize(
    ("key", "options", "sentence", "right", "wrong"),
    [
        ("{{ 100 - 1/7000 }}", {}, "5 decimal places", ["99.99986"], ["100"]),
        ("{{ 1 - 1/3^20 }}", {}, "11 decimal places", ["0.99999999971"], ["1"]),
        ("{{ 2^128 }}", {}, "3 significant digits", ["3.4e38"], ["3.41e38"]),
        ("{{ 2^-128 }}", {}, "3 significant digits", ["2.94e-39"], ["0"]),
        ("{{ 2^64 }}", {}, "Do not round", [str(2**64)], [str(2**64 - 1)]),
        (
            "{{ 33 * 1024 }}",
            {"significant_digits": 2},
            "2 significant",
            ["34000", "33792"],
            ["33000"],
        ),
        ("{{ n/3 }} ms", {"unit": "ms"}, "2 decimal places", ["6.67", "6.667"], ["6.66"]),
        ("{{ key }}", {"let_key": "round(n/3, 1)"}, "one decimal place", ["6.7"], ["6.6"]),
        ("{{ n/6 }}..{{ n/3 }}", {}, "", ["3.33", "10/3", "6.67"], ["3.32", "6.68"]),
        ("{{ n }}\n- [x] {{ n/3 }}", {}, "", ["20", "6.67", "6.667"], ["6.68"]),
    ],
)
def test_a_key_keeps_the_digits_that_matter(key, options, sentence, right, wrong):
    question = write(key, **options)
    assert sentence in question.prompt_html
    assert list_accepted(question, right + wrong) == right


@pytest.mark.parametrize(
    "claim",
    [
        "ceil(sqrt(2)^2) == 2",
        "all(ln(b^k) / ln(b) == k and ln(b^k) // ln(b) == k for k in range(1, 40))",
        "ln(6) - ln(2) - ln(3) == sin(pi) == sum([sqrt(8), -sqrt(2), -sqrt(2)]) == 0",
        "sqrt(18) % sqrt(2) == 0",
        "ln(2) / ln(8) in [1/3] and not different(sqrt(12), 2 * sqrt(3))",
        "ceil(log2(2^200 + 1)) == 201",
        "floor(1 - exp(-200)) == 0",
        "2^-400 * 2^300 * 2^100 == 1",
    ],
)
def test_a_rounding_error_vanishes_and_a_real_difference_stays(claim):
    assert parse_formula(claim).evaluate({"b": 3}, Budget(10_000)) is True


@pytest.mark.parametrize(
    ("text", "filled"),
    [
        ("[{{n}},340] (7, {{n}}) {A: {{n}}, B: 3}", "[1200,340] (7, 1200) {A: 1200, B: 3}"),
        ("host:{{n}}, k{{n}}, 0.{{n}}, and {{n}}", "host:1200, k1200, 0.1200, and 1,200"),
        (r"$x{{b}} + \frac{1}{2}{{b}} \le {{b}}$", r"$x{(−4)} + \frac{1}{2}{(−4)} \le {−4}$"),
        ("(15){{b}} and {{ fixed(b, 1) }}⁴", "(15)(−4) and (−4.0)⁴"),
        ("{{ 4e-19 }} and 1/{{ 3e21 }}", "4 × 10⁻¹⁹ and 1/(3 × 10²¹)"),
        ("${{ 4e-19 }}^2$", r"${(4 \times 10^{−19})}^2$"),
    ],
)
def test_a_value_does_not_change_the_text_around_it(text, filled):
    assert parse_pattern(text).fill({"n": 1200, "b": -4}, Budget(100)).replace("-", "−") == filled


def test_a_negative_factor_stays_a_factor():
    assert "(15)(−4)" in dealing.describe_variant(load("substitution-tex"), "1")["prompt"]


def test_an_author_can_leave_out_the_separators():
    assert "In 2020?" in write("1", "In {{ 2000 + n }}?", thousands_separators="no").prompt_html


def describe_doubts(question):
    assert not question.problems and not survey.find_problems(question)
    return " ".join(doubt.what for doubt in survey.find_doubts(question))


@pytest.mark.parametrize(
    ("name", "warning"),
    [("unseen-digits", "digits of h"), ("unseen-variable", "copies"), ("dashed-range", "0.1..0.9")],
)
def test_a_doubtful_example_is_a_warning(name, warning):
    assert warning in describe_doubts(load(name))


WIDE = {"let_n": "1..9000000", "let_m": "1..9000000"}


@pytest.mark.parametrize(
    ("key", "prompt", "options", "warning"),
    [
        ("{{ n }}", "{{ n + m }}?", WIDE, "n and m"),
        ("{{ n - m }}", "{{ n + m }}?", WIDE, "n and m"),
        ("{{ n }}", "{{ n // 10 }}?", WIDE, "n, whose value"),
        ("{{ m * h }}", "{{ fixed(100 * h, 0) }} % of {{ m }}?", WIDE | {"let_h": 0.876}, "of h"),
        ("{a} {{ n * m }}\n- [ ] {b} 0", "{{ n }}?", WIDE | {"type": "single"}, "m, whose value"),
        ("{{ 1 - 1/n^3 }}", "{{ n }}?", {"decimals": 2}, "rounded to 1"),
        ("{{ 2^-1024 }}", "How likely?", {}, "rounded to 0"),
        ("{{ 2 * n }}", "$2{{ n }}$?", {}, "run together"),
        ("{{ n }}", "{{ n }}?", {"let_n": "1 - 9"}, "1..9"),
        ("{{ n }}", "{{ n }}?", {"require": "n > 0;" * 61}, "limit is 60"),
    ],
)
def test_a_doubtful_key_is_a_warning(key, prompt, options, warning):
    assert warning in describe_doubts(write(key, prompt, **options))


@pytest.mark.parametrize(
    ("key", "prompt", "options"),
    [
        ("{{ m }}", "{{ n }} and {{ n + m }}?", WIDE),
        ("{{ n + m }}", "{{ n + m }}?", WIDE),
        ("{{ n }}", "{{ round(n / 7) }}?", WIDE | {"rtol": 0.01}),
        ("{{ 2 * round(n / 7) }}", "{{ round(n / 7) }}?", WIDE),
        ("{{ n * pi }}", "{{ n }} times {{ pi }}?", {"let_n": "1 - 0.9"}),
    ],
)
def test_a_key_that_follows_from_the_prompt_is_not_doubted(key, prompt, options):
    assert describe_doubts(write(key, prompt, **options)) == ""


def test_too_many_conditions_are_refused_by_their_limit():
    conditions = "".join(f"n > -{bound}; " for bound in range(400)) + "m < 0"
    [problem] = write("{{ n + m }}", "{{ n }} plus {{ m }}?", require=conditions, **WIDE).problems
    assert problem.what == "The question has 401 conditions; the limit is 60."


def test_a_correction_honours_the_rounding_that_was_asked_for():
    asked, corrected = load("regrade-rounding"), load("regrade-rounding", 1)
    dealt = dealing.deal_question(asked, "1")
    judge = dealing.restore_variant(corrected, question_store.load_variant(asked, dealt), dealt)
    assert list_accepted(judge, ["0.07", "0.0718", "0.08", "7.18"]) == ["0.07", "0.0718"]
    assert list_accepted(corrected, ["0.07", "0.0718"]) == ["0.0718"]
