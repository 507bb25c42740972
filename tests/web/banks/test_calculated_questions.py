"""Moodle's calculated questions and Canvas's formula questions keep their meaning."""

from fractions import Fraction
from html import escape
from pathlib import Path

import pytest
from msgspec.structs import replace

from lessons.content.text import parse
from lessons.exchange import reading, writing
from lessons.exchange.calculated.canvas import CANVAS
from lessons.exchange.calculated.formulas import translate_formula
from lessons.exchange.calculated.moodle import PHP
from lessons.item_bank import dealing, question_store
from lessons.questions import registry, rendering, written
from lessons.questions.variants.formulas import Budget, parse_formula
from tests.quiz_source import quiz_of

PITFALLS = Path(__file__).parent / "pitfalls"


def write_tags(**texts):
    return "".join(f"<{tag}>{text}</{tag}>\n" for tag, text in texts.items())


def write_dataset(name, low, high, items=(), decimals=0):
    listed = "".join(
        write_tags(dataset_item=write_tags(number=n, value=value))
        for n, value in enumerate(items, 1)
    )
    fields = {"name": name, "minimum": low, "maximum": high, "decimals": decimals}
    texts = {tag: write_tags(text=text) for tag, text in fields.items()}
    return write_tags(dataset_definition=write_tags(**texts, dataset_items=listed))


def write_answer(text, percent=100, tolerance=0.01, kind=1, form=1):
    tags = write_tags(text=escape(text), tolerance=tolerance, tolerancetype=kind)
    digits = write_tags(correctanswerformat=form, correctanswerlength=2)
    return f'<answer fraction="{percent}">{tags}{digits}</answer>'


def write_moodle(answers, datasets="", prompt="Take {a}.", kind="calculated"):
    text = f'<questiontext format="html"><text>{escape(prompt)}</text></questiontext>'
    values = write_tags(dataset_definitions=datasets or write_dataset("a", 1000, 1000))
    return f'<quiz><question type="{kind}">{text}{answers}{values}</question></quiz>'


def write_canvas(lines, keys, tolerance="0", prompt="Take [N].", high=10):
    sets = "".join(
        f'<var_set><var name="N">{value}</var><answer>{key}</answer></var_set>'
        for value, key in keys.items()
    )
    kind = write_tags(fieldlabel="question_type", fieldentry="calculated_question")
    return f"""<questestinterop><item><itemmetadata>{write_tags(qtimetadatafield=kind)}
    </itemmetadata><presentation><material><mattext>{prompt}</mattext></material></presentation>
    <itemproc_extension><calculated>{write_tags(answer_tolerance=tolerance)}
    <formulas decimal_places="1">{"".join(write_tags(formula=line) for line in lines)}</formulas>
    <vars><var name="N" scale="1"><min>10.0</min><max>{high}</max></var></vars>
    <var_sets>{sets}</var_sets></calculated></itemproc_extension></item></questestinterop>"""


def read_entry(text):
    [entry] = reading.read(text.encode(), lambda data, name: name).entries
    return entry


def write_block(entry):
    assert not entry.is_refused, entry.problems
    return written.block(replace(entry.written, uid="q-imported")) + "\n"


def deal(entry, seed="1"):
    question, _ = question_store.read_block(write_block(entry))
    return question_store.load_variant(question, dealing.deal_question(question, seed))


def mark(entry, *typed):
    asked = deal(entry)
    return [registry.type_of("numeric").grade(asked, {}, str(value)).fraction for value in typed]


@pytest.mark.parametrize(
    ("dialect", "formula", "value"),
    [
        (PHP, "-7 % 5", -2),
        (PHP, "7.9 % -2.9", 1),
        (PHP, "fmod(-7.5, 2)", -1.5),
        (PHP, "-3**2 + 2**3**2", 503),
        (PHP, "POW(-3, 1 + 1) - 8/4/2 - (2 - 1)", 7),
        (PHP, "round(log(100), 1)", 4.6),
        (PHP, "log(125, 5)", 3),
        (PHP, "1 < 2 && !0 ? 1e3 : .5", 1000),
        (PHP, "round(-2.5)", -3),
        (CANVAS, "round(-2.5)", -2),
        (CANVAS, "-3^2 + 2^3^2 - 2^2", 69),
        (CANVAS, "log(100)", 2),
        (CANVAS, "if(0, 1, perm(5, 2)) + mean(1, 2) + at(sort(9, 4), 0)", 25.5),
    ],
)
def test_a_formula_keeps_its_meaning(dialect, formula, value):
    translated = parse_formula(translate_formula(formula, dialect, {}))
    assert translated.evaluate({}, Budget(1000)) == Fraction(str(value))


