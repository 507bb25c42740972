"""One choice is right."""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Any

from lessons.content.problems import Problem
from lessons.questions import choices, partial_credit, rendering
from lessons.questions.answer_fields import Fields
from lessons.questions.forms import Field, Form, Options
from lessons.questions.model import (
    Answers,
    Feedback,
    Mark,
    Question,
    Raw,
    SimulatedStudent,
    Unreadable,
)
from lessons.questions.variants.template import has_variants

LONGER_MAX = 1.2  # the right choice may be this many times as long as the longest wrong one
LONG = 25  # characters; among shorter choices length tells nothing


class Single(choices.Choices):
    name = "single"
    title = "One answer"
    control = "radio"
    options = choices.ORDER_OPTIONS
    shared_key = True
    takes_variables = True
    rule_words = {"all_or_nothing": "all or nothing"}

    def parse(self, raw: Raw) -> Answers:
        answers = choices.read(raw)
        choices.read_order(raw, answers)
        answers.rule = "all_or_nothing"
        right = len(answers.key["right"])
        if right != 1 and not answers.problems:
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"{right} choices are marked right.",
                    "exactly one.",
                    "- [x] {b} 3",
                    advice="Mark exactly one choice as right.",
                )
            )
        return answers

    def author_form(self, options: Options) -> Form:
        varies = has_variants(self, options)  # then several choices, or none, can have a mark
        right = Field(name="mark", label="Right", control="checkbox" if varies else "radio")
        return Form(
            about="Students pick the one right choice.",
            fields=(choices.ORDER,),
            rows=choices.rows(right, can_pin=choices.is_shuffled(options), has_conditions=varies),
            variant_fields=(choices.SHOWN_CHOICES,),
        )

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        return self.shown(question, dealt, [answer] if answer else [])

    def read(self, question: Question, dealt: Mapping[str, Any], fields: Fields) -> str | None:
        marked = self.marked(question, fields, dealt)
        if len(marked) > 1:
            raise Unreadable("Choose only one answer.")
        return marked[0] if marked else None

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        """A regrade may take more than one choice for right."""
        right = answer in question.key["right"]
        return Mark(
            fraction=Decimal(right),
            said=(
                Feedback(
                    id=answer, right=right, html=rendering.feedback_of(question).get(answer, "")
                ),
            ),
        )

    def form_warnings(self, question: Question) -> Iterable[Problem]:
        yield from super().form_warnings(question)
        right, wrong = (
            [len(item.text) for item in question.items if item.right is side]
            for side in (True, False)
        )
        if right and wrong and max(right) > max(LONG, LONGER_MAX * max(wrong)):
            yield self.problem(
                question.line,
                "The right choice is much the longest.",
                "choices of about one length.",
                "- [ ] {a} A longer wrong choice | Why.",
            )

    def worth(self, question: Question) -> dict[str, Decimal]:
        return {
            "blank": Decimal(0),
            "guess": partial_credit.decimal(
                Fraction(len(question.key["right"]), len(self.ids(question)))
            ),
        }

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> str:
        right = question.key["right"]
        if student.knows:
            return right[0]
        wrong = [one for one in self.ids(question) if one not in right]
        return student.dice.choices(wrong, [student.likes(one) for one in wrong])[0]


TYPE = Single()
