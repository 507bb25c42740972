"""Finds a student's own design, and lays it out as a still diagram for the report.

The board needs JavaScript and a wide screen. This diagram runs from the clients downwards instead,
so that it fits a phone and a printed page.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django.db.models import Q
from django.utils.text import Truncator

from academy.learning.summaries import Summary
from academy.quizzes.marking import mastery
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import closing
from academy.studio.models import Judgement
from labs.catalog.studio.design import Component, Design, read_design

BOX_HEIGHT = 48  # as the template draws it
COLUMN_WIDTH, ROW_HEIGHT = 168, 80
LABEL_MAX = 18
MEASURES = ("p99_ms", "p99_ms_max", "availability_percent", "availability_percent_min")
SIZES = {"machines": "machine", "shards": "shard", "replicas": "replica"}


def find_judgement(summary: Summary) -> Judgement | None:
    """The newest accepted design, preferably for one of the route's briefs. A graded design counts
    once its mark is released and no class can submit to that quiz any more.
    """
    path = summary.path
    still_open = closing.select_open(
        QuizSchedule.objects.filter(
            school_class__archived_at=None, school_class__is_sample=False, ungraded_at=None
        ),
        path.now,
    )
    is_released = Q(kind=Judgement.Kind.MARK, item__attempt__in=mastery.seen(path.user))
    is_released &= ~Q(item__attempt__quiz__in=still_open.values("quiz"))
    is_practice = Q(kind=Judgement.Kind.DESIGN, item=None)
    accepted = Judgement.objects.filter(
        is_practice | is_released, user=path.user, verdict__met=True
    )
    briefs = [step.name for step in summary.steps if step.kind == "brief"]
    return accepted.filter(brief__slug__in=briefs).first() or accepted.first()


def describe_design(judgement: Judgement) -> dict[str, Any]:
    """Takes only the names of the brief, which may have hidden scenarios."""
    verdict = judgement.verdict
    scenarios = verdict.get("days", [])
    return {
        "slug": judgement.brief.get("slug", ""),
        "title": judgement.brief.get("title", ""),
        "scenarios": len(scenarios),
        "cost_dollars": verdict.get("cost_dollars"),
        "budget_dollars": verdict.get("budget_dollars"),
        "ordinary_day": {name: day.get(name) for day in scenarios[:1] for name in MEASURES},
        "diagram": lay_out(read_design(judgement.drawing)),
    }


def lay_out(design: Design) -> dict[str, Any]:
    rows = list(list_rows(design))
    width = COLUMN_WIDTH * max(map(len, rows), default=1)
    boxes: dict[str, dict[str, Any]] = {
        component.id: {
            "x": (width + (2 * column + 1 - len(row)) * COLUMN_WIDTH) // 2,
            "y": depth * ROW_HEIGHT + ROW_HEIGHT // 2,
            "label": Truncator(component.name or component.type.title).chars(LABEL_MAX),
            "detail": describe_component(component),
            "group": component.type.group.lower(),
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


def describe_component(component: Component) -> str:
    counts = {
        SIZES[setting.name]: component[setting.name]
        for setting in component.type.settings
        if setting.name in SIZES
    }
    if component.type.placed == "zones" and len(component.zones) > 1:
        counts["zone"] = len(component.zones)
    sizes = [f"{count} {noun}{'s' * (count > 1)}" for noun, count in counts.items() if count]
    has_own_name = component.name not in ("", component.type.title)
    return ", ".join(sizes[:2]) or (component.type.title if has_own_name else "")


def draw_wire(source: dict[str, Any], target: dict[str, Any]) -> dict[str, str]:
    """A curve between the facing edges of two boxes, or below two boxes of one row."""
    leaves = 1 if target["y"] >= source["y"] else -1
    enters = -1 if target["y"] > source["y"] else 1
    points = (
        (source["x"], source["y"] + leaves * BOX_HEIGHT // 2),
        (source["x"], source["y"] + leaves * ROW_HEIGHT // 2),
        (target["x"], target["y"] + enters * (ROW_HEIGHT // 2 + 4)),
        (target["x"], target["y"] + enters * BOX_HEIGHT // 2),
    )
    start, *curve = (f"{x} {y}" for x, y in points)
    text = f"{source['label']} calls {target['label']}."
    return {"path": f"M{start} C{' '.join(curve)}", "text": text}