@pytest.mark.parametrize(
    ("formula", "reason"),
    [
        ("{a}^2", "XOR"),
        ("{a} * 010", "octal"),
        ("decbin({a})", "decbin"),
        ("{A} + 1", "has no value"),
        ("{a} * 1,5", "cannot be read"),
        ("({a}", "lacks a ')'"),
        ("1 / ({a} - 1000)", "divides by zero"),
        ("{a} * 1e99", "too large"),
        ("(" * 3000, "too deeply"),
        ("{a}" + " % 7" * 100, "too long"),
    ],
    ids=lambda text: text[:12],
)
def test_a_formula_that_cannot_be_kept_is_reported(formula, reason):
    entry = read_entry(write_moodle(write_answer(formula)))
    assert entry.is_refused and reason in entry.problems[0]
    assert entry.words in ("Take {a}.", "Take {{ a }}.")


@pytest.mark.parametrize(
    ("kind", "tolerance", "low", "high"),
    [(1, 0.01, 1980, 2020), (2, 5, 1995, 2005), (3, 0.25, 1600, 2500)],
)
def test_each_kind_of_tolerance_keeps_its_ends(kind, tolerance, low, high):
    entry = read_entry(write_moodle(write_answer("2 * {a}", 100, tolerance, kind)))
    assert mark(entry, low - 0.1, low, high, high + 0.1) == [0, 1, 1, 0]
    assert entry.problems == []


def test_each_answer_keeps_its_own_tolerance_and_the_question_its_unit():
    answers = write_answer("-2 * {a}") + write_answer("-2 * {a}", 50, 0.1) + write_answer("*", 0)
    unit = write_tags(unit=write_tags(multiplier=1, unit_name="ms"))
    entry = read_entry(write_moodle(answers + unit, kind="calculatedsimple"))
    assert mark(entry, -2015, -2200, -2201) == [1, 0.5, 0]
    assert deal(entry).spec["unit"] == "ms"


def test_names_and_formulas_in_a_text_survive_html_and_tex():
    datasets = "".join(write_dataset(name, 2, 2) for name in ("R", "r", "Link Rate", "lambda"))
    prompt = r"<b>{Link Rate}</b> {={R}*{r}*2} {other} \(\frac{{lambda}}{{x}}\)"
    entry = read_entry(write_moodle(write_answer("{R} + {r}"), datasets, prompt))
    assert entry.written.prompt == (
        r"**{{ link_rate }}** {{ r * r_2 * 2 }} {other} $\frac{{{ lambda_2 }}}{ {x}}$"
    )
    assert rendering.words(deal(entry).prompt_html).startswith("2 8 {other}")


def test_choices_keep_their_decimal_places_or_significant_figures():
    answers = write_answer("{={a}/3} ms") + write_answer("{={a}/7} ms", 0, form=2)
    asked = deal(read_entry(write_moodle(answers, kind="calculatedmulti")))
    assert {item.text: item.right for item in asked.items} == {"333.33 ms": True, "140 ms": False}


@pytest.mark.parametrize(
    ("formula", "items", "values", "problem"),
    [
        ("{a}", [1.5, 2], "1..3 by 0.1", "whole ranges"),
        ("{a}", [1.5, 64], "[1.5, 64][value_set]", "fixed key"),
        ("1 / ({a} - 1)", [1.5, 2], "[1.5, 2][value_set]", "divides by zero"),
    ],
)
def test_few_items_give_way_to_a_range_that_works(formula, items, values, problem):
    entry = read_entry(write_moodle(write_answer(formula), write_dataset("a", 1, 3, items, 1)))
    assert entry.written.options["let-a"] == values and problem in entry.problems[0]


