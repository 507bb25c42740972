"""The puzzles about a topic that a reader may play now."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from academy.quizzes.inline.questions import list_pools
from academy.quizzes.schedules.visibility import find_hidden
from labs.users import AnyUser
from lessons.concepts.topic_contents import TopicContents
from lessons.content.quiz_display import Display
from lessons.course import embeds
from lessons.item_bank import question_store, quiz_places
from lessons.models import Question, Quiz
from lessons.questions import labs, registry


@dataclass(frozen=True, slots=True, kw_only=True)
class Puzzle:
    title: str
    url: str
    lesson: str  # the number under which readers find it


def list_puzzles(contents: TopicContents, user: AnyUser) -> list[Puzzle]:
    """Each leads to its place in a page, or else to a quiz that asks it."""
    uids = {row.uid for row in contents.own_questions if registry.type_of(row.type).is_puzzle}
    uids -= find_hidden(user, uids)
    if not uids:
        return []
    specs = dict(Question.objects.filter(uid__in=uids).values_list("uid", "current__spec"))
    quizzes = [quiz for quiz in question_store.list_quizzes(user) if not quiz.is_exam]
    found: dict[str, Puzzle] = {}
    for quiz in sorted(quizzes, key=lambda quiz: quiz.display != Display.INLINE):
        for slot, pool in enumerate(list_pools(quiz), 1):
            for uid in pool:
                if uid in specs and uid not in found:
                    found[uid] = describe_puzzle(specs[uid], quiz, slot)
    return list(found.values())


def describe_puzzle(spec: Mapping[str, Any], quiz: Quiz, slot: int) -> Puzzle:
    assert quiz.lesson is not None
    info, page = embeds.find_lab_info(spec.get("lab", "")), quiz_places.find_page(quiz)
    titles = dict(labs.titles(info, "puzzles")) if info else {}
    is_inline = quiz.display == Display.INLINE
    in_quiz = reverse("quizzes:quiz", args=[quiz.name])
    return Puzzle(
        title=titles.get(spec.get("puzzle", ""), "Puzzle"),
        url=quiz_places.locate_question(quiz, slot) if is_inline else in_quiz,
        lesson=quiz.lesson.hosts.get(page.id if page else "") or quiz.lesson.number,
    )
