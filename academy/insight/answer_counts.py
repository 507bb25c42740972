"""The answers to a question, counted: the ways to answer it that its type tells apart.

Each is set beside the rest of the test, the total without this question: the point-biserial
correlation of having answered so.
"""

import json
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from academy.insight import statistics
from academy.insight.first_attempts import Answer
from academy.insight.key_review import Doubt
from academy.quizzes.models import AttemptRun, ChallengeAttempt, GradeEvent
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions.answer_statistics import Given, Way

LABEL_MAX = 160
BLANK = "no answer"
MET = "met"


@dataclass(slots=True, kw_only=True)
class Line:
    """One way to answer. `share` of those asked; `worth`: the share of the points it got on
    average.
    """

    label: str
    count: int
    share: Decimal
    right: bool | None = None
    worth: Decimal | None = None
    correlation: Decimal | None = None
    check: bool = False  # what seems to count wrongly


@dataclass(slots=True, kw_only=True)
class Table:
    """All answers to one version. `head`: what a line is."""

    version: int
    n: int
    head: str
    lines: list[Line] = field(default_factory=list)
    said: str = ""

    @property
    def check(self) -> bool:
        return any(line.check for line in self.lines)


def table(
    version: QuestionVersion,
    answers: Sequence[Answer],
    rest: Sequence[Decimal],
    doubt: Doubt | None = None,
) -> Table:
    """Nothing but how many there were where they are few. `rest`: what each student got in the rest
    of the test.
    """
    found = Table(version=version.n, n=len(answers), head="")
    if found.n >= statistics.N_MIN:
        question = question_store.load_question(version)
        kind, items = question_store.get_question_type(question), [one.item for one in answers]
        given = Given(
            answers=[one.answer for one in answers],
            fractions=[one.fraction for one in answers],
            doubted=None if doubt is None else json.loads(doubt.said),
            right_parts=lambda: right_parts(items),
            runs=lambda: runs(items),
        )
        ways = kind.ways_to_answer(question, given)
        found.head = kind.ways_head
        found.lines = [line(one, answers, rest) for one in [*ways, *blank(given, ways)]]
    return found


def blank(given: Given, ways: Sequence[Way]) -> list[Way]:
    """Those who gave no answer, where no other line has them."""
    chose = [
        answer is None and not any(way.chose[n] for way in ways)
        for n, answer in enumerate(given.answers)
    ]
    return [Way(label=BLANK, chose=chose)] if any(chose) else []


def line(way: Way, answers: Sequence[Answer], rest: Sequence[Decimal]) -> Line:
    count, label = sum(way.chose), way.label
    points = [
        one.fraction
        for one, chosen in zip(answers, way.chose, strict=True)
        if chosen and one.fraction is not None
    ]
    return Line(
        label=label if len(label) <= LABEL_MAX else label[: LABEL_MAX - 1] + "…",
        count=count,
        share=Decimal(count) / len(answers),
        right=way.right,
        worth=sum(points, Decimal(0)) / len(points) if points else None,
        correlation=statistics.correlation([int(one) for one in way.chose], rest),
        check=way.check,
    )


def right_parts(items: Sequence[int]) -> list[set[str]]:
    """For each item its parts that were right, as the newest automatic mark says."""
    kinds = (GradeEvent.Kind.AUTO, GradeEvent.Kind.REGRADE)
    rows = (
        GradeEvent.objects.filter(item__in=items, kind__in=kinds)
        .order_by("item", "-pk")
        .distinct("item")
        .values_list("item", "feedback")
    )
    found = {item: {one[0] for one in feedback if one[1] is True} for item, feedback in rows}
    return [found.get(item, set()) for item in items]


def runs(items: Sequence[int]) -> list[tuple[int, bool]]:
    """For each item the runs that were begun for it, and whether one met its challenge."""
    begun = Counter(AttemptRun.objects.filter(item__in=items).values_list("item", flat=True))
    met = set(
        ChallengeAttempt.objects.filter(item__in=items, outcome=MET).values_list("item", flat=True)
    )
    return [(begun[item], item in met) for item in items]


def stuck(items: Sequence[int]) -> list[int]:
    """Runs begun by each of those who began a challenge and never met it."""
    return [count for count, met in runs(items) if count and not met]
