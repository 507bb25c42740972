"""Tells staff which grades an action has changed, because dates and rules change them indirectly.

Zeros for missing work are never stored, so this compares the cells before and after the action.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from django.contrib import messages
from django.http import HttpRequest

from academy.classes.models import Membership, SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import grid
from academy.gradebook.cell_values import EMPTY, Cell
from academy.gradebook.numbers import format_percent
from academy.tables.notes import listed


class Snapshot:
    """The cells of a class, or of one student, before an action."""

    def __init__(self, school_class: SchoolClass, user: Any = None) -> None:
        self.school_class, self.user = school_class, user
        self.cells = grid.load_class_cells(school_class, user).cells

    def describe_changes(self) -> str:
        """Empty if there are none."""
        before, after = self.cells, grid.load_class_cells(self.school_class, self.user).cells
        changes = {
            place: f"from {old} to {new}"
            for place in sorted(before.keys() | after.keys())
            if (old := name_grade(before.get(place, EMPTY)))
            != (new := name_grade(after.get(place, EMPTY)))
        }
        if not changes:
            return ""
        students = Membership.objects.in_gradebook().filter(school_class=self.school_class)
        names = {student.user_id: student.name for student in students.select_related("user")}
        titles = dict(self.school_class.columns.filter(removed_at=None).values_list("pk", "title"))
        parts = [
            f"{names[user]} in “{titles[column]}” {change}"
            for (user, column), change in changes.items()
            if user in names and column in titles
        ]
        return f"This changed {counted(len(parts), 'grade')}: {listed(parts)}." if parts else ""


def name_grade(cell: Cell) -> str:
    if cell.exempt:
        return "exempt"
    return "no grade" if cell.fraction is None else format_percent(cell.fraction)


@contextmanager
def report_afterwards(
    request: HttpRequest, school_class: SchoolClass, user: Any = None
) -> Iterator[None]:
    """Wraps an action on the class, or on one student. It is `CLASSES_REPORT_GRADES`."""
    snapshot = Snapshot(school_class, user)
    yield
    if changes := snapshot.describe_changes():
        messages.warning(request, changes)
