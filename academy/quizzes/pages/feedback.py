"""The feedback to a checked answer, in a lesson's page and in a practice quiz.

A wrong answer is told its mistakes. The hint follows after a second one, or on request. The key is
shown only to a student who is right, or who has asked for the solution.
"""

from dataclasses import asdict, replace
from decimal import Decimal

from django.utils.html import format_html_join
from django.utils.safestring import mark_safe

from academy.quizzes.attempts import tries as stored_tries
from academy.quizzes.homework import help
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem
from academy.quizzes.pages import presentation
from academy.quizzes.pages.presentation import Row
from academy.quizzes.schedules import visibility
from labs.engine.errors import LabError
from lessons.concepts.published_concepts import load_readable_concepts
from lessons.item_bank import question_store
from lessons.questions import rendering
from lessons.questions.model import Feedback, Mark, Question

BLANK = "Enter an answer before you check it."
TRIES_BEFORE_HINT = 2


def build_row(item: AttemptItem) -> Row:
    """For an item that has `tries`."""
    tries, question = item.tries, question_store.load_question(item.question_version, item.dealt)
    kind, answer = question_store.get_question_type(question), tries["answer"]
    view = kind.view(question, item.dealt, answer)
    try:
        mark = recall_mark(item) if kind.replays_answers else marks.mark(item, answer)
    except LabError as error:
        return Row(item=item, question=question, view=view, note=str(error))
    row = presentation.told(item, question, view, mark)
    row.note = kind.describe_reading(question, item.dealt, answer)
    if mark.fraction == 1 or tries.get("solution"):
        if mark.fraction < 1 and not question.why:
            row.question = explain_key(row)
        return row
    names = rendering.named(question)
    mistakes = kind.list_mistakes(question, item.dealt, answer, mark)
    row.mistakes = [(names.get(mistake.id, ""), mistake.html) for mistake in mistakes]
    row.locked, row.show_key, row.key, row.said = False, False, None, {}
    hint = question.hint_html or define_concepts(row)
    if tries.get("hint") or tries["count"] >= TRIES_BEFORE_HINT:
        row.hint = hint
    else:
        row.offers_hint = bool(hint)
    return row


def give_help(item: AttemptItem, wanted: str) -> Row:
    """For an item that has `tries`. In open homework, the row may ask first."""
    attempt, is_confirmed = item.attempt, wanted == stored_tries.CONFIRMED
    subject = help.name_subject(item.question_version.question.uid, item.dealt)
    is_free = wanted == "hint" or (attempt.is_review and not attempt.page_slot)
    if is_free or help.grant_help(
        attempt.user, attempt.quiz.name, subject, is_confirmed=is_confirmed
    ):
        stored_tries.give_help(item, "solution" if is_confirmed else wanted)
        return build_row(item)
    return replace(build_row(item), asks_first=True)


def recall_mark(item: AttemptItem) -> Mark:
    """The last try is replayed once, so that opening its page again waits for no worker."""
    answer = item.tries["answer"]
    if stored := item.tries.get("mark"):
        said = tuple(Feedback(**part) for part in stored["said"])
        return Mark(fraction=Decimal(stored["fraction"]), said=said)
    mark = marks.mark(item, answer)
    stored_tries.keep_mark(
        item, answer, {"fraction": str(mark.fraction), "said": list(map(asdict, mark.said))}
    )
    return mark


def explain_key(row: Row) -> Question:
    """Without an explanation, the solution is the feedback that the right answer would get."""
    unsaid = [item for item in row.question.items if item.right and item.id not in row.said]
    if not unsaid:
        return row.question
    return replace(row.question, why=unsaid[0].feedback, why_html=unsaid[0].feedback_html)


def define_concepts(row: Row) -> str:
    """The hint for a question whose author has written none."""
    concepts = load_readable_concepts(row.item.attempt.user, row.question.concepts).values()
    terms = ((taught.concept.name, mark_safe(taught.definition)) for taught in concepts)  # noqa: S308
    return format_html_join("", "<p><i>{}:</i> {}</p>", terms)


def restore_checks(attempt: Attempt, rows: list[Row]) -> None:
    """Gives a reloaded practice quiz the feedback of the answers that have not changed since."""
    checked = [
        row
        for row in rows
        if row.item.tries and row.item.tries["answer"] == row.item.draft and not row.conflict
    ]
    if checked and not visibility.why_no_feedback(attempt):
        for row in checked:
            row.last_check = build_row(row.item)
