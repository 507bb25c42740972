"""What questions share that a person marks. Their rubric has one criterion on each line:
`- [2] {cause} Names the cause | What earns these points.`
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from typing import Any, ClassVar

from django.utils.html import escape, linebreaks

from lessons.questions import body_lines, numbers, partial_credit, rendering
from lessons.questions.answer_statistics import Given, Way
from lessons.questions.forms import Field, Rows
from lessons.questions.model import (
    Answers,
    Feedback,
    Item,
    Mark,
    Question,
    QuestionType,
    Raw,
    Unreadable,
)

START = r"- \[[^\]]*\] +\{"
CRITERION = re.compile(
    rf"- \[(?P<points>[^\]]*)\]\s+\{{(?P<id>{body_lines.ID})\}}\s+(?P<text>.+)",
)
POINTS = re.compile(r"\d{1,3}(\.\d{1,2})?")
COMMENT = "_comment"  # the id of the marker's comment, which no criterion can have
OVERALL = "overall"  # the id of the one criterion of a question without a rubric
ROWS = Rows(
    label="Rubric",
    noun="criterion",
    help="The points of the criteria add up to those of the question. Without criteria, the "
    "answer gets a single mark.",
    columns=(
        Field(name="points", label="Points", initial="1", narrow=True),
        Field(name="text", label="Criterion", is_markdown=True),
        Field(name="feedback", label="What earns the points", is_markdown=True),
    ),
    initial=2,
    start=START,
    pattern=CRITERION,
    line=lambda _, row: f"- [{row['points']}] {{{row['id']}}} {row['text']}",
)
SHOWN = Field(
    name="rubric",
    label="Students see the criteria",
    control="select",
    choices=(("", "with their feedback"), ("shown", "while they answer")),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Criterion:
    id: str
    html: str
    points: Decimal
    guidance_html: str = ""


class MarkedByHand(QuestionType):
    """A blank is worth nothing, and every other answer waits for the staff of its class."""

    example = "- [2] {cause} Names the cause | What earns these points."
    can_check = False
    by_hand = True
    ways_head = "Mark"
    slowness = 8
    options: ClassVar[frozenset[str]] = frozenset({"rubric"})

    def parse(self, raw: Raw) -> Answers:
        answers = Answers(rule="rubric", key={"points": {}})
        for line, text in body_lines.split(raw, START, answers):
            found = CRITERION.fullmatch(text)
            if not found:
                what = f"The criterion {text[:40]!r} cannot be read."
                expected = "points above 0 with at most two decimals, an id, and its name."
                answers.problems.append(
                    self.problem(
                        line, what, expected, advice="Give each criterion a name and its points."
                    )
                )
                continue
            name, guidance = body_lines.feedback(found["text"])
            if not POINTS.fullmatch(found["points"]) or not Decimal(found["points"]):
                what = f"The points of the criterion {name[:40]!r} cannot be read."
                expected = "a number above 0 with at most two decimals."
                answers.problems.append(self.problem(line, what, expected))
                continue
            answers.key["points"][found["id"]] = found["points"]
            answers.items.append(
                Item(
                    line=line,
                    id=found["id"],
                    text=name,
                    html=raw.render(name, line),
                    feedback=guidance,
                    feedback_html=raw.render(guidance, line),
                )
            )
        answers.problems += body_lines.repeated(
            raw, [one.id for one in answers.items], self.example
        )
        self.check_rubric(raw, answers)
        return answers

    def check_rubric(self, raw: Raw, answers: Answers) -> None:
        total = sum(map(Decimal, answers.key["points"].values()), Decimal(0))
        points = body_lines.number(raw.options.get("points", ""))
        if total and points is not None and total != points and not answers.problems:
            what = f"The criteria add up to {total} points, but the question has {points}."
            answers.problems.append(self.problem(raw.line, what, "the same.", f":points: {total}"))
        shown = raw.options.get("rubric", "")
        if shown not in ("", "shown"):
            what = f"`rubric` is {shown[:40]!r}."
            answers.problems.append(self.problem(raw.line, what, "shown.", ":rubric: shown"))
        answers.spec["rubric_shown"] = bool(shown)

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        shown = criteria(question) if question.spec["rubric_shown"] and question.items else ()
        return {
            "criteria": [
                {"html": one.html, "points": numbers.shortest(one.points)} for one in shown
            ]
        }

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        return {"criteria": criteria(question) if question.items else []}

    def key_lines(self, question: Question) -> Iterator[str]:
        for item in question.items:
            points = question.key["points"][item.id]
            label = f"{points} point{'' if Decimal(points) == 1 else 's'}"
            yield rendering.key_line(label, item.html, item.feedback_html)

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        raise Unreadable("This question is marked by hand.")

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        shares = [
            share if answer else None
            for answer, share in zip(given.answers, given.fractions, strict=True)
        ]
        return [
            Way(label="all points", chose=[one == 1 for one in shares], right=True),
            Way(label="some points", chose=[one not in (None, 0, 1) for one in shares]),
            Way(label="no points", chose=[one == 0 for one in shares], right=False),
        ]


def criteria(question: Question) -> Sequence[Criterion]:
    """A question without a rubric has one criterion, which is worth all of its points."""
    return [
        Criterion(
            id=item.id,
            html=rendering.inline(item.html),
            points=Decimal(question.key["points"][item.id]),
            guidance_html=item.feedback_html,
        )
        for item in question.items
    ] or [Criterion(id=OVERALL, html="The answer", points=question.points)]


def mark_of(question: Question, scores: Mapping[str, Decimal], comment: str) -> Mark:
    """`scores`: the points given for each criterion, by its id. One that is missing earns none."""
    said = [
        Feedback(
            id=one.id,
            right={one.points: True, Decimal(0): False}.get(scores[one.id]),
            html=f"<p><b>{numbers.shortest(scores[one.id])} of {numbers.shortest(one.points)}</b> "
            f"{one.html}</p>",
        )
        for one in criteria(question)
        if one.id in scores
    ]
    if comment:
        said.append(Feedback(id=COMMENT, right=None, html=linebreaks(escape(comment))))
    share = Fraction(sum(scores.values(), Decimal(0))) / Fraction(question.points)
    return Mark(
        fraction=partial_credit.decimal(share),
        said=tuple(said),
        facts={
            "scores": {name: numbers.shortest(score) for name, score in scores.items()},
            "comment": comment,
        },
    )


def carry_over(facts: Mapping[str, Any], old: Question, new: Question) -> Mark:
    """A mark's `facts` under a corrected rubric. Each criterion keeps its share of the points, so 2
    of 4 becomes 3 of 6. A criterion that was added has no score.
    """
    given = {name: Decimal(score) for name, score in facts["scores"].items()}
    shares = {one.id: given[one.id] / one.points for one in criteria(old) if one.id in given}
    if not new.items:
        shares = {OVERALL: sum(given.values(), Decimal(0)) / old.points}
    scores = {
        one.id: (shares[one.id] * one.points).quantize(Decimal("0.01"), ROUND_HALF_UP)
        for one in criteria(new)
        if one.id in shares
    }
    return mark_of(new, scores, facts.get("comment", ""))
