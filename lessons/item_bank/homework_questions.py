"""The questions with which an exam asks about homework, and where students practise them.

An exercise has “Which change caused this failure?”, which the site writes and no lesson contains. A
chapter of the shop has “What do the customers see?” in its lesson.
"""

from collections.abc import Collection

from django.urls import reverse

from labs.exercises import registry
from labs.exercises.changes import pools
from lessons.content.route_lines import Line
from lessons.item_bank import question_store
from lessons.item_bank.public_questions import IS_PUBLIC, list_asked_quizzes
from lessons.item_bank.task_quizzes import make_id
from lessons.models import Question
from lessons.questions import model
from lessons.questions.changes import ID_PREFIX

SOURCE = """:type: mutant
:exercise: {slug}
:points: 3
One line of a correct program for “{title}” was changed, and then a run failed. Find the change.
"""


def parse_change_question(slug: str) -> model.Question:
    source = SOURCE.format(slug=slug, title=registry.find(slug).title)
    return question_store.parse_question(make_id(ID_PREFIX + slug), source)


def publish_change_questions() -> None:
    question_store.store_questions(None, list(map(parse_change_question, pools.list_slugs())))


def has_changes(line: Line) -> bool:
    return line.kind == "exercise" and line.name in pools.list_slugs()


def find_questions(homework: Collection[Line]) -> dict[str, Line]:
    """The ids of the questions that ask about these tasks, each with its task."""
    found = {make_id(ID_PREFIX + line.name): line for line in homework if has_changes(line)}
    if briefs := {line.name: line for line in homework if line.kind == "brief"}:
        dealing = Question.objects.filter(IS_PUBLIC, current__spec__dealer__in=list(briefs))
        rows = dealing.values_list("uid", "current__spec__dealer")
        found |= {uid: briefs[slug] for uid, slug in rows}
    return found


def locate_practice(line: Line) -> str:
    """Empty if no exam asks about this task."""
    if has_changes(line):
        return reverse("exercises:changes", args=[line.name])
    name = f"customers-{line.name}"
    if line.kind == "brief" and any(one.name == name for one in list_asked_quizzes()):
        return reverse("quizzes:quiz", args=[name])
    return ""
