"""The papers of attempts in a class: dealt by a worker or on demand, and claimed at Begin.

All students of a class are dealt from the same recipe, so a paper belongs to nobody until it is
claimed. No edit has to invalidate one: Begin reads the recipe under its locks, and takes only a
paper with that recipe's digest.

Until then a paper appears in no export and blocks no edit. It is passed over if one of its runs has
since been released for practice.

Within a class, a variant repeats only when the stock has run out. Runs are then dealt in rounds,
and a template's values at random. Papers that are dealt on demand at the same moment do not see
each other, so they can share a variant.
"""

import json
import uuid
from collections import defaultdict
from dataclasses import dataclass, replace
from hashlib import blake2b
from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from academy.quizzes.attempts import prerendering, question_selection
from academy.quizzes.models import Attempt, PreparedItem, PreparedPaper, QuizSchedule
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.policy import Policy
from academy.quizzes.signals import paper_taken
from labs.engine.definition import ENGINE_VERSION
from labs.queries import compile_once, fetch_rows, match_any
from labs.releases import installed
from lessons.item_bank import dealing
from lessons.models import Question
from lessons.questions.model import VARIANT

CLAIM = """
    UPDATE quizzes_preparedpaper SET is_claimed = true
    WHERE id = (
        SELECT id FROM quizzes_preparedpaper
        WHERE schedule_id = %s AND recipe = %s AND NOT is_claimed
        ORDER BY created_at LIMIT 1 FOR UPDATE SKIP LOCKED
    )
    RETURNING id, seed
"""
# The items whose run has been released for practice since the paper was dealt. The id is extracted
# first, or a plan that scans a new stock would decompress the item once for each of its runs.
EXPOSED = f"""
    WITH item AS MATERIALIZED (
        SELECT slot, question_version_id, dealt -> '{VARIANT}' ->> 'id' AS variant
        FROM quizzes_prepareditem WHERE paper_id = %s
    )
    SELECT item.slot FROM item
    WHERE (
        SELECT bool_or(run.purpose = 'practice' AND NOT version.has_fixed_key)
        FROM lessons_variantstock stock
        JOIN lessons_questionversion version ON version.id = stock.version_id
        JOIN lessons_preparedvariant run ON run.stock_id = stock.id
        WHERE stock.version_id = item.question_version_id AND run.digest = item.variant
    )
"""  # noqa: S608 - built of a constant
COPY_ITEMS = """
    INSERT INTO quizzes_attemptitem (attempt_id, slot, question_version_id, seed, dealt, draft_rev)
    SELECT paper_id, slot, question_version_id, seed, dealt, 0
    FROM quizzes_prepareditem WHERE paper_id = %s ORDER BY slot
    RETURNING id
"""


@dataclass(frozen=True, slots=True)
class Recipe:
    schedule: QuizSchedule
    rules: Policy  # with every version pinned, so that a paper agrees with the digest
    digest: str
    types: frozenset[str]  # of its questions


def read_recipe(schedule: QuizSchedule) -> Recipe:
    rules = policy.of_schedule(schedule, None)
    current = _list_current(sorted(schedule.uids))
    versions = {uid: version for uid, version, *_ in current} | dict(rules.kept_versions)
    labs = {lab for *_, lab in current if isinstance(lab, str)}
    inputs = [
        [schedule.slots, rules.kept_slots, schedule.layout, rules.shuffle, rules.shuffle_choices],
        [current, versions, schedule.left_out],
        {slug: lab.version for slug in labs if (lab := installed.lab(slug))},
        [ENGINE_VERSION, prerendering.identify_renderer()],
    ]
    digest = blake2b(json.dumps(inputs, sort_keys=True).encode(), digest_size=16).hexdigest()
    types = frozenset(kind for *_, kind, _ in current)
    return Recipe(schedule, replace(rules, kept_versions=versions), digest, types)


@compile_once
def _list_current(uids: list[str]) -> QuerySet[Question, Any]:
    rows = Question.objects.filter(match_any("uid", uids, "text"), current__isnull=False)
    columns = ("uid", "current", "current__has_fixed_key", "type", "current__spec__lab")
    return rows.order_by("pk").values_list(*columns)


def deal_paper(recipe: Recipe, seed: str, *, is_claimed: bool = False) -> PreparedPaper:
    """Raises LookupError and LabError, as `question_selection.items` does."""
    schedule = recipe.schedule
    future = Attempt(quiz=schedule.quiz, school_class_id=schedule.school_class_id, seed=seed)
    items = question_selection.items(future, schedule.quiz, recipe.rules, list_used(schedule))
    prepared = [prerendering.prepare_item(item) for item in items]
    variants = {
        item.question_version.question.uid: variant
        for item in items
        if (variant := dealing.get_variant_id(item.dealt))
    }
    with transaction.atomic(savepoint=False):
        PreparedItem.objects.bulk_create(prepared)
        return schedule.prepared_papers.create(
            id=future.pk, recipe=recipe.digest, seed=seed, variants=variants, is_claimed=is_claimed
        )


def list_used(schedule: QuizSchedule) -> dict[str, list[str]]:
    """The variants on the class's papers, by question and oldest first."""
    used = defaultdict(list)
    for (variants,) in schedule.prepared_papers.order_by("created_at").values_list("variants"):
        for uid, variant in variants.items():
            used[uid].append(variant)
    return used


def save_with_paper(attempt: Attempt, schedule: QuizSchedule) -> None:
    """Saves a new attempt with its items. The caller holds the schedule. Raises what `deal_paper`
    does.
    """
    recipe = read_recipe(schedule)
    if claimed := claim_paper(recipe):
        attempt.pk, attempt.seed = claimed
    else:
        attempt.pk = deal_paper(recipe, attempt.seed, is_claimed=True).pk
    attempt.save(force_insert=True)
    fetch_rows(COPY_ITEMS, given=[attempt.pk])
    paper_taken.send(Attempt, attempt=attempt, schedule=schedule, types=recipe.types)


def claim_paper(recipe: Recipe) -> tuple[uuid.UUID, str] | None:
    """Its id and its seed. An exposed paper stays claimed without an attempt, and is swept."""
    for pk, seed in fetch_rows(CLAIM, given=[recipe.schedule.pk, recipe.digest]):
        if not fetch_rows(EXPOSED, given=[pk]):
            return pk, seed
    return None