def test_many_items_stay_together():
    datasets = write_dataset("a", 1, 99, range(1, 21)) + write_dataset("b", 1, 99, range(8, 28))
    entry = read_entry(write_moodle(write_answer("{b} - {a}"), datasets, "From {a} to {b}?"))
    assert {deal(entry, seed).items[0].text for seed in "abc"} == {"7"} and entry.problems == []


@pytest.mark.parametrize(
    ("tolerance", "high", "prompt"), [("10%", 36.6, "[N]?"), ("1", 34.3, "`N`?")]
)
def test_canvas_computes_line_by_line(tolerance, high, prompt):
    entry = read_entry(write_canvas(["N = N^2", "N / 3"], {10: 33.3}, tolerance, prompt))
    assert mark(entry, 33.3, high, high + 0.1) == [1, 1, 0] and entry.problems == []
    assert rendering.words(deal(entry).prompt_html).startswith("10? Round to one decimal place")


@pytest.mark.parametrize("formula", ["N", "rand(N)", "1 / 0"])
def test_the_answers_of_canvas_win_over_a_formula_that_does_not_give_them(formula):
    entry = read_entry(write_canvas([formula], {12: 7.5}, high=90))
    assert mark(entry, 7.5, 12) == [1, 0] and "keeps its listed values" in entry.problems[0]


@pytest.mark.parametrize("format", writing.WRITERS)
def test_an_export_has_one_variant_and_says_so(lesson_source, format):
    block = write_block(read_entry(write_moodle(write_answer("2 * {a}"))))
    [quiz] = parse(lesson_source(extra=quiz_of(block))).quizzes
    export = writing.write(quiz, format)
    [back] = reading.read(export.data, lambda data, name: name).entries
    assert back.words.startswith("Take 1000.") and mark(back, 2015, 2021) == [1, 0]
    assert writing.ONE_VARIANT in export.questions[0].problems


def read_pitfall(name):
    return reading.read((PITFALLS / f"{name}.xml").read_bytes(), lambda data, name: name).entries


def test_a_quotient_of_logarithms_is_exact():
    assert mark(*read_pitfall("log-residue"), 3, 4) == [0, 1]


def test_values_keep_their_spelling():
    assert "[1200,340]" in deal(*read_pitfall("thousands")).prompt_html
    assert (
        "In 1000,"
        in deal(read_entry(write_moodle(write_answer("{a}"), prompt="In {a},"))).prompt_html
    )


def test_a_variable_can_be_a_superscript_or_a_subscript():
    entries = [*read_pitfall("superscript-moodle"), *read_pitfall("superscript-canvas")]
    for entry, name in zip(entries, "nnnnx", strict=True):
        question, _ = question_store.read_block(write_block(entry))
        variant = registry.find_template(question).sample
        assert f"{{{{{variant.values[name]}}}}}$" in variant.prompt
        assert "<msu" in question.prompt_html


def test_in_scientific_notation_the_places_are_those_of_the_mantissa():
    large, small, *_ = read_pitfall("scientific-canvas")
    assert large.problems == small.problems == []
    large.written.options["let-x"], small.written.options["let-x"] = "33", "3"
    assert "Round to 3 significant digits." in deal(large).prompt_html
    assert mark(large, 33792, "3.38e4", "3.37e4") == [1, 1, 0]
    assert mark(small, 3 / 7000, "4.29e-4", 0) == [1, 1, 0]


def test_tiny_choices_and_keys_keep_their_digits():
    assert [item.text for item in deal(*read_pitfall("tiny-choice")).items] == ["4 × 10⁻¹⁹", "8"]
    answers = write_answer("{a} * 1e-25") + write_answer("{a} * 1e-25", 50, 0.5)
    assert mark(read_entry(write_moodle(answers)), 1.005e-22, 1.4e-22, 0) == [1, 0.5, 0]


def test_a_key_that_needs_an_unseen_variable_gets_a_note():
    datasets = write_dataset("a", 1, 10**7) + write_dataset("b", 2, 5)
    entry = read_entry(write_moodle(write_answer("{a} * {b}"), datasets))
    assert entry.problems == ["The key depends on b, whose value students cannot see."]
