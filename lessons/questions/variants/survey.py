"""Tries many variants of a template before it is published."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import islice

from lessons.content.problems import Problem
from lessons.questions import numbers, registry
from lessons.questions.labs import are_trials_wanted
from lessons.questions.model import Question
from lessons.questions.variants.errors import Coincidence, FormulaError, TooCostly
from lessons.questions.variants.substitution import Placeholder
from lessons.questions.variants.template import DISTINCT_MIN, Template
from lessons.questions.variants.unseen import describe_unseen
from lessons.questions.variants.variant import Variant

TRIALS = 200
GUESSES = 5  # the keys that are tried on all variants
CONDITION = ":require: arrivals > capacity"


@dataclass(frozen=True, slots=True, kw_only=True)
class Survey:
    fault: FormulaError | None = None
    tried: int = 0
    best_guess: str = ""  # the answer that is right most often
    best_share: float = 0
    has_lookalikes: bool = False  # variants with different ids that look the same
    lost_key: str = ""  # describes a key that rounding turns into 0 or 1
    unseen: str = ""  # describes what the key needs and students do not see


@lru_cache(maxsize=1024)
def survey_template(template: Template) -> Survey:
    variants: list[Variant] = []
    for found in islice(template.search(), TRIALS):
        if isinstance(found, Variant):
            variants.append(found)
        elif not isinstance(found, TooCostly) or len(variants) < DISTINCT_MIN:
            return Survey(fault=found)
    questions = [registry.read_unrendered(variant) for variant in variants]
    if problem := next((problem for one in questions for problem in one.problems), None):
        return Survey(fault=FormulaError(f"In one variant: {problem.what}"))
    keys = [template.kind.describe_key(question, {}) for question in questions]
    texts = [variant.visible_text for variant in variants]
    if len(set(zip(texts, keys, strict=True))) > len(set(texts)) or has_hidden_source(template):
        return Survey(fault=FormulaError("The key depends on a value that students cannot see."))
    if fault := find_marks_fault(template):
        return Survey(fault=fault)
    hits, guess = find_best_guess(template, questions, keys)
    return Survey(
        tried=len(variants),
        best_guess=guess,
        best_share=hits / len(variants),
        has_lookalikes=len({(one.visible_text, one.id) for one in variants}) > len(set(texts)),
        lost_key=next(filter(None, map(describe_lost_key, variants)), ""),
        unseen=describe_unseen(template),
    )


def find_marks_fault(template: Template) -> FormulaError | None:
    try:
        if template.marks_condition and template.for_marks.has_fixed_key:
            return FormulaError(f"Fewer than {DISTINCT_MIN} variants meet the condition for marks.")
    except FormulaError as error:
        return error
    return None


def describe_lost_key(variant: Variant) -> str:
    for answer in variant.answers:
        if not (answer.is_right and answer.number):
            continue
        is_percent = answer.text == "100" and numbers.is_percent(variant.options.get("unit", ""))
        is_whole = answer.text == "1" or is_percent
        if answer.text == "0" or (is_whole and 0.99 < answer.number / int(answer.text) < 1):
            return f"A key that is not exactly {answer.text} is rounded to {answer.text}."
    return ""


def has_hidden_source(template: Template) -> bool:
    """Whether a typed key varies although nothing in the prompt does."""
    sources = template.find_sources(template.key_formulas)
    has_choices = any(answer.id for answer in template.answers)
    return bool(sources) and not has_choices and not template.prompt.formulas


def find_best_guess(
    template: Template, questions: Sequence[Question], keys: Sequence[str]
) -> tuple[int, str]:
    """With a tolerance, one answer can be right for variants with different keys."""
    return max(
        (sum(template.kind.accepts_key(question, key) for question in questions), key)
        for key, _ in Counter(keys).most_common(GUESSES)
    )


def find_problems(question: Question) -> list[Problem]:
    template = registry.find_template(question)
    fault = survey_template(template).fault if template and are_trials_wanted() else None
    if fault is None:
        return []
    expected = "formulas that work for all values, or a condition that excludes the others."
    if isinstance(fault, Coincidence):
        expected = "a condition that excludes these values, or the setting that skips them."
    example = ":coinciding: skip" if isinstance(fault, Coincidence) else CONDITION
    return [Problem(line=question.line, what=str(fault), expected=expected, example=example)]


def find_doubts(question: Question) -> list[Problem]:
    """Signs of a wrong key. They never stop a lesson, because stored questions may have them."""
    template = registry.find_template(question)
    if template is None or not are_trials_wanted():
        return []
    survey = survey_template(template)
    doubts = [
        *((variable.hint, "two dots in a range.", "0.1..0.9") for variable in template.variables),
        (template.describe_excess(), "fewer conditions.", CONDITION),
        (survey.unseen, "a question that shows all that its key uses.", "{{ copies }} copies"),
        (survey.lost_key, "enough digits to tell them apart.", ":decimals: 6"),
        (describe_joined_digits(template), "a sign between factors.", r"$2 \cdot {{ n }}$"),
    ]
    return [
        Problem(line=question.line, what=what, expected=expected, example=example)
        for what, expected, example in doubts
        if what
    ]


def describe_joined_digits(template: Template) -> str:
    for pattern in (template.prompt, *(answer.text for answer in template.answers)):
        for part in pattern.parts:
            if isinstance(part, Placeholder) and part.follows_digit:
                return f"{part.formula.text[:60]!r} follows a number, so their digits run together."
    return ""


def find_warnings(question: Question) -> list[Problem]:
    return [*find_doubts(question), *find_guessable_keys(question)]


def find_guessable_keys(question: Question) -> list[Problem]:
    template = registry.find_template(question)
    if template is None or template.shown or not are_trials_wanted():
        return []
    survey, warnings = survey_template(template), {}
    if survey.fault:
        return []
    if survey.best_share > 0.5:
        what = f"{survey.best_guess[:40]!r} is right in {survey.best_share:.0%} of the variants."
        warnings[what] = "values for which no answer is right more than half of the time."
    if template.has_fixed_key:
        what = (
            f"The number of distinct variants is only {len(template.known_good)}, so the question "
            "counts as having a fixed key."
        )
        warnings[what] = f"at least {DISTINCT_MIN} combinations of the values that the key uses."
    if survey.has_lookalikes:
        what = "Different values give the same text, so practice can show a variant of an exam."
        warnings[what] = "a prompt from which each drawn value follows."
    return [
        Problem(line=question.line, what=what, expected=expected, example=":let-n: 10..90")
        for what, expected in warnings.items()
    ]
