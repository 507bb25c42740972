"""What one attempt asks, drawn from its seed: which questions of each pool, in which order, and
what each deals to this student.

Hashes and no generator: the same seed deals the same attempt in every version of Python.
"""

from __future__ import annotations

from academy.quizzes.models import Attempt, AttemptItem
from lessons.content import course_files
from lessons.item_bank import dealing, question_store
from lessons.item_bank.dealing import Purpose
from lessons.item_bank.selection import derive_seed, draw_paper
from lessons.models import Question, QuestionVersion, Quiz
from lessons.questions.choices import Choices

DEALS_MAX = 5  # until a question is another one; each may play a run


def items(
    attempt: Attempt, quiz: Quiz, shuffle: bool, shuffle_choices: bool = False
) -> list[AttemptItem]:
    """Not saved yet. Raises LookupError if the quiz asks a question that is not stored."""
    uids = draw_paper(quiz.slots, attempt.seed, shuffle)
    rows = Question.objects.filter(uid__in=uids).select_related("current", "current__question")
    found = {one.uid: one.current for one in rows if one.current is not None}
    if missing := sorted(set(uids) - set(found)):
        raise LookupError(f"The bank has no question {missing[0]}.")
    made = [item(attempt, slot, found[uid]) for slot, uid in enumerate(uids, 1)]
    if not (shuffle or shuffle_choices):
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
    before = dealing.get_variant_id(item.dealt) or item.dealt
    for _ in range(DEALS_MAX):
        item.seed = derive_seed(item.seed, "again")
        item.dealt = dealing.deal(item.question_version, item.seed, Purpose.PRACTICE)
        if (dealing.get_variant_id(item.dealt) or item.dealt) != before:
            return


def item(attempt: Attempt, slot: int, version: QuestionVersion) -> AttemptItem:
    seed = derive_seed(attempt.seed, "item", version.question.uid)
    dealt = dealing.deal(version, seed, Purpose.PRACTICE if attempt.practice else Purpose.MARKS)
    return AttemptItem(attempt=attempt, slot=slot, question_version=version, seed=seed, dealt=dealt)
