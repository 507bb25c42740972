"""The geometry of a chart with one value for each minute of a night."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

BEGINS = 2 * 60 + 45  # the clock at minute 0
LEFT, WIDTH, BOTTOM, HEIGHT = 4, 292, 112, 80


def format_clock(minute: int) -> str:
    return "{:02}:{:02}".format(*divmod(BEGINS + minute, 60))


def draw_chart(
    title: str,
    unit: str,
    values: Sequence[int],
    *,
    tone: str,
    axis: tuple[int, int],
    marks: Sequence[tuple[int, str]] = (),
    threshold: int | None = None,
) -> dict[str, Any]:
    """The axis reaches at least as far as `axis`. A mark is a minute with its label."""
    low, top, step = min(axis[0], *values), max(axis[1], *values), WIDTH / len(values)

    def place(value: int) -> int:
        return round(BOTTOM - HEIGHT * (value - low) / (top - low))

    points = (f"{LEFT + step * (at + 0.5):.1f},{place(one)}" for at, one in enumerate(values))
    return {
        "title": title,
        "unit": unit,
        "tone": tone,
        "low": low,
        "top": f"{top:,}",
        "last": f"{values[-1]:,}",
        "spoken": ", ".join(map(str, values)),
        "points": " ".join(points),
        "threshold": None if threshold is None else place(threshold),
        "begins": format_clock(0),
        "ends": format_clock(len(values)),
        # Where the minutes are narrower than a letter, the labels take turns in two rows.
        "marks": [
            (round(LEFT + step * minute), 12 if step < 11 and minute % 2 else 24, label)
            for minute, label in marks
        ],
    }
