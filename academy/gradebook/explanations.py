"""Explains a grade from the logs alone, in steps that can be checked by hand.

Numbers have two decimals more than in the table; the log has them in full. The last line computes
the grade anew from those and says whether the log agrees. Students read the same, for what is
released to them, without the names of who decided.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from typing import Any

from django.db.models import prefetch_related_objects

from academy.classes.models import Membership
from academy.gradebook import (
    cautions,
    cell_values,
    consistency,
    grid,
    standings,
    total_explanations,
    undecided,
)
from academy.gradebook.cell_values import Cell, State, format_exact
from academy.gradebook.models import Column, GradebookEvent
from academy.gradebook.numbers import format_percent, format_precise
from academy.gradebook.paper_marks import PAPER
from academy.gradebook.standings import Standing
from academy.gradebook.total import compute_total
from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import Graded, Score
from academy.quizzes.models import Attempt, GradeEvent, Mode, PolicyOverride
from academy.quizzes.models import State as AttemptState
from academy.quizzes.models.schedules import Aggregate
from academy.quizzes.schedules import late_penalty
from academy.quizzes.schedules.policy import Policy

# Of an override: the field, and what it is called.
OVERRIDDEN = (
    ("opens_at", "opens"),
    ("due_at", "due"),
    ("closes_at", "closes"),
    ("time_limit_s", "time limit in seconds"),
    ("attempts_max", "attempts"),
    ("time_factor", "time limit multiplied by"),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A question of an attempt, with the event that counts. Without one it waits for its mark."""

    slot: int
    label: str
    grade: GradeEvent | None

    @property
    def reason(self) -> str:
        if self.grade is None:
            return ""
        return self.grade.reason or (self.grade.regrade.reason if self.grade.regrade else "")


@dataclass(frozen=True, slots=True, kw_only=True)
class AttemptExplanation:
    """An attempt. `sums` in words and numbers; `counted`: whether it is in the number."""

    attempt: Attempt
    counted: bool
    lines: Sequence[Line] = ()
    sums: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class OverrideExplanation:
    """The rules in which a student differs from the class, as pairs of a label and a time
    or text.
    """

    override: PolicyOverride
    fields: Sequence[tuple[str, Any]]


@dataclass(frozen=True, slots=True, kw_only=True)
class CellExplanation:
    column: Column
    enrolment: Membership
    cell: Cell
    points: Decimal | None
    sign: str
    tries: Sequence[AttemptExplanation] = ()
    sums: Sequence[str] = ()  # from the attempts to the grade
    standing: Sequence[str] = ()  # from the grade to the cell, and on to the total
    history: Sequence[GradebookEvent] = ()
    different: Sequence[OverrideExplanation] = ()
    rules: Policy | None = None
    cautions: Sequence[str] = ()  # only for staff
    verdict: str = ""
    agrees: bool = True
    words: str = field(default="")

    @property
    def word(self) -> str:
        return grid.WORDS.get(self.sign, "")


def explain_cell(
    column: Column, enrolment: Membership, columns: Sequence[Column]
) -> CellExplanation:
    """Explains a student's cell. `columns` are those that count in the total."""
    log = list(
        GradebookEvent.objects.filter(column=column, user=enrolment.user_id).select_related("actor")
    )
    class_cells = grid.load_class_cells(column.school_class, enrolment.user)
    cell = cell_values.evaluate_log(log)
    displayed = class_cells.cells.get((enrolment.user_id, column.pk), cell)
    if displayed.state in (cell_values.MISSING, cell_values.UNDECIDED):
        cell = displayed
    grade = next((event for event in reversed(log) if event.state == State.GRADED), None)
    standing = (
        standings.load_standings(column.schedule, [enrolment])[0] if column.schedule else None
    )
    attempts, computed = explain_attempts(column, standing) if standing else ([], (None, {}))
    agrees = column.schedule is None or consistency.matches_attempts(grade, *computed, column)
    return CellExplanation(
        column=column,
        enrolment=enrolment,
        cell=cell,
        points=grid.scale_points(cell, column),
        sign=grid.choose_sign(class_cells.get_sign(enrolment.user_id, column), cell, column),
        tries=attempts,
        sums=explain_grade(column, computed),
        standing=[
            *explain_decision(cell, grade, column),
            *explain_weight(
                column, cell, columns, class_cells.select_user_cells(enrolment.user_id)
            ),
        ],
        history=log,
        different=[explain_override(override) for override in list_overrides(column, enrolment)],
        rules=standing.rules if standing else None,
        cautions=cautions.list_cautions(standing) if standing else (),
        agrees=agrees,
        verdict=state_verdict(column, attempts, computed, grade, agrees),
    )


