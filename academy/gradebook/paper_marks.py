"""The scores of an exam on paper.

It has no attempts, so a score is kept in the explanation of its grade, as `"paper": [points, out
of]`. Unlike an override, the grade then follows the curve and the points of the column.

No rule can change a total. A score that was entered under rules therefore has their ids as a third
entry, its stamp, and the paper needs marking again while other rules are in force. A make-up's
score has the id of the student's rules as a fourth, because it may equal the score before it.
"""

from collections.abc import Collection, Sequence
from decimal import Decimal
from typing import Any

from academy.classes.models import Role
from academy.gradebook.models import Column, GradebookEvent
from academy.quizzes.models import Mode, QuizSchedule
from academy.quizzes.regrades import corrections
from academy.quizzes.schedules.curves import read_curve

PAPER = "paper"
type Score = Sequence[str]


def load_scores(
    schedule: QuizSchedule, *, last_event: int | None = None, users: Collection[int] | None = None
) -> dict[int, Score]:
    """By user. With `last_event`, the scores as they were when that event was the newest."""
    if schedule.mode != Mode.PAPER:
        return {}
    events = GradebookEvent.objects.filter(column__schedule=schedule, why__has_key=PAPER)
    if last_event is not None:
        events = events.filter(pk__lte=last_event)
    if users is not None:
        events = events.filter(user__in=users)
    newest = events.order_by("user", "-pk").distinct("user").values_list("user", "why")
    return {user: why[PAPER] for user, why in newest if why[PAPER]}


def stamp_rules(schedule: QuizSchedule) -> str:
    return " ".join(sorted(str(rule.pk) for rule in corrections.list_rules(schedule)))


def stamp_score(score: Score, stamp: str) -> Score:
    return [*score[:2], stamp, *score[3:]] if stamp or score[3:] else score[:2]


def stamp_make_up(score: Score, override_id: int) -> Score:
    return [*score[:2], get_stamp(score), str(override_id)]


def get_stamp(score: Score) -> str:
    return score[2] if len(score) > 2 else ""


def list_outdated(schedule: QuizSchedule, users: Collection[int] | None = None) -> list[int]:
    """The users whose papers need marking again."""
    if not (scores := load_scores(schedule, users=users)):
        return []
    stamp = stamp_rules(schedule)
    return [user for user, score in scores.items() if get_stamp(score) != stamp]


def count_outdated(schedule: QuizSchedule) -> int:
    """Counts the present students whose paper total is older than a correction."""
    students = schedule.school_class.memberships.filter(role=Role.STUDENT)
    return students.filter(user__in=list_outdated(schedule)).count()


def compute_grade(
    column: Column, schedule: QuizSchedule, score: Score | None
) -> tuple[Decimal | None, dict[str, Any]]:
    """The points in the column, and their explanation."""
    if not score:
        return None, {PAPER: None}
    curve = read_curve(schedule)
    points = curve.lift(Decimal(score[0]) / Decimal(score[1])) * column.points
    return round(points, 8), {PAPER: list(score), **({"curve": str(curve)} if curve else {})}
