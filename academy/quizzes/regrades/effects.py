"""What a regrade comes to: who passes, and how many marks go up and down.

Passing is half of an attempt's points, before a share is taken off for being late: whether work is
good does not depend on its date.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from statistics import mean
from typing import Any, NamedTuple

from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import OVER, Attempt, QuizSchedule, RegradeDelta, RegradeRun
from academy.quizzes.regrades import enforcement
from academy.quizzes.regrades.deltas import pass_flip
from academy.quizzes.regrades.modes import METHODS, Marks, ProposedMark, judge, standing_of
from academy.quizzes.regrades.rules import is_quick
from academy.quizzes.schedules.curves import NO_CURVE, Curve, read_curve
from lessons.models import Question, QuestionVersion

CHUNK = 50  # attempts read at once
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


def preview_shifts(run: RegradeRun, deltas: Sequence[RegradeDelta]) -> dict[int, Shift]:
    """By the id of the delta, for a regrade that is not applied yet."""
    if run.state != RegradeRun.State.PREVIEWED:
        return {}
    curve = read_curve(run.schedule) if run.schedule else NO_CURVE
    papers = marks.graded(delta.item.attempt for delta in deltas)
    shifts = {
        delta.pk: shift_score(
            papers[delta.item.attempt_id],
            delta.item_id,
            marks.Score(points=delta.new_points, max=delta.new_max),
            curve,
        )
        for delta in deltas
        if not delta.new.get("waits")
    }
    return {pk: shift for pk, shift in shifts.items() if shift}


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
    rows = run.deltas.values_list(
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


def of_modes(question: Question, school_class: Any, to: QuestionVersion) -> list[Effect]:
    """What each mode would do. Empty where that takes long: runs have to be played again, or there
    are very many answers.
    """
    ids = attempts_of(question, school_class)
    if not is_quick(to) or len(ids) > EFFECTS_ATTEMPTS_MAX:
        return []
    known: Marks = {}
    moves: dict[str, list[Move]] = {mode: [] for mode in METHODS}
    for _, rows in read(question, ids):
        for mode, found in moves.items():
            found += moves_of(rows, judged(rows, question, mode, to, known))
    return [effect(found, mode) for mode, found in moves.items()]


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
    """Attempts with their items and marks, a chunk at a time. Marks of this question know their
    versions.
    """
    versions = {version.pk: version for version in question.versions.select_related("question")}
    for start in range(0, len(ids), CHUNK):
        chunk = Attempt.objects.filter(pk__in=ids[start : start + CHUNK]).order_by("pk")
        for pk, rows in marks.graded(chunk).items():
            for row in rows:
                for event in row.events:
                    if event.question_version_id in versions:
                        event.question_version = versions[event.question_version_id]
            yield pk, rows


def judged(
    rows: Iterable[Graded],
    question: Question,
    mode: str,
    to: QuestionVersion,
    known: Marks | None = None,
) -> dict[int, ProposedMark]:
    """By item, those of an attempt that asked the question and that the mode does not skip."""
    return {
        row.item.pk: judge(row, mode, to, known)
        for row in rows
        if row.item.question_version.question_id == question.pk and standing_of(row, mode)
    }


def propose_marks(run: RegradeRun, rows: Iterable[Graded]) -> dict[int, ProposedMark]:
    """By item, what a batch does to one attempt."""
    return judged(rows, run.question, run.mode, run.to_version)


def read_cases(question: Question, ids: Sequence[Any]) -> Iterator[enforcement.Case]:
    """The answers of these attempts to the question, for the preview of a rule."""
    for start in range(0, len(ids), CHUNK):
        chunk = list(Attempt.objects.filter(pk__in=ids[start : start + CHUNK]).order_by("pk"))
        yield from enforcement.load_cases(chunk, question_id=question.pk, may_wait=True)


def compare_rules(drafts: Sequence[RegradeRun]) -> list[Effect]:
    """Like `of_modes`, for unsaved rules that differ only in their modes."""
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
