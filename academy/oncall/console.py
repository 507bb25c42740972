"""What the page of a shift shows while the cause is hidden. Of a change it takes only its line."""

from collections.abc import Mapping, Sequence
from itertools import takewhile
from string import ascii_uppercase
from typing import Any

from academy.oncall import forms
from academy.oncall.charts import draw_chart, format_clock
from academy.oncall.models import Shift
from academy.oncall.service_map import describe_component, draw_map
from labs.catalog.studio.design import Design
from labs.studio.incidents.actions import (
    ARRIVAL,
    CAPACITY,
    HANDOVER,
    MINUTES,
    Action,
    compute_quota,
    count_cores,
    write_script,
)
from labs.studio.incidents.alerts import PAGE_MINUTES, PAGE_PERCENT, find_alarms
from labs.studio.incidents.files import GATEWAY, USERS, Setting, ShopNight, get_value

BUDGET_PERCENT_MINUTES = 30 * 24 * 60 * 0.05  # of a month with 99.95 % availability
SIGNALS = {  # title, unit, and the least that a chart's axis reaches
    "requests": ("Requests", "per second", 30),
    "errors": ("Errors", "%", 30),
    "latency": ("Latency, p99", "ms", 500),
    "hits": ("Hit rate", "%", 100),
    "lag": ("Replication lag", "s", 5),
    "queue": ("Queue", "waiting", 20),
    "age": ("Oldest job", "s", 5),
    "cpu": ("CPU, mean", "%", 100),
    "machines": ("Machines", "up", 4),
}
ACTION = "▾"  # its mark in a chart
TABS = ("metrics", "logs", "traces", "configuration")
SHOP_HINTS = (
    "Begin at the users. Their logs and traces say which requests suffer, and whether these fail, "
    "come late, or are confirmed and then not done.",
    "Follow the table of calls downwards, to the last component that is slow or fails. Then "
    "compare its machines with each other, and its charts with those of the first minutes.",
    "A restart brings back a machine that has stopped, but a slow or failing one stays so. Can its "
    "callers avoid it, can other machines take its work, or is there work that need not be done?",
)


def describe_settings(settings: Sequence[Setting], design: Design) -> str:
    fields = {
        (part.id, about.name): (forms.name_part(part), about)
        for parts in (design.boxes, design.wires)
        for part in parts
        for about in forms.list_known(part)
    }
    by_place: dict[str, list[str]] = {}
    for one in settings:
        place, about = fields.get((one.of, one.name), (one.of, None))
        words = forms.describe_value(about, one.value) if about else f"{one.name} {one.value}"
        by_place.setdefault(place, []).append(words)
    return " ".join(f"{place}: {', '.join(words)}." for place, words in by_place.items())


def describe_action(action: Action, design: Design) -> str:
    match action.what:
        case "rollback":
            return f"Rolled back change {ascii_uppercase[action.value]}."
        case "redeploy":
            return f"Deployed change {ascii_uppercase[action.value]} again."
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
    undone = write_script(shift.plan, shift.taken).rolled_back
    return [
        {"index": index, "minute": one.at, "clock": format_clock(one.at), "text": one.text}
        | {"label": ascii_uppercase[index], "reversible": one.reversible and index not in undone}
        for index, one in enumerate(shift.plan.events)
    ]


def list_changes_in_force(shift: Shift) -> list[dict[str, Any]]:
    """Each with the fields of the form that undoes it."""
    script, design = write_script(shift.plan, shift.taken), shift.plan.design
    found: list[dict[str, Any]] = [
        {
            "text": describe_action(Action(what="rollback", value=index), design),
            "fields": {"what": "redeploy", "value": index},
            "minutes": MINUTES["redeploy"],
        }
        for index in script.rolled_back
    ]
    for setting in script.overrides:
        usual = forms.format_value(get_value(design, setting.of, setting.name))
        found.append(
            {
                "text": describe_settings([setting], design),
                "fields": {"what": "set", f"{setting.of}.{setting.name}": usual},
                "minutes": MINUTES["scale" if setting.name in CAPACITY else "set"],
            }
        )
    return found


def _list_logs(lines: list[Any], is_brief: bool) -> list[tuple[str, str, str, bool]]:
    """The newest first, each with whether it is routine. A brief log leaves those out."""
    found = [
        (format_clock(at), machine, text, text.startswith("INFO")) for at, machine, text in lines
    ]
    return [line for line in reversed(found) if not (is_brief and line[-1])]


def _list_minutes(signals: dict[str, list[int]], marks: list[tuple[int, str]]) -> list[Any]:
    """The charts as the rows of one table: the clock, the change of that minute, and the values."""
    labels = {at: "your action" if mark == ACTION else f"change {mark}" for at, mark in marks}
    rows = zip(*(signals[name] for name in SIGNALS if name in signals), strict=True)
    return [(format_clock(at), labels.get(at, ""), values) for at, values in enumerate(rows)]


