"""Lays a design out as a still diagram, which `studio/parts/diagram.html` draws.

The board needs JavaScript. This diagram does not, and runs from the clients downwards, so that it
fits a phone, a printed page and a file.
"""

from collections.abc import Iterator
from typing import Any

from django.utils.text import Truncator

from labs.catalog.studio.design import Component, Design

BOX_HEIGHT = 48  # as the template draws it
COLUMN_WIDTH, ROW_HEIGHT = 168, 80
LABEL_MAX = 26
SIZES = {"machines": "machine", "shards": "shard", "replicas": "replica"}


def lay_out(design: Design) -> dict[str, Any]:
    rows = list(list_rows(design))
    width = COLUMN_WIDTH * max(map(len, rows), default=1)
    boxes: dict[str, dict[str, Any]] = {
        component.id: {
            "x": (width + (2 * column + 1 - len(row)) * COLUMN_WIDTH) // 2,
            "y": depth * ROW_HEIGHT + ROW_HEIGHT // 2,
            "label": Truncator(component.name or component.type.title).chars(LABEL_MAX),
            "detail": describe_component(component),
            **describe_look(component),
        }
        for depth, row in enumerate(rows)
        for column, component in enumerate(row)
    }
    wires = [draw_wire(boxes[wire.source], boxes[wire.target]) for wire in design.wires]
    height = ROW_HEIGHT * len(rows)
    return {"width": width, "height": height, "boxes": list(boxes.values()), "wires": wires}


def list_rows(design: Design) -> Iterator[list[Component]]:
    """Breadth first, so that no wire skips a row on its way down."""
    left = sorted(design.boxes, key=lambda component: (component.y, component.x))
    reached = {component.id for component in left} - {wire.target for wire in design.wires}
    while left:
        row = [component for component in left if component.id in reached] or left[:1]
        yield row
        placed = {component.id for component in row}
        left = [component for component in left if component.id not in placed]
        reached = {wire.target for wire in design.wires if wire.source in placed}


def describe_look(component: Component) -> dict[str, str]:
    return {"group": component.type.group.lower(), "icon": component.type.icon}


def describe_component(component: Component) -> str:
    counts = {
        SIZES[setting.name]: component[setting.name]
        for setting in component.type.settings
        if setting.name in SIZES
    }
    if counts.get("replica"):  # the setting counts the followers, and the leader is a replica too
        counts["replica"] += 1
    if component.type.placed == "zones" and len(component.zones) > 1:
        counts["zone"] = len(component.zones)
    sizes = [f"{count} {noun}{'s' * (count > 1)}" for noun, count in counts.items() if count]
    has_own_name = component.name not in ("", component.type.title)
    return ", ".join(sizes[:2]) or (component.type.title if has_own_name else "")


def draw_wire(source: dict[str, Any], target: dict[str, Any]) -> dict[str, str]:
    """At right angles between the facing edges of two boxes, or below two boxes of one row."""
    leaves = 1 if target["y"] >= source["y"] else -1
    enters = -1 if target["y"] > source["y"] else 1
    start, end = source["y"] + leaves * BOX_HEIGHT // 2, target["y"] + enters * BOX_HEIGHT // 2
    lane = start + leaves * (6 + source["x"] // COLUMN_WIDTH % 4 * 4)  # one for each caller
    text = f"{source['label']} calls {target['label']}."
    return {"path": f"M{source['x']} {start} V{lane} H{target['x']} V{end}", "text": text}
