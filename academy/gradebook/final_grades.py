"""Reads final grades. They are the cells of a column of their own, so they share the gradebook's
append-only log, its treatment of personal data and its way to an LMS.

    graded      the total as it was frozen, in percent, with the scale of that moment, or an
                Incomplete because cells were undecided
    override    an instructor's percentage in its place
    exempt      an Incomplete
    lifted      the frozen total counts again

The column is hidden from students until the grades are finalised. `finalising` writes it.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from academy.classes.models import SchoolClass
from academy.gradebook import cell_values, letters, numbers
from academy.gradebook.cell_values import UNDECIDED, State
from academy.gradebook.models import Column, GradebookEvent, LetterGrade

TITLE = "Final grade"
LMS_KEY = "final"  # the same in every class, so a copied LMS course uses its column again
INCOMPLETE = "Incomplete"


@dataclass(frozen=True, slots=True, kw_only=True)
class FinalGrade:
    calculated: Decimal | None  # in percent, with two decimals
    scale: letters.Scale
    is_undecided: bool = False  # then nothing is calculated
    decision: GradebookEvent | None = None
    event: GradebookEvent | None = None  # the latest change, once the grade is frozen

    @property
    def is_incomplete(self) -> bool:
        return self.decision.state == State.EXEMPT if self.decision else self.is_undecided

    @property
    def status(self) -> str:
        if self.is_incomplete:
            return "incomplete"
        return "overridden" if self.decision else "calculated"

    @property
    def percent(self) -> Decimal | None:
        return self.decision.points if self.decision else self.calculated

    @property
    def fraction(self) -> Decimal | None:
        return None if self.percent is None else self.percent / 100

    @property
    def letter(self) -> str:
        return INCOMPLETE if self.is_incomplete else letters.find_letter(self.scale, self.fraction)

    def __str__(self) -> str:
        if self.percent is None:
            return self.letter or "No grade"
        percent = numbers.format_percent(self.fraction)
        return f"{percent} ({self.letter})" if self.letter else percent


def to_percent(total: Decimal | None) -> Decimal | None:
    return None if total is None else numbers.round_points(total * 100)


def find_released_column(school_class: SchoolClass) -> Column | None:
    """Returns the column of final grades if the class's grades are finalised."""
    columns = Column.with_final.filter(school_class=school_class, is_final=True)
    return columns.filter(hidden_from_students=False).first()


def load_logs(school_class: SchoolClass, **where: Any) -> dict[int, list[GradebookEvent]]:
    """Loads the logs of final grades by user, each from its oldest event."""
    logs: dict[int, list[GradebookEvent]] = {}
    events = school_class.gradebook_events.filter(column__is_final=True, **where)
    for event in events.select_related("actor"):
        logs.setdefault(event.user_id, []).append(event)
    return logs


def load_released(school_class: SchoolClass, **where: Any) -> dict[int, FinalGrade]:
    """Loads the grades that students see and exports contain, by user, in one query."""
    logs = load_logs(school_class, column__hidden_from_students=False, **where)
    return {user: grade for user, log in logs.items() if (grade := evaluate_log(log))}


def evaluate_log(log: Sequence[GradebookEvent]) -> FinalGrade | None:
    """Returns None if the student's total has never been frozen."""
    frozen = next((event for event in reversed(log) if event.state == State.GRADED), None)
    if frozen is None:
        return None
    scale = [
        LetterGrade(letter=letter, percent_min=Decimal(percent_min))
        for letter, percent_min in frozen.why["scale"]
    ]
    return FinalGrade(
        calculated=frozen.points,
        scale=scale,
        is_undecided=UNDECIDED in frozen.why,
        decision=find_decision(log),
        event=log[-1],
    )


def find_decision(log: Sequence[GradebookEvent]) -> GradebookEvent | None:
    cell = cell_values.evaluate_log(log)
    return cell.event if cell.state in cell_values.BY_HAND else None
