"""Turns the tables of a prediction into pictures, and places its options in them."""

from collections.abc import Collection, Sequence
from typing import Any

from labs.engine.measures import Table
from lessons.questions.pictures import axes, grids, ring, trees
from lessons.questions.pictures.rows import Layout, StoredTable, describe_row

KINDS = {  # the template and the layout
    "bars": ("axis", axes.lay_out_bars),
    "timeline": ("axis", axes.lay_out_timeline),
    "cells": ("cells", grids.lay_out_cells),
    "tiles": ("tiles", grids.lay_out_tiles),
    "spacetime": ("space_time", grids.lay_out_space_time),
    "ring": ("ring", ring.lay_out_ring),
    "tree": ("tree", trees.lay_out_tree),
}


def encode_table(table: Table) -> dict[str, Any]:
    return {
        "title": table.title,
        "columns": list(table.columns),
        "rows": [list(row) for row in table.rows],
        **({"diagram": table.diagram.encode()} if table.diagram else {}),
    }


def draw_table(table: StoredTable) -> Layout:
    kind = table["diagram"]["kind"]
    template, lay_out = KINDS[kind]
    return lay_out(table) | {
        "kind": kind,
        "template": f"quizzes/pictures/{template}.html",
        "table": table,
    }


def divide_tables(
    tables: Sequence[StoredTable], is_answered_in_picture: bool
) -> tuple[list[StoredTable], list[StoredTable]]:
    """The plain tables that stand before the pictures, and those that follow the last one."""
    drawn = [position for position, table in enumerate(tables) if "diagram" in table]
    end = drawn[-1] if drawn and not is_answered_in_picture else len(tables)
    return [table for table in tables[:end] if "diagram" not in table], list(tables[end + 1 :])


def place_options(
    pictures: Sequence[Layout], options: Sequence[str], chosen: Collection[str]
) -> list[str]:
    """Make the rows that are named like options selectable, and return the other options.

    Only the last picture takes answers, because it stands next to the question.
    """
    rows = [row for picture in pictures[-1:] for row in picture["rows"] if row["name"] in options]
    names = {row["name"] for row in rows}
    if len(names) < len(rows):  # an option would have two inputs
        return list(options)
    for row in rows:
        row.update(is_option=True, is_chosen=row["name"] in chosen)
    return [option for option in options if option not in names]


def describe_table(table: StoredTable) -> str:
    return "\n".join([table["title"], *(f"- {describe_row(table, row)}" for row in table["rows"])])
