"""Lays out papers and their keys under the class's rules.

A version always shows the questions and choices that it was dealt. Rules change only its key and
its points.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any

from academy.exams.models import Paper
from academy.exams.papers import ROMAN, fits_on_paper
from academy.quiz_management import paper_totals
from academy.quizzes.models import QuizSchedule
from academy.quizzes.regrades import corrections
from lessons.item_bank import dealing, question_store
from lessons.models import QuestionVersion
from lessons.questions.choices import Choices
from lessons.questions.model import Question, QuestionType, Unreadable
from lessons.questions.value_answers import Values


@dataclass(frozen=True, kw_only=True)
class Item:
    """A question as the template of its type shows it."""

    name: str
    version: QuestionVersion
    dealt: Mapping[str, Any]
    correction: corrections.Correction
    answers: Mapping[int, Mapping[str, str]]  # the accepted ones, by the id of their rule
    show_key: bool
    is_printed: bool

    @cached_property
    def question(self) -> Question:
        return question_store.load_question(self.version, self.dealt)

    @property
    def kind(self) -> QuestionType:
        return question_store.get_question_type(self.question)

    @property
    def templates(self) -> tuple[str, ...]:
        """None if it is answered in a lab or an editor."""
        return self.kind.templates if fits_on_paper(self.kind) else ()

    @property
    def points(self) -> Decimal:
        return self.correction.get_points(self.dealt)

    @property
    def has_numerals(self) -> bool:
        return ROMAN in self.dealt

    @cached_property
    def view(self) -> Mapping[str, Any]:
        if not self.templates:
            return {}
        # On paper, a matching question must list what its menus offer.
        on_paper = {"rich": True, "is_printed": True} if self.is_printed else {}
        view = self.kind.view(self.question, self.dealt, None)
        return view | {"blank": False, "is_key_only": True} | on_paper

    def load_key(self, version: QuestionVersion) -> Question | None:
        """None if that key cannot mark what was printed."""
        if version == self.version:
            return dealing.correct_stored_key(version, self.dealt) or self.question
        try:
            keyed = dealing.load_correction(version, self.question, self.dealt)
        except Unreadable:
            return None
        shown = {item.id for item in self.question.items}
        is_missing = any(item.right and item.id not in shown for item in keyed.items)
        return None if isinstance(self.kind, Choices) and is_missing else keyed

    @cached_property
    def keyed(self) -> list[Question]:
        """The question with each key that earns points, the newest first."""
        return list(filter(None, map(self.load_key, self.correction.keys))) or [self.question]

    @cached_property
    def keys(self) -> list[Mapping[str, Any]]:
        if not (self.show_key and self.templates):
            return []
        views = [self.kind.key_view(question, self.dealt) for question in self.keyed]
        return [view for n, view in enumerate(views) if view not in views[:n]]

    @property
    def is_puzzle(self) -> bool:
        return any("steps" in key for key in self.keys)

    def list_notes(self) -> Iterator[str]:
        """The additions that the rules make to its key."""
        if (newest := self.correction.keys[0]) != self.version:
            yield (
                "The key was corrected."
                if self.load_key(newest)
                else "The corrected key does not fit this version, so this is the old one."
            )
        variant = dealing.get_variant_id(self.dealt)
        texts = self.kind.right(self.keyed[0]) if isinstance(self.kind, Values) else []
        for rule in self.correction.accepted:
            answer = self.answers[rule.pk]
            if rule.accepted_key:
                holds = rule.accepted_key == "; ".join(sorted(texts))
            else:
                holds = answer.get("variant") == variant
            if answer and holds and variant in (rule.variants or [variant]):
                yield f"Also accept: {answer['text']}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    number: int
    items: list[Item]

    @property
    def points(self) -> Decimal:
        return sum((item.points for item in self.items), Decimal(0))


def lay_out(
    papers: Sequence[Paper], schedule: QuizSchedule | None, *, show_key: bool, is_printed: bool
) -> list[Sheet]:
    rules = corrections.list_rules(schedule)
    answers = {rule.pk: corrections.find_accepted_answer(rule) for rule in rules if rule.accepted}
    return [
        Sheet(
            number=number,
            items=[
                Item(
                    name=f"v{number}q{n}",
                    version=version,
                    dealt=dealt,
                    correction=corrections.apply_rules(rules, version),
                    answers=answers,
                    show_key=show_key,
                    is_printed=is_printed,
                )
                for n, (version, dealt) in enumerate(paper_totals.list_printed(items))
            ],
        )
        for number, items in paper_totals.load_items(papers).items()
    ]
