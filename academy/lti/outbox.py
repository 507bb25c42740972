"""The scores that the platform should have. `Score` has a row for every cell with a grade."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from decimal import Decimal

from academy.classes.models import Role
from academy.gradebook import cell_values, missing_work, standings
from academy.gradebook.models import Column, GradebookEvent
from academy.lti.models import LineItem, Score
from academy.quizzes.models import Attempt
from academy.quizzes.models.schedules import Aggregate
from academy.quizzes.schedules import policy, visibility

State = Score.State


def update(item: LineItem) -> None:
    """A row whose cell has changed is due at once, whatever happened to its last value."""
    students = item.course.members.filter(role=Role.STUDENT)
    users = dict(students.values_list("pk", "identity__user"))
    cells, held = cells_of(item.column), find_unreleased(item.column, users.values())
    before = {score.member_id: score for score in item.scores.all()}
    changed = []
    for member, user in users.items():
        cell, old = cells.get(user, cell_values.EMPTY), before.get(member)
        is_held = user in held
        wanted: tuple[Decimal | None, Decimal | None] = (
            (None, None) if is_held or cell.points is None else (cell.points, cell.max)
        )
        if old is None and cell.points is None:
            continue
        if old is None or (old.points, old.max) != wanted or (old.state == State.HELD) != is_held:
            state = State.HELD if is_held else State.WAITING
            changed.append(
                Score(
                    line_item=item, member_id=member, points=wanted[0], max=wanted[1], state=state
                )
            )
    Score.objects.bulk_create(
        changed,
        update_conflicts=True,
        unique_fields=["line_item", "member"],
        update_fields=["points", "max", "state", "answer", "status", "tries", "retry_at"],
    )


def cells_of(column: Column) -> dict[int, cell_values.Cell]:
    logs: dict[int, list[GradebookEvent]] = {}
    for event in column.events.defer("why").order_by("pk"):
        logs.setdefault(event.user_id, []).append(event)
    cells = {user: cell_values.evaluate_log(log) for user, log in logs.items()}
    if column.schedule_id and missing_work.is_counted(column.school_class):
        zeros = missing_work.find_zeros(column.school_class, column_id=column.pk)
        for (user, _), zero in zeros.items():
            if cells.get(user, cell_values.EMPTY).is_empty:
                cells[user] = zero
    return cells


def find_unreleased(column: Column, users: Collection[int]) -> set[int]:
    """Those who cannot see their number here, and so must not find it on the platform."""
    if column.hidden_from_students:
        return set(users)
    if column.schedule is None:
        return set()
    rules, now = policy.of_students(column.schedule), policy.now()
    found = column.school_class
    papers = standings.find_unmarked_papers(found, [column.schedule], users)
    return {user for _, user in papers} | {
        user
        for user in users
        if not visibility.disclose(policy.within(found, rules(user)), now)["total"]
    }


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
