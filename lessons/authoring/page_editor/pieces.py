"""Renders the blocks that open a form: as students see them, with what only authors see added."""

import logging
from collections.abc import Collection
from typing import Any

from django.http import HttpRequest
from django.template.loader import render_to_string

from lessons.content import markdown, text_limits
from lessons.content.blocks import Block, GuideBlock, LabBlock, QuizBlock
from lessons.content.text import Prose, Text, parse
from lessons.course import embeds
from lessons.item_bank import question_store, quiz_changes
from lessons.item_bank.borrowing import select_borrowable
from lessons.questions import registry

logger = logging.getLogger(__name__)
COUNT_MAX = 20  # that are rendered at once


def render_pieces(
    request: HttpRequest, number: str, source: str, rows: Collection[tuple[int, int]]
) -> list[str]:
    """The HTML of each block, given by its first and last row. It is empty for a block that is too
    wrong to be shown.
    """
    text, lines = parse(source), text_limits.lines_of(source)
    parts = {part.line - 1: part for part in text.parts if not isinstance(part, Prose)}
    pieces = []
    for first, last in rows:
        try:
            if first in parts:
                pieces.append(render_block(request, number, text, parts[first]))
            else:
                pieces.append(render_prose("\n".join(lines[first : last + 1])))
        except Exception:  # labs and question types may be anybody's
            logger.exception("line %s of a draft of %s cannot be shown", first + 1, number)
            pieces.append("")
    return pieces


def render_prose(source: str) -> str:
    if any(text_limits.too_large(source)):
        return ""
    parsed = markdown.MARKDOWN.parse(f"\n{source}")
    tokens = [token for token in parsed if token.type != "colon_fence"]
    markdown.resolve(tokens, 1)
    return markdown.to_html(tokens)


def render_block(request: HttpRequest, number: str, text: Text, part: Block) -> str:
    if isinstance(part, QuizBlock):
        context = describe_quiz(part, text)
        return render_to_string("admin/lessons/editor/quiz.html", context, request)
    if isinstance(part, GuideBlock):
        return render_to_string("admin/lessons/editor/guide.html", {"part": part})
    guides = [
        guide
        for guide in text.parts
        if isinstance(part, LabBlock) and isinstance(guide, GuideBlock) and guide.name == part.name
    ]
    return "".join(
        render_to_string(
            embedded.template,
            {"part": embedded.part, "player": embedded.player, "size": embedded.size},
            request,
        )
        for embedded in embeds.embed_parts([part, *guides], request, f"{number}:draft", set())
    )


def describe_quiz(quiz: QuizBlock, text: Text) -> dict[str, Any]:
    named = [reference.text for reference in quiz.references if not reference.criteria]
    bank = select_borrowable(text.matter.number).filter(uid__in=named)
    known = {
        row.uid: question_store.load_question(row.current)
        for row in bank.select_related("current__question")
        if row.current
    } | {question.uid: question for question in text.questions}
    questions = [*quiz.questions, *(known[uid] for uid in named if uid in known)]
    return {
        "part": quiz,
        "questions": questions,
        "answered": quiz_changes.count_answerers([question.uid for question in questions]),
        "simulated": [one.uid for one in text.questions if registry.type_of(one.type).simulates],
        "draws": [reference for reference in quiz.references if reference.criteria],
    }
