"""Describes what a regrade changes for one answer, as a `RegradeDelta` stores it.

A delta keeps what each key gave for the answer, so a replay or a judge runs once, on a worker and
outside the attempt's lock.
"""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import RegradeRun
from academy.quizzes.regrades.modes import ProposedMark

PASS_PERCENT = 50


def fields(run: RegradeRun, found: ProposedMark, flip: int) -> dict[str, Any]:
    standing = found.standing
    return {
        "from_version_id": standing.question_version_id,
        "old_points": standing.points,
        "old_max": standing.points_max,
        "new_points": found.points,
        "new_max": found.points_max,
        "new": found.plain() | {"grader_version": marks.grader_version(run.to_version)},
        "pass_flip": 0 if found.left else flip,
        "note": found.note,
    }


def pass_flip(rows: Sequence[Graded], found: Mapping[int, ProposedMark]) -> int:
    """Whether an attempt crosses the line between passing and failing. 0 where some of it waits for
    a mark, or nothing of it counts.
    """
    if any(row.grade is None for row in rows) or any(one.waits for one in found.values()):
        return 0
    score = marks.score(rows)
    points = score.points + sum(
        (one.points - one.standing.points for one in found.values()), Decimal(0)
    )
    most = score.max + sum(
        (one.points_max - one.standing.points_max for one in found.values()), Decimal(0)
    )
    return passes(points, most) - passes(score.points, score.max) if most and score.max else 0


def passes(points: Decimal, most: Decimal) -> int:
    return int(points * 100 >= most * PASS_PERCENT)
