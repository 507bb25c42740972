"""Finalises a class's grades, and changes them afterwards. Nothing else writes a final grade, so
later marks, regrades, dates and weights leave it alone until an instructor adopts them.

Every change locks the class and its enrolments, and raises Refused.
"""

import hashlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.db import transaction

from academy.accounts.models import User
from academy.audit.models import record
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import bulk, cell_values, final_grades, grid
from academy.gradebook.cell_values import UNDECIDED, State
from academy.gradebook.final_grades import FinalGrade
from academy.gradebook.models import Column, GradebookEvent, KeptGrades
from academy.site.refusals import Refused

OUTDATED = (
    "Nothing was saved, because a grade changed while this page was open. Check the grades again."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """A student's released grade, beside the one that today's gradebook would give."""

    enrolment: Membership
    released: FinalGrade | None
    proposed: FinalGrade
    log: Sequence[GradebookEvent]

    @property
    def is_outdated(self) -> bool:
        return self.released is None or str(self.released) != str(self.proposed)


def list_standings(school_class: SchoolClass, table: grid.Grid | None = None) -> list[Standing]:
    """Lists the class's students. One who has left appears only if they have a final grade or a
    decision about it. `table` must have been built for finalising.
    """
    table = table or grid.build_grid(school_class, is_finalising=True)
    logs = final_grades.load_logs(school_class)
    return [
        Standing(
            enrolment=row.enrolment,
            released=row.final,
            proposed=FinalGrade(
                calculated=None if row.omitted else final_grades.to_percent(row.total),
                is_undecided=bool(row.omitted),
                scale=table.scale,
                decision=final_grades.find_decision(log),
            ),
            log=log,
        )
        for row in table.rows
        if (log := logs.get(row.enrolment.user_id, [])) or not row.enrolment.dropped_at
    ]


def count_outdated(school_class: SchoolClass) -> int:
    """Counts the released grades that differ from today's gradebook. Nobody is asked about those
    of an archived or settled class (`KeptGrades`).
    """
    if school_class.archived or not final_grades.find_released_column(school_class):
        return 0
    if KeptGrades.objects.filter(school_class=school_class, is_settled=True).exists():
        return 0
    return sum(
        standing.is_outdated for standing in list_standings(school_class) if standing.released
    )


def compute_digest(standings: Iterable[Standing]) -> str:
    """Identifies the grades that an instructor has seen, so that no others are confirmed."""
    seen = [
        (standing.enrolment.pk, str(standing.proposed), standing.proposed.calculated)
        for standing in standings
    ]
    return hashlib.sha256(repr(seen).encode()).hexdigest()[:32]


@transaction.atomic
def finalise(school_class: SchoolClass, *, digest: str, actor: User, reason: str = "") -> int:
    """Freezes and releases the grades, and returns how many it wrote. Once they are final, it
    updates those that are outdated, which needs a reason.
    """
    school_class = bulk.lock_class(school_class.pk)
    standings = list_standings(school_class)
    if digest != compute_digest(standings):
        raise Refused(OUTDATED)
    outdated = [standing for standing in standings if standing.is_outdated]
    if not outdated:
        return 0
    column = ensure_column(school_class)
    is_update = not column.hidden_from_students
    if is_update and not reason.strip():
        raise Refused("The grades are already final. Give a reason for changing them.")
    if not is_update:
        KeptGrades.objects.filter(school_class=school_class).update(is_settled=False)
    freeze_totals(column, outdated, actor=actor, reason=reason)
    column.hidden_from_students = False
    column.save(update_fields=["hidden_from_students"])
    did = "updated final grades" if is_update else "finalised the grades"
    record(school_class, did, {"grades": ["", str(len(outdated))]})
    return len(outdated)


@transaction.atomic
def decide_grade(
    enrolment: Membership,
    state: str,
    *,
    digest: str,
    actor: User,
    reason: str,
    percent: Decimal | None = None,
) -> None:
    """Overrides one grade, makes it an Incomplete (exempt), or takes today's total (lifted)."""
    school_class = bulk.lock_class(enrolment.school_class_id)
    standing = find_standing(school_class, enrolment)
    if standing and is_repeated(standing, state, percent, reason):
        return
    if standing is None or digest != compute_digest([standing]):
        raise Refused(OUTDATED)
    column = ensure_column(school_class)
    if state != State.LIFTED or standing.proposed.decision:
        cell_values.record_decision(
            column, enrolment.user, state, actor=actor, reason=reason, points=percent
        )
    if not column.hidden_from_students:
        freeze_totals(column, [standing], actor=actor, reason=reason)
        record(school_class, "changed a final grade")


def is_repeated(standing: Standing, state: str, percent: Decimal | None, reason: str) -> bool:
    """Recognises a form that was sent twice."""
    if standing.released and standing.is_outdated:
        return False
    decisions = [
        (event.state, event.points, event.reason)
        for event in standing.log
        if event.state != State.GRADED
    ]
    return decisions[-1:] == [(state, percent if state == State.OVERRIDE else None, reason)]


@transaction.atomic
def withdraw(school_class: SchoolClass, *, reason: str) -> None:
    """Hides grades that were finalised too early. Their log and the decisions stay."""
    if column := final_grades.find_released_column(bulk.lock_class(school_class.pk)):
        column.hidden_from_students = True
        column.save(update_fields=["hidden_from_students"])
        record(school_class, "withdrew the final grades", {"reason": ["", reason]})


def find_standing(school_class: SchoolClass, enrolment: Membership) -> Standing | None:
    standings = list_standings(school_class)
    return next((standing for standing in standings if standing.enrolment == enrolment), None)


def ensure_column(school_class: SchoolClass) -> Column:
    defaults = {
        "title": final_grades.TITLE,
        "weight": 0,
        "hidden_from_students": True,
        "lms_key": final_grades.LMS_KEY,
    }
    return Column.with_final.get_or_create(
        school_class=school_class, is_final=True, defaults=defaults
    )[0]


def freeze_totals(
    column: Column, standings: Iterable[Standing], *, actor: User, reason: str
) -> None:
    """Logs today's totals and scale, except where the released grade already has them."""
    events = [
        GradebookEvent(
            school_class_id=column.school_class_id,
            user_id=standing.enrolment.user_id,
            column=column,
            points=standing.proposed.calculated,
            max=column.points,
            state=State.GRADED,
            why=explain_grade(standing.proposed),
            actor=actor,
            reason=reason,
        )
        for standing in standings
        if standing.released is None
        or standing.released.calculated != standing.proposed.calculated
        or explain_grade(standing.released) != explain_grade(standing.proposed)
    ]
    cell_values.append_events(events)


def explain_grade(grade: FinalGrade) -> dict[str, Any]:
    scale = [(step.letter, str(step.percent_min)) for step in grade.scale]
    return {"scale": scale} | ({UNDECIDED: True} if grade.is_undecided else {})
