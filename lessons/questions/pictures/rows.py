"""A table's rows, as all kinds of picture use them."""

from collections.abc import Iterable, Mapping
from typing import Any

type StoredTable = Mapping[str, Any]  # title, columns, rows and perhaps diagram
type Layout = dict[str, Any]  # the context of a template
COLOURS = 6  # the tokens --series-1 to --series-6


def assign_colours(texts: Iterable[str]) -> dict[str, int]:
    ordered = sorted(set(texts) - {""}, key=lambda text: (len(text), text))
    return {text: position % COLOURS + 1 for position, text in enumerate(ordered)}


def describe_row(table: StoredTable, cells: Iterable[str]) -> str:
    pairs = zip(table["columns"], cells, strict=True)
    return "; ".join(f"{column}: {cell}" if column else cell for column, cell in pairs if cell)


def label_rows(table: StoredTable) -> list[Layout]:
    """A row is named by its first cell, which is how options and keys refer to it."""
    diagram, column = table["diagram"], table["diagram"]["colour"]
    groups = ["" if column is None else cells[column] for cells in table["rows"]]
    colours = assign_colours(groups)
    return [
        {
            "name": cells[0],
            "cells": cells,
            "label": diagram["label"].format(*cells),
            "note": diagram["note"].format(*cells),
            "colour": colours.get(group, 1),
            "description": describe_row(table, cells),
        }
        for cells, group in zip(table["rows"], groups, strict=True)
    ]
