"""The geometry of a chart with one value for each minute of a night."""

from collections.abc import Sequence
from statistics import fmean
from typing import Any

BEGINS = 2 * 60 + 45  # the clock at minute 0
LEFT, WIDTH, BOTTOM, HEIGHT = 4, 292, 112, 80


def format_clock(minute: int) -> str:
    return "{:02}:{:02}".format(*divmod(BEGINS + minute, 60))


def find_steps(values: Sequence[int], least: float, depth: int = 2) -> list[int]:
    """The minutes at which the mean changes by at least `least`, by binary segmentation."""

    def measure_step(at: int) -> float:
        return abs(fmean(values[:at]) - fmean(values[at:]))

    if not depth or len(values) < 2:
        return []
    at = max(range(1, len(values)), key=lambda at: measure_step(at) ** 2 * at * (len(values) - at))
    if measure_step(at) < least:
        return []
    later = find_steps(values[at:], least, depth - 1)
    return [*find_steps(values[:at], least, depth - 1), at, *(at + step for step in later)]


def describe_series(values: Sequence[int], unit: str, height: int) -> str:
    """The shape of a line in words. A step counts if it covers a quarter of the chart's height."""
    starts = [0, *find_steps(values, height / 4)]
    phases = []
    for start, end in zip(starts, [*starts[1:], len(values)], strict=True):
        low, high = min(values[start:end]), max(values[start:end])
        level = f"{low:,}" if low == high else f"{low:,} to {high:,}"
        phases.append(f"{level} {unit} from {format_clock(start)}")
    return ", then ".join(phases)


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
        "spoken": describe_series(values, unit, top - low),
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
