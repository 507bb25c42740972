"""Deals questions to one student, for practice or for marks (see `purposes`).

The stock of runs grows, so a seed alone would not always pick the same one. `deal` therefore
records its pick, and a printed paper matches a key that is printed later. Attempts store what they
are dealt, and use `deal_paper`.
"""

import json
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from lessons.content.expiry import expiring_cache
from lessons.item_bank import question_store, variant_picks
from lessons.item_bank.purposes import Purpose as Purpose
from lessons.item_bank.purposes import find_purpose as find_purpose
from lessons.models import QuestionVersion
from lessons.questions import model, registry, rendering, shuffling, trials, workers
from lessons.questions.model import VARIANT, Unreadable
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.template import SHOWN
from lessons.questions.variants.variant import ARITHMETIC_VERSION
from lessons.questions.workers import NotReady as NotReady

type Used = Mapping[
    str, Sequence[str]
]  # the ids of variants by the id of their question, oldest first


def get_variant_id(dealt: Mapping[str, Any]) -> str:
    """Empty for a question without variants."""
    variant = dealt.get(VARIANT)
    return variant["id"] if variant else ""


def is_simulated(version: QuestionVersion) -> bool:
    return registry.type_of(version.question.type).simulates


def has_pool(version: QuestionVersion) -> bool:
    return registry.type_of(version.question.type).has_pool(question_store.load_question(version))


def prepare(versions: Iterable[QuestionVersion], runs: int = trials.SURVEY_RUNS) -> None:
    """In a request, has workers simulate runs of those that need any. It does not wait."""
    site_workers = workers.current.get()
    if site_workers and (ids := {version.pk for version in versions if is_simulated(version)}):
        site_workers.ask_to_stock(sorted(ids), runs)


def deal_paper(
    seeds: Mapping[QuestionVersion, str],
    purpose: Purpose,
    seen: Sequence[str] = (),
    used: Used | None = None,
) -> dict[QuestionVersion, dict[str, Any]]:
    """For a caller that stores the result, because the same seeds may later give other runs. It
    avoids the runs that were `seen`, oldest first, and the variants that classmates have `used`.
    Raises LabError, and NotReady without waiting.
    """
    simulated = {version: seed for version, seed in seeds.items() if is_simulated(version)}
    taken = {version: (used or {}).get(version.question.uid, ()) for version in seeds}
    runs = [*(run for version in simulated for run in taken[version]), *seen]
    picked = variant_picks.pick_variants(simulated, purpose, [*dict.fromkeys(runs[::-1])][::-1])
    paper = {}
    for version, seed in seeds.items():
        with suppress(NotReady):  # so that workers are asked about all challenges at once
            paper[version] = picked.get(version) or deal_unused(
                version, seed, purpose, taken[version]
            )
    if len(paper) < len(seeds):
        raise NotReady
    return paper


def deal_final(
    seeds: Mapping[QuestionVersion, str], seen: Used | None = None
) -> dict[QuestionVersion, dict[str, Any]]:
    """Deals variants for practice, because anybody can take a final. It prefers those that the
    student has not `seen`, and then those that meet their question's condition for marks. Raises
    what `deal_paper` does.
    """
    paper = deal_paper(seeds, Purpose.PRACTICE, used=seen)
    for version, seed in seeds.items():
        question = question_store.load_question(version)
        if version.has_fixed_key or not trials.read_marks_condition(question):
            continue
        avoided = (seen or {}).get(question.uid, ())
        if is_simulated(version):
            demanding = variant_picks.pick_demanding(version, seed, avoided)
        else:
            wants = partial(is_new_practice, version, avoided)
            demanding = deal_question(question, seed, wants, Purpose.MARKS)
        if get_variant_id(demanding) not in avoided:
            paper[version] = demanding
    return paper


def is_new_practice(version: QuestionVersion, seen: Collection[str], variant_id: str) -> bool:
    return variant_id not in seen and find_purpose(version.question, variant_id) == Purpose.PRACTICE


