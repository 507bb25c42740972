"""Writes quizzes as a question bank. A writer is a module with `EXTENSION`, `address`, `question`
and `document`.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from lessons.content.blocks import QuizBlock
from lessons.exchange.outgoing import NoEquivalent, Outgoing, OutgoingQuiz
from lessons.exchange.writers import gift, moodle_xml, qti
from lessons.item_bank import question_store
from lessons.media import store
from lessons.questions import registry, rendering, written

WRITERS: dict[str, Any] = {"gift": gift, "moodle": moodle_xml, "qti": qti}
ONE_VARIANT = "Only one of its variants was exported, so every student gets the same question."


@dataclass(frozen=True, slots=True, kw_only=True)
class Export:
    filename: str
    data: bytes
    questions: list[Outgoing]
    remarks: list[str]


def write(quiz: QuizBlock, format: str) -> Export:
    """With the pictures that the site has stored."""
    return write_all([quiz], format, quiz.name, store.read)


def write_all(
    quizzes: Sequence[QuizBlock],
    format: str,
    name: str,
    read_picture: Callable[[str], bytes | None],
) -> Export:
    """One file for all of them. They must have no problems."""
    writer, questions, converted = WRITERS[format], [], []
    for quiz in quizzes:
        kept = []
        for question in quiz.questions:
            template = registry.find_template(question)
            source = template.sample.source if template else question.source
            out = Outgoing(
                question=question_store.parse_question(question.uid, source)
                if template
                else question,
                written=written.read(question.uid, source),
                problems=[ONE_VARIANT] if template else [],
                address=writer.address,
                read_picture=read_picture,
            )
            questions.append(out)
            try:
                kept.append((out, writer.question(out)))
            except NoEquivalent:
                out.is_left_out = True
                out.problems = ["Not exported: the format cannot express this question."]
        title = rendering.words(quiz.title) or quiz.name
        converted.append(OutgoingQuiz(title=title, questions=kept, picks=quiz.picks))
    return Export(
        filename=f"{name}.{writer.EXTENSION}",
        data=writer.document(converted),
        questions=questions,
        remarks=list_remarks(quizzes),
    )


def list_remarks(quizzes: Sequence[QuizBlock]) -> list[str]:
    questions = [question for quiz in quizzes for question in quiz.questions]
    remarks = []
    if any(quiz.references for quiz in quizzes):
        remarks.append("Questions that a quiz asks or draws from the bank are left out.")
    if any(question.concepts for question in questions):
        remarks.append("Concepts are not exported.")
    if any(question.type == "matching" for question in questions):
        remarks.append("In the other system, each right match earns its full share of the points.")
    return remarks
