"""Marks: made by workers, once for each answer and version, and what counts of them.

A mark is computed without holding anything, since a replay may take a second, and written under the
attempt's lock; the unique constraint on (response, question version, grader version) makes a second
worker's mark the first one's. What counts of an item is its newest decision by hand (override,
excused), else by hand on an answer, else the newest regrade, else the automatic mark.
"""

import logging
import uuid
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import F, QuerySet

from academy.accounts.models import User
from academy.quizzes import signals
from academy.quizzes.attempts import challenges, endings, locks
from academy.quizzes.marking import judges, lab_faults, rubric_versions
from academy.quizzes.models import (
    OVER,
    Attempt,
    AttemptItem,
    EndReason,
    GradeEvent,
    ResponseEvent,
    State,
)
from academy.quizzes.models.attempts import HALVED, LAB_FAULT, NOT_USED_UP
from academy.quizzes.schedules.curves import Curve
from academy.site.refusals import Refused
from labs.budget.guard import SimulationForbidden
from labs.queries import compile_once, match_any
from labs.runs.faults import LabFaulty
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions import registry, rubrics
from lessons.questions.model import Feedback, Mark

logger = logging.getLogger(__name__)
NOTHING = Decimal(0)
DECISIONS = (GradeEvent.Kind.OVERRIDE, GradeEvent.Kind.EXCUSED)
BY_HAND = (*DECISIONS, GradeEvent.Kind.MANUAL)
POINTS = ("kind", "points", "points_max")  # what a score needs of an event
RANKS: tuple[tuple[str, ...], ...] = (
    DECISIONS,
    (GradeEvent.Kind.MANUAL,),
    (GradeEvent.Kind.REGRADE,),
    (GradeEvent.Kind.AUTO,),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Score:
    """Of an attempt. `points` and `max` of what is marked, excused questions in neither; `open`:
    questions without a mark.
    """

    points: Decimal = NOTHING
    max: Decimal = NOTHING
    open: int = 0

    @property
    def fraction(self) -> Decimal:
        return self.points / self.max if self.max else NOTHING

    def apply_curve(self, curve: Curve) -> Decimal:
        return curve.lift(self.fraction) if self.max else NOTHING


@dataclass(slots=True, kw_only=True)
class Graded:
    """An item with its final answer and the event that counts."""

    item: AttemptItem
    final: ResponseEvent | None = None
    grade: GradeEvent | None = None
    events: list[GradeEvent] = field(default_factory=list)

    @property
    def is_marked(self) -> bool:
        """By a worker."""
        return any(event.kind == GradeEvent.Kind.AUTO for event in self.events)


class ComingMarks(NamedTuple):
    """Attempts with the marks that workers would write for them, by id. None of those is stored."""

    attempts: Sequence[Attempt]
    rows: Mapping[uuid.UUID, list[Graded]]


def is_for_a_person(item: AttemptItem) -> bool:
    return registry.type_of(item.question_version.question.type).by_hand


def waits_for_staff(row: Graded, attempt: Attempt) -> bool:
    """Whether no worker may mark it: an essay or a file that was handed in to a class."""
    answered = row.final is not None and row.final.answer is not None
    return answered and not attempt.practice and is_for_a_person(row.item)


def effective(events: Iterable[GradeEvent]) -> GradeEvent | None:
    """The event that counts, of those of one item in the order they were written."""
    held = list(events)
    cleared = max(
        (i for i, event in enumerate(held) if event.kind == GradeEvent.Kind.CLEARED), default=-1
    )
    live = [event for i, event in enumerate(held) if event.kind not in BY_HAND or i > cleared]
    for rank in RANKS:
        found = [event for event in live if event.kind in rank]
        if found:
            return found[-1]
    return None


def without_regrades(events: Iterable[GradeEvent]) -> GradeEvent | None:
    """The event that would count if the item had never been regraded."""
    return effective(event for event in events if event.regrade_id is None)


def under_rubric(events: Iterable[GradeEvent], version: QuestionVersion) -> Mark | None:
    """The marker's scores under this version's rubric, if the item has any. They are always
    converted from what the marker gave, so a series of regrades adds no rounding errors.
    """
    given = without_regrades(events)
    if given is None or "scores" not in given.facts:
        return None
    old, new = map(question_store.load_question, (given.question_version, version))
    return rubrics.carry_over(given.facts, old, new)


def graded(attempts_: Iterable[Attempt]) -> dict[uuid.UUID, list[Graded]]:
    """The items of attempts by slot, with what counts. Three queries, however many there are."""
    ids = [one.pk for one in attempts_]
    if not ids:
        return {}
    found: dict[uuid.UUID, list[Graded]] = {pk: [] for pk in ids}
    for row in attach_logs(_list_items(ids)):
        found[row.item.attempt_id].append(row)
    return found


def score_papers(papers: Mapping[uuid.UUID, list[Graded]]) -> dict[uuid.UUID, Score]:
    return {pk: score(rows) for pk, rows in papers.items()}


def load_answers(items: QuerySet[AttemptItem]) -> list[Graded]:
    """Like `graded`, for some items of many attempts. They share their versions."""
    listed = list(items)
    asked = QuestionVersion.objects.select_related("question")
    versions = asked.in_bulk({item.question_version_id for item in listed})
    for item in listed:
        item.question_version = versions[item.question_version_id]
    return attach_logs(listed)


def attach_logs(items: Iterable[AttemptItem]) -> list[Graded]:
    rows = {item.pk: Graded(item=item) for item in items}
    for final in _list_finals(list(rows)):
        rows[final.item_id].final = final
    for event in _list_grades(list(rows)):
        rows[event.item_id].events.append(event)
    for row in rows.values():
        row.grade = effective(row.events)
    return list(rows.values())


@compile_once
def _list_items(attempts: list[uuid.UUID]) -> QuerySet[AttemptItem]:
    items = AttemptItem.objects.filter(match_any("attempt", attempts, "uuid"))
    return items.select_related("question_version__question").order_by("slot")


@compile_once
def _list_finals(items: list[int]) -> QuerySet[ResponseEvent]:
    """Without a join. While a class hands in, PostgreSQL's statistics may still say that there are
    few final answers, and it would begin a join by reading them all.
    """
    finals = ResponseEvent.objects.filter(kind=ResponseEvent.Kind.FINAL)
    return finals.filter(match_any("item", items, "bigint")).order_by()


@compile_once
def _list_grades(items: list[int]) -> QuerySet[GradeEvent]:
    events = GradeEvent.objects.filter(match_any("item", items, "bigint"))
    return events.select_related("actor").order_by("pk")


def score(rows: Iterable[Graded]) -> Score:
    return add_up(row.grade for row in rows)


def add_up(grades: Iterable[GradeEvent | None]) -> Score:
    points = most = NOTHING
    waiting = 0
    for grade in grades:
        if grade is None:
            waiting += 1
        else:
            points, most = points + grade.points, most + grade.points_max
    return Score(points=points, max=most, open=waiting)


def load_scores(attempts: Iterable[Attempt]) -> dict[uuid.UUID, Score]:
    """From one query, which reads neither questions nor answers."""
    logs: dict[uuid.UUID, dict[int, list[Any]]] = {one.pk: {} for one in attempts}
    for row in _list_points(list(logs)) if logs else ():
        logs[row.attempt].setdefault(row.id, []).append(row)
    return {pk: add_up(map(effective, items.values())) for pk, items in logs.items()}


@compile_once
def _list_points(attempts: list[uuid.UUID]) -> QuerySet[AttemptItem, Any]:
    """An item without a mark has one row without a kind."""
    items = AttemptItem.objects.filter(match_any("attempt", attempts, "uuid"))
    events = items.annotate(**{name: F(f"grades__{name}") for name in POINTS})
    return events.order_by("grades__pk").values_list("attempt", "id", *POINTS, named=True)


def mark(item: AttemptItem, answer: Any) -> Mark:
    """What the item's question makes of an answer. A blank is worth nothing. Raises Pending."""
    if answer is None:
        return Mark(fraction=NOTHING)
    question = question_store.load_question(item.question_version, item.dealt)
    dealt = judges.with_verdict(item, answer)
    return apply_help(
        question_store.get_question_type(question).grade(question, dealt, answer), dealt
    )


def apply_help(found: Mark, dealt: Mapping[str, Any]) -> Mark:
    return replace(found, fraction=found.fraction / 2) if HALVED in dealt else found


def grader_version(version: QuestionVersion) -> int:
    question = question_store.load_question(version)
    return question_store.get_question_type(question).grader_version_of(question)


def event_of(
    item: AttemptItem, response: ResponseEvent | None, found: Mark, kind: str, **fields: Any
) -> GradeEvent:
    """Not saved. The points are those of the item's version, unless `fields` says otherwise."""
    version = fields.pop("question_version", item.question_version)
    points_max = fields.pop("points_max", question_store.get_points(version, item.dealt))
    return GradeEvent(
        item=item,
        response=response,
        question_version=version,
        grader_version=grader_version(version),
        kind=kind,
        fraction=found.fraction,
        points=found.fraction * points_max,
        points_max=points_max,
        facts=dict(found.facts),
        feedback=[[one.id, one.right, one.html] for one in found.said],
        **fields,
    )


@dataclass(slots=True, kw_only=True)
class Outcome:
    """Why an attempt is not fully marked yet."""

    waits_for_judge: bool = False
    stopped_early: bool = False
    error: str = ""


def grade(pk: uuid.UUID) -> bool:
    """Mark an attempt here and now. Returns whether all of it is marked."""
    grade_answers(pk, one_replay=False)
    return Attempt.objects.filter(pk=pk, state=State.GRADED).exists()


def grade_answers(pk: uuid.UUID, *, one_replay: bool) -> Outcome:
    """Mark the answers of a handed-in attempt that have no mark yet. With `one_replay` it stops
    after the first challenge that it has marked.
    """
    outcome, errors, faults = Outcome(), [], []
    attempt = Attempt.objects.filter(pk=pk, state=State.SUBMITTED).first()
    if attempt is None:
        return outcome
    if attempt.finalize_reason == EndReason.DOUBLE:
        endings.complete_double(pk)
    rows = graded([attempt])[pk]
    for row in rows:
        if row.final is None or row.is_marked or waits_for_staff(row, attempt):
            continue
        try:
            made = automatic(row.item, row.final)
        except judges.Pending:
            outcome.waits_for_judge = True
        except LabFaulty as fault:
            faults.append(f"Question {row.item.slot}: {fault}")
        except Exception as error:
            logger.exception("question %s of attempt %s cannot be marked", row.item.slot, pk)
            errors.append(f"Question {row.item.slot}: {error}")
        else:
            # one by one: what a worker that dies has done stays done
            GradeEvent.objects.bulk_create([made], ignore_conflicts=True)
            if one_replay and row.final.answer and challenges.is_challenge(row.item):
                outcome.stopped_early = True
                break
    try:
        signals.answers_marked.send(sender=Attempt, attempt=attempt)
    except judges.Pending:
        outcome.waits_for_judge = True
    outcome.error = " ".join(errors)[:500]
    if faults and outcome == Outcome():  # all the rest is marked, and a retry would change nothing
        summary = NOT_USED_UP if len(faults) == len(rows) else LAB_FAULT
        hand_to_instructor(pk, " ".join([summary, *faults])[:500])
        return outcome
    with transaction.atomic():
        held = locks.lock(pk)
        # also where another worker has given it up, or somebody has decided, before these marks
        # were written
        if held.state in OVER:
            settle(held, outcome.error)
    return outcome if held.state == State.SUBMITTED else Outcome()


@transaction.atomic
def hand_to_instructor(pk: uuid.UUID, error: str) -> None:
    """For an attempt that workers cannot mark."""
    with suppress(Attempt.DoesNotExist):  # it went with its account
        attempt = locks.lock(pk)
        if attempt.state == State.SUBMITTED:
            attempt.state = State.NEEDS_REVIEW
            settle(attempt, error)


def automatic(item: AttemptItem, final: ResponseEvent) -> GradeEvent:
    """A worker's mark of an answer, not saved. Practice leaves out what a person would mark.
    Raises LabFaulty if a lab's fault may have cost points.
    """
    left_out = Mark(fraction=NOTHING)
    if is_for_a_person(item) and item.attempt.practice:
        return event_of(item, final, left_out, GradeEvent.Kind.AUTO, points_max=NOTHING)
    try:
        found = mark(item, final.answer)
        if found.fraction < 1:
            lab_faults.check_lab(item)
    except LabFaulty:
        if not item.attempt.practice:
            raise
        return event_of(item, final, left_out, GradeEvent.Kind.AUTO, points_max=NOTHING)
    # also of a run that nobody asked about before it was handed in
    if "commands_digest" in found.facts:
        challenges.keep(item, uuid.UUID(found.facts["run"]), found.facts)
    return event_of(item, final, found, GradeEvent.Kind.AUTO)


def grade_together(pks: Collection[uuid.UUID]) -> list[uuid.UUID]:
    """Mark attempts in as many statements as one would take. Returns those that are left, because
    an answer waits for a judge, needs a simulation that the sweeper may not run, or has failed.
    """
    mine = list(Attempt.objects.filter(pk__in=pks, state=State.SUBMITTED))
    made: list[GradeEvent] = []
    rows = graded(mine)
    for attempt in mine:
        try:
            made += [
                automatic(row.item, row.final)
                for row in rows[attempt.pk]
                if row.final is not None and not row.is_marked and not waits_for_staff(row, attempt)
            ]
        except judges.Pending, LabFaulty, SimulationForbidden:
            continue
        except Exception:  # `grade` finds out which question it is
            logger.exception("attempt %s cannot be marked together with others", attempt.pk)
    with transaction.atomic():
        held = list(
            Attempt.objects.select_for_update(no_key=True)
            .filter(pk__in=[one.pk for one in mine], state__in=OVER)
            .order_by("pk")
        )
        GradeEvent.objects.bulk_create(made, ignore_conflicts=True)
        settle_all(held)
    return list(
        Attempt.objects.filter(pk__in=pks, state=State.SUBMITTED).values_list("pk", flat=True)
    )


def settle(attempt: Attempt, error: str = "", **by: Any) -> None:
    """The attempt's state from its marks, and tell whoever counts, `by` (actor, reason) with it.
    The caller holds the attempt.
    """
    settle_all([attempt], error, **by)


def settle_all(held: Sequence[Attempt], error: str = "", **by: Any) -> None:
    for attempt in held:
        if attempt.continues is not None:
            carry_decisions(attempt.continues, attempt)
    marks, unmarked = graded(held), []
    replies: Any = signals.settling.send(sender=Attempt, attempts=held, rows=marks)
    unruled = {pk for _, pks in replies for pk in pks}
    for attempt in held:
        waiting = [row for row in marks[attempt.pk] if row.grade is None]
        done = all(waits_for_staff(row, attempt) for row in waiting)  # as far as workers go
        if done and attempt.pk in unruled:
            unmarked += [] if attempt.state == State.SUBMITTED else [attempt.pk]
            attempt.state = State.SUBMITTED
        elif done:
            attempt.state = State.NEEDS_REVIEW if waiting else State.GRADED
        # a mark by hand was taken back, and no worker has marked that answer
        elif attempt.state == State.GRADED:
            attempt.state = State.SUBMITTED
            unmarked.append(attempt.pk)
        kept = attempt.grading_error if attempt.waits_after_lab_fault else ""
        attempt.grading_error = "" if done else error or kept
    Attempt.objects.bulk_update(held, ["state", "grading_error"])
    if unmarked:
        endings.ask_for_marks(unmarked)
    signals.marked.send(sender=Attempt, attempts=held, **by)


def carry_decisions(ended: Attempt, attempt: Attempt) -> None:
    """What staff decided before they reopened an attempt holds in the one that continues it: an
    excused question always, and a mark by hand if the answer is the same. A regrade's decision does
    not, because taking the regrade back would miss it.
    """
    rows = graded([ended, attempt])
    for was, now in zip(rows[ended.pk], rows[attempt.pk], strict=True):
        event = without_regrades(was.events)
        if event is None or event.kind not in BY_HAND or was.final is None or now.final is None:
            continue
        holds = event.kind == GradeEvent.Kind.EXCUSED or was.final.answer == now.final.answer
        if holds and not any(one.kind in BY_HAND for one in now.events):
            repeat_decision(event, now.item, now.final)


def repeat_decision(event: GradeEvent, item: AttemptItem, final: ResponseEvent) -> None:
    event.pk, event._state.adding, event.item, event.response = None, True, item, final
    event.save()


@transaction.atomic
def decide(
    item: AttemptItem,
    kind: str,
    *,
    actor: User,
    reason: str,
    fraction: Decimal = NOTHING,
    said: tuple[Feedback, ...] = (),
    facts: Mapping[str, Any] | None = None,
) -> GradeEvent:
    """A decision by hand: override, manual, excused, or cleared, which takes the others back.
    Raises Refused.
    """
    if kind not in (*BY_HAND, GradeEvent.Kind.CLEARED):
        raise ValueError(f"{kind} is no decision by hand")
    if not reason.strip():
        raise Refused("Give a reason. It is kept with the mark.")
    if not 0 <= fraction <= 1:
        raise Refused("A mark is a number from 0 to the points of the question.")
    attempt = locks.lock(item.attempt_id)
    if not attempt.is_over:
        raise Refused(
            "The attempt is still in progress. You can mark it by hand after it is submitted."
        )
    final = item.responses.filter(kind=ResponseEvent.Kind.FINAL).first()
    points_max = {"points_max": NOTHING} if kind == GradeEvent.Kind.EXCUSED else {}
    event = event_of(
        item,
        final,
        Mark(fraction=fraction, said=said, facts=facts or {}),
        kind,
        actor=actor,
        reason=reason.strip()[:300],
        question_version=rubric_versions.of(item),
        **points_max,
    )
    event.save()
    settle(attempt)
    return event
