"""A hash ring, clockwise from the top, with the keys outside and the shards' points inside.

Angles are in turns. A label moves aside for its neighbours, and a line leads to its true place.
"""

import math
from collections.abc import Sequence
from statistics import fmean

from lessons.questions.pictures.rows import Layout, StoredTable, assign_colours, label_rows

RADIUS, KEY_RADIUS, POINT_RADIUS = 112, 166, 80
KEY_GAP, POINT_GAP = 0.078, 0.076  # the turns that a label needs


def locate(angle: float, radius: float) -> Layout:
    x, y = radius * math.sin(angle * math.tau), -radius * math.cos(angle * math.tau)
    return {"x": f"{x:.1f}", "y": f"{y:.1f}"}


def spread_angles(angles: Sequence[float], gap: float) -> list[float]:
    """Move ascending angles at least `gap` apart, or as far as the circle allows, in order."""
    count = len(angles)
    if not count:
        return []
    gap = min(gap, 1 / count)
    # Without the gaps before it, each angle must be at least the previous one. Neighbours that
    # violate this share their mean (isotonic regression). Three laps let them push across zero.
    laps = [lap + angle for lap in (-1, 0, 1) for angle in angles]
    groups: list[list[float]] = []
    for position, angle in enumerate(laps):
        groups.append([angle - position * gap])
        while len(groups) > 1 and fmean(groups[-2]) > fmean(groups[-1]):
            groups[-2:] = [groups[-2] + groups[-1]]
    means = [fmean(group) for group in groups for _ in group]
    return [means[position] + position * gap for position in range(count, 2 * count)]


def trace_arc(start: float, end: float) -> str:
    """In two halves, because one SVG arc cannot be a whole circle."""
    length = (end - start) % 1 or 1
    stops = ("{x} {y}".format(**locate(start + length * part, RADIUS)) for part in (0, 0.5, 1))
    return "M" + f"A{RADIUS} {RADIUS} 0 0 1 ".join(stops)


def place_labels(rows: Sequence[Layout], radius: float, gap: float) -> None:
    for row, angle in zip(rows, spread_angles([row["angle"] for row in rows], gap), strict=True):
        row.update(dot=locate(row["angle"], RADIUS), centre=locate(angle, radius))


def lay_out_ring(table: StoredTable) -> Layout:
    diagram, rows = table["diagram"], label_rows(table)
    for row in rows:
        place, role = row["cells"][diagram["place"]], row["cells"][diagram["role"]]
        row.update(text=place, role=role, angle=int(place) / diagram["size"])
    rows.sort(key=lambda row: row["angle"])
    keys = [row for row in rows if row["role"] == "key"]
    points = [row for row in rows if row["role"] != "key"]
    place_labels(keys, KEY_RADIUS, KEY_GAP)
    place_labels(points, POINT_RADIUS, POINT_GAP)
    colours = assign_colours(point["name"] for point in points)
    for point in points:
        point["colour"] = colours[point["name"]]
    owners = [point for point in points if point["role"] != "spare"]
    for position, owner in enumerate(owners):
        owner["arc"] = trace_arc(owners[position - 1]["angle"], owner["angle"])
    return {"rows": keys, "points": points, "has_spare": len(owners) < len(points)}
