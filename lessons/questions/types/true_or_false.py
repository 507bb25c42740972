"""A statement that is true or false. The two choices always stand in this order."""

from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from typing import Any

from lessons.content.problems import Problem
from lessons.questions import answer_fields, choices, rendering
from lessons.questions.forms import Field, Form, Options, select
from lessons.questions.model import Answers, Feedback, Item, Mark, Question, Raw, SimulatedStudent
from lessons.questions.variants.template import has_variants

WORDS = {"true": "True", "false": "False"}


class TrueOrFalse(choices.Choices):
    name = "truefalse"
    title = "True or false"
    example = ":answer: false"
    options = frozenset({"answer", "if-true", "if-false"})
    control = "radio"
    shared_key = True
    takes_variables = True
    rule_words = {"all_or_nothing": "all or nothing"}
    slowness = 0.6

    def parse(self, raw: Raw) -> Answers:
        right = raw.options.get("answer", "").lower()
        answers = Answers(
            prompt=raw.body,
            spec={"choices": [{"id": one, "text": word} for one, word in WORDS.items()]},
            key={"right": [right]},
            rule="all_or_nothing",
        )
        for one, word in WORDS.items():
            said = raw.options.get(f"if-{one}", "")
            answers.items.append(
                Item(
                    line=raw.line,
                    id=one,
                    text=word,
                    html=word,
                    right=one == right,
                    feedback=said,
                    feedback_html=raw.render(said, raw.line),
                )
            )
        if right not in WORDS:
            what = "The question does not say whether the statement is true."
            answers.problems.append(
                self.problem(
                    raw.line,
                    what,
                    "true or false.",
                    advice="Choose whether the statement is true or false.",
                )
            )
        return answers

    def author_form(self, options: Options) -> Form:
        answer = select("answer", "The statement is", WORDS.items())
        if has_variants(self, options):
            hint = "true, false, or a condition such as {{ r + w > n }}"
            answer = replace(answer, control="text", help=hint)
        return Form(
            about="Students decide whether a statement is true.",
            fields=(
                answer,
                Field(name="if-true", label="Feedback for “True”", is_markdown=True),
                Field(name="if-false", label="Feedback for “False”", is_markdown=True),
            ),
        )

    def warnings(self, question: Question) -> list[Problem]:
        """With only one wrong answer, the explanation serves as its feedback."""
        if question.why or any(item.feedback for item in question.items if not item.right):
            return []
        what = "The wrong answer has no feedback."
        advice = "Add an explanation for the students who get it wrong."
        return [self.problem(question.line, what, "a reason.", ":why: Clocks drift.", advice)]

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        return {}

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        return self.shown(question, dealt, choices.chosen(answer))

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> str | None:
        sent = answer_fields.one(fields, "choice")
        return answer_fields.known(sent, WORDS, "A choice") if sent else None

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        right = answer in question.key["right"]
        said = Feedback(id=answer, right=right, html=rendering.feedback_of(question)[answer])
        return Mark(fraction=Decimal(right), said=(said,))

    def worth(self, question: Question) -> dict[str, Decimal]:
        return {"blank": Decimal(0), "guess": Decimal("0.5")}

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> str:
        return next(one for one in WORDS if (one in question.key["right"]) == student.knows)


TYPE = TrueOrFalse()
