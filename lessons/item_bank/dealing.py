"""Deals a question to one student.

The variants of a question are divided once into those for practice and those for marks, by a keyed
hash of the question's id and the variant's. So a question can stay open for practice during an
exam. A question with a fixed key has too few variants to divide.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from enum import StrEnum
from hashlib import blake2b
from typing import Any

from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion
from lessons.questions import model, registry, rendering, shuffling
from lessons.questions.model import VARIANT, Unreadable
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.template import SHOWN


class Purpose(StrEnum):
    PRACTICE = "practice"
    MARKS = "marks"


def find_purpose(question: Question, variant_id: str) -> Purpose:
    digest = blake2b(f"{question.uid}/{variant_id}".encode(), key=question.secret.bytes).digest()
    return Purpose.MARKS if digest[0] % 2 else Purpose.PRACTICE


def get_variant_id(dealt: Mapping[str, Any]) -> str:
    """Empty for a question without variants."""
    variant = dealt.get(VARIANT)
    return variant["id"] if variant else ""


def deal(version: QuestionVersion, seed: str, purpose: Purpose) -> dict[str, Any]:
    """What an attempt stores. `question_store.load_question` turns it into the question asked."""

    def wants(variant_id: str) -> bool:
        return version.has_fixed_key or find_purpose(version.question, variant_id) == purpose

    return deal_question(question_store.load_question(version), seed, wants)


def deal_question(
    question: model.Question, seed: str, wants: Callable[[str], bool] | None = None
) -> dict[str, Any]:
    """Also deals a question that is not stored, for its author."""
    kind, template = registry.type_of(question.type), registry.find_template(question)
    if template is None:
        return kind.deal(question, seed)
    variant = template.deal(seed, wants)
    asked = registry.read_unrendered(variant) if template.shown else question
    return {**kind.deal(asked, seed), VARIANT: variant.encode()}


def load_correction(
    version: QuestionVersion, asked: model.Question, dealt: Mapping[str, Any]
) -> model.Question:
    """Another version of the question, with the values that were dealt. Raises Unreadable."""
    question = question_store.load_question(version)
    template, values = registry.find_template(question), dealt.get(VARIANT, {}).get("values")
    if template is None:
        if values:
            raise Unreadable("The student was dealt values, but this version has no variables.")
        return question
    if values is None and template.shown:
        values = {SHOWN: [item.id for item in asked.items]}
    try:
        corrected = question_store.parse_question(
            question.uid, template.restore(values or {}).source
        )
    except FormulaError as error:
        raise Unreadable(str(error)) from error
    if corrected.problems:
        raise Unreadable(f"With this student's values: {corrected.problems[0].what}")
    return template.kind.align_variant(corrected, asked)


def describe_variant(question: model.Question, seed: str) -> dict[str, Any]:
    """One variant in plain text, with its key."""
    kind, dealt = registry.type_of(question.type), deal_question(question, seed)
    asked = question_store.load_variant(question, dealt)
    choices = rendering.named(asked)
    return {
        "id": asked.uid,
        "type": asked.type,
        "variant": get_variant_id(dealt),
        "prompt": kind.describe_prompt(asked, dealt),
        "choices": dealt.get("options")
        or [rendering.words(choices[id]) for id in shuffling.order_of(dealt, choices)],
        "key": kind.describe_key(asked, dealt),
        "why": rendering.words(asked.why_html),
        "feedback": {
            rendering.words(item.html): rendering.words(item.feedback_html)
            for item in asked.items
            if item.feedback
        },
    }
