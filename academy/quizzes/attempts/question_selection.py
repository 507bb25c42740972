"""What one attempt asks, drawn from its seed: which questions of each pool, in which order, and
what each deals to this student.

Hashes and no generator: the same seed deals the same attempt in every version of Python.
"""

from __future__ import annotations

from datetime import datetime
from typing import Any

from academy.quizzes.models import Attempt, AttemptItem
from academy.quizzes.schedules import embargoes, kept_questions
from academy.quizzes.schedules.policy import Policy
from lessons.content import course_files
from lessons.item_bank import dealing, question_store
from lessons.item_bank.dealing import Purpose
from lessons.item_bank.selection import derive_seed, draw_paper, select_public
from lessons.models import QuestionVersion, Quiz
from lessons.questions.choices import Choices

DEALS_MAX = 5  # until a question is another one; each may play a run


def list_practice_slots(quiz: Quiz, user: Any, at: datetime) -> list[dict[str, Any]]:
    """Without the questions that are under embargo, or whose own lesson is closed to the user."""
    hidden = embargoes.list_hidden(quiz, user, at)
    if borrowed := quiz.borrowed_uids:
        hidden |= borrowed.difference(select_public(user).values_list("uid", flat=True))
    return [
        slot | {"of": [uid for uid in slot["of"] if uid not in hidden]} if "of" in slot else slot
        for slot in quiz.slots
        if slot.get("ask") not in hidden
    ]


def items(attempt: Attempt, quiz: Quiz, rules: Policy) -> list[AttemptItem]:
    """Not saved yet. Raises LookupError if the quiz asks a question that is not stored."""
    if attempt.practice:
        slots = list_practice_slots(quiz, attempt.user, attempt.started_at)
    else:
        slots = kept_questions.list_slots(quiz, rules.kept_slots)
    if not (uids := draw_paper(slots, attempt.seed, rules.shuffle)):
        raise LookupError("None of its questions is available.")
    found = question_store.load_versions(uids, rules.kept_versions)
    if missing := sorted(set(uids) - set(found)):
        raise LookupError(f"The bank has no question {missing[0]}.")
    made = [item(attempt, slot, found[uid]) for slot, uid in enumerate(uids, 1)]
    if not (rules.shuffle or rules.shuffle_choices):
        for one in made:
            fix_choices(one)
    return made


def fix_choices(item: AttemptItem) -> None:
    """Gives every student the choices as they are written. Built-in questions get one mixed order
    instead, because many of them list the right choice first. A variant stays shuffled, or its key
    would always be in the same place.
    """
    question = question_store.load_question(item.question_version)
    kind = question_store.get_question_type(question)
    if isinstance(kind, Choices) and "order" in item.dealt and not question.is_template:
        is_built_in = question.uid in course_files.built_in_questions()
        item.dealt["order"] = (
            kind.deal(question, question.uid)["order"] if is_built_in else kind.ids(question)
        )


def deal_again(item: AttemptItem) -> None:
    """Other than before, if there is anything else. Not saved."""
    item.remember_deal()
    seen = [dealing.get_variant_id(dealt) or dealt for _, dealt in item.earlier_deals if dealt]
    for _ in range(DEALS_MAX):
        item.seed = derive_seed(item.seed, "again")
        item.dealt = dealing.deal(item.question_version, item.seed, Purpose.PRACTICE)
        if (dealing.get_variant_id(item.dealt) or item.dealt) not in seen:
            return


def item(attempt: Attempt, slot: int, version: QuestionVersion) -> AttemptItem:
    seed = derive_seed(attempt.seed, "item", version.question.uid)
    dealt = dealing.deal(version, seed, Purpose.PRACTICE if attempt.practice else Purpose.MARKS)
    return AttemptItem(attempt=attempt, slot=slot, question_version=version, seed=seed, dealt=dealt)
