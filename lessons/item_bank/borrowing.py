"""Turns a quiz block's references to the bank into slots.

Every author can read a lesson's text and try its quizzes, so it can refer only to public questions.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from typing import Any

from django.db.models import QuerySet

from lessons.content.bank_references import ASK_EXAMPLE, DRAW_EXAMPLE, Reference
from lessons.content.blocks import QuizBlock
from lessons.content.pages import section_at
from lessons.content.problems import Problem
from lessons.content.text import Text, parse
from lessons.course import outlines
from lessons.item_bank.selection import (
    Criteria,
    Shortage,
    divide_candidates,
    filter_questions,
    list_sections,
    select_public,
)
from lessons.models import Question, Quiz
from lessons.questions import model
from lessons.questions.registry import is_quick


def select_borrowable(number: str) -> QuerySet[Question]:
    """The public questions outside the lesson with this number."""
    return select_public().exclude(lesson__number=number)


def resolve_references(block: QuizBlock, text: Text) -> tuple[list[dict[str, Any]], list[Problem]]:
    """The slots that can be filled, and a problem for each reference that cannot."""
    if not block.references:
        return [], []
    if kept := find_kept_slots(block):
        return kept, []
    types = {one.uid: one.type for quiz in text.quizzes if not quiz.exam for one in quiz.questions}
    is_local = all(reference.text in types for reference in block.references)
    elsewhere = Question.objects.none() if is_local else select_borrowable(text.matter.number)
    types = dict(elsewhere.values_list("uid", "type")) | types
    known = {uid for uid, kind in types.items() if is_quick(kind) or not block.is_inline}
    own_text = text if block.is_inline else None
    # Named questions come first, so that a shortage falls on the draw that competes with them.
    wanted = [
        (reference, candidates)
        for reference in block.references
        for candidates in [list_candidates(reference, elsewhere, known, own_text)] * reference.count
    ]
    own, problems = [question.uid for question in block.questions], {}
    while True:
        try:
            pools = divide_candidates([candidates for _, candidates in wanted], own)
            break
        except Shortage as shortage:
            reference, _ = wanted.pop(shortage.position)
            problems[reference.text] = describe_shortage(reference, block)
    slots = [
        {"borrowed": reference.text}
        | ({"pool": f"draw {n}", "pick": 1, "of": pool} if pool[1:] else {"ask": pool[0]})
        for n, ((reference, _), pool) in enumerate(zip(wanted, pools, strict=True), 1)
    ]
    return slots, list(problems.values())


def find_kept_slots(block: QuizBlock) -> list[dict[str, Any]]:
    """A quiz that a class has set keeps its candidates until its references are rewritten."""
    quiz = Quiz.objects.filter(name=block.name).exclude(schedules=None).first()
    if quiz is None or any(question.uid in quiz.borrowed_uids for question in block.questions):
        return []
    slots = [slot for slot in quiz.slots if "borrowed" in slot]
    written = [reference.text for reference in block.references for _ in range(reference.count)]
    return slots if [slot["borrowed"] for slot in slots] == written else []


def list_candidates(
    reference: Reference, bank: QuerySet[Question], known: set[str], text: Text | None = None
) -> list[str]:
    """Of a draw, the largest group with equal points, so that all attempts have one maximum. A
    draw that is answered in the page also takes the questions of its own `text`.
    """
    if not reference.criteria:
        return [reference.text] if reference.text in known else []
    criteria = Criteria(**reference.criteria)
    groups: dict[Decimal, list[str]] = defaultdict(list)
    rows = filter_questions(bank, criteria).values_list("uid", "type", "current__points")
    for uid, kind, points in (*rows, *(match_own_questions(text, criteria) if text else ())):
        if is_quick(kind) or (criteria.types and not text):
            groups[points].append(uid)
    return max(groups.values(), key=len, default=[])


def match_own_questions(text: Text, criteria: Criteria) -> Iterator[tuple[str, str, Decimal]]:
    """Like `filter_questions` for a text that is not stored yet, without the questions that its
    pages ask anyway. Yields the id, the type and the points.
    """
    taken = {
        uid
        for quiz in text.quizzes
        if quiz.exam or quiz.is_inline
        for uid in (*(own.uid for own in quiz.questions), *(ask.text for ask in quiz.references))
    }
    shapes = outlines.load_shapes() | {text.matter.number: outlines.build_shape(text)}
    read = set(list_sections(criteria.pages, shapes))
    for question in locate_questions(text):
        traits = (
            (criteria.concepts, question.concepts),
            (criteria.types, [question.type]),
            (criteria.difficulties, [question.difficulty or "medium"]),
        )
        fits = all(not wanted or set(wanted).intersection(own) for wanted, own in traits)
        is_covered = not criteria.pages or read.issuperset(question.pages)
        if fits and is_covered and question.uid not in taken:
            yield question.uid, question.type, question.points


def locate_questions(text: Text) -> list[model.Question]:
    """A question that names no pages needs the one on which it stands."""
    return [
        replace(one, pages=one.pages or (f"{text.matter.number}/{section_at(text, one.line)}",))
        for one in text.questions
    ]


def describe_shortage(reference: Reference, block: QuizBlock) -> Problem:
    line = block.line
    source = "that are marked at once," if block.is_inline else "in other lessons"
    marking = "that is marked at once and " if block.is_inline else ""
    if reference.criteria:
        return Problem(
            line=line,
            what=f"Too few questions fit the draw {reference.text[:80]!r}.",
            expected=f"enough public questions {source} that have equal points and that "
            "this quiz does not ask already.",
            example=DRAW_EXAMPLE,
            advice="The bank has too few public questions with equal points for a draw of "
            f"{reference.count}. Draw fewer, or widen the draw.",
        )
    return Problem(
        line=line,
        what=f"The quiz cannot ask {reference.text[:40]!r}.",
        expected=f"the id of a public question {marking}that this quiz does not ask already.",
        example=ASK_EXAMPLE,
        advice=f"The question “{reference.text[:40]}” is gone, private or already in this quiz, "
        "or cannot be answered here. Remove it in the quiz's settings.",
    )


def check_references(text: Text) -> Iterator[Problem]:
    for block in text.quizzes:
        yield from resolve_references(block, text)[1]


def refresh_references(number: str) -> list[Problem]:
    """Fills the slots of a published lesson that found no question when it was published."""
    quizzes = Quiz.objects.filter(lesson__number=number, is_asked=True)
    source = quizzes.values_list("lesson__published__source", flat=True).first()
    text, problems = parse(source) if source else Text(), []
    for block in text.quizzes:
        if block.references and (quiz := quizzes.get(name=block.name)).size < block.size:
            slots, missing = resolve_references(block, text)
            problems += missing
            if not quiz.schedules.exists():
                quiz.slots = [slot for slot in quiz.slots if "borrowed" not in slot] + slots
                quiz.save()
    return problems
