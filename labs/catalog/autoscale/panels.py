"""How the lab looks, and what its names are called."""

from typing import Any

from labs.engine.appearance import style_notes
from labs.parts import panels
from labs.parts.autoscaling.replica import OFF, PHASES, RUNNING, STARTING, STOPPING
from labs.parts.clients.rounds import ROUND_LABELS, ROUND_NOTES
from labs.parts.switches import RULES_OFF

MARKS = ["scaled", "applied", "lost"]
CONTROL = {"role": "controller"}
OF_PLACE = panels.make_role("", "circle")
TOPOLOGY: dict[str, Any] = {
    "role": "role",
    "off": RULES_OFF,
    "names": panels.NAMES,
    "badge": "{says}",
    "columns": (("balancer", "controller"), PHASES),
    "roles": {
        "controller": {"tone": "leader", "shape": "hexagon", "word": "controller"},
        "balancer": {"tone": "candidate", "shape": "diamond", "word": "balancer"},
        OFF: {"tone": "client", "shape": "square", "word": "off"},
        STARTING: {"tone": "candidate", "shape": "circle", "word": "starts"},
        RUNNING: OF_PLACE,
        STOPPING: {"tone": "candidate", "shape": "octagon", "word": "stops"},
    },
}
PANELS = (
    panels.make_chart(
        "Replicas",
        "",
        {"of": CONTROL, "field": "replicas", "label": "Desired"},
        {"of": CONTROL, "field": "running", "label": "Running and paid for"},
        {"of": CONTROL, "field": "ready", "label": "Ready", "main": True},
        marks=MARKS,
    ),
    {"panel": "difference", "title": "Desired and actual state", "rows": "difference"},
    {**panels.make_outcomes_chart("page", "Requests"), "marks": MARKS},
    panels.make_latency_chart("page", "Latency"),
    panels.make_chart(
        "Bill",
        "$ a month",
        {"of": CONTROL, "field": "cost_dollars", "label": "Replicas", "main": True},
        {"of": {"role": "balancer"}, "field": "functions_dollars", "label": "Functions"},
        text="The monthly cost at the current rate. The same requests are also served by "
        "functions that are paid by request.",
    ),
    panels.make_chart(
        "Replicas or functions",
        "ms",
        {"metric": "ok.page_us.p99", "label": "Replicas", "main": True},
        {"metric": "function_us.p99", "label": "Functions"},
        text="The p99 latency. A request waits during a function's cold start.",
        per=1000,
    ),
    panels.make_load_panel(*PHASES),
    panels.WATERFALL,
    panels.EVENTS,
    panels.CHECKS,
)
OUTCOMES: tuple[dict[str, Any], ...] = (
    {"sum": "done", "label": "Requests answered"},
    {"metric": "ok.page_us.p99", "label": "p99 latency", "per": 1000, "unit": "ms"},
    {"note": "scaled", "label": "Changes by the autoscaler"},
)
NOTES = panels.NOTES | ROUND_NOTES
NOTES |= style_notes(
    ("applied", "applied", "Applied: {changes}"),
    (
        "scaled",
        "scaled",
        "The autoscaler wants {replicas} replicas instead of {before}: their workers are "
        "{busy} % utilised",
    ),
    ("start", "", "The controller starts version {version} at {place}"),
    ("stop", "", "The controller stops the replica at {place}"),
    ("started", "", "{node} runs version {version}"),
    ("lost", "fault", "{place} does not answer: its replica counts as lost"),
    ("unhealthy", "fault", "{place} fails its probes and is replaced"),
    ("autoscaler_kept_up", "", "The autoscaler's servers turned nobody away"),
    ("first_zone_survived", "", "The shop no longer depends on the zone in which it began"),
    ("replaced_by_hand", "", "You replaced every pod, and no customer failed"),
    ("frozen", "fault", "The error budget is spent, so releases are frozen"),
    ("zone_missed", "", "Without zone {zone}, the shop lost orders"),
    ("zone_survived", "", "Without zone {zone}, the shop served every order"),
)
LABELS = panels.LABELS | {
    **ROUND_LABELS,
    "replicas": "Desired replicas",
    "ready": "Replicas ready",
    "running": "Replicas running",
    "cost_dollars": "cost of a month",
    "functions_dollars": "cost of a month with functions",
    "function_us": "response time of functions",
    "cold_starts": "cold starts of functions",
    "difference": "desired and actual state",
    "version": "Version",
    "surge": "Max surge",
    "unavailable": "Max unavailable",
    "requests_per_s": "Requests per second for each replica",
    "says": "State",
    "census": "state of each pod",
    "updates": "latest updates",
    "recent": "outcomes of the latest customers",
    "failed_by_day": "failed orders on each day",
    "failed_before": "failed orders on each day of the previous month",
    "launches": "releases that have begun",
    "is_frozen": "whether releases are frozen",
}
