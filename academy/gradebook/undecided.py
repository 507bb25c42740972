"""The questions that undecided cells put to an instructor, and the decision for a whole group."""

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.db import transaction
from django.urls import reverse

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import bulk, cell_values, grid, paper_marks
from academy.gradebook.cell_states import RETRIES, Cause
from academy.gradebook.cell_values import BY_HAND, MISSING, ZERO, Cell, State
from academy.gradebook.models import Column, GradebookEvent
from academy.site.refusals import Refused
from academy.tables.notes import listed

OUTDATED = "Nothing was saved, because these cells have changed. Look at them again."
REASONS = {  # by choice, for the cell's log
    "zero": "It has no mark, and counts as 0.",
    "exempt": "It does not count for you.",
    "keep": "Your instructor has confirmed this.",
    "lift": "Your own work counts instead.",
}
ZERO_OR_EXEMPT = {"zero": "Count as 0", "exempt": "Exempt"}
ABSENCES = (Cause.JOINED_LATE, Cause.AWAY)
LISTED_AS_MARKING = (Cause.UNMARKED, Cause.UNMARKED_RETRY, Cause.OUTDATED_PAPER)  # in Needs you


class Question(NamedTuple):
    why: str
    choices: Mapping[str, str] = ZERO_OR_EXEMPT  # the labels, by a key of `REASONS`
    is_marking: bool = False  # whether marking the work settles it too


QUESTIONS: dict[str, Question] = {
    Cause.EXEMPTION_ASKED: Question(
        "An assistant has asked for an exemption.", {"exempt": "Exempt", "keep": "Do not exempt"}
    ),
    Cause.HIDDEN_WORK: Question(
        "A mark by hand or an exemption hides later work.",
        {"lift": "Count the later work", "keep": "Keep my decision"},
    ),
    Cause.UNMARKED: Question("The work was submitted, and is not marked yet.", is_marking=True),
    Cause.UNMARKED_RETRY: Question(
        "One attempt has a mark, and another is not marked yet.",
        {"keep": "Keep the mark", "exempt": "Exempt"},
        is_marking=True,
    ),
    Cause.OUTDATED_PAPER: Question(
        "The paper’s total was entered before a correction.",
        {"keep": "Keep the total", "exempt": "Exempt"},
        is_marking=True,
    ),
    Cause.JOINED_LATE: Question(
        "The work closed before the student joined.", {"exempt": "Exempt", "zero": "Count as 0"}
    ),
    Cause.AWAY: Question("The work closed after the student had left, and before they came back."),
    Cause.UNMARKED_PAPER: Question("No total has been entered for the paper.", is_marking=True),
    Cause.NO_MARK: Question("No mark has been entered."),
    Cause.IN_PROGRESS: Question("An attempt is still in progress, and gets its mark when it ends."),
    Cause.NOT_CLOSED: Question("Nothing was submitted, and the work has not closed."),
    Cause.RETRY_IN_PROGRESS: Question(
        "Another attempt is still in progress, and gets its mark when it ends.",
        {"keep": "Keep the grade", "exempt": "Exempt"},
    ),
}


class Entry(NamedTuple):
    enrolment: Membership
    column: Column
    cell: Cell


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """The cells of one column that have the same cause, or those of one student who was absent."""

    cause: str
    entries: Sequence[Entry]

    @property
    def question(self) -> Question:
        return QUESTIONS[self.cause]

    @property
    def is_of_column(self) -> bool:
        return self.entries[0].column == self.entries[-1].column

    @property
    def title(self) -> str:
        first = self.entries[0]
        return first.column.title if self.is_of_column else first.enrolment.name

    @property
    def summary(self) -> str:
        names = listed(list(dict.fromkeys(entry.enrolment.name for entry in self.entries)))
        return f"{listed(list(dict.fromkeys(entry.column for entry in self.entries)))}: {names}"

    @property
    def has_kept_numbers(self) -> bool:
        return not all(entry.cell.is_undecided for entry in self.entries)

    @property
    def marking_url(self) -> str:
        column = self.entries[0].column
        place = [column.school_class_id, column.schedule_id]
        return reverse("quiz_management:questions", args=place) if self.question.is_marking else ""

    @property
    def digest(self) -> str:
        """Names the group as it was shown, so that a form never decides other cells."""
        places = [(entry.enrolment.pk, entry.column.pk) for entry in self.entries]
        return hashlib.sha256(repr((str(self.cause), places)).encode()).hexdigest()[:32]


