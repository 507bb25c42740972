"""What the page of a shift shows while the cause is hidden. Of a change it takes only its line."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from string import ascii_uppercase
from typing import Any

from academy.oncall import forms
from academy.oncall.charts import draw_chart, format_clock
from academy.oncall.models import Shift
from labs.catalog.studio.design import Design
from labs.studio.incidents import judge
from labs.studio.incidents.actions import ARRIVAL, HANDOVER, MINUTES, Action, write_script
from labs.studio.incidents.files import GATEWAY, MINUTES_OF_CHANGES, USERS, Setting

PAGE_PERCENT, PAGE_MINUTES = 5, 2
BUDGET_PERCENT_MINUTES = 30 * 24 * 60 * 0.05  # of a month with 99.95 % availability
SIGNALS = {  # title, unit, and the least that a chart's axis reaches
    "requests": ("Requests", "per second", 30),
    "errors": ("Errors", "%", 30),
    "latency": ("Latency, p99", "ms", 500),
    "queue": ("Queue", "waiting", 20),
    "cpu": ("CPU", "%", 100),
    "machines": ("Machines", "up", 4),
}
TABS = ("metrics", "logs", "traces", "configuration")


def sum_up_health(signals: dict[str, list[int]]) -> tuple[str, str]:
    """The colour and the words of a component on the map."""
    now = {name: values[-1] for name, values in signals.items()}
    if now["errors"] >= PAGE_PERCENT:
        return "bad", f"{now['errors']} % errors"
    if "machines" in now and now["machines"] < signals["machines"][0]:
        return "slow", f"{now['machines']} of {signals['machines'][0]} up"
    if now["latency"] > max(500, 3 * max(signals["latency"][: MINUTES_OF_CHANGES[0]])):
        return "slow", f"p99 {now['latency']:,} ms"
    if not now["answers"] and now["requests"] > 2:
        return "slow", "no answers"
    return "ok", "healthy" if now["requests"] else "idle"


def draw_map(design: Design, metrics: dict[str, Any]) -> dict[str, Any]:
    boxes: dict[str, dict[str, Any]] = {}
    for box in design.boxes:
        state, text = sum_up_health(metrics[box.id])
        x, y = 180 + box.y * 3 // 4, 30 + box.x * 3 // 8
        boxes[box.id] = {"id": box.id, "x": x, "y": y, "state": state, "text": text}
    wires = []
    for wire in design.wires:
        rates = metrics[wire.target]["requests"]
        is_heavy = rates[-1] > 2 * max(5, *rates[1 : MINUTES_OF_CHANGES[0]])
        wires.append((boxes[wire.source], boxes[wire.target], rates[-1], is_heavy))
    height = max(box["y"] for box in boxes.values()) + 32
    return {"boxes": boxes.values(), "wires": wires, "height": height}


def describe_settings(settings: Sequence[Setting], design: Design) -> str:
    fields = {
        field["key"]: (group["title"], field["about"])
        for group in forms.list_settings(design)
        for field in group["fields"]
    }
    by_place: dict[str, list[str]] = {}
    for one in settings:
        place, about = fields.get(f"{one.of}.{one.name}", (one.of, None))
        words = forms.describe_value(about, one.value) if about else f"{one.name} {one.value}"
        by_place.setdefault(place, []).append(words)
    return " ".join(f"{place}: {', '.join(words)}." for place, words in by_place.items())


def describe_action(action: Action, design: Design) -> str:
    match action.what:
        case "rollback":
            return f"Rolled back change {ascii_uppercase[action.value]}."
        case "restart":
            return f"Restarted {action.of}."
        case "shed":
            return f"Shed {action.value} % of the load." if action.value else "Stopped shedding."
        case "wait":
            return "Waited."
    return describe_settings(action.settings, design)


def list_actions(taken: Sequence[Action], design: Design, errors: list[int]) -> list[Any]:
    """Each with the users' errors in the minute before it and in its last minute."""
    done, minute = [], ARRIVAL
    for action in taken:
        began, minute = minute, minute + MINUTES[action.what]
        done.append(
            {
                "clock": format_clock(began),
                "text": describe_action(action, design),
                "before": errors[began - 1],
                "after": errors[minute - 1],
                "effect": None if action.what == "wait" else minute - 1,
            }
        )
    return done


