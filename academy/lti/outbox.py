"""The scores that the platform should have. `Score` has a row for every cell with a grade."""

from collections.abc import Iterable
from datetime import datetime
from decimal import Decimal

from django.db.models import QuerySet

from academy.classes.models import Role, SchoolClass
from academy.gradebook import grid
from academy.gradebook.cell_states import Cause
from academy.gradebook.cell_values import EMPTY, Cell
from academy.gradebook.models import Column, GradebookEvent
from academy.gradebook.standings import ClassStandings
from academy.lti.models import LineItem, Score
from academy.quizzes.models import Attempt
from academy.quizzes.models.schedules import Aggregate
from academy.quizzes.schedules import policy, visibility

State = Score.State
EXCUSES = (State.TO_EXCUSE, State.EXCUSED)


def update(items: QuerySet[LineItem]) -> None:
    """Takes line items of one course, and loads its class's cells and rules once for all of them.

    A row whose cell has changed is due at once, whatever happened to its last value.
    """
    listed = list(
        items.select_related("column__schedule", "column__school_class", "course__platform")
    )
    if not listed:
        return
    course, school_class = listed[0].course, listed[0].column.school_class
    users = dict(course.members.filter(role=Role.STUDENT).values_list("pk", "identity__user"))
    cells = load_cells(school_class, [item.column for item in listed])
    standings = ClassStandings(school_class.pk, list(users.values()), policy.now())
    scores = Score.objects.filter(line_item__in=listed)
    before = {(score.line_item_id, score.member_id): score for score in scores}
    changed = []
    for item in listed:
        needs_excuses = course.platform.is_canvas and not item.column.is_final
        for member, user in users.items():
            cell, old = cells.get((user, item.column_id), EMPTY), before.get((item.pk, member))
            is_held = cell.cause == Cause.UNMARKED_PAPER or is_hidden(item.column, user, standings)
            if cell.is_undecided and old and old.tried_at:  # the last number must not stay there
                is_held = False
            needs_excuse = needs_excuses and cell.exempt
            if score := plan_score(cell, old, is_held=is_held, needs_excuse=needs_excuse):
                score.line_item, score.member_id = item, member
                changed.append(score)
    Score.objects.bulk_create(
        changed,
        update_conflicts=True,
        unique_fields=["line_item", "member"],
        update_fields=["points", "max", "state", "answer", "status", "tries", "retry_at"],
    )


def plan_score(cell: Cell, old: Score | None, *, is_held: bool, needs_excuse: bool) -> Score | None:
    """The row that replaces `old`, if any. An exemption is cleared before it is to be excused."""
    if is_held:
        is_new = old.state != State.HELD if old else cell.points is not None
        return Score(state=State.HELD) if is_new else None
    if cell.points is not None:
        is_same = old and (old.points, old.max) == (cell.points, cell.max)
        return None if is_same else Score(points=cell.points, max=cell.max, state=State.WAITING)
    if old and (old.points is not None or old.state == State.HELD):
        return Score(state=State.WAITING)
    if needs_excuse:
        return Score(state=State.TO_EXCUSE) if not old or old.state == State.ACCEPTED else None
    return Score(state=State.WAITING) if old and old.state in EXCUSES else None


def load_cells(school_class: SchoolClass, columns: Iterable[Column]) -> dict[grid.Place, Cell]:
    """Loads the class's cells, with the final grades if they are among the columns. Those are
    frozen, so only their log counts.
    """
    cells = dict(grid.load_class_cells(school_class).cells)
    for column in columns:
        if column.is_final:
            cells |= grid.load_logged_cells(school_class, column=column)
    return cells


def is_hidden(column: Column, user: int, standings: ClassStandings) -> bool:
    """A student who cannot see their number here must not find it on the platform."""
    if column.hidden_from_students or column.schedule is None:
        return column.hidden_from_students
    rules = policy.within(column.school_class, standings.find_rules(column.schedule, user))
    return not visibility.disclose(rules, standings.at)["total"]


def find_hand_in(column: Column, user_id: int) -> datetime | None:
    """When the attempt that decides the grade was handed in. If the best one counts, a later and
    worse attempt must not make that grade late on the platform.
    """
    graded = column.events.filter(user=user_id, state=GradebookEvent.State.GRADED)
    why = graded.values_list("why", flat=True).last() or {}
    counted = why.get("attempts")
    if not counted:
        return None
    deciding = counted[-1]
    if why["aggregate"] == Aggregate.BEST:
        deciding = max(counted, key=lambda attempt: Decimal(attempt["counts"]))
    attempt = Attempt.objects.filter(pk=deciding["id"]).first()
    return attempt.counts_as_of if attempt else None
