"""A word or a few, compared without case, width or spaces around them. If that finds no answer,
both sides are compared again without the differences that keyboards and habits cause.

With `:choose-row:`, students choose a node in a picture, and the answer is that node's name.
"""

import unicodedata
from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from lessons.questions import answer_fields, value_answers
from lessons.questions.forms import Form, Options, select
from lessons.questions.model import VARIANT, Answers, Item, Question, Raw, SimulatedStudent
from lessons.questions.pictures import nodes
from lessons.questions.punctuation import loosen
from lessons.questions.variants.errors import Coincidence, FormulaError
from lessons.questions.variants.variant import Variant

LENGTH_MAX = 120
CHOOSE_ROW = "choose-row"


def folded(text: str) -> str:
    return " ".join(unicodedata.normalize("NFKC", text).casefold().split())


def is_respelling(text: str, other: str) -> bool:
    first, second = ("".join(filter(str.isalnum, folded(words))) for words in (text, other))
    return first in second or second in first


class ShortText(value_answers.Values):
    name = "short"
    title = "A few words"
    example = "- [x] quorum"
    options = frozenset({CHOOSE_ROW})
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
        if raw.options.get(CHOOSE_ROW, "no") != "no":
            self.take_table(raw, answers)
        return answers

    def take_table(self, raw: Raw, answers: Answers) -> None:
        answers.prompt, table = nodes.cut_table(answers.prompt)
        answers.spec = {"table": table}
        names = {folded(cells[0]) for cells in table[1:]} - {""}
        right = {folded(item.text) for item in answers.items if item.right}
        if raw.options[CHOOSE_ROW] != "yes" or len(names) < len(table) - 1 or not names & right:
            what = "Students cannot choose the right answer from the question's table."
            expected = "yes, and a table whose rows begin with different names, one of them right."
            answers.problems.append(
                self.problem(
                    raw.line,
                    what,
                    expected,
                    f":{CHOOSE_ROW}: yes",
                    advice="To let students choose, the question needs a table whose rows "
                    "begin with different names. One name must be the right answer.",
                )
            )

    def list_nodes(self, question: Question) -> list[dict[str, Any]]:
        return nodes.lay_out_nodes(question.spec.get("table", ()))

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        view = super().view(question, dealt, answer)
        if shown := self.list_nodes(question):
            for node in shown:
                node["is_chosen"] = loosen(node["name"]) == loosen(answer or "")
            is_typed = bool(answer) and not any(node["is_chosen"] for node in shown)
            view |= {"nodes": shown, "input_type": "radio", "is_typed": is_typed}
        return view

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        """Of a variant, it leaves out the longer and shorter spellings of the first answer."""
        names = (node["name"] for node in self.list_nodes(question))
        if rows := [name for name in names if self.match(question, name)[0] == 1]:
            return {"values": rows, "value": " or ".join(rows), "rows": rows}
        values = self.right(question)
        if VARIANT in dealt:
            values[1:] = [text for text in values[1:] if not is_respelling(text, values[0])]
        return {"values": values}

    def describe_prompt(self, question: Question, dealt: Mapping[str, Any]) -> str:
        lines = (f"- {node['description']}" for node in self.list_nodes(question))
        return "\n".join([super().describe_prompt(question, dealt), *lines])

    def worth(self, question: Question) -> dict[str, Decimal]:
        shares = [self.match(question, node["name"])[0] for node in self.list_nodes(question)]
        guess = {"guess": sum(shares, Decimal(0)) / len(shares)} if shares else {}
        return super().worth(question) | guess

    def check_variant(self, variant: Variant) -> None:
        texts = [folded(answer.text) for answer in variant.answers]
        if not all(0 < len(text) <= LENGTH_MAX for text in texts):
            raise FormulaError(f"An answer must have 1 to {LENGTH_MAX} characters.")
        if twice := next((text for text in texts if texts.count(text) > 1), None):
            raise Coincidence(f"Two answers are both {twice[:40]!r}.")

    def author_form(self, options: Options) -> Form:
        return Form(
            about="Students type a word or a few.",
            fields=(
                select(
                    CHOOSE_ROW, "Students", [("yes", "choose a row of the table")], "type the words"
                ),
            ),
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