def list_changes(shift: Shift) -> list[dict[str, Any]]:
    undone = {action.value for action in shift.taken if action.what == "rollback"}
    return [
        {"index": index, "minute": one.at, "clock": format_clock(one.at), "text": one.text}
        | {"label": ascii_uppercase[index], "reversible": one.reversible and index not in undone}
        for index, one in enumerate(shift.variant.events)
    ]


def _draw_trace(trace: dict[str, Any]) -> dict[str, Any]:
    """A call without an answer is drawn to the end of its trace."""
    began_us = trace["spans"][0]["at_us"] if trace["spans"] else 0
    spans = []
    for span in trace["spans"]:
        x = min(99, (span["at_us"] - began_us) // 10 // max(1, trace["ms"]))
        width = 100 if span["ms"] is None else 100 * span["ms"] // max(1, trace["ms"])
        spans.append(span | {"x": x, "width": max(1, min(width, 100 - x))})
    return trace | {"spans": spans}


def build(shift: Shift, at: str, tab: str) -> dict[str, Any]:
    readings, variant = shift.readings, shift.variant
    metrics, taken = readings["metrics"], shift.taken[: readings["turns"]]
    design, errors = write_script(variant, taken).design, metrics[USERS]["errors"]
    box = next((one for one in design.boxes if one.id == at), design.boxes[0])
    changes, done = list_changes(shift), list_actions(taken, design, errors)
    marks = [(one["minute"], one["label"]) for one in changes]
    marks += [(one["effect"], "▾") for one in done if one["effect"]]
    pages = judge.find_alarms(errors[:ARRIVAL], PAGE_PERCENT, PAGE_MINUTES)
    paged = pages[0] if pages else ARRIVAL
    traces = [
        _draw_trace(trace)
        for trace in readings["traces"]
        if box.id in (USERS, GATEWAY)
        or any(s["to"].split(".")[0] == box.id for s in trace["spans"])
    ]
    return {
        "clock": format_clock(len(errors)),
        "paged": format_clock(paged),
        "bad_minutes": len([*takewhile(lambda one: one > PAGE_PERCENT, reversed(errors))]),
        "failing": errors[-1],
        "is_calm": max(errors[-2:]) <= PAGE_PERCENT,
        "is_over": len(errors) >= HANDOVER,
        "budget": max(0, round(100 - 100 * sum(errors) / BUDGET_PERCENT_MINUTES)),
        "map": draw_map(design, metrics),
        "at": box.id,
        "has_machines": box.type.placed == "zones",
        "tabs": TABS,
        "tab": tab if tab in TABS else TABS[0],
        "charts": [
            draw_chart(
                title,
                unit,
                metrics[box.id][name],
                tone=name,
                axis=(0, top),
                marks=marks,
                threshold=PAGE_PERCENT if name == "errors" else None,
            )
            for name, (title, unit, top) in SIGNALS.items()
            if name in metrics[box.id]
        ],
        "logs": [(format_clock(at), *line) for at, *line in reversed(readings["logs"][box.id])],
        "traces": traces,
        "groups": forms.list_settings(design, box.id),
        "changes": sorted([*changes, {"minute": paged}], key=lambda one: one["minute"]),
        "is_shedding": design.boxes[1]["per"] == "gateway",
        "done": done,
        "minutes": MINUTES,
        "more_percent": judge.BUDGET_PERCENT - 100,
        "has_post_mortem": bool(shift.post_mortem),
        "hints": variant.incident.hints,
    }