def deal_unused(
    version: QuestionVersion, seed: str, purpose: Purpose, used: Sequence[str]
) -> dict[str, Any]:
    """Repeats a variant only if the template's draws find no other. Many repeats show that none is
    left, and then the search is skipped.
    """
    if used and has_pool(version):
        return deal(version, seed, purpose, used)
    distinct = set(used)
    template = registry.find_template(question_store.load_question(version)) if used else None
    if template and len(used) < 1.25 * len(distinct):
        dealt = deal(version, seed, purpose, distinct)
        is_sample = get_variant_id(dealt) == template.sample.id  # as after a failed search
        if not is_sample or (purpose == Purpose.PRACTICE and template.sample.id not in distinct):
            return dealt
    return deal(version, seed, purpose)


def deal(
    version: QuestionVersion, seed: str, purpose: Purpose, avoided: Collection[str] = ()
) -> dict[str, Any]:
    """Always the same for a seed. `question_store.load_question` turns it into the question asked.
    Raises LabError, which is NotReady if it has waited for a run in vain.
    """
    if is_simulated(version):
        return workers.wait_for(lambda: variant_picks.pick_pinned(version, seed, purpose))

    question = question_store.load_question(version)
    kind, template = registry.type_of(question.type), registry.find_template(question)
    if kind.has_pool(question):
        return kind.deal_from_pool(question, seed, avoided, for_marks=purpose == Purpose.MARKS)
    if template is None or version.has_fixed_key:
        return deal_question(question, seed, lambda variant_id: variant_id not in avoided)

    def wants(variant_id: str) -> bool:
        if variant_id in avoided:
            return False
        if purpose == Purpose.MARKS and variant_id == template.sample.id:
            return False  # a lecture may have shown it
        return find_purpose(version.question, variant_id) == purpose

    return deal_question(question, seed, wants, purpose)


def deal_question(
    question: model.Question,
    seed: str,
    wants: Callable[[str], bool] | None = None,
    purpose: Purpose = Purpose.PRACTICE,
) -> dict[str, Any]:
    """Also deals a question that is not stored, for its author."""
    kind, template = registry.type_of(question.type), registry.find_template(question)
    if kind.simulates:
        return trials.deal_run(trials.encode_question(question), seed)
    if template is None:
        return kind.deal(question, seed)
    variant = (template.for_marks if purpose == Purpose.MARKS else template).deal(seed, wants)
    asked = registry.read_unrendered(variant) if template.shown else question
    return {**kind.deal(asked, seed), VARIANT: variant.encode()}


def load_correction(
    version: QuestionVersion, asked: model.Question, dealt: Mapping[str, Any]
) -> model.Question:
    """A version of the question with the values that were dealt, and the key that they give today.
    Raises Unreadable.
    """
    return restore_variant(question_store.load_question(version), asked, dealt)


def correct_stored_key(version: QuestionVersion, dealt: Mapping[str, Any]) -> model.Question | None:
    """The variant with its right key, if an earlier release stored a wrong one. Where no answer
    could be right, this is the variant as it was asked, and `load_correction` says why.
    """
    variant = dealt.get(VARIANT, {})
    if "source" not in variant or variant.get("arithmetic") == ARITHMETIC_VERSION:
        return None
    return _correct_key(version.question.uid, version.source, json.dumps(variant))


@expiring_cache(maxsize=question_store.CACHED_MAX)
def _correct_key(uid: str, source: str, encoded_variant: str) -> model.Question | None:
    question, dealt = (
        question_store.parse_question(uid, source),
        {VARIANT: json.loads(encoded_variant)},
    )
    if not question.is_template:
        return None
    asked = question_store.load_variant(question, dealt)
    try:
        corrected = restore_variant(question, asked, dealt)
    except Unreadable:
        return asked
    return None if registry.type_of(asked.type).has_same_key(corrected, asked) else corrected


def restore_variant(
    question: model.Question, asked: model.Question, dealt: Mapping[str, Any]
) -> model.Question:
    template, values = registry.find_template(question), dealt.get(VARIANT, {}).get("values")
    if template is None:
        if values:
            raise Unreadable("The student was dealt values, but this version has no variables.")
        return question
    if values is None and template.shown:
        values = {SHOWN: [item.id for item in asked.items]}
    try:
        variant = template.restore(values or {}, asked.source if VARIANT in dealt else "")
        corrected = question_store.parse_question(question.uid, variant.source)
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
