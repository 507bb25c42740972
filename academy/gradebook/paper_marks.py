"""The scores of an exam on paper.

It has no attempts, so a score is kept in the explanation of its grade, as `"paper": [points, out
of]`. Unlike an override, the grade then follows the curve and the points of the column.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from academy.gradebook.models import Column, GradebookEvent
from academy.quizzes.models import Mode, QuizSchedule
from academy.quizzes.schedules.curves import read_curve

PAPER = "paper"
Score = Sequence[str]


def load_scores(schedule: QuizSchedule, *, last_event: int | None = None) -> dict[int, Score]:
    """By user. With `last_event`, the scores as they were when that event was the newest."""
    if schedule.mode != Mode.PAPER:
        return {}
    events = GradebookEvent.objects.filter(column__schedule=schedule, why__has_key=PAPER)
    if last_event is not None:
        events = events.filter(pk__lte=last_event)
    newest = events.order_by("user", "-pk").distinct("user").values_list("user", "why")
    return {user: why[PAPER] for user, why in newest if why[PAPER]}


def compute_grade(
    column: Column, schedule: QuizSchedule, score: Score | None
) -> tuple[Decimal | None, dict[str, Any]]:
    """The points in the column, and their explanation."""
    if not score:
        return None, {PAPER: None}
    curve = read_curve(schedule)
    points = curve.lift(Decimal(score[0]) / Decimal(score[1])) * column.points
    return round(points, 8), {PAPER: list(score), **({"curve": str(curve)} if curve else {})}
