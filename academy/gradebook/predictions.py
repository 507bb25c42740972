"""The changes of an action whose marks workers write later, such as a regrade.

`grade_changes.review` cannot see those in its transaction. The caller supplies the marks to come,
and the gradebook's own arithmetic turns them into cells and totals.
"""

import copy
import uuid
from collections import defaultdict
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace

from django.db import transaction
from django.http import HttpRequest

from academy.classes.models import SchoolClass
from academy.gradebook import cell_values, grade_changes
from academy.gradebook.cell_states import Cause
from academy.gradebook.cell_values import BY_HAND, EMPTY, UNDECIDED, Cell, State
from academy.gradebook.grade_changes import Changes, Snapshot
from academy.gradebook.models import Column
from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import ComingMarks
from academy.quizzes.models import Attempt
from academy.quizzes.schedules import policy

type Marks = Mapping[uuid.UUID, list[marks.Graded]]  # by attempt
# No regrade settles these.
OUTRANKING = (Cause.EXEMPTION_ASKED, Cause.HIDDEN_WORK, Cause.RETRY_IN_PROGRESS)


@contextmanager
def review(
    request: HttpRequest, school_class: SchoolClass, coming: ComingMarks, *, title: str
) -> Iterator[None]:
    """Like `grade_changes.review`, around the action that asks workers for these marks."""
    changes = predict_changes(school_class, coming)
    with transaction.atomic():
        yield
        grade_changes.require_agreement(request, school_class, changes, title)


def predict_changes(school_class: SchoolClass, coming: ComingMarks) -> Changes:
    before = Snapshot(school_class)
    cells = dict(before.class_cells.cells)
    for column in before.columns:
        quiz = column.schedule and column.schedule.quiz_id
        users = {one.user_id for one in coming.attempts if one.quiz_id == quiz}
        for user, cell in predict_cells(column, users, coming.rows):
            old = cells.get((user, column.pk), EMPTY)
            if old.state not in BY_HAND and old.cause not in OUTRANKING:
                cells[user, column.pk] = cell
    after = copy.copy(before)
    after.class_cells = replace(before.class_cells, cells=cells)
    return grade_changes.compare(before, after)


def predict_cells(column: Column, users: set[int], coming: Marks) -> Iterator[tuple[int, Cell]]:
    if not (users and column.schedule):
        return
    attempts = list(cell_values.select_attempts(column.schedule, users))
    graded = {**marks.graded(one for one in attempts if one.pk not in coming), **coming}
    scores = marks.score_papers(graded)
    find_rules, by_user = policy.of_students(column.schedule, users), defaultdict(list)
    for attempt in attempts:
        by_user[attempt.user_id].append(attempt)
    for user, own in by_user.items():
        if any(waits_for_staff(attempt, graded[attempt.pk]) for attempt in own):
            yield user, Cell(state=UNDECIDED)
        else:
            points, _ = cell_values.compute_grade(column, find_rules(user), own, scores)
            yield user, Cell(points=points, max=column.points, state=State.GRADED)


def waits_for_staff(attempt: Attempt, rows: list[marks.Graded]) -> bool:
    unmarked = (row for row in rows if row.grade is None)
    return attempt.is_over and any(marks.waits_for_staff(row, attempt) for row in unmarked)
