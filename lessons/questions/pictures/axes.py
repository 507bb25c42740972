"""Bars and timelines: rows along one axis. Positions are percentages, so text keeps its size."""

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass

from lessons.questions.pictures.rows import Layout, StoredTable, label_rows

NUMBER = re.compile(r"-?\d[\d,]*(\.\d+)?")
STEPS_MAX = 5  # more labels would touch each other on a phone


@dataclass(frozen=True, slots=True)
class Axis:
    low: float
    high: float

    def locate(self, number: float) -> str:
        return f"{100 * (number - self.low) / (self.high - self.low):.1f}%"

    def anchor_text(self, start: float, end: float) -> tuple[str, str]:
        """Where the label of a span is attached, so that it stays above the axis."""
        middle = (start + end) / 2
        third = min(2, int(3 * (middle - self.low) / (self.high - self.low)))
        return ("start", "middle", "end")[third], self.locate((start, middle, end)[third])

    def list_ticks(self) -> list[Layout]:
        least = (self.high - self.low) / STEPS_MAX
        power = 10 ** math.floor(math.log10(least))
        step = next(power * factor for factor in (1, 2, 5, 10) if power * factor >= least)
        multiples = range(math.ceil(self.low / step), math.floor(self.high / step) + 1)
        return [
            {"x": self.locate(count * step), "text": f"{count * step:g}"} for count in multiples
        ]


def read_number(cell: str) -> float | None:
    found = NUMBER.match(cell)
    return float(found[0].replace(",", "")) if found else None


def fit_axis(origin: float, cells: Sequence[str]) -> Axis:
    numbers = [origin, *(number for number in map(read_number, cells) if number is not None)]
    low, high = min(numbers), max(numbers)
    return Axis(low, high if high > low else low + 1)


def lay_out_bars(table: StoredTable) -> Layout:
    column, origin, rows = table["diagram"]["value"], table["diagram"]["origin"], label_rows(table)
    axis = fit_axis(origin, [cells[column] for cells in table["rows"]])
    for row in rows:
        text = row["cells"][column]
        if (number := read_number(text)) is not None:
            row.update(start=axis.locate(origin), end=axis.locate(number), text=text)
    return {"rows": rows, "ticks": axis.list_ticks(), "axis": table["columns"][column]}


def lay_out_timeline(table: StoredTable) -> Layout:
    at, until, rows = table["diagram"]["at"], table["diagram"]["until"], label_rows(table)
    columns = [at] if until is None else [at, until]
    axis = fit_axis(0, [cells[column] for cells in table["rows"] for column in columns])
    for row in rows:
        texts = [row["cells"][column] for column in columns]
        start, end = read_number(texts[0]), read_number(texts[-1])
        if start is not None and end is not None:
            row.update(start=axis.locate(start), end=axis.locate(end), text=" – ".join(texts))
            row["anchor"], row["text_x"] = axis.anchor_text(start, end)
    title = " – ".join(table["columns"][column] for column in columns)
    return {"rows": rows, "ticks": axis.list_ticks(), "axis": title, "has_spans": until is not None}
