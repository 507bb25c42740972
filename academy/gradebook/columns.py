"""A gradebook's columns: add, change, move, remove and put back, under the class's row
lock. The audit trail watches the rows.

What a change does to students' numbers happens in the same transaction, so nobody sees the one
without the other.
"""

from decimal import Decimal
from typing import Any

from django.db import transaction

from academy.audit.models import record
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.gradebook import categories, cell_values
from academy.gradebook.models import Category, Column
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused

POINTS_MAX = Decimal(1000)


@transaction.atomic
def add_column(
    school_class: SchoolClass,
    *,
    title: str,
    points: Decimal,
    weight: Decimal | None,
    hidden_from_students: bool = False,
    category: Category | None = None,
) -> Column:
    """Appends a column that is marked by hand. Raises Refused."""
    locked_class = members.lock_open(school_class.pk)
    cell_values.check_room(locked_class)
    check_title(locked_class, title)
    if weight is None:
        weight = categories.choose_weight(Column(category=category))
    return Column.objects.create(
        school_class=locked_class,
        title=title,
        points=points,
        weight=weight,
        hidden_from_students=hidden_from_students,
        category=category,
        order=locked_class.columns.count(),
    )


def check_title(school_class: SchoolClass, title: str, but: Column | None = None) -> None:
    """Refuses a title that another column has, because files name columns by their titles."""
    others = school_class.columns.filter(removed_at=None, title__iexact=title)
    if (others.exclude(pk=but.pk) if but else others).exists():
        raise Refused(
            f"There is already a column {title!r}. Expected: a different title, because files "
            "name columns by their titles."
        )


@transaction.atomic
def change_column(column: Column, **fields: Any) -> int:
    """Sets the title, points, weight, category or visibility, and returns how many cells were
    recomputed. Raises Refused.

    Other points leave every grade the same share of them: a quiz's grades are posted anew, numbers
    set by hand keep what they were set to and out of how many, and count by that share. A weight is
    in no cell: totals are computed with the one there is.
    """
    school_class = members.lock_open(column.school_class_id)
    column = school_class.columns.select_for_update(no_key=True).get(pk=column.pk)
    changes = [name for name, value in fields.items() if getattr(column, name) != value]
    if not changes:
        return 0
    if "title" in changes:
        check_title(school_class, fields["title"], column)
    for name in changes:
        setattr(column, name, fields[name])
    column.save(update_fields=changes)
    return (
        cell_values.repost_quiz(column.schedule)
        if "points" in changes and column.schedule is not None
        else 0
    )


@transaction.atomic
def move_column(column: Column, place: int) -> None:
    """Moves a column to a position among those that are not removed, counting from 1."""
    school_class = members.lock_open(column.school_class_id)
    rows = list(school_class.columns.filter(removed_at=None))
    moved = next((other for other in rows if other.pk == column.pk), None)
    if moved is None:
        raise Refused("This column is removed. Put it back first.")
    rows.remove(moved)
    rows.insert(max(0, place - 1), moved)
    for order, other in enumerate(rows):
        if other.order != order:
            Column.objects.filter(pk=other.pk).update(order=order)


@transaction.atomic
def remove_column(column: Column) -> None:
    """Takes a column out of the table and every total, but keeps its log. Raises Refused."""
    school_class = members.lock_open(column.school_class_id)
    column = school_class.columns.select_for_update(no_key=True).get(pk=column.pk)
    if column.removed_at is not None:
        return
    column.removed_at = policy.now()
    column.save(update_fields=["removed_at"])
    record(school_class, f"removed the gradebook's column {column.title}"[:120])


@transaction.atomic
def restore_column(column: Column) -> None:
    """Restores a removed column as the last one, with the grades that arrived meanwhile. Raises
    Refused.
    """
    school_class = members.lock_open(column.school_class_id)
    column = school_class.columns.select_for_update(no_key=True).get(pk=column.pk)
    if column.removed_at is None:
        return
    cell_values.check_room(school_class)
    check_title(school_class, column.title, column)
    column.removed_at, column.order = None, school_class.columns.count()
    column.save(update_fields=["removed_at", "order"])
    if column.schedule is not None:
        cell_values.repost_quiz(column.schedule)
