"""Each of the one belongs to one of the others; some of the others may belong to none."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Any

from lessons.questions import (
    answer_fields,
    answer_statistics,
    body_lines,
    compatibility,
    partial_credit,
    rendering,
    shuffling,
)
from lessons.questions.answer_statistics import Given, Way
from lessons.questions.forms import FEEDBACK, Field, Form, Options, Row, Rows
from lessons.questions.model import (
    Answers,
    Feedback,
    Item,
    Mark,
    Question,
    QuestionType,
    Raw,
    SimulatedStudent,
)

START = r"- (\{|=>)"
PAIR = re.compile(
    rf"- (?:\{{(?P<id>{body_lines.ID})\}}\s+(?P<text>.+?)\s+)?=>"
    rf"\s+\{{(?P<pair>{body_lines.ID})\}}\s+(?P<answer>.+)"
)
PAIRS_MIN = 2
PREFIX = "pair-"
RULE, FORMER_RULE = "pairs_above_chance", "weighted_pairs"
WEIGHT_UNITS = 360  # to which weights are rounded in valuing a guess, so that few sums can occur


class Matching(QuestionType):
    name = "matching"
    title = "Pairs"
    example = "- {raft} Raft => {leader} One leader at a time | All entries flow from it."
    options = frozenset({"weights"})
    shared_key = True
    needs_why = True
    ways_head = "Right"
    slowness = 1.4
    rule_words = {RULE: "the right pairs above chance count", FORMER_RULE: "each right pair counts"}
    former_rules = frozenset({FORMER_RULE})

    def parse(self, raw: Raw) -> Answers:
        answers = Answers(rule=RULE)
        for line, text in body_lines.split(raw, START, answers):
            found = PAIR.fullmatch(text)
            if found:
                answers.items.append(self.item(found, line, raw))
            else:
                answers.problems.append(
                    self.problem(
                        line,
                        f"The pair {text[:40]!r} cannot be read.",
                        "two ids with words, an arrow between them.",
                        advice="Write a match for each item.",
                    )
                )
        pairs = [item for item in answers.items if item.id]
        answers.problems += body_lines.repeated(raw, [item.id for item in pairs], self.example)
        sides = [pair for pair, _ in {(item.pair, item.pair_html) for item in answers.items}]
        answers.problems += body_lines.repeated(raw, sides, self.example)
        if len(pairs) < PAIRS_MIN and not answers.problems:
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"There are {len(pairs)} pairs.",
                    f"{PAIRS_MIN} or more.",
                    advice=f"Write at least {PAIRS_MIN} items with their matches.",
                )
            )
        if len(sides) == 1 and not answers.problems:
            answers.problems.append(
                self.problem(raw.line, "All items have the same match.", "two or more matches.")
            )
        answers.spec = {
            "left": [{"id": item.id, "text": item.text} for item in pairs],
            "right": [{"id": one} for one in sorted(sides)],
        }
        answers.key = {
            "pairs": {item.id: item.pair for item in pairs},
            "weights": self.weights(raw, pairs, answers),
        }
        return answers

    def author_form(self, options: Options) -> Form:
        rows = Rows(
            label="Pairs",
            noun="pair",
            help="Several items can have the same match. A match without an item is a distractor.",
            columns=(
                Field(name="text", label="Item", is_markdown=True),
                Field(name="answer", label="Match", is_markdown=True),
                FEEDBACK,
                Field(name="weight", label="Weight", placeholder="1", narrow=True),
            ),
            initial=3,
            start=START,
            pattern=PAIR,
            last="answer",
            line=line_of,
        )
        return Form(about="Students choose the match for each item.", rows=rows)

    def item(self, found: re.Match[str], line: int, raw: Raw) -> Item:
        words, said = body_lines.feedback(found["answer"])
        text = found["text"] or ""
        return Item(
            line=line,
            id=found["id"] or "",
            text=text,
            html=raw.render(text, line),
            pair=found["pair"],
            pair_html=raw.render(words, line),
            feedback=said,
            feedback_html=raw.render(said, line),
        )

    def weights(self, raw: Raw, pairs: list[Item], answers: Answers) -> dict[str, str]:
        """1 for each pair, where nothing else is said: `:weights: raft=2`."""
        written = [
            one.partition("=")[::2]
            for one in raw.options.get("weights", "").split(",")
            if one.strip()
        ]
        given = {name.strip(): weight.strip() for name, weight in written}
        ids = {item.id for item in pairs}
        for name, weight in given.items():
            value = body_lines.number(weight)
            if name not in ids or value is None or value <= 0:
                what = f"The weight {name[:20]}={weight[:20]} cannot be used."
                answers.problems.append(
                    self.problem(
                        raw.line,
                        what,
                        "the id of a pair and a number above 0.",
                        ":weights: raft=2",
                        advice=f"The weight “{weight[:20]}” must be a number above 0.",
                    )
                )
        return {one: given.get(one, "1") for one in sorted(ids)}

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        return {"order": shuffling.shuffled(self.rights(question), seed)}

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        """`rich`: some right sides have markup, which no select can show, so they are listed too,
        each with a letter.
        """
        html, given = rendering.html_of(question, question.spec["left"]), answer or {}
        order = shuffling.order_of(dealt, self.rights(question))
        sides = self.sides(question)
        right = [
            {
                "id": one,
                "html": sides[one],
                "words": rendering.words(sides[one]),
                "letter": letter(n),
            }
            for n, one in enumerate(order)
        ]
        return {
            "left": [{"id": one, "html": html[one], "pair": given.get(one, "")} for one in html],
            "right": right,
            "rich": any("<" in side["html"] for side in right),
            "blank": not given,
        }

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> dict[str, str] | None:
        """Left id -> right id. Pairs may be left out; a right side may be given more than once."""
        left, rights = [one["id"] for one in question.spec["left"]], self.rights(question)
        given = answer_fields.each(fields, PREFIX, left, "A left side")
        return {
            one: answer_fields.known(pair, rights, "A right side")
            for one, pair in given.items()
            if pair
        } or None

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        left, was_left = ([one["id"] for one in side.spec["left"]] for side in (question, asked))
        pairs = question.key["pairs"]
        compatibility.still_there(answer, left)
        compatibility.still_there(answer.values(), self.rights(question))
        compatibility.was_there([*pairs, *pairs.values()], [*was_left, *self.rights(asked)])

    def list_mistakes(
        self, question: Question, dealt: Mapping[str, Any], answer: Any, mark: Mark
    ) -> list[Feedback]:
        """Without the author's feedback, which explains the right pair."""
        html = "<p>This does not have its right match yet.</p>"
        return [
            Feedback(id=part.id, right=False, html=html) for part in mark.said if not part.right
        ]

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        pairs, feedback = question.key["pairs"], rendering.feedback_of(question)
        weights = self.weigh_pairs(question)
        right = [one for one, pair in pairs.items() if answer.get(one) == pair]
        said = [
            Feedback(
                id=one["id"],
                right=one["id"] in right,
                html=feedback.get(one["id"], "") if one["id"] in answer else "",
            )
            for one in question.spec["left"]
        ]
        share = self.discount_chance(question, sum((weights[id] for id in right), Fraction(0)))
        return Mark(
            fraction=partial_credit.decimal(share),
            said=tuple(said),
            facts={"right": len(right), "of": len(pairs)},
        )

    def explain_score(
        self, question: Question, view: Mapping[str, Any], said: Mapping[str, Feedback]
    ) -> str:
        matches = len(self.rights(question))
        if question.rule == FORMER_RULE or matches == 1:
            return ""
        return f"A guess gets 1 in {matches} pairs right, so only what is beyond that earns points."

    def weigh_pairs(self, question: Question) -> dict[str, Fraction]:
        """The weights add up to 1."""
        key = question.key
        weights = {id: Fraction(key["weights"].get(id, "1")) for id in key["pairs"]}
        total = sum(weights.values())
        return {id: weight / total for id, weight in weights.items()}

    def discount_chance(self, question: Question, right: Fraction) -> Fraction:
        """With four matches to choose from, the first quarter of the pairs earns nothing."""
        matches = len(self.rights(question))
        if question.rule == FORMER_RULE or matches == 1:
            return right
        return max((right * matches - 1) / (matches - 1), Fraction(0))

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        sides = self.sides(question)
        return {"pairs": {one: sides.get(pair, "") for one, pair in question.key["pairs"].items()}}

    def worth(self, question: Question) -> dict[str, Decimal]:
        """A guess picks any match for each item."""
        misses = len(self.rights(question)) - 1
        ways = Counter({0: 1})  # to answer, by the weight of their right pairs
        for weight in self.weigh_pairs(question).values():
            units = round(weight * WEIGHT_UNITS)
            hits = Counter({right + units: count for right, count in ways.items()})
            ways = hits + Counter({right: count * misses for right, count in ways.items()})
        whole = max(ways)
        earned = sum(
            count * self.discount_chance(question, Fraction(right, whole))
            for right, count in ways.items()
        )
        return {
            "blank": Decimal(0),
            "guess": partial_credit.decimal(Fraction(earned, ways.total())),
        }

    def rights(self, question: Question) -> list[str]:
        return [one["id"] for one in question.spec["right"]]

    def sides(self, question: Question) -> dict[str, str]:
        """HTML of the right sides."""
        found = {item.pair: rendering.inline(item.pair_html) for item in question.items}
        return {one: found.get(one) or one for one in self.rights(question)}

    def key_lines(self, question: Question) -> Iterator[str]:
        for item in question.items:
            left = f"{rendering.inline(item.html)} <b>belongs to</b>" if item.id else ""
            yield rendering.key_line(
                "" if left else "Nothing belongs to",
                f"{left} {rendering.inline(item.pair_html)}",
                item.feedback_html,
            )

    def answer_in_words(self, question: Question, answer: Any) -> str:
        html, sides = rendering.named(question), self.sides(question)
        return ", ".join(
            f"{rendering.words(html[one])}: {rendering.words(sides.get(pair, pair))}"
            for one, pair in answer.items()
        )

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        return answer_statistics.by_part(given, rendering.named(question))

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> dict[str, str]:
        pairs, dice = dict(question.key["pairs"]), student.dice
        mixed = [] if student.knows else dice.sample(sorted(pairs), max(2, len(pairs) // 2))
        for one in mixed:
            pairs[one] = dice.choice([pair for pair in self.rights(question) if pair != pairs[one]])
        return pairs


def line_of(number: int, row: Row) -> str:
    left = f"{{{row['id']}}} {row['text']} " if row["text"] else ""
    return f"- {left}=> {{{row['pair']}}} {row['answer']}"


def letter(n: int) -> str:
    """A to Z, then AA, AB."""
    return (chr(64 + n // 26) if n >= 26 else "") + chr(65 + n % 26)


TYPE = Matching()
