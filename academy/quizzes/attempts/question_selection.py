"""What one attempt asks, drawn from its seed: which questions of each pool, in which order, and
what each deals to this student.

Hashes and no generator: the same seed deals the same attempt in every version of Python.
"""

from __future__ import annotations

from collections.abc import Iterable
from hashlib import blake2b

from academy.quizzes.models import Attempt, AttemptItem
from lessons.content import course_files
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion, Quiz
from lessons.questions.choices import Choices

DEALS_MAX = 5  # until a question is another one; each may play a run


def drawn(seed: str, *words: str) -> str:
    """32 hexadecimal digits for a purpose."""
    return blake2b("/".join((seed, *words)).encode(), digest_size=16).hexdigest()


def asked(quiz: Quiz, seed: str, shuffle: bool) -> list[str]:
    """The ids of the questions, in the order asked."""
    chosen: list[str] = []
    for slot in quiz.slots:
        if "ask" in slot:
            chosen.append(slot["ask"])
        else:
            chosen += in_order(slot["of"], seed, slot["pool"])[: slot["pick"]]
    return in_order(chosen, seed, "order") if shuffle else chosen


def in_order(uids: Iterable[str], seed: str, purpose: str) -> list[str]:
    return sorted(uids, key=lambda uid: drawn(seed, purpose, uid))


def items(
    attempt: Attempt, quiz: Quiz, shuffle: bool, shuffle_choices: bool = False
) -> list[AttemptItem]:
    """Not saved yet. Raises LookupError if the quiz asks a question that is not stored."""
    uids = asked(quiz, attempt.seed, shuffle)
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
    instead, because many of them list the right choice first.
    """
    question = question_store.load_question(item.question_version)
    kind = question_store.get_question_type(question)
    if isinstance(kind, Choices) and "order" in item.dealt:
        is_built_in = question.uid in course_files.built_in_questions()
        item.dealt["order"] = (
            kind.deal(question, question.uid)["order"] if is_built_in else kind.ids(question)
        )


def deal_again(item: AttemptItem) -> None:
    """Other than before, if there is anything else. Not saved."""
    question = question_store.load_question(item.question_version)
    before = item.dealt
    for _ in range(DEALS_MAX):
        item.seed = drawn(item.seed, "again")
        item.dealt = question_store.get_question_type(question).deal(question, item.seed)
        if item.dealt != before:
            return


def item(attempt: Attempt, slot: int, version: QuestionVersion) -> AttemptItem:
    question = question_store.load_question(version)
    seed = drawn(attempt.seed, "item", version.question.uid)
    dealt = question_store.get_question_type(question).deal(question, seed)
    return AttemptItem(attempt=attempt, slot=slot, question_version=version, seed=seed, dealt=dealt)
