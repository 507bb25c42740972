"""Counts the cases of a prediction, ignoring the columns that do not decide its answer.

A column is ignored if the runs that look the same without it all have the same answer. A column of
arbitrary times tells all runs apart, and would make any other look useless, so the columns with the
most values are tried first.
"""

from collections.abc import Collection, Mapping
from typing import Any

type Column = tuple[int, int]  # the position of its table, and its own


def read_columns(dealt: Mapping[str, Any]) -> dict[Column, tuple[str, ...]]:
    """A title can hold values too, so it counts as a column."""
    return {
        (number, position): cells
        for number, table in enumerate(dealt["tables"])
        for position, cells in enumerate([(table["title"],), *zip(*table["rows"], strict=False)])
    }


def count_cases(deals: Collection[Mapping[str, Any]]) -> int:
    runs = [(str(dealt["told"]), read_columns(dealt)) for dealt in deals]
    answers = [dealt["facts"]["measured"] for dealt in deals]

    def list_cases(kept: Collection[Column]) -> list[tuple[Any, ...]]:
        return [(told, *map(columns.get, kept)) for told, columns in runs]

    kept = sorted({column for _, columns in runs for column in columns})
    for column in sorted(kept, key=lambda column: -len(set(list_cases([column])))):
        cases = list_cases(others := [other for other in kept if other != column])
        if len(set(zip(cases, answers, strict=True))) == len(set(cases)):
            kept = others
    return len(set(list_cases(kept)))