def _draw_trace(trace: dict[str, Any]) -> dict[str, Any]:
    """A call without an answer is drawn to the end of its trace."""
    began_us = trace["spans"][0]["at_us"] if trace["spans"] else 0
    spans = []
    for span in trace["spans"]:
        x = min(99, (span["at_us"] - began_us) // 10 // max(1, trace["ms"]))
        width = 100 if span["ms"] is None else 100 * span["ms"] // max(1, trace["ms"])
        spans.append(span | {"x": x, "width": max(1, min(width, 100 - x))})
    return trace | {"spans": spans}


def gather_clues(shift: Shift) -> dict[str, Any]:
    """The evidence of an introductory night, which shows all services side by side."""
    readings, variant = shift.readings, shift.variant
    crashes = {
        event.of: format_clock(event.at) for event in variant.events if event.what == "crash"
    }
    services = [
        call
        | {"failed": call["errors"] + call["timeouts"], "crashed": crashes.get(call["name"])}
        | {"machines": [row for row in readings["machines"] if row["of"] == call["name"]]}
        for call in readings["calls"]
        if call["of"] == GATEWAY
    ]
    errors = readings["metrics"][USERS]["errors"]
    script = write_script(variant, shift.taken[: readings["turns"]])
    return {
        "services": services,
        "chart": draw_chart("Failed requests", "%", errors, tone="errors", axis=(0, 30)),
        "is_fixed": variant.trigger in script.rolled_back,
    }


def list_hints(shift: Shift) -> tuple[str, ...]:
    if isinstance(shift.plan, ShopNight):
        return SHOP_HINTS
    return () if shift.attempt and shift.attempt.quiz.is_exam else shift.plan.incident.hints


def build(
    shift: Shift,
    at: str,
    tab: str,
    is_brief: bool = False,
    typed: Mapping[str, Any] | None = None,
) -> dict[str, Any]:
    """`typed` has the settings of a form that was refused."""
    readings, variant = shift.readings, shift.plan
    metrics, taken = readings["metrics"], shift.taken[: readings["turns"]]
    design, errors = write_script(variant, taken).design, metrics[USERS]["errors"]
    boxes = {one.id: one for one in design.boxes}
    box = boxes.get(at, boxes[USERS])
    changes, done = list_changes(shift), list_actions(taken, design, errors)
    marks = [(one["minute"], one["label"]) for one in changes]
    marks += [(one["effect"], ACTION) for one in done if one["effect"]]
    pages = find_alarms(errors[:ARRIVAL], PAGE_PERCENT, PAGE_MINUTES)
    paged = pages[0] if pages else ARRIVAL
    bad_minutes = len([*takewhile(lambda one: one > PAGE_PERCENT, reversed(errors))])
    traces = [
        _draw_trace(trace)
        for trace in readings["traces"]
        if box.id == USERS or any(s["to"].split(".")[0] == box.id for s in trace["spans"])
    ]
    return {
        "clock": format_clock(len(errors)),
        "paged": format_clock(paged),
        "bad_minutes": bad_minutes,
        "had_lull": len(errors) - bad_minutes >= paged,
        "failing": errors[-1],
        "is_calm": max(errors[-2:]) <= PAGE_PERCENT,
        "is_over": len(errors) >= HANDOVER,
        "budget": max(0, round(100 - 100 * sum(errors) / BUDGET_PERCENT_MINUTES)),
        "map": draw_map(variant, design, metrics),
        "about": describe_component(variant, box),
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
        "by_minute": _list_minutes(metrics[box.id], marks),
        "machines": [row for row in readings.get("machines", ()) if row["of"] == box.id],
        "calls": [row for row in readings.get("calls", ()) if row["of"] == box.id],
        "logs": _list_logs(readings["logs"].get(box.id, []), is_brief),
        "is_brief": is_brief,
        "is_external": box.role == "provider",
        "traces": traces,
        "groups": forms.fill_settings(
            forms.list_settings(design, variant.brief, box.id), typed or {}
        ),
        "entrance": next(wire.target for wire in design.wires if wire.source == USERS),
        "changes": sorted([*changes, {"minute": paged}], key=lambda one: one["minute"]),
        "is_shedding": not shift.is_at_shop and boxes[GATEWAY]["per"] == "gateway",
        "done": done,
        "minutes": MINUTES,
        "rules": variant.rules,
        "spare_cores": max(0, compute_quota(variant) - count_cores(variant, design)),
        "in_force": list_changes_in_force(shift),
        "has_post_mortem": bool(shift.post_mortem),
        "hints": list_hints(shift),
        "late_ms": variant.brief.objectives.p99_ms,
    }
