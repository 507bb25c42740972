"""Previews whose total would change if a class counted missing work, or dropped scores in the way
that new classes do. A class keeps its numbers until an instructor adopts such a rule.
"""

from collections.abc import Callable
from copy import copy
from decimal import Decimal
from typing import NamedTuple

from academy.gradebook.grid import Grid, Row
from academy.gradebook.models import Column
from academy.gradebook.numbers import format_percent
from academy.gradebook.total import compute_fraction


class Change(NamedTuple):
    name: str
    before: str
    after: str


def preview_counting_missing(table: Grid) -> list[Change]:
    def find_total(row: Row) -> Decimal | None:
        other = row.other_total
        return other.fraction if other and other.counts_missing else row.total

    return list_changes(table, find_total)


def preview_best_drops(table: Grid) -> list[Change]:
    if not any(category.drops_by_percentage for category, _ in table.categories):
        return []
    columns = list(map(copy_with_best_drops, table.columns))
    ids = [column.pk for column in columns]
    return list_changes(
        table, lambda row: compute_fraction(columns, dict(zip(ids, row.cells, strict=True)))
    )


def copy_with_best_drops(column: Column) -> Column:
    column, category = copy(column), copy(column.category)
    if category:
        category.drops_by_percentage = False
        column.category = category
    return column


def list_changes(table: Grid, find_total: Callable[[Row], Decimal | None]) -> list[Change]:
    changes = [Change(row.name, row.percent, format_percent(find_total(row))) for row in table.rows]
    return [change for change in changes if change.before != change.after]
