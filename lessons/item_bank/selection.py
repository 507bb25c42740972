"""Chooses questions: those of the bank that fit some criteria, and those of one student's paper.

A draw is resolved into a pool of candidates when its quiz is made, so a paper never runs short and
later changes to the bank do not reach it. Papers are drawn with hashes, so that a seed gives the
same paper in every version of Python.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from hashlib import blake2b
from secrets import token_hex
from typing import Any

from django.db.models import Func, Q, QuerySet

from labs.users import AnyUser, User
from lessons.access import readers
from lessons.access.snapshots import read_once
from lessons.course import outlines
from lessons.course.addresses import follow_anchor
from lessons.item_bank import public_questions
from lessons.item_bank.public_questions import PublicQuestion
from lessons.models import Question, Quiz
from lessons.questions import changes

type Shapes = Mapping[str, outlines.Shape]  # by the lesson's number
SLOT_VALUES = Func("slots", template="jsonb_path_query_array(%(expressions)s, '$[*].*[*]')")


@dataclass(frozen=True, slots=True, kw_only=True)
class Criteria:
    """An empty field allows everything."""

    concepts: Collection[str] = ()  # of which a question has at least one
    pages: Collection[str] = ()  # "8.5/election", or "8.5" for all; a question needs no others
    types: Collection[str] = ()
    difficulties: Collection[str] = ()


class Shortage(LookupError):
    """The draw at this position cannot get a question of its own."""

    def __init__(self, position: int) -> None:
        super().__init__(position)
        self.position = position


def select_public(
    user: AnyUser = readers.VISITOR, among: Collection[str] | None = None
) -> QuerySet[Question]:
    """The questions that the user can practise in a lesson. With `among`,
    only the quizzes that mention one of those ids are read.
    """
    if among is None:
        uids = _collect_uids(user, public_questions.list_asked_quizzes())
    else:
        asked = public_questions.select_asked_quizzes().alias(values=SLOT_VALUES)
        uids = _collect_uids(user, asked.filter(values__has_any_keys=list(among))) & set(among)
    return Question.objects.filter(public_questions.IS_PUBLIC, uid__in=uids)


def list_public(user: AnyUser) -> list[PublicQuestion]:
    """The same questions, without a query for their rows."""
    uids = _collect_uids(user, public_questions.list_asked_quizzes())
    return [question for question in public_questions.list_questions() if question.uid in uids]


def _collect_uids(user: AnyUser, quizzes: Iterable[Quiz]) -> set[str]:
    readable = (one for one in quizzes if not one.is_exam and outlines.may_read_quiz(user, one))
    return {uid for quiz in readable for uid in quiz.uids - quiz.borrowed_uids}


def select_usable(instructor: User) -> QuerySet[Question]:
    """The questions that an instructor may see in the bank and put into an exam."""
    alone = Q(stands_alone=True, is_withdrawn=False) & (Q(owner=instructor) | Q(is_shared=True))
    in_own_lesson = Q(lesson__held_by=instructor) | Q(lesson__published__author=instructor)
    by_site = Q(uid__startswith=changes.ID_PREFIX)  # see `homework_questions`
    public = Q(pk__in=select_public(instructor))
    return Question.objects.filter(public | alone | in_own_lesson | by_site)


def filter_questions(questions: QuerySet[Question], criteria: Criteria) -> QuerySet[Question]:
    if criteria.concepts:
        questions = questions.filter(current__concepts__has_any_keys=list(criteria.concepts))
    if criteria.types:
        questions = questions.filter(type__in=criteria.types)
    if criteria.difficulties:
        questions = questions.filter(difficulty__in=criteria.difficulties)
    if criteria.pages:
        read = list_sections(criteria.pages)
        questions = questions.filter(pages__contained_by=read).exclude(pages=[])
    return questions.exclude(current=None).select_related("current__question").order_by("pk")


def list_sections(pages: Collection[str], shapes: Shapes | None = None) -> list[str]:
    """The entries of `Question.pages` that lie on these pages or in these lessons."""
    sections = map_sections(shapes)
    pages = {sections.get(page, page) for page in pages}
    return [
        section
        for section, page in sections.items()
        if page in pages or page.partition("/")[0] in pages
    ]


def map_sections(shapes: Shapes | None = None) -> dict[str, str]:
    """The page of each entry that `Question.pages` can have, both as "8.5/election"."""
    return _map_sections(shapes) if shapes else _map_published_sections()


@read_once
def _map_published_sections() -> dict[str, str]:
    return _map_sections(outlines.load_shapes())


def _map_sections(shapes: Shapes) -> dict[str, str]:
    pages = {
        f"{number}/{anchor}": f"{number}/{page.id}"
        for number, shape in shapes.items()
        for page in reversed(shape.pages)
        for anchor in ("", *page.anchors)
    }
    for number, shape in shapes.items():
        for former in shape.moved:
            lesson, anchor = follow_anchor(shapes, number, former)
            is_deleted = lesson == number and not anchor
            if not is_deleted and (page := pages.get(f"{lesson}/{anchor}")):
                pages[f"{number}/{former}"] = page
    return pages


def divide_candidates(
    draws: Sequence[Sequence[str]], pinned: Collection[str] = ()
) -> list[list[str]]:
    """Gives each draw of one question a pool that shares nothing with another, or with the
    `pinned` questions. Raises Shortage if no such division exists.
    """
    holders: dict[str, int] = {}

    def assign(position: int, tried: set[str]) -> bool:  # an augmenting path of a matching
        for uid in sorted(draws[position], key=lambda uid: uid in holders):
            if uid not in tried:
                tried.add(uid)
                if uid not in holders or assign(holders[uid], tried):
                    holders[uid] = position
                    return True
        return False

    for position in range(len(draws)):
        if not assign(position, set(pinned)):
            raise Shortage(position)
    sizes = Counter(holders.values())
    for uid in sorted({uid for draw in draws for uid in draw} - {*holders, *pinned}):
        holders[uid] = min(
            (n for n, draw in enumerate(draws) if uid in draw), key=sizes.__getitem__
        )
        sizes[holders[uid]] += 1
    return [[uid for uid in draw if holders.get(uid) == n] for n, draw in enumerate(draws)]


def generate_seed() -> str:
    return token_hex(16)


def derive_seed(seed: str, *purpose: str) -> str:
    """32 hexadecimal digits."""
    return blake2b("/".join((seed, *purpose)).encode(), digest_size=16).hexdigest()


def draw_paper(slots: Iterable[Mapping[str, Any]], seed: str, shuffle: bool) -> list[str]:
    """The ids of one student's questions, in the order asked. `slots` are those of a Quiz."""
    chosen: list[str] = []
    kept = 0  # questions at the start that are not shuffled
    for slot in slots:
        kept += not chosen and slot.get("is_opener", False)
        if "ask" in slot:
            chosen.append(slot["ask"])
        else:
            chosen += shuffle_ids(slot["of"], seed, slot["pool"])[: slot["pick"]]
    return chosen[:kept] + shuffle_ids(chosen[kept:], seed, "order") if shuffle else chosen


def shuffle_ids(uids: Iterable[str], seed: str, purpose: str) -> list[str]:
    return sorted(uids, key=lambda uid: derive_seed(seed, purpose, uid))
