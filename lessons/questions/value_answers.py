"""What numeric and short answers share: `- [x] 150 | Why.`, `- [50%] 75..300 | Why.`, `- [ ] 75 |
Why not.`
"""

import re
from abc import abstractmethod
from collections.abc import Iterator, Mapping
from decimal import Decimal
from html import escape
from typing import Any, ClassVar

from lessons.content.problems import Problem
from lessons.questions import body_lines, rendering
from lessons.questions.forms import FEEDBACK, Field, Rows
from lessons.questions.model import (
    VARIANT,
    Answers,
    Feedback,
    Item,
    Mark,
    Question,
    QuestionType,
    Raw,
)

START = r"- \["
VALUE = re.compile(r"- \[(?P<mark>[ xX]|[1-9]\d?%)\]\s+(?P<text>.+)")


def rows(help: str, further_mark: str = "x") -> Rows:
    """The answers in an author's form."""
    shares = (("x", "Right"), ("75%", "75 %"), ("50%", "50 %"), ("25%", "25 %"), ("", "Wrong"))
    worth = Field(
        name="mark",
        label="Worth",
        control="select",
        choices=shares,
        initial="x",
        further=further_mark,
    )
    return Rows(
        label="Answers",
        noun="answer",
        help=help,
        columns=(worth, Field(name="text", label="Answer"), FEEDBACK),
        initial=1,
        start=START,
        pattern=VALUE,
        line=lambda _, row: f"- [{row['mark'] or ' '}] {row['text']}",
    )


def read(raw: Raw, example: str) -> Answers:
    answers = Answers(rule="first_match")
    for line, text in body_lines.split(raw, START, answers):
        found = VALUE.fullmatch(text)
        if not found:
            what = f"The answer {text[:40]!r} cannot be read."
            answers.problems.append(
                Problem(
                    line=line,
                    what=what,
                    expected="[x], [ ] or a share such as [50%], then a value.",
                    advice="Give each answer a value and its share of the points.",
                    example=example,
                )
            )
            continue
        words, said = body_lines.feedback(found["text"])
        share = Decimal(found["mark"][:-1]) / 100 if found["mark"].endswith("%") else None
        answers.items.append(
            Item(
                line=line,
                text=words,
                html=f"<p>{escape(words, quote=False)}</p>\n",  # what students type is no Markdown
                right=found["mark"] in "xX",
                fraction=share,
                feedback=said,
                feedback_html=raw.render(said, line),
            )
        )
    answers.problems += no_key(raw, answers, example)
    return answers


def no_key(raw: Raw, answers: Answers, example: str) -> Iterator[Problem]:
    if not any(item.right for item in answers.items) and not answers.problems:
        yield Problem(
            line=raw.line,
            what="No answer is marked right.",
            expected="at least one.",
            example=example,
            advice="Add a right answer.",
        )


def share_of(item: Item) -> str:
    return str(item.fraction) if item.fraction is not None else "1" if item.right else "0"


VALUE_FIELD = "value"  # in a form, and the id under which something is said to it
NUMBER_LENGTH_MAX = 60  # characters of a number as it is typed
# In the facts of a variant's mark: the position of the listed answer that it matched, or null.
# Statistics count `{LINE: position}` in place of the answer, so one mistake makes one row.
LINE = "listed_answer"
FORESEEN = 0.7  # of the mistakes of simulated students: those that the author listed


class Values(QuestionType):
    """An answer is the text typed. The first value it matches says what it is worth."""

    length_max: ClassVar[int]
    control: ClassVar[str]  # inputmode

    @abstractmethod
    def match(self, question: Question, answer: str) -> tuple[Decimal, Item | None]:
        """The share of the points, and the author's line it comes from. What matches none is worth
        nothing.
        """

    @abstractmethod
    def right(self, question: Question) -> list[str]:
        """The values that are wholly right, as readers see them."""

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        return {
            "value": answer or "",
            "unit": question.spec.get("unit", ""),
            "length_max": self.length_max,
            "control": self.control,
            "blank": not answer,
        }

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        share, item = self.match(question, answer)
        right = True if share == 1 else None if share > 0 else False
        return Mark(
            fraction=share,
            said=(Feedback(id=VALUE_FIELD, right=right, html=item.feedback_html if item else ""),),
            facts={LINE: item and question.items.index(item)} if VARIANT in dealt else {},
        )

    def answer_in_words(self, question: Question, answer: Any) -> str:
        if not isinstance(answer, dict):
            return super().answer_in_words(question, answer)
        if answer[LINE] not in range(len(question.items)):
            return "another wrong answer"
        item = question.items[answer[LINE]]
        feedback = "" if item.right else rendering.words(item.feedback_html)
        return f"{item.text} in this variant{feedback and ': '}{feedback}"

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        return {"values": self.right(question)}

    def describe_key(self, question: Question, dealt: Mapping[str, Any]) -> str:
        return next(item.text for item in question.items if item.right)

    def worth(self, question: Question) -> dict[str, Decimal]:
        """There is no telling what a guess would be."""
        return {"blank": Decimal(0)}