def get_question(cell: Cell) -> Question:
    return QUESTIONS[cell.cause]


def list_groups(school_class: SchoolClass, *, is_finalising: bool = False) -> list[Group]:
    class_cells = grid.load_class_cells(school_class, is_finalising=is_finalising)
    asked = {place: cell for place, cell in class_cells.cells.items() if cell.cause}
    if class_cells.is_settled or not asked:
        return []
    students = [student for student in grid.list_enrolments(school_class) if not student.dropped_at]
    return group_entries(
        Entry(student, column, cell)
        for column in grid.list_columns(school_class)
        for student in students
        if (cell := asked.get((student.user_id, column.pk)))
    )


def group_entries(entries: Iterable[Entry]) -> list[Group]:
    """Absences are grouped by student if that takes fewer decisions."""
    entries = list(entries)
    late = [entry for entry in entries if entry.cell.cause in ABSENCES]
    is_by_student = len({entry.enrolment for entry in late}) < len({entry.column for entry in late})
    groups: dict[tuple[str, object], list[Entry]] = {}
    for entry in entries:
        cause = entry.cell.cause
        owner = entry.enrolment if is_by_student and cause in ABSENCES else entry.column
        groups.setdefault((cause, owner), []).append(entry)
    return [Group(cause=cause, entries=members) for (cause, _), members in groups.items()]


@transaction.atomic
def decide_group(
    school_class: SchoolClass, digest: str, choice: str, *, actor: User, is_finalising: bool = False
) -> int:
    """Returns the number of cells. Raises Refused."""
    groups = list_groups(bulk.lock_class(school_class.pk), is_finalising=is_finalising)
    group = next((group for group in groups if group.digest == digest), None)
    if group is None or choice not in group.question.choices:
        raise Refused(OUTDATED)
    return cell_values.append_events(
        [
            GradebookEvent(
                school_class=school_class,
                user_id=entry.enrolment.user_id,
                column=entry.column,
                actor=actor,
                reason=REASONS[choice],
                **{"max": entry.column.points} | outcome,
            )
            for entry, outcome in zip(group.entries, list_outcomes(group, choice), strict=True)
        ]
    )


def list_outcomes(group: Group, choice: str) -> list[dict[str, Any]]:
    """Returns the fields of the event that decides each cell."""
    column = group.entries[0].column
    if choice == "keep" and group.cause == Cause.OUTDATED_PAPER and (paper := column.schedule):
        scores, stamp = paper_marks.load_scores(paper), paper_marks.stamp_rules(paper)
        kept = (paper_marks.stamp_score(scores[e.enrolment.user_id], stamp) for e in group.entries)
        grades = (paper_marks.compute_grade(column, paper, score) for score in kept)
        return [{"state": State.GRADED, "points": points, "why": why} for points, why in grades]
    return [choose_outcome(entry, choice) for entry in group.entries]


def choose_outcome(entry: Entry, choice: str) -> dict[str, Any]:
    """A zero is no override, so a later mark replaces it. A paper's is, because only a decision or
    a total tells `standings` that the paper is no longer in the pile.
    """
    cause, logged = entry.cell.cause, entry.cell.event
    if choice == "exempt":
        return {"state": State.EXEMPT}
    if choice == "zero" and cause == Cause.UNMARKED_PAPER:
        return {"state": State.OVERRIDE, "points": ZERO}
    if choice == "zero":
        return {"state": State.GRADED, "points": ZERO, "why": {MISSING: True}}
    if choice == "keep" and logged and (logged.state in BY_HAND or cause in RETRIES):
        state = logged.state if logged.state in BY_HAND else State.OVERRIDE
        return {"state": state, "points": logged.points, "max": logged.max}
    return {"state": State.LIFTED}


def ask_for_exemptions(column: Column, users: Iterable[int], *, actor: User) -> None:
    """Logs the request of an assistant, who cannot exempt. The caller holds the enrolments."""
    cell_values.append_events(
        [
            GradebookEvent(
                school_class_id=column.school_class_id,
                user_id=user,
                column=column,
                max=column.points,
                state=State.ASKED,
                actor=actor,
            )
            for user in users
        ]
    )
