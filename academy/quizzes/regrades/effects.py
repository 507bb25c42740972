"""What a regrade comes to: who passes, and how many marks go up and down.

Passing is half of an attempt's points, before a share is taken off for being late: whether work is
good does not depend on its date.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import groupby
from statistics import mean
from typing import Any, NamedTuple

from django.db.models import QuerySet

from academy.quizzes.marking import judges, marks
from academy.quizzes.marking.marks import ComingMarks, Graded
from academy.quizzes.models import (
    OVER,
    Attempt,
    AttemptItem,
    GradeEvent,
    QuizSchedule,
    RegradeDelta,
    RegradeRun,
)
from academy.quizzes.regrades import enforcement
from academy.quizzes.regrades.deltas import pass_flip
from academy.quizzes.regrades.modes import ProposedMark
from academy.quizzes.regrades.rules import is_quick
from academy.quizzes.schedules.curves import NO_CURVE, Curve, read_curve
from lessons.models import Question

CHUNK = 50  # deltas written at once
EFFECTS_ATTEMPTS_MAX = 1_000  # looked at for all modes while somebody waits for the page

Mode = RegradeRun.Mode
MEANS: dict[str, str] = {
    Mode.NEW_KEY: "Every answer is marked by the question as it is now. Marks can go up or down.",
    Mode.BEST_OF: "Every answer is marked by the question as it is now, but no mark goes down.",
    Mode.ACCEPT_BOTH: "An answer is right if it was right before the change or is right after it. "
    "Only the two keys decide.",
    Mode.FULL_CREDIT: "Every student who had the question gets all of its points, whatever the "
    "answer was.",
    Mode.DROP_ITEM: "The question counts for nobody. The result of an attempt comes from its "
    "other questions.",
    Mode.ACCEPT_ONE: "This answer gets all of the points, also for students who submit it later. "
    "No other mark changes.",
}
RUBRIC_MEANS: dict[str, str] = {
    Mode.NEW_KEY: "Each criterion keeps its share of the points, and a removed one no longer "
    "counts. If you added a criterion, the answers wait until the staff have given points for it.",
    Mode.BEST_OF: "The points are converted in the same way, but nobody's percentage goes down. An "
    "added criterion earns nothing unless the staff mark the answer again.",
}


def means(mode: str, *, by_hand: bool) -> str:
    return (RUBRIC_MEANS if by_hand else MEANS).get(mode, MEANS[mode])


class Shift(NamedTuple):
    """The percentage of a whole attempt, with the curve but before any late penalty."""

    before: Decimal
    after: Decimal


def shift_score(rows: Sequence[Graded], item: int, new: marks.Score, curve: Curve) -> Shift | None:
    """What becomes of the attempt if this item gets a new mark. None if it is only partly
    marked, because it then has no grade.
    """
    if marks.score(rows).open:
        return None
    rest = marks.score([row for row in rows if row.item.pk != item])
    after = marks.Score(points=rest.points + new.points, max=rest.max + new.max)
    return Shift(100 * marks.score(rows).apply_curve(curve), 100 * after.apply_curve(curve))


def average_shifts(shifts: Sequence[Shift]) -> Shift | None:
    return Shift(*map(mean, zip(*shifts, strict=True))) if shifts else None


def select_deltas(run: RegradeRun) -> QuerySet[RegradeDelta]:
    """Selects the deltas of the attempts that count, as a rule also updates replaced ones."""
    return run.deltas.filter(item__attempt__state__in=OVER)


def preview_applying(run: RegradeRun) -> ComingMarks:
    """Derives the marks that applying a regrade would give from its dry run."""
    deltas = {delta.item_id: delta for delta in select_deltas(run) if not delta.new["left"]}
    attempts = list(Attempt.objects.filter(items__in=deltas).distinct())
    papers = marks.graded(attempts)
    for row in (row for rows in papers.values() for row in rows if row.item.pk in deltas):
        delta = deltas[row.item.pk]
        if row.grade and row.grade.kind in marks.BY_HAND and row.grade.created_at > run.created_at:
            continue
        grade = GradeEvent(points=delta.new_points, points_max=delta.new_max)
        row.grade = None if delta.new.get("waits") else grade
    return ComingMarks(attempts, papers)


def preview_undoing(run: RegradeRun) -> ComingMarks:
    """A mark that a judge or a replay would have to give again is taken to be the earlier one."""
    deltas = {delta.item_id: delta for delta in select_deltas(run)}
    attempts = list(Attempt.objects.filter(items__in=deltas).distinct())
    papers = marks.graded(attempts)
    for case in enforcement.load_cases(attempts, papers, question_id=run.question_id):
        others = [other for other in case.regrades if other != run]
        try:
            case.row.grade = replace(case, regrades=others).rule().grade
        except judges.Pending:
            delta = deltas[case.row.item.pk]
            case.row.grade = GradeEvent(points=delta.old_points, points_max=delta.old_max)
    return ComingMarks(attempts, papers)


@dataclass(frozen=True, slots=True, kw_only=True)
class Move:
    """One item: points of how many, before and after. `left`: it is left alone. `flip`: +1 passes
    now, -1 passes no more. `waited` and `waits`: it has no mark before, or afterwards.
    """

    old: Decimal
    old_max: Decimal
    new: Decimal
    new_max: Decimal
    left: bool = False
    flip: int = 0
    waited: bool = False
    waits: bool = False
    shift: Shift | None = None

    @property
    def change(self) -> int:
        return (self.new > self.old) - (self.new < self.old)


@dataclass(frozen=True, slots=True, kw_only=True)
class Spread:
    """How answers were marked. `out`: they count for nothing (excused, dropped). `percent`: of the
    points there were, on average.
    """

    right: int
    partly: int
    wrong: int
    out: int
    percent: Decimal | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Effect:
    answers: int
    up: int
    down: int
    out: int  # they stop counting
    same: int
    left: int
    waiting: int  # for the staff, afterwards
    passes: int
    fails: int
    before: Spread
    after: Spread
    mode: str = ""
    shift: Shift | None = field(default=None, compare=False)  # the mean


def effect(moves: Iterable[Move], mode: str = "") -> Effect:
    found = list(moves)
    moved = [one for one in found if not (one.left or one.waits)]
    out = sum(one.new_max == 0 < one.old_max for one in moved)
    counts = [one for one in moved if one.new_max]
    up, down = (sum(one.change == sign for one in counts) for sign in (1, -1))
    return Effect(
        answers=len(found),
        up=up,
        down=down,
        out=out,
        same=len(moved) - up - down - out,
        left=sum(one.left for one in found),
        waiting=sum(one.waits for one in found),
        passes=sum(one.flip > 0 for one in found),
        fails=sum(one.flip < 0 for one in found),
        before=spread([(one.old, one.old_max) for one in found if not one.waited]),
        after=spread([(one.new, one.new_max) for one in found if not one.waits]),
        mode=mode,
        shift=average_shifts([one.shift for one in found if one.shift and not one.waits]),
    )


def spread(found: Sequence[tuple[Decimal, Decimal]]) -> Spread:
    counted = [(points, most) for points, most in found if most]
    right, wrong = (
        sum(points == most for points, most in counted),
        sum(points == 0 for points, _ in counted),
    )
    most = sum((most for _, most in counted), Decimal(0))
    percent = sum((points for points, _ in counted), Decimal(0)) / most * 100 if most else None
    return Spread(
        right=right,
        partly=len(counted) - right - wrong,
        wrong=wrong,
        out=len(found) - len(counted),
        percent=percent,
    )


def of_deltas(run: RegradeRun) -> Effect:
    """Of a regrade that was looked at or applied."""
    rows = select_deltas(run).values_list(
        *("old_points", "old_max", "new_points", "new_max", "pass_flip"),
        *("new__left", "new__of", "new__waits"),
    )
    moves = (
        Move(
            old=old,
            old_max=old_max,
            new=new,
            new_max=new_max,
            left=bool(left),
            flip=flip,
            waited=of is None,
            waits=bool(waits),
        )
        for old, old_max, new, new_max, flip, left, of, waits in rows
    )
    return effect(moves, run.mode)


def moves_of(
    rows: Sequence[Graded], found: Mapping[int, ProposedMark], curve: Curve = NO_CURVE
) -> Iterator[Move]:
    flip = pass_flip(rows, found)
    for item, one in found.items():
        old, old_max = one.standing.points, one.standing.points_max
        yield Move(
            old=old,
            old_max=old_max,
            new=one.points,
            new_max=one.points_max,
            left=bool(one.left),
            flip=0 if one.left else flip,
            waited=not one.standing.kind,
            waits=one.waits,
            shift=shift_score(
                rows, item, marks.Score(points=one.points, max=one.points_max), curve
            ),
        )


def attempts_of(
    question: Question, school_class: Any, schedule: QuizSchedule | None = None
) -> list[Any]:
    """Ids of the attempts of a class (None: practice) that are over and asked the question."""
    rows = Attempt.objects.filter(
        school_class=school_class, state__in=OVER, items__question_version__question=question
    )
    rows = rows.filter(quiz=schedule.quiz_id) if schedule else rows
    return list(rows.order_by("pk").distinct().values_list("pk", flat=True))


def read(question: Question, ids: Sequence[Any]) -> Iterator[tuple[Any, list[Graded]]]:
    """Attempts with their answers to this question, whose marks know their versions."""
    versions = question.versions.select_related("question").in_bulk()
    items = AttemptItem.objects.filter(attempt__in=ids, question_version__in=versions)
    answers = marks.load_answers(items.order_by("attempt_id", "slot"))
    for event in (event for row in answers for event in row.events):
        if event.question_version_id in versions:
            event.question_version = versions[event.question_version_id]
    for pk, rows in groupby(answers, lambda row: row.item.attempt_id):
        yield pk, list(rows)


def read_cases(question: Question, ids: Sequence[Any]) -> Iterator[enforcement.Case]:
    """The answers of these attempts to the question, for the preview of a rule. It needs only the
    score of a paper's other questions, so one row stands for them all.
    """
    answers = dict(read(question, ids))
    attempts = list(Attempt.objects.filter(pk__in=answers).order_by("pk"))
    scores = marks.load_scores(attempts)
    for case in enforcement.load_cases(attempts, answers, question_id=question.pk, may_wait=True):
        whole, own = scores[case.row.item.attempt_id], marks.score([case.row])
        rest = GradeEvent(points=whole.points - own.points, points_max=whole.max - own.max)
        others = Graded(item=AttemptItem(), grade=None if whole.open > own.open else rest)
        yield replace(case, paper=[case.row, others])


def compare_rules(drafts: Sequence[RegradeRun]) -> list[Effect]:
    """Returns the effect of each of these unsaved rules, which differ only in their modes. The list
    is empty if that would be slow, because runs must be replayed or there are very many answers.
    """
    first = drafts[0]
    ids = attempts_of(first.question, first.school_class, first.schedule)
    if not is_quick(first.to_version) or len(ids) > EFFECTS_ATTEMPTS_MAX:
        return []
    moves: dict[str, list[Move]] = {draft.mode: [] for draft in drafts}
    curve = read_curve(first.schedule) if first.schedule else NO_CURVE
    for case in read_cases(first.question, ids):
        for draft in drafts:
            if step := case.preview(draft):
                moves[draft.mode] += moves_of(case.paper, {case.row.item.pk: step}, curve)
    return [effect(found, mode) for mode, found in moves.items()]
