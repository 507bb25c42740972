"""Keeps the log of marks equal to what `rules.compute_mark` says.

It runs under the attempt's lock whenever marks are settled. After a rule is applied or undone, its
job settles every attempt that has been handed in. A worker that has not seen the change yet holds
such an attempt, so the job comes after it, and the rules themselves need no lock.

A mark by hand outranks a regrade, so a regrade of an essay writes a decision instead: `excused`,
`override`, `manual` for converted rubric scores, or `cleared` if a criterion has no score.
"""

import copy
import uuid
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from academy.quizzes.marking import judges, marks
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import Attempt, GradeEvent, RegradeDelta, RegradeRun
from academy.quizzes.models.regrades import IN_FORCE
from academy.quizzes.regrades import deltas, rules
from academy.quizzes.regrades.modes import ProposedMark
from lessons.models import QuestionVersion

Kind = GradeEvent.Kind
type Rows = Mapping[uuid.UUID, list[Graded]]
COMPARED = ("points", "points_max", "question_version_id", "grader_version", "facts")


@dataclass(frozen=True, slots=True, kw_only=True)
class Case:
    """An answer with all that is needed to rule on it."""

    row: Graded
    paper: list[Graded]  # all rows of its attempt
    regrades: list[RegradeRun]  # in order, including those that were undone
    stored: dict[int, RegradeDelta]  # by regrade
    keys: rules.Keys

    def rule(self, *proposed: RegradeRun) -> rules.Ruling:
        """Raises Pending."""
        runs = [*(run for run in self.regrades if run.is_in_force), *proposed]
        return rules.compute_mark(
            self.row, sorted(runs, key=lambda run: run.position[0]), self.keys
        )

    def preview(self, rule: RegradeRun) -> ProposedMark | None:
        return next((step for run, step in self.rule(rule).steps if run is rule), None)

    def describe_step(self, rule: RegradeRun, step: ProposedMark) -> dict[str, Any]:
        """The fields of its delta."""
        before = replace(self.row, grade=step.standing if step.standing.kind else None)
        paper = [before if row is self.row else row for row in self.paper]
        fields = deltas.fields(rule, step, deltas.pass_flip(paper, {self.row.item.pk: step}))
        fields["new"]["marks"] = self.keys.given.get(rule.pk, {})
        return fields


def load_cases(
    attempts: Sequence[Attempt],
    rows: Rows | None = None,
    *,
    question_id: int | None = None,
    may_wait: bool = False,
) -> Iterator[Case]:
    """The answers to this question, or else to those that have had a rule. The number of queries
    is fixed, and it is one if there is no rule.
    """
    found = RegradeRun.objects.filter(
        school_class__in={attempt.school_class_id for attempt in attempts} - {None},
        state__in=(*IN_FORCE, RegradeRun.State.REVERTED),
    )
    runs = sorted(found.select_related("schedule", "adopts"), key=lambda run: run.position)
    runs = [run for run in runs if any(map(run.covers, attempts))]
    questions = {question_id} if question_id else {run.question_id for run in runs if run.is_rule}
    if not questions:
        return
    rows = rows or marks.graded(attempts)
    runs = [run for run in runs if run.question_id in questions]
    of_questions = QuestionVersion.objects.filter(question__in=questions)
    versions = of_questions.select_related("question").in_bulk()
    for run in runs:
        run.to_version = versions[run.to_version_id]
    stored: dict[int, dict[int, RegradeDelta]] = {}
    for delta in RegradeDelta.objects.filter(regrade__in=runs, item__attempt__in=attempts):
        stored.setdefault(delta.item_id, {})[delta.regrade_id] = delta
    for attempt, row in ((one, answer) for one in attempts for answer in rows[one.pk]):
        asked, own = row.item.question_version.question_id, stored.get(row.item.pk, {})
        if asked not in questions or row.final is None:
            continue
        row.item.attempt = attempt
        for event in row.events:
            event.question_version = versions[event.question_version_id]
        given = {pk: dict(delta.new.get("marks", {})) for pk, delta in own.items()}
        yield Case(
            row=row,
            paper=rows[attempt.pk],
            regrades=[run for run in runs if run.question_id == asked and run.covers(attempt)],
            stored=own,
            keys=rules.Keys(versions=versions, given=given, may_wait=may_wait),
        )


def preview_rules(attempts: Sequence[Attempt], rows: Rows) -> None:
    """Applies the rules in force to rows that are not stored, as far as that is quick."""
    for case in load_cases(attempts, rows):
        with suppress(judges.Pending):  # what the keys gave before was for the stored answers
            case.row.grade = replace(case, keys=replace(case.keys, given={})).rule().grade


