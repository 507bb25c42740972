"""What one attempt asks, drawn from its seed: which questions of each pool, in which order, and
what each deals to this student.

Hashes and no generator: the same seed deals the same attempt in every version of Python.
"""

from collections.abc import Callable, Sequence
from functools import wraps
from typing import Any

from academy.accounts.models import User
from academy.quizzes.models import Attempt, AttemptItem
from academy.quizzes.schedules import layouts
from academy.quizzes.schedules.policy import Policy
from academy.quizzes.schedules.visibility import find_hidden
from academy.site.refusals import Refused
from labs.engine.errors import LabError
from lessons.content import course_files
from lessons.item_bank import dealing, effort, question_store
from lessons.item_bank.dealing import Purpose
from lessons.item_bank.selection import derive_seed, draw_paper, select_public
from lessons.models import QuestionVersion, Quiz
from lessons.questions import workers
from lessons.questions.choices import Choices

DEALS_MAX = 5  # until a question is another one


def wait_for_runs[**Arguments, Result](
    deal: Callable[Arguments, Result],
) -> Callable[Arguments, Result]:
    """Decorates a transaction that deals. If a prediction has no run yet, it is rolled back and
    repeated, so no lock is held and no clock runs meanwhile. In the end it raises Refused.
    """

    @wraps(deal)
    def repeat(*args: Arguments.args, **kwargs: Arguments.kwargs) -> Result:
        try:
            return workers.wait_for(lambda: deal(*args, **kwargs))
        except dealing.NotReady as error:
            raise Refused(f"{error} This has not used up an attempt.") from error
        except LabError as error:
            raise Refused(f"{error} Tell your instructor.") from error

    return repeat


def list_practice_slots(quiz: Quiz, user: User) -> list[dict[str, Any]]:
    """Without the questions that are private, or whose own lesson is closed to the user."""
    hidden = find_hidden(user, quiz.uids)
    if borrowed := quiz.borrowed_uids:
        hidden |= borrowed.difference(select_public(user, borrowed).values_list("uid", flat=True))
    return [
        slot | {"of": [uid for uid in slot["of"] if uid not in hidden]} if "of" in slot else slot
        for slot in quiz.slots
        if slot.get("ask") not in hidden
    ]


def items(
    attempt: Attempt, quiz: Quiz, rules: Policy, used: dealing.Used | None = None
) -> list[AttemptItem]:
    """Not saved yet. Raises LookupError if the quiz asks a question that is not stored."""
    if attempt.practice:
        slots = list_practice_slots(quiz, attempt.user)
    else:
        slots = layouts.adapt_slots(quiz, rules)
    if not (uids := draw_paper(slots, attempt.seed, rules.shuffle)):
        raise LookupError("None of its questions is available.")
    found = question_store.load_versions(uids, rules.kept_versions)
    if missing := sorted(set(uids) - set(found)):
        raise LookupError(f"The bank has no question {missing[0]}.")
    made = deal_items(attempt, [found[uid] for uid in uids], used)
    if not (rules.shuffle or rules.shuffle_choices):
        for one in made:
            fix_choices(one)
    for uid, item in zip(uids, made, strict=True):
        item.dealt = {**item.dealt, **layouts.deal_points(slots, uid)}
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


def deal_again(item: AttemptItem) -> bool:
    """Says whether it found a variant that this attempt has not shown yet. Not saved."""
    item.remember_deal()
    seen = [dealing.get_variant_id(dealt) or dealt for _, dealt, *_ in item.earlier_deals if dealt]
    version, seen_ids = item.question_version, [id for id in seen if isinstance(id, str)]
    for _ in range(DEALS_MAX):
        item.seed = derive_seed(item.seed, "again")
        item.dealt = dealing.deal_paper({version: item.seed}, Purpose.PRACTICE, seen_ids)[version]
        if (dealing.get_variant_id(item.dealt) or item.dealt) not in seen:
            return True
    return False


def deal_items(
    attempt: Attempt, versions: Sequence[QuestionVersion], used: dealing.Used | None = None
) -> list[AttemptItem]:
    """Not saved yet. It avoids the variants that classmates, or a final's student, have `used`."""
    seeds = {
        version: derive_seed(attempt.seed, "item", version.question.uid) for version in versions
    }
    purpose = Purpose.PRACTICE if attempt.practice else Purpose.MARKS
    if attempt.final_of:
        dealt = dealing.deal_final(seeds, used)
    else:
        dealt = dealing.deal_paper(seeds, purpose, used=used)
    for version in versions if attempt.final_of else ():
        if points := effort.override_points(version):
            dealt[version] = {**dealt[version], question_store.OWN_POINTS: points}
    return [
        AttemptItem(
            attempt=attempt, slot=slot, question_version=version, seed=seed, dealt=dealt[version]
        )
        for slot, (version, seed) in enumerate(seeds.items(), 1)
    ]
