"""Finds the questions that a page asks one reader. Nothing here writes to the database.

Until its first check, a question is an unsaved attempt whose seed is derived from the site's key,
the reader and the place. The check derives it again, so the browser can neither see nor choose it.
A visitor becomes a guest with their first check, so visitors and guests begin with the same values.

The form carries only an HMAC of what it showed, and a check refuses one that no longer matches. A
page never waits for a simulation, so a prediction without a prepared run requests one when it
scrolls into view.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import F, QuerySet
from django.urls import reverse
from django.utils.crypto import salted_hmac

from academy.quizzes.attempts.question_selection import DEALS_MAX
from academy.quizzes.models import Attempt, AttemptItem
from academy.quizzes.pages import feedback, presentation
from academy.quizzes.schedules.visibility import list_being_written
from labs.queries import compile_once, match_any
from labs.users import AnyUser, require_user
from lessons.item_bank import dealing, quiz_places, selection, variant_picks
from lessons.item_bank.purposes import Purpose
from lessons.models import QuestionVersion, Quiz
from lessons.questions import registry

HELD = "This question is hidden until you have submitted your exam."


@dataclass(slots=True, kw_only=True)
class PageQuestion:
    quiz: Quiz
    slot: int  # 1, 2, 3 ... in its block
    item: AttemptItem | None = None  # None if the reader may see none of its candidates
    notice: str = ""  # shown in place of a missing item
    has_alternatives: bool = False
    previous_variant: str = ""

    @property
    def name(self) -> str:
        """Its id in the page, and the prefix of its fields."""
        return quiz_places.name_question(self.quiz, self.slot)

    @property
    def url(self) -> str:
        return reverse("quizzes:inline", args=[self.quiz.name, self.slot])

    @property
    def needs_run(self) -> bool:
        item = self.item
        return item is not None and not item.dealt and dealing.is_simulated(item.question_version)

    @property
    def stamp(self) -> str:
        return (
            stamp_variant(self.item, dealing.get_variant_id(self.item.dealt)) if self.item else ""
        )

    def build_row(self) -> presentation.Row | None:
        if self.item is None or self.needs_run:
            return None
        if self.item.tries:
            return feedback.build_row(self.item)
        return presentation.Row(item=self.item, **presentation.show_answer(self.item, None, None))


def derive_secret(*parts: object) -> str:
    text = "/".join(map(str, parts))
    return salted_hmac("page question", text, algorithm="sha256").hexdigest()[:32]


def stamp_variant(item: AttemptItem, variant_id: str) -> str:
    """A form sends this back to prove what it showed."""
    return derive_secret("stamp", item.seed, item.question_version_id, variant_id)


@compile_once
def list_quizzes(names: list[str]) -> QuerySet[Quiz]:
    return Quiz.objects.filter(match_any("name", names, "text")).order_by()


@compile_once
def _list_public(uids: list[str]) -> QuerySet[QuestionVersion]:
    versions = QuestionVersion.objects.filter(
        match_any("question__uid", uids, "text"),
        question__current=F("pk"),
        question__is_private=False,
        question__lesson__published__isnull=False,
        question__lesson__withdrawn=None,
    )
    return versions.select_related("question__lesson").order_by()


@compile_once
def _list_newest_items(user: int, quizzes: list[int]) -> QuerySet[AttemptItem]:
    items = AttemptItem.objects.filter(
        match_any("attempt__quiz", quizzes, "bigint"),
        attempt__user=user,
        attempt__page_slot__isnull=False,
    )
    place = ("attempt__quiz_id", "attempt__page_slot")
    return items.select_related("attempt").order_by(*place, "-attempt__number").distinct(*place)


def list_questions(
    user: AnyUser, quizzes: Sequence[Quiz], asks_type: Callable[[str], bool] = registry.is_quick
) -> list[PageQuestion]:
    """For blocks on pages that the user may read. The queries do not grow with the questions."""
    readable = load_readable(user, {uid for quiz in quizzes for uid in quiz.uids}, asks_type)
    held = list_being_written(user)
    items = _list_newest_items(user.pk, [quiz.pk for quiz in quizzes]) if user.pk else []
    newest = {(item.attempt.quiz_id, item.attempt.page_slot): item for item in items}
    questions = []
    for quiz in quizzes:
        for slot, pool in enumerate(list_pools(quiz), 1):
            candidates = {uid: readable[uid] for uid in pool if uid in readable and uid not in held}
            question = PageQuestion(quiz=quiz, slot=slot, has_alternatives=len(candidates) > 1)
            if candidates:
                question.item = find_item(question, user, candidates, newest.get((quiz.pk, slot)))
            elif held.intersection(pool):
                question.notice = HELD
            questions.append(question)
    deal_runs([question for question in questions if question.needs_run])
    return questions


def list_pools(quiz: Quiz) -> list[list[str]]:
    """The candidates for each question of a block. No two pools share one."""
    return [
        slot["of"][n :: slot["pick"]] if "of" in slot else [slot["ask"]]
        for slot in quiz.slots
        for n in range(slot.get("pick", 1))
    ]


def load_readable(
    user: AnyUser, uids: Collection[str], asks_type: Callable[[str], bool] = registry.is_quick
) -> dict[str, QuestionVersion]:
    versions = [one for one in _list_public(sorted(uids)) if asks_type(one.question.type)]
    if any(one.question.lesson and one.question.lesson.is_limited for one in versions):
        public = set(selection.select_public(user).values_list("pk", flat=True))
        versions = [version for version in versions if version.question_id in public]
    return {version.question.uid: version for version in versions}


def find_item(
    question: PageQuestion,
    user: AnyUser,
    candidates: Mapping[str, QuestionVersion],
    last: AttemptItem | None,
) -> AttemptItem:
    """The stored one, unless the reader has asked for another or the author has changed it."""
    by_key = {version.pk: version for version in candidates.values()}
    previous = by_key.get(last.question_version_id) if last else None
    if last and previous and not last.tries.get("is_closed"):
        last.question_version, last.attempt.quiz = previous, question.quiz
        last.attempt.user = require_user(user)
        return last
    number = last.attempt.number + 1 if last else 1
    reader = user.pk if last or (user.pk and not user.is_guest) else "guest"
    seed = derive_secret("seed", reader, question.name, number)
    question.previous_variant = dealing.get_variant_id(last.dealt) if last else ""
    if previous and question.previous_variant:
        version = previous
    else:
        others = [uid for uid, candidate in candidates.items() if candidate != previous]
        version = candidates[selection.shuffle_ids(others or candidates, seed, "page")[0]]
    attempt = Attempt(
        quiz=question.quiz, page_slot=question.slot, number=number, seed=seed, is_review=True
    )
    dealt = deal_values(version, seed, question.previous_variant)
    return AttemptItem(attempt=attempt, slot=1, question_version=version, seed=seed, dealt=dealt)


def deal_values(version: QuestionVersion, seed: str, previous_variant: str) -> dict[str, Any]:
    """Empty for a prediction, because `deal_runs` picks the runs of a whole page at once."""
    if dealing.is_simulated(version):
        return {}
    for _ in range(DEALS_MAX):
        dealt = dealing.deal(version, seed, Purpose.PRACTICE)
        if not previous_variant or dealing.get_variant_id(dealt) != previous_variant:
            break
        seed = selection.derive_seed(seed, "again")
    return dealt


def deal_runs(questions: Sequence[PageQuestion]) -> None:
    """A page never waits for a simulation, so a prediction may be left without a run."""
    items = [question.item for question in questions if question.item]
    seeds = {item.question_version: item.seed for item in items}
    seen = [question.previous_variant for question in questions]
    runs = variant_picks.pick_ready(seeds, Purpose.PRACTICE, seen)
    for item in items:
        item.dealt = runs.get(item.question_version, {})
