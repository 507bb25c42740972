"""The quizzes that the site writes itself, so that a class can grade a task, such as an exercise.

Each task has one such quiz, which all classes share and no lesson contains. Its questions are
stored like any others. Their ids contain an underscore, which an author's ids cannot.
"""

from hashlib import blake2b
from typing import Any

from django.db import transaction

from labs.catalog.studio.free_play import FREE_PLAY
from labs.exercises import registry
from labs.runs import known_labs
from labs.studio.dealt import pools
from labs.studio.incidents.files import OWN_SHOP
from lessons.content.route_lines import Line
from lessons.item_bank import question_store
from lessons.models import Quiz
from lessons.routes.steps import list_cards

ID_LENGTH_MAX = 40
DEALT = Line("brief", pools.PRACTICE_SLUG)  # once it is graded, it deals from the pool for marks
KINDS: dict[Any, str] = {
    "lab": "Lab",
    "exercise": "Exercise",
    "brief": "Design brief",
    "incident": "Incident",
}
ON_CALL = {
    "restoration": "Restore the service.",
    "diagnosis": "Write the post-mortem, with the trigger, the amplifier and a lasting fix.",
}


def name_quiz(line: Line) -> str:
    """The name of the quiz that grades this line, whether or not it exists yet."""
    return line.name if line.kind == "quiz" else make_id(*line)


def make_id(*words: str) -> str:
    whole = "_".join(words)
    if len(whole) <= ID_LENGTH_MAX:
        return whole
    digest = blake2b(whole.encode(), digest_size=4).hexdigest()
    return f"{whole[: ID_LENGTH_MAX - len(digest)]}{digest}"


def write_questions(line: Line) -> dict[str, str]:
    """The source of each question by its id. Empty if the line names nothing that can be graded."""
    kind, slug = line
    if kind == "page" or kind == "quiz" or slug not in list_cards(kind):
        return {}
    if kind == "lab":
        lab = known_labs.find(slug)
        return {
            make_id(kind, slug, challenge.name): write_question(
                "Meet this challenge in the lab.",
                type="challenge",
                lab=slug,
                challenge=challenge.name,
            )
            for challenge in lab.challenges
            if not known_labs.is_real(slug)
        }
    if kind == "incident":
        if slug == OWN_SHOP:
            return {}
        return {
            make_id(kind, slug, mark): write_question(
                prompt, type="oncall", incident=slug, mark=mark
            )
            for mark, prompt in ON_CALL.items()
        }
    if kind == "brief":
        if slug == FREE_PLAY.slug:
            return {}
        brief = pools.SLUG if line == DEALT else slug
        source = write_question("Design a system that meets the brief.", type="design", brief=brief)
    elif slug in registry.bugs():
        source = write_question("Break the node, and then repair it.", type="bug", bug=slug)
    else:
        source = write_question("Write a node that passes the tests.", type=kind, exercise=slug)
    return {make_id(*line): source}


def write_question(prompt: str, **options: str) -> str:
    lines = [f":{name}: {value}" for name, value in options.items()]
    return "\n".join([*lines, ":points: 1", prompt, ""])


@transaction.atomic
def publish_quiz(line: Line) -> Quiz | None:
    """Creates or updates the quiz of a task. None if it cannot be graded."""
    sources = write_questions(line)
    if not sources or line.kind == "page" or line.kind == "quiz":
        return None
    quiz, _ = Quiz.objects.update_or_create(
        name=name_quiz(line),
        defaults={
            "task": str(line),
            "title": f"{KINDS[line.kind]}: {list_cards(line.kind)[line.name].title}",
            "slots": [{"ask": uid} for uid in sources],
            "is_asked": False,
        },
    )
    question_store.store_questions(
        None, [question_store.parse_question(*pair) for pair in sources.items()]
    )
    return quiz


def refresh_quizzes() -> None:
    """Follows changes to the challenges and briefs. The quiz of a task that is gone stays as it
    was, like the quiz of a withdrawn lesson.
    """
    for quiz in Quiz.objects.exclude(task=""):
        publish_quiz(quiz.line)
