"""Deals whole papers without an attempt, for the preview and for print."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from academy.accounts.models import User
from academy.exams.drafts import Draft, load_draft
from academy.exams.models import Exam, Paper
from academy.quiz_management import marking, scheduling
from academy.quiz_management.paper_totals import OMITTED, derive_lesson_seed
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import layouts
from academy.site.refusals import Refused
from labs.engine.errors import LabError
from lessons.item_bank import dealing, question_store
from lessons.item_bank.selection import derive_seed, draw_paper
from lessons.models import QuestionVersion
from lessons.questions import registry, rendering
from lessons.questions.choices import Choices
from lessons.questions.model import Question, QuestionType

PAPERS_MAX = 200  # of an exam, with those from before its changes
ROMAN = "roman"  # in what was dealt: the choices are numbered i, ii, iii instead of A, B, C
LETTER = re.compile(r"(?<![\w-])[B-H](?![\w-])")  # "A" alone is usually the article


def names_letters(question: Question) -> bool:
    """Whether its choices would print as "A. Server B"."""
    has_choices = isinstance(question_store.get_question_type(question), Choices)
    return has_choices and any(LETTER.search(rendering.words(item.html)) for item in question.items)


def fits_on_paper(kind: QuestionType) -> bool:
    return kind.has_fields and not kind.is_played


def deal_paper(draft: Draft, number: int, use: str, earlier: Sequence[Paper] = ()) -> Paper:
    """Not saved. It avoids the values of `earlier` versions. Raises Refused."""
    seed = derive_seed(draft.exam.seed, use, str(number))
    versions = {uid: asked.version for uid, asked in draft.questions.items()}
    items = deal_items(draft.build_quiz_slots(), versions, seed, draft.settings.shuffle, earlier)
    omitted = {versions[uid].pk for uid in draft.left_out} if use == "print" else set()
    items = [[pk, dealt | {OMITTED: True} if pk in omitted else dealt] for pk, dealt in items]
    return Paper(exam=draft.exam, number=number, items=items, digest=draft.digest)


def deal_lesson_paper(schedule: QuizSchedule, number: int) -> Paper:
    """For the quiz of a lesson. It is never saved, so it follows the lesson. Raises Refused."""
    seed = derive_lesson_seed(schedule, number)
    slots, versions = layouts.list_slots(schedule), marking.published_versions(schedule)
    return Paper(number=number, items=deal_items(slots, versions, seed, schedule.shuffle))


def deal_items(
    slots: Sequence[layouts.Slot],
    versions: Mapping[str, QuestionVersion],
    seed: str,
    shuffle: bool,
    earlier: Sequence[Paper] = (),
) -> list[list[Any]]:
    items = []
    for uid in draw_paper(slots, seed, shuffle):
        version, dealt = versions[uid], {}
        try:
            if fits_on_paper(registry.type_of(version.question.type)):
                deals = (own for paper in earlier for pk, own in paper.items if pk == version.pk)
                used = list(filter(None, map(dealing.get_variant_id, deals)))
                dealt = dealing.deal_unused(
                    version, derive_seed(seed, uid), dealing.Purpose.MARKS, used
                )
        except LabError as error:
            raise Refused(str(error)) from error
        if names_letters(question_store.load_question(version, dealt)):
            dealt = {**dealt, ROMAN: True}
        items.append([version.pk, {**dealt, **layouts.deal_points(slots, uid)}])
    return items


def store_papers(exam: Exam, user: User, count: int) -> None:
    """Adds versions until the exam as it is now has so many. It holds no lock, because it may wait
    for a prediction's run. Raises Refused.
    """
    scheduling.check_open(exam.school_class)
    draft, stored = load_draft(exam, user), exam.papers.count()
    current = list(exam.papers.filter(digest=draft.digest))
    last = stored + count - len(current)
    if last > PAPERS_MAX:
        raise Refused(f"An exam can have at most {PAPERS_MAX} printed versions.")
    for number in range(stored + 1, last + 1):
        current.append(deal_paper(draft, number, "print", current))
    Paper.objects.bulk_create(
        [paper for paper in current if paper.pk is None],
        ignore_conflicts=True,  # the form was sent twice
    )