def explain_attempts(
    column: Column, standing: Standing
) -> tuple[list[AttemptExplanation], tuple[Decimal | None, dict[str, Any]]]:
    """Explains the attempts at a column's quiz, and computes the grade from those that are over."""
    if column.schedule and column.schedule.mode == Mode.PAPER:
        user = standing.enrolment.user_id
        return [], cell_values.compute_grades(column, column.schedule, [user])[user]
    attempts, rules = standing.attempts, standing.rules
    counted_attempts, rows = standing.load_marks()
    prefetch_related_objects(
        [row.grade for items in rows.values() for row in items if row.grade],
        "regrade",
        "question_version",
    )
    explanations = [
        explain_attempt(
            attempt,
            rows[attempt.pk] if attempt.is_over or attempt in counted_attempts else None,
            rules,
        )
        for attempt in attempts
    ]
    return explanations, cell_values.compute_grade(
        column, rules, attempts, marks.score_papers(rows)
    )


def explain_attempt(
    attempt: Attempt, rows: Sequence[Graded] | None, rules: Policy
) -> AttemptExplanation:
    continued = attempt.continued_by
    if rows is None:
        why = f"It is {attempt.get_state_display()}, so it does not count."
        if attempt.state == AttemptState.VOIDED:
            why = describe_continuation(continued) if continued else VOIDED
        return AttemptExplanation(attempt=attempt, counted=False, sums=[why])
    lines = [
        Line(slot=row.item.slot, label=row.item.question_version.question.label, grade=row.grade)
        for row in rows
    ]
    score = marks.score(rows)
    if score.open:
        waiting = (
            "1 question waits for its mark"
            if score.open == 1
            else f"{score.open} questions wait for their marks"
        )
        return AttemptExplanation(
            attempt=attempt,
            counted=False,
            lines=lines,
            sums=[f"{waiting}, so the attempt does not count yet."],
        )
    sums = [
        explain_sum(lines, score),
        *explain_curve(score, rules),
        *explain_lateness(attempt, score, rules),
    ]
    if continued:
        until = "that is" if continued.has_late_answers else "the work is submitted again and"
        sums.append(f"{describe_continuation(continued)} This mark stands until {until} marked.")
    return AttemptExplanation(attempt=attempt, counted=True, lines=lines, sums=sums)


def describe_continuation(continued: Attempt) -> str:
    return "Its late answers were accepted." if continued.has_late_answers else "It was reopened."


def explain_sum(lines: Sequence[Line], score: Score) -> str:
    points = " + ".join(format_precise(line.grade.points) for line in lines if line.grade)
    sums = (
        f"{points} = {format_precise(score.points)}"
        if len(lines) > 1
        else format_precise(score.points)
    )
    if not score.max:
        return NO_POINTS
    return (
        f"{sums} of {format_precise(score.max)} points: {format_precise(score.points)} ÷ "
        f"{format_precise(score.max)} = {format_share(score)}."
    )


VOIDED = "It does not count."
NO_POINTS = "None of its questions counts, so its share is 0."


def format_share(score: Score) -> str:
    return format_precise(score.fraction)


def explain_curve(score: Score, rules: Policy) -> list[str]:
    if not (rules.curve and score.max):
        return []
    curved = format_precise(score.apply_curve(rules.curve))
    return [
        f"The curve {rules.curve} and stops at 100 %, so {format_share(score)} becomes {curved}."
    ]


def explain_lateness(attempt: Attempt, score: Score, rules: Policy) -> list[str]:
    """Explains how much of a late attempt counts."""
    at, due_at = attempt.counts_as_of, rules.find_due_at(attempt)
    if due_at is None or at is None or not late_penalty.is_late(at, due_at):
        return []
    hours = (Decimal((at - due_at).total_seconds()) / 3600).quantize(Decimal("0.01"))
    delay = f"It came {format_precise(hours)} h after it was due"
    if not rules.late:
        return [f"{delay}, and this class takes nothing off for late work."]
    credit = rules.credit(attempt)
    share = score.apply_curve(rules.curve)
    result = format_precise(share * credit)
    return [
        f"{delay}: {format_percent(credit)} of its result counts. {format_precise(share)} × "
        f"{format_precise(credit)} = {result}."
    ]


def explain_grade(column: Column, computed: tuple[Decimal | None, Mapping[str, Any]]) -> list[str]:
    """Explains the step from the attempts to the grade."""
    points, why = computed
    if points is None:
        return []
    if score := why.get(PAPER):
        curve = f", and the curve {why['curve']}" if "curve" in why else ""
        return [
            f"The paper got {score[0]} of {score[1]} points{curve}. That makes "
            f"{format_precise(points)} of {format_precise(column.points)}."
        ]
    shares = [Decimal(attempt["counts"]) for attempt in why["attempts"]]
    chosen = format_precise(cell_values.aggregate_scores(why["aggregate"], shares))
    return [
        f"{explain_aggregate(why['aggregate'], shares)} {chosen} × "
        f"{format_precise(column.points)} points = {format_precise(points)}."
    ]


