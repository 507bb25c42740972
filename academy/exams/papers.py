"""Deals whole papers without an attempt, for the preview and for print."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.utils.crypto import salted_hmac

from academy.exams.drafts import Draft, load_draft
from academy.exams.models import Exam, Paper
from academy.quiz_management import marking, scheduling
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import layouts
from academy.site.refusals import Refused
from labs.engine.errors import LabError
from lessons.item_bank import dealing, question_store
from lessons.item_bank.selection import derive_seed, draw_paper
from lessons.models import QuestionVersion
from lessons.questions import registry
from lessons.questions.model import Question, QuestionType

VERSIONS_MAX = 8  # of an exam as it is now
PAPERS_MAX = 200  # with those from before its changes


@dataclass(frozen=True, slots=True, kw_only=True)
class Item:
    """A question as the template of its type shows it."""

    name: str
    question: Question
    templates: tuple[str, ...]  # none if it is answered in a lab or an editor
    view: Mapping[str, Any]
    key: Mapping[str, Any] | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    number: int
    items: list[Item]

    @property
    def points(self) -> Decimal:
        return sum((item.question.points for item in self.items), Decimal(0))


def fits_on_paper(kind: QuestionType) -> bool:
    return kind.has_fields and not kind.is_played


def deal_paper(draft: Draft, number: int, use: str) -> Paper:
    """Not saved. Raises Refused."""
    seed = derive_seed(draft.exam.seed, use, str(number))
    versions = {uid: asked.version for uid, asked in draft.questions.items()}
    items = deal_items(draft.build_quiz_slots(), versions, seed, draft.settings.shuffle)
    return Paper(exam=draft.exam, number=number, items=items, digest=draft.digest)


def deal_lesson_paper(schedule: QuizSchedule, number: int) -> Paper:
    """For the quiz of a lesson. It is never saved, so it follows the lesson. Raises Refused."""
    seed = salted_hmac("printed quiz", f"{schedule.pk} {number}", algorithm="sha256").hexdigest()
    slots, versions = layouts.list_slots(schedule), marking.published_versions(schedule)
    return Paper(number=number, items=deal_items(slots, versions, seed, schedule.shuffle))


def deal_items(
    slots: Sequence[layouts.Slot], versions: Mapping[str, QuestionVersion], seed: str, shuffle: bool
) -> list[list[Any]]:
    items = []
    for uid in draw_paper(slots, seed, shuffle):
        version, dealt = versions[uid], {}
        try:
            if fits_on_paper(registry.type_of(version.question.type)):
                dealt = dealing.deal(version, derive_seed(seed, uid), dealing.Purpose.MARKS)
        except LabError as error:
            raise Refused(str(error)) from error
        items.append([version.pk, {**dealt, **layouts.deal_points(slots, uid)}])
    return items


def store_papers(exam: Exam, user: Any, count: int) -> None:
    """Adds versions until the exam as it is now has so many. It holds no lock, because it may wait
    for a prediction's run. Raises Refused.
    """
    scheduling.check_open(exam.school_class)
    draft, stored = load_draft(exam, user), exam.papers.count()
    last = stored + count - exam.papers.filter(digest=draft.digest).count()
    if last > PAPERS_MAX:
        raise Refused(f"An exam can have at most {PAPERS_MAX} printed versions.")
    Paper.objects.bulk_create(
        [deal_paper(draft, number, "print") for number in range(stored + 1, last + 1)],
        ignore_conflicts=True,  # the form was sent twice
    )


def lay_out(papers: Sequence[Paper], *, show_key: bool, is_printed: bool) -> list[Sheet]:
    ids = {version_id for paper in papers for version_id, _ in paper.items}
    versions = QuestionVersion.objects.select_related("question").in_bulk(ids)
    # On paper, a matching question must list what its menus offer.
    overrides = {"blank": False, "is_key_only": True} | ({"rich": True} if is_printed else {})

    def make_item(name: str, version_id: int, dealt: Mapping[str, Any]) -> Item:
        question = question_store.load_question(versions[version_id], dealt)
        kind = question_store.get_question_type(question)
        if not fits_on_paper(kind):
            return Item(name=name, question=question, templates=(), view={}, key=None)
        return Item(
            name=name,
            question=question,
            templates=kind.templates,
            view=kind.view(question, dealt, None) | overrides,
            key=kind.key_view(question, dealt) if show_key else None,
        )

    return [
        Sheet(
            number=paper.number,
            items=[make_item(f"v{paper.number}q{n}", *item) for n, item in enumerate(paper.items)],
        )
        for paper in papers
    ]
