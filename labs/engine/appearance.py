"""Build the tables that say how a lab's messages, notes, roles and panels are drawn."""

from collections.abc import Collection, Sequence
from typing import Any

type Style = dict[str, Any]


def style_messages(*rows: tuple[type, str, str, str]) -> dict[type, Style]:
    """Build `Lab.messages` from rows of message class, tone, shape and text."""
    return {kind: {"tone": tone, "shape": shape, "text": text} for kind, tone, shape, text in rows}


def style_notes(*rows: tuple[str, str, str], routine: Collection[str] = ()) -> dict[str, Style]:
    """Build `Lab.notes` from rows of name, mark and text. A note with an empty mark stays off the
    timeline, and a `routine` one never replaces another in the line below the cluster.
    """
    notes: dict[str, Style] = {name: {"text": text, "mark": mark} for name, mark, text in rows}
    for name in routine:
        notes[name]["routine"] = True
    return notes


def style_roles(*rows: tuple[str, str, str, str]) -> dict[str, Style]:
    """Build a topology's `roles` from rows of role, tone, shape and the word inside the node."""
    return {role: {"tone": tone, "shape": shape, "word": word} for role, tone, shape, word in rows}


def table_panel(title: str, /, **labels: str) -> Style:
    """Build a panel that shows these snapshot fields, under their labels, for every server."""
    fields = [{"name": name, "label": label} for name, label in labels.items()]
    return {"panel": "table", "title": title, "fields": fields}


def rows_panel(
    title: str, field: str, columns: list[str], *, role: str = "", text: str = "", empty: str = ""
) -> Style:
    """Build a panel that lists the rows in a snapshot field. With `role`, it shows only the first
    node that has this role.
    """
    options = {"of": {"role": role} if role else None, "text": text, "empty": empty}
    panel = {"panel": "rows", "title": title, "rows": field, "columns": columns}
    return panel | {name: value for name, value in options.items() if value}


def percentile_chart(title: str, metric: str, marks: Sequence[str] = ()) -> Style:
    """Build a chart of p50, p95 and p99 of a metric in µs, shown in ms. `marks` names the notes
    that it marks on its time axis.
    """
    series = [{"metric": f"{metric}.p{p}", "label": f"p{p}"} for p in (50, 95, 99)]
    panel = {"panel": "chart", "title": title, "unit": "ms", "per": 1000, "min": 0}
    return panel | {"series": series} | ({"marks": list(marks)} if marks else {})
