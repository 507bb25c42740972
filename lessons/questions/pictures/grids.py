"""Pictures that show an order and have no scale: cells, tiles and space-time diagrams."""

import math

from lessons.questions.pictures.rows import Layout, StoredTable, assign_colours, label_rows

LANE_WIDTH, EVENT_HEIGHT, HEAD_HEIGHT = 120, 36, 48


def lay_out_cells(table: StoredTable) -> Layout:
    first, rows = table["diagram"]["first"], label_rows(table)
    colours = assign_colours(cell for cells in table["rows"] for cell in cells[first:])
    for row in rows:
        row["strip"] = [
            {"text": cell, "colour": colours.get(cell)} for cell in row["cells"][first:]
        ]
    return {"rows": rows, "heads": table["columns"][first:]}


def lay_out_tiles(table: StoredTable) -> Layout:
    text = table["diagram"]["text"]
    return {"rows": [row | {"text": text.format(*row["cells"])} for row in label_rows(table)]}


def lay_out_space_time(table: StoredTable) -> Layout:
    process, cause = table["diagram"]["process"], table["diagram"]["cause"]
    names = sorted({cells[process] for cells in table["rows"]})
    lanes = {name: LANE_WIDTH * position + LANE_WIDTH // 2 for position, name in enumerate(names)}
    events: dict[str, Layout] = {}
    for position, event in enumerate(label_rows(table)):
        event.update(x=lanes[event["cells"][process]], y=HEAD_HEIGHT + EVENT_HEIGHT * position)
        if source := events.get(event["cells"][cause].rpartition(" ")[2]):
            across, down = event["x"] - source["x"], event["y"] - source["y"]
            event["arrow"] = {
                "degrees": f"{math.degrees(math.atan2(down, across)):.1f}",
                "length": round(math.hypot(across, down)),
            }
        events[event["name"]] = event
    return {
        "rows": [],  # events cannot be selected
        "events": list(events.values()),
        "lanes": list(lanes.items()),
        "width": LANE_WIDTH * len(lanes),
        "height": HEAD_HEIGHT + EVENT_HEIGHT * len(events),
    }
