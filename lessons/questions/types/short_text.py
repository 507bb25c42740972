"""A word or a few, compared without case, width or spaces around them. If that finds no answer,
both sides are compared again without the differences that keyboards and habits cause.
"""

import unicodedata
from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from lessons.questions import answer_fields, value_answers
from lessons.questions.forms import Form, Options
from lessons.questions.model import Answers, Item, Question, Raw, SimulatedStudent
from lessons.questions.punctuation import loosen
from lessons.questions.variants.errors import Coincidence, FormulaError
from lessons.questions.variants.variant import Variant

LENGTH_MAX = 120


def folded(text: str) -> str:
    return " ".join(unicodedata.normalize("NFKC", text).casefold().split())


class ShortText(value_answers.Values):
    name = "short"
    title = "A few words"
    example = "- [x] quorum"
    length_max = LENGTH_MAX
    control = "text"
    shared_key = True
    takes_variables = True
    grader_version = 2

    def parse(self, raw: Raw) -> Answers:
        answers = value_answers.read(raw, self.example)
        answers.key = {
            "accepted": [
                {"text": folded(item.text), "share": value_answers.share_of(item)}
                for item in answers.items
            ]
        }
        seen: set[str] = set()
        for item in answers.items:
            same = folded(item.text)
            if same in seen:
                answers.problems.append(
                    self.problem(
                        item.line,
                        f"{item.text[:40]!r} is listed twice.",
                        "each answer once; case and spaces do not count.",
                    )
                )
            if len(same) > LENGTH_MAX:
                answers.problems.append(
                    self.problem(
                        item.line,
                        f"The answer has {len(same)} characters.",
                        f"at most {LENGTH_MAX}.",
                    )
                )
            seen.add(same)
        return answers

    def check_variant(self, variant: Variant) -> None:
        texts = [folded(answer.text) for answer in variant.answers]
        if not all(0 < len(text) <= LENGTH_MAX for text in texts):
            raise FormulaError(f"An answer must have 1 to {LENGTH_MAX} characters.")
        if twice := next((text for text in texts if texts.count(text) > 1), None):
            raise Coincidence(f"Two answers are both {twice[:40]!r}.")

    def author_form(self, options: Options) -> Form:
        return Form(
            about="Students type a word or a few.",
            rows=value_answers.rows(
                "List every wording that you accept. Case, hyphens between words and a final "
                "full stop do not matter."
            ),
        )

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> str | None:
        return answer_fields.line(fields, value_answers.VALUE_FIELD, LENGTH_MAX) or None

    def match(self, question: Question, answer: str) -> tuple[Decimal, Item | None]:
        for normalise in folded, loosen:
            typed = normalise(answer)
            for accepted in question.key["accepted"]:
                if normalise(accepted["text"]) == typed:
                    return Decimal(accepted["share"]), written(question, accepted["text"])
        return Decimal(0), None

    def right(self, question: Question) -> list[str]:
        """As the author spelled them."""
        texts = [
            accepted["text"]
            for accepted in question.key["accepted"]
            if Decimal(accepted["share"]) == 1
        ]
        return [item.text if (item := written(question, text)) else text for text in texts]

    def normalized_answer(self, answer: Any) -> str:
        return loosen(answer)

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> str:
        accepted = question.key["accepted"]
        if student.knows:
            return next(one["text"] for one in accepted if Decimal(one["share"]) == 1)
        foreseen = [one["text"] for one in accepted if Decimal(one["share"]) < 1]
        return student.dice.choice(
            foreseen
            if foreseen and student.dice.random() < value_answers.FORESEEN
            else ("not sure", "the leader", "a timeout")
        )


def written(question: Question, text: str) -> Item | None:
    """The author's line of a folded text."""
    return next((item for item in question.items if folded(item.text) == text), None)


TYPE = ShortText()
