"""One order is right: the author writes it, the student sees another. The pairs of steps that are
in order count. Versions with the former rule count the longest common subsequence.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from functools import cache
from typing import Any

from lessons.questions import body_lines, order_scores, rendering
from lessons.questions.forms import FEEDBACK, Field, Form, Options, Rows
from lessons.questions.model import Answers, Item, Question, Raw, SimulatedStudent
from lessons.questions.order_scores import PAIR_RULE, PAIR_RULE_WORDS
from lessons.questions.positions import Places, simulated_order

START = r"\d{1,2}\. \{"
STEP = re.compile(rf"\d{{1,2}}\.\s+\{{(?P<id>{body_lines.ID})\}}\s+(?P<text>.+)")
STEPS_MIN = 3
FORMER_RULE = "longest_common_subsequence"


class Ordering(Places):
    name = "ordering"
    title = "In order"
    example = "1. {append} The leader appends the entry to its log."
    parts = "steps"
    noun = "step"
    shared_key = True
    slowness = 1.5
    rule_words = {PAIR_RULE: PAIR_RULE_WORDS, FORMER_RULE: "the steps that are in sequence count"}
    former_rules = frozenset({FORMER_RULE})

    def parse(self, raw: Raw) -> Answers:
        answers = Answers(rule=PAIR_RULE)
        for line, text in body_lines.split(raw, START, answers):
            found = STEP.fullmatch(text)
            if not found:
                answers.problems.append(
                    self.problem(
                        line,
                        f"The step {text[:40]!r} cannot be read.",
                        "a number, an id, words.",
                        advice="Write a text for each step.",
                    )
                )
                continue
            words, said = body_lines.feedback(found["text"])
            html, said_html = raw.render(words, line), raw.render(said, line)
            answers.items.append(
                Item(
                    line=line,
                    id=found["id"],
                    text=words,
                    html=html,
                    feedback=said,
                    feedback_html=said_html,
                )
            )
        answers.problems += body_lines.repeated(
            raw, [item.id for item in answers.items], self.example
        )
        if len(answers.items) < STEPS_MIN and not answers.problems:
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"There are {len(answers.items)} steps.",
                    f"{STEPS_MIN} or more, in the right order.",
                    advice=f"Write at least {STEPS_MIN} steps, in the right order.",
                )
            )
        answers.spec = {
            "steps": sorted(
                ({"id": item.id, "text": item.text} for item in answers.items),
                key=lambda one: one["id"],
            )
        }
        answers.key = {"order": [item.id for item in answers.items]}
        return answers

    def author_form(self, options: Options) -> Form:
        rows = Rows(
            label="Steps",
            noun="step",
            help="List them in the right order. Students get them shuffled.",
            columns=(Field(name="text", label="Step", is_markdown=True), FEEDBACK),
            initial=STEPS_MIN,
            start=START,
            pattern=STEP,
            line=lambda number, row: f"{number}. {{{row['id']}}} {row['text']}",
        )
        return Form(about="Students put steps into the one right order.", rows=rows)

    def in_place(self, question: Question, order: Sequence[str]) -> list[str]:
        return order_scores.in_order(order, question.key["order"])

    def share(self, question: Question, in_place: int) -> Fraction:
        return share(in_place, len(question.key["order"]))

    def score(self, question: Question, order: Sequence[str]) -> Fraction:
        return score_order(order, question.key["order"], question.rule)

    def by_chance(self, question: Question) -> Fraction:
        return by_chance(len(question.key["order"]), question.rule)

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        html = rendering.html_of(question, question.spec["steps"])
        return {"order": [html[one] for one in question.key["order"] if one in html]}

    def key_lines(self, question: Question) -> Iterable[str]:
        return (
            rendering.key_line(f"{n}.", item.html, item.feedback_html)
            for n, item in enumerate(question.items, 1)
        )

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> list[str]:
        return simulated_order(question.key["order"], student)


def share(in_order: int, of: int) -> Fraction:
    """One step alone is always in order and is worth nothing."""
    return Fraction(max(in_order - 1, 0), of - 1)


def score_order(order: Sequence[str], right: Sequence[str], rule: str) -> Fraction:
    if rule == FORMER_RULE:
        return share(len(order_scores.in_order(order, right)), len(right))
    after = {id: frozenset(right[n:]) for n, id in enumerate(right, 1)}
    return order_scores.score_pairs(order, after)


@cache
def by_chance(of: int, rule: str) -> Fraction:
    """The same whatever the steps are."""
    right = [str(n) for n in range(of)]
    return order_scores.by_chance(right, lambda order: score_order(order, right, rule))


TYPE = Ordering()
