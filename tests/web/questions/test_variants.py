"""Formulas, and the variants that they give, without a database."""

import io
import json
from fractions import Fraction

import pytest
from django.core.management import CommandError, call_command
from hypothesis import given
from hypothesis import strategies as st

from lessons.item_bank import dealing, question_store
from lessons.questions import registry, rendering
from lessons.questions.variants import survey
from lessons.questions.variants import template as templates
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.formulas import Budget, parse_formula
from lessons.questions.variants.substitution import parse_pattern
from tests.quiz_source import TRIPS, VOTES, quiz_of


def evaluate(text):
    return parse_formula(text).evaluate({}, Budget(10_000))


def write(body, type="numeric", **options):
    lines = [f":{name.replace('_', '-', 1)}: {value}" for name, value in options.items()]
    source = "\n".join([f":type: {type}", ":points: 1", *lines, body])
    return question_store.parse_question("q", source)


def ask(question, seed="1"):
    assert not question.problems
    return question_store.load_variant(question, dealing.deal_question(question, seed))


def accepts(asked, answer):
    return registry.type_of(asked.type).grade(asked, {}, answer).fraction == 1


def describe_faults(question):
    return " ".join(one.what for one in (*question.problems, *survey.find_problems(question)))


@pytest.mark.parametrize(
    ("formula", "value"),
    [
        ("ceil(500/300*3)", 5),
        ("-7 % 5", 3),
        ("round(2.5)", 3),
        ("round(-2.5)", -3),
        ("0.1 + 0.2", Fraction(3, 10)),
        ("1 + 2^3^2", 513),
        ("-3^2", -9),
        ("ceil(log2(2^29))", 29),
        ("floor(1000^(1/3))", 10),
        ("round(0.99999^1000, 4)", Fraction(99, 100)),
        ("sum(x for x in [1, 2, 3][1:] if x ≠ 2)", 3),
        ('text("ä^", 1.5) if 1 < 2 = 2 else 0', "ä^1.5"),
    ],
)
def test_arithmetic_leaves_no_residue(formula, value):
    assert evaluate(formula) == value


@pytest.mark.parametrize(
    "formula",
    [
        '__import__("os")',
        "(1).real",
        "(lambda: 1)()",
        "9^9^9",
        "1e999999999",
        '"a" * 10^9',
        '"%999999999d" % 1',
        "range(10^50)",
        "round(1, 10^9)",
        "factorial(10^6)",
        "sum(sum(sum(range(200)) for a in range(200)) for b in range(200))",
        "-" * 1500 + "1",
        "1,500",
        "1 # + 1",
        "sqrt(-1)",
        "ln(0)",
        "[1][3]",
    ],
    ids=lambda formula: formula[:30],
)
def test_a_formula_is_data_with_limits(formula):
    with pytest.raises(FormulaError):
        evaluate(formula)


LEAVES = st.sampled_from(["0", "-1", "2.5", "1e90", "1e-90", '"a"', "[]", "[1, 2]", "true"])
SHAPES = ["({}+{})", "({}/{})", "({}^{})", "({}%{})", "({}<{})", "({})[{}]", "round({},{})"]
SHAPES += ["ln({},{})", "fixed({},{})", "join({},{})", "max({},{})", "[{} for x in {}]"]


@given(
    st.recursive(LEAVES, lambda part: st.builds(str.format, st.sampled_from(SHAPES), part, part))
)
def test_any_formula_gives_a_text_or_an_explanation(formula):
    try:
        outcome = parse_pattern(f"={{{{ {formula} }}}}").fill({}, Budget(10_000))
    except FormulaError as error:
        outcome = str(error)
    assert outcome.startswith(("=", "The formula"))


@pytest.mark.parametrize(
    ("text", "filled"),
    [
        ("$2^{{a}}$", "$2^{12}$"),
        ("${{x}}^2$", "${(-3)}^2$"),
        ("$2{{x}}$", "$2{(-3)}$"),
        ("{{x}}² and 5 - {{x}}, or {{x}}", "(-3)² and 5 - (-3), or -3"),
        (r"$\frac{a}{b} = \frac{{{a}}}{2}$", r"$\frac{a}{b} = \frac{{12}}{2}$"),
        ("${{a}} or ${{a * 100}}, `{{a * 100}}`", "$12 or $1,200, `1200`"),
    ],
)
def test_substitution_keeps_the_mathematics(text, filled):
    result = parse_pattern(text).fill({"a": 12, "x": -3}, Budget(100))
    assert result.replace("\u2212", "-") == filled


def test_the_key_uses_only_digits_that_the_student_saw():
    asked = ask(write("{{ round(t, 1) }} ms?\n- [x] {{ t * 1000 }}", let_t="2.345"))
    assert "2.3 ms" in asked.prompt_html
    assert accepts(asked, "2300")
    assert not accepts(asked, "2345")


def test_the_prompt_says_how_exact_to_be():
    asked = ask(write("{{ n }}?\n- [x] {{ 1000 / n }}", let_n="3"))
    assert "Round to 2 decimal places." in asked.prompt_html
    answers = ("333.33", "333.3333", "333.34", "333")
    assert [accepts(asked, answer) for answer in answers] == [True, True, False, False]