def prepare_marks(attempt: Attempt, **signal: Any) -> None:
    """Receives `signals.answers_marked`."""
    prepare_all_marks([attempt])


def prepare_all_marks(attempts: Sequence[Attempt]) -> None:
    """Runs the replays and judges that the rules need, without a lock. Raises Pending."""
    for case in load_cases(attempts, may_wait=True):
        if rules.is_quick(case.row.item.question_version):
            continue
        for rule, step in case.rule().steps:
            fields = case.describe_step(rule, step)
            delta, _ = rule.deltas.get_or_create(item=case.row.item, defaults=fields)
            if delta.new.get("marks") != fields["new"]["marks"]:
                delta.new["marks"] = fields["new"]["marks"]
                delta.save(update_fields=["new"])


def enforce_rules(attempts: Sequence[Attempt], rows: Rows, **signal: Any) -> set[uuid.UUID]:
    """Receives `signals.settling`. Returns the attempts that need `prepare_marks` first."""
    pending: set[uuid.UUID] = set()
    events: list[GradeEvent] = []
    changed: list[RegradeDelta] = []
    for case in load_cases(attempts, rows):
        try:
            ruling = case.rule()
        except judges.Pending:
            pending.add(case.row.item.attempt_id)
            continue
        changed += list_changed_deltas(case, ruling)
        if cause := find_cause(case, ruling):
            events += extend_log(case.row, ruling.grade, cause)
    GradeEvent.objects.bulk_create(events)
    RegradeDelta.objects.bulk_create(
        changed,
        update_conflicts=True,
        unique_fields=["regrade", "item"],
        update_fields=[
            *("from_version", "old_points", "old_max", "new_points", "new_max"),
            *("new", "pass_flip", "note", "applied"),
        ],
    )
    return pending


def list_changed_deltas(case: Case, ruling: rules.Ruling) -> Iterator[RegradeDelta]:
    for rule, step in ruling.steps:
        fields, stored = case.describe_step(rule, step), case.stored.get(rule.pk)
        known = stored and (stored.applied, stored.old_points, stored.new)
        if rule.is_rule and known != (True, fields["old_points"], fields["new"]):
            yield RegradeDelta(regrade=rule, item=case.row.item, applied=True, **fields)


def find_cause(case: Case, ruling: rules.Ruling) -> RegradeRun | None:
    """The rule that the log names if a mark is cleared or restored. None if no rule has ever been
    about this answer, which is then left alone.
    """
    known = {run.pk: run for run in case.regrades if run.is_rule}
    logged = [known[event.regrade_id] for event in case.row.events if event.regrade_id in known]
    if logged and not (logged[-1].is_in_force and ruling.steps):
        return logged[-1]
    return ruling.steps[-1][0] if ruling.steps else None


def extend_log(row: Graded, wanted: GradeEvent | None, cause: RegradeRun) -> list[GradeEvent]:
    """Adds the unsaved events after which `wanted` counts to the row, and returns them."""
    if is_same(wanted, row.grade):
        return []
    logged = len(row.events)
    if row.grade and row.grade.kind in marks.BY_HAND:
        is_replaced = wanted is not None and marks.effective([row.grade, wanted]) is wanted
        if not is_replaced:
            row.events.append(copy_event(row.grade, kind=Kind.CLEARED, **credit_to(cause)))
    if wanted and not is_same(wanted, marks.effective(row.events)):
        is_restored = wanted.pk and wanted.kind not in marks.BY_HAND
        changes = {"kind": Kind.REGRADE, **credit_to(cause)} if is_restored else {}
        row.events.append(copy_event(wanted, **changes))
    row.grade = marks.effective(row.events)
    return row.events[logged:]


def is_same(wanted: GradeEvent | None, counted: GradeEvent | None) -> bool:
    if wanted is None or counted is None:
        return wanted is counted
    has_author = wanted.pk is None or wanted.kind in marks.BY_HAND
    names = (*COMPARED, "kind", "regrade_id") if has_author else COMPARED
    return all(getattr(wanted, name) == getattr(counted, name) for name in names)


def credit_to(rule: RegradeRun) -> dict[str, Any]:
    if rule.is_in_force:
        return {"regrade": rule, "actor_id": rule.actor_id, "reason": rule.reason}
    reason = f"Taken back: {rule.revert_reason}"[:300]
    return {"regrade": rule, "actor_id": rule.reverted_by_id, "reason": reason}


def copy_event(event: GradeEvent, **changes: Any) -> GradeEvent:
    made = copy.copy(event)
    made.pk, made._state.adding = None, True
    for name, value in changes.items():
        setattr(made, name, value)
    return made