def explain_aggregate(name: str, shares: list[Decimal]) -> str:
    if len(shares) == 1:
        return "One attempt counts."
    listed = ", ".join(map(format_precise, shares))
    if name == Aggregate.LAST:
        return f"Of {listed} the last counts: {format_precise(shares[-1])}."
    if name == Aggregate.MEAN:
        return (
            f"The mean counts: ({' + '.join(map(format_precise, shares))}) ÷ {len(shares)} = "
            f"{format_precise(cell_values.aggregate_scores(name, shares))}."
        )
    return f"Of {listed} the best counts: {format_precise(max(shares))}."


def explain_decision(cell: Cell, grade: GradebookEvent | None, column: Column) -> list[str]:
    """Explains the step from the grade to the cell's value."""
    if cell.is_undecided:
        return [f"{undecided.get_question(cell).why} Until that is decided, the cell is left out."]
    if cell.exempt:
        return ["The student is exempt, so this column does not count."]
    if cell.points is None:
        return ["Nothing is marked yet, and an empty cell does not count."]
    sentences = []
    if cell.state == State.OVERRIDE:
        instead = (
            f", in place of the grade {format_precise(grade.points)}"
            if grade is not None and grade.points is not None
            else ""
        )
        sentences.append(
            f"Set by hand to {format_precise(cell.points)} of {format_precise(cell.max)}{instead}."
        )
    elif cell.state == cell_values.MISSING:
        sentences.append(
            "The work closed without an attempt that counts, so it is a 0. An extension or an "
            "exemption removes the 0."
        )
    elif cell.event is not None and "missing" in cell.event.why:
        sentences.append(
            "The work has no mark, and an instructor counted it as 0. A later mark replaces the 0."
        )
    if cell.max != column.points:
        scaled = format_precise(cell.points * column.points / cell.max)
        sentences.append(
            f"The mark was out of {format_precise(cell.max)}, and the column now has "
            f"{format_precise(column.points)} points: {scaled}."
        )
    return sentences


def explain_weight(
    column: Column, cell: Cell, columns: Sequence[Column], cells: Mapping[int, Cell]
) -> list[str]:
    """Explains what the cell contributes to the total."""
    if column not in columns:
        return []
    total = compute_total(columns, {**cells, column.pk: cell})
    scale = list(column.school_class.letter_grades.all())
    return total_explanations.explain_contribution(
        columns[columns.index(column)], cell, total, scale
    )


def list_overrides(column: Column, enrolment: Membership) -> Iterable[PolicyOverride]:
    """Lists the student's overrides. The newest comes first, and is the one that applies."""
    if column.schedule is None:
        return []
    return (
        PolicyOverride.objects.filter(schedule=column.schedule, user=enrolment.user_id)
        .select_related("actor")
        .order_by("-pk")
    )


def explain_override(override: PolicyOverride) -> OverrideExplanation:
    values = [
        (label, getattr(override, name))
        for name, label in OVERRIDDEN
        if getattr(override, name) is not None
    ]
    return OverrideExplanation(
        override=override,
        fields=[
            (label, value if isinstance(value, datetime) else str(value)) for label, value in values
        ],
    )


def state_verdict(
    column: Column,
    attempts: Sequence[AttemptExplanation],
    computed: tuple[Decimal | None, Mapping[str, Any]],
    grade: GradebookEvent | None,
    agrees: bool,
) -> str:
    if column.schedule is None:
        return "This column is marked by hand, so there is nothing to compute."
    if PAPER in computed[1] and agrees:
        return "Calculated again from the mark of the paper. The log says the same."
    counted = [attempt for attempt in attempts if attempt.counted]
    if not counted and agrees:
        return "Calculated again: no attempt has a mark. The log says the same."
    count = sum(len(attempt.lines) for attempt in counted)
    # A difference may be in the last decimal.
    format_number = format_precise if agrees else format_exact
    logged = (
        "nothing"
        if grade is None or grade.points is None
        else f"{format_number(grade.points)} of {format_number(grade.max)}"
    )
    recomputed = (
        "nothing"
        if computed[0] is None
        else f"{format_number(computed[0])} of {format_number(column.points)}"
    )
    attempt_count = f"{len(counted)} attempt{'' if len(counted) == 1 else 's'}"
    summary = (
        f"Calculated again from {count} marks in {attempt_count}: {recomputed}. "
        f"The grade in the log: {logged}."
    )
    return (
        f"{summary} They agree."
        if agrees
        else f"{summary} They differ: the grade has to be calculated again."
    )
