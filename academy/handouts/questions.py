"""Deals the questions of a handout: practice variants of those that the class may see now."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from academy.exams.papers import ROMAN, fits_on_paper, names_letters
from academy.exams.sheets import Item
from academy.planning.class_reader import ClassReader
from academy.quizzes.inline.questions import PageQuestion, list_questions, list_quizzes
from academy.quizzes.regrades import corrections
from academy.quizzes.schedules.graded_questions import find_graded_questions, name_assessments
from labs.engine.errors import LabError
from lessons.content.blocks import QuizBlock
from lessons.item_bank import dealing, question_store
from lessons.item_bank.purposes import Purpose
from lessons.questions import registry


@dataclass(slots=True)
class PrintedQuestions:
    by_quiz: dict[str, list[tuple[int, Item]]] = field(default_factory=dict)  # with their numbers
    items: list[Item] = field(default_factory=list)
    left_out: int = 0  # because the class may not see them, or paper cannot ask them
    unprepared: int = 0  # predictions whose runs are not ready
    graded: list[tuple[int, str]] = field(default_factory=list)  # numbers, with what grades them

    def add(self, question: PageQuestion) -> None:
        if question.item is None:
            self.left_out += 1
            return
        version, dealt = question.item.question_version, question.item.dealt
        if any(item.version == version for item in self.items):  # a quiz repeats a page's question
            return
        try:
            if dealing.is_simulated(version):  # this pins its run, so later prints have the same
                dealt = dealing.deal(version, question.item.seed, Purpose.PRACTICE)
        except LabError:
            self.unprepared += 1
            return
        if names_letters(question_store.load_question(version, dealt)):
            dealt = {**dealt, ROMAN: True}
        item = Item(
            name=question.name,
            version=version,
            dealt=dealt,
            correction=corrections.apply_rules([], version),
            answers={},
            show_key=False,
            is_printed=True,
        )
        self.items.append(item)
        self.by_quiz.setdefault(question.quiz.name, []).append((len(self.items), item))

    def list_keys(self) -> list[Item]:
        return [replace(item, show_key=True) for item in self.items]


def deal_questions(reader: ClassReader, blocks: Sequence[QuizBlock]) -> PrintedQuestions:
    shown = [block for block in blocks if block.is_inline or block.display == "card"]
    names = [block.name for block in shown if not block.exam]
    quizzes = sorted(list_quizzes(names), key=lambda quiz: names.index(quiz.name))
    printed = PrintedQuestions()
    for question in list_questions(reader, quizzes, is_printable):
        printed.add(question)
    graded = find_graded_questions(reader.school_class)
    for number, item in enumerate(printed.items, 1):
        if assessments := name_assessments(graded, [item.version.question.uid]):
            printed.graded.append((number, assessments))
    return printed


def is_printable(type_name: str) -> bool:
    kind = registry.types().get(type_name)
    return kind is not None and fits_on_paper(kind)