@pytest.mark.parametrize(
    ("body", "options", "fault"),
    [
        ("{{n}}?\n- [x] {{ 1 / (n - 4) }}", {}, "divides by zero. This happens for n = 4"),
        ("{{n}}?\n- [x] {{ n * 2 }}\n- [ ] {{ n + 2 }}", {}, "The mistake 4 would count"),
        ("{{n}}?\n- [x] {{ 100 - n / 100 }}\n- [ ] 100", {"rtol": "0.01"}, "The mistake 100"),
        ("{{n}}?\n- [x] {a} {{ n }}\n- [ ] {b} 5", {"type": "single"}, "Two choices"),
        ("{{n}}?\n- [if n > 5] {a} A\n- [if n < 5] {b} B", {"type": "single"}, "0 of 2"),
        ("{{ n / 3 }}?\n- [x] {{ n }}", {}, "Round it in a variable"),
        ("{{n}}?\n- [x] {{ n * m }}", {"let_m": "1..9"}, "students cannot see"),
        ("{{n}}?\n- [x] {{ m }}", {}, "no variable m"),
        ("{{n}}?\n- [x] {{ 2n }}", {}, "Write a product with *"),
        ("{{n}}?\n- [x] {{ n }}", {"let_m": "3-7"}, "as 3..7"),
        ("{{n}}?\n- [x] n * 2", {}, "A formula goes between"),
        ("{{n}}?\n- [x] {{ n }}", {"require": "n > 9"}, "No values meet"),
    ],
)
def test_publishing_rejects_a_faulty_variant(body, options, fault):
    assert fault in describe_faults(write(body, let_n="1..9", **options))


def test_a_condition_or_skipping_removes_faulty_variants():
    body = "{{n}}?\n- [x] {{ key }}\n- [ ] 1"
    options = {"let_n": "1..9", "let_key": "1 / (n - 4)", "require": "n != 4"}
    assert describe_faults(write(body, **options))
    assert not describe_faults(write(body, **options, coinciding="skip"))


def test_a_dominant_key_is_a_warning():
    (warning,) = survey.find_warnings(write("{{n}}?\n- [x] {{ min(n, 10) }}", let_n="1..99"))
    assert warning.what.startswith("'10' is right in")


@pytest.mark.parametrize("draws", [0, 200])
def test_every_deal_is_checked_and_of_the_wanted_kind(monkeypatch, draws):
    monkeypatch.setattr(templates, "DEAL_DRAWS_MAX", draws)
    template = registry.find_template(write("{{n}}?\n- [x] {{ 1 / (n % 2) }}", let_n="1..99"))
    variants = [template.deal(str(seed), lambda id: id < "8") for seed in range(40)]
    assert all(one.values["n"] % 2 and one.id < "8" for one in variants)
    assert len({one.id for one in variants}) > 3


def test_neither_a_seed_nor_a_name_makes_another_variant():
    question = write("{{ who }}: {{n}}?\n- [x] {{ n }}", let_n="3|5|7", let_who="1..1000")
    template = registry.find_template(question)
    assert len({template.deal(str(seed)).id for seed in range(40)}) == 3
    assert template.has_fixed_key


@pytest.mark.parametrize(("values", "is_fixed"), [("1..19", True), ("1..20", False)])
def test_fewer_than_20_variants_are_a_fixed_key(values, is_fixed):
    assert question_store.has_fixed_key(write("{{n}}?\n- [x] {{n}}", let_n=values)) is is_fixed


@pytest.mark.parametrize(("type", "counts"), [("single", {1}), ("multiple", {1, 2})])
def test_choices_are_drawn_from_a_set_of_statements(type, counts):
    lines = "\n".join(f"- [{'x '[n % 2]}] {{s{n}}} Statement {n}" for n in range(8))
    question = write(f"Which?\n{lines}", type, show_choices=3)
    papers = [ask(question, str(seed)) for seed in range(30)]
    assert {len(asked.items) for asked in papers} == {3}
    assert {len(asked.key["right"]) for asked in papers} == counts
    assert {item.id for asked in papers for item in asked.items} == set(rendering.named(question))
    assert question_store.has_fixed_key(question)


def test_braces_are_text_in_a_question_without_variables():
    assert "{{ name }}" in ask(write("What is {{ name }}?\n- [x] 1")).prompt_html


def test_the_command_deals_without_a_site(tmp_path, lesson_source):
    path = tmp_path / "9.1.md"
    path.write_text(lesson_source(extra=quiz_of(TRIPS, VOTES)))

    def deal(seed, count=3):
        out = io.StringIO()
        arguments = (f"--count={count}", f"--seed={seed}", "--json")
        call_command("questions", "deal", path, *arguments, stdout=out)
        return [json.loads(line) for line in out.getvalue().splitlines()]

    lines = deal(1)
    assert lines == deal(1) != deal(2)
    assert [(line["id"], line["key"]) for line in lines[3:]] == [("q-votes", "Three")] * 3
    for line in lines[:3]:
        calls, delay = (int(word) for word in line["prompt"].split() if word.isdigit())
        assert line["key"] == str(2 * calls * delay)
    with pytest.raises(CommandError, match="--count"):
        deal(1, count=0)
