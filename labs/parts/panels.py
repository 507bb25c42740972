"""How graphs of components are drawn, and the panels that they share (docs/extending/panels.md)."""

from collections.abc import Mapping
from typing import Any

from labs.engine.appearance import style_notes, table_panel
from labs.engine.defaults import CHECKS as CHECKS
from labs.engine.defaults import EVENTS as EVENTS
from labs.parts.switches import RULES_OFF

METRICS_US = 500_000  # length of a metrics window
NAMES = {"people": "clients"}  # what nodes are called on the page
LOAD = {"queue": "queue", "room": 100, "busy": "busy_percent", "of": 100}


def make_role(word: str, shape: str, tone: str = "follower") -> dict[str, Any]:
    """Make a role whose nodes are filled according to their utilisation."""
    return {"tone": tone, "shape": shape, "word": word, "load": LOAD}


ROLES: dict[str, dict[str, Any]] = {
    "gateway": make_role("gateway", "diamond", "candidate"),
    "balancer": make_role("balancer", "diamond", "candidate"),
    "service": make_role("service", "circle"),
    "cache": make_role("cache", "square"),
    "pool": make_role("connection pool", "square"),
    "database": make_role("database", "hexagon", "leader"),
    "outside": make_role("external", "octagon", "candidate"),
}


def make_topology(
    *columns: tuple[str, ...], places: Mapping[str, str] | None = None
) -> dict[str, Any]:
    """Arrange roles in layers from left to right. Each node shows what it dropped, and why.
    `places` turns it into a map, by giving a region to zones, roles or nodes.
    """
    return {
        "role": "role",
        "dropped": "dropped",
        "off": RULES_OFF,
        "names": NAMES,
        "columns": columns,
        "roles": {role: ROLES[role] for column in columns for role in column},
        **({"map": dict(places)} if places else {}),
    }


def make_chart(title: str, unit: str, *series: Mapping[str, Any], **options: Any) -> dict[str, Any]:
    """Make a chart whose axis starts at zero."""
    chart = {"panel": "chart", "title": title, "unit": unit, "min": 0, "series": list(series)}
    return chart | options


def make_latency_chart(kind: str, title: str) -> dict[str, Any]:
    """Make a chart of the latency of successful requests of one kind."""
    return make_chart(
        title,
        "ms",
        *(
            {"metric": f"ok.{kind}_us.p{p}", "label": f"p{p}", "main": p == 99}
            for p in (50, 95, 99)
        ),
        per=1000,
    )


def make_outcomes_chart(kind: str, title: str) -> dict[str, Any]:
    """Make a chart of the served and the failed requests of one kind."""
    return make_chart(
        title,
        "/s",
        {"metric": f"ok.{kind}_us.count", "label": "Served", "main": True},
        {"metric": f"fail.{kind}_us.count", "label": "Failed"},
        per=METRICS_US / 1_000_000,
    )


def make_load_panel(*roles: str) -> dict[str, Any]:
    return {
        "panel": "heat",
        "title": "Load of each component",
        "roles": list(roles),
        "fields": [
            {"name": "busy_percent", "label": "Utilisation", "unit": "%", "min": 0, "max": 100},
            {"name": "rate_per_s", "label": "Requests", "unit": "/s"},
            {"name": "queue", "label": "Waiting", "unit": ""},
        ],
    }


WATERFALL = {
    "panel": "waterfall",
    "title": "One request",
    "trace": "trace",
    "waited": "waited_us",
    "call": ("id", "attempt"),
}
STATE = table_panel(
    "State",
    role="Role",
    rate_per_s="Requests per second",
    served_per_s="Served per second",
    busy_percent="Utilisation",
    queue="Waiting",
    dropped="Dropped",
)
BREAKERS = {
    "panel": "state-machine",
    "title": "Breakers",
    "field": "breaker",
    "source": "After Nygard, Release It!, chapter 5. A component that calls several others is "
    "shown in the state of its worst breaker, and one without a breaker is not shown.",
    "states": [
        {"name": "closed", "label": "closed", "tone": "leader", "shape": "circle", "at": [0, 0.5]},
        {"name": "open", "label": "open", "tone": "candidate", "shape": "octagon", "at": [1, 0.5]},
        {
            "name": "half-open",
            "label": "half-open",
            "tone": "follower",
            "shape": "circle",
            "at": [0.5, 1],
        },
    ],
    "transitions": [
        {"from": "closed", "to": "open", "label": "too many failures in a row"},
        {"from": "open", "to": "half-open", "label": "after a pause, one trial call"},
        {"from": "half-open", "to": "closed", "label": "it was answered"},
        {"from": "half-open", "to": "open", "label": "it failed", "bend": 0.2},
    ],
}
AMPLIFICATION = make_chart(
    "Amplification",
    "",
    {"metric": "amplification", "label": "Database requests", "main": True},
    text="Database queries per client request",
    per=100,
)
DEGRADED = make_chart(
    "Degraded responses",
    "%",
    {"metric": "degraded_percent", "label": "Partial or stale", "main": True},
    text="The share of responses that are partial or stale",
    max=100,
)
LABELS = {
    "degraded_percent": "share of degraded responses",
    "extra_percent": "share of requests that a balancer retries or hedges",
    "breaker": "circuit breaker",
    "dropped": "Dropped in the last half second",
    RULES_OFF: "Disabled features",
    "rate_per_s": "Requests",
    "served_per_s": "Served",
    "work_permille": "Work",
    "left_us": "Time left",
}
NOTES = style_notes(
    ("failed", "fault", "{node} failed: {error}"),
    ("load_capped", "fault", "The load is too high to simulate, so it is capped at {limit}"),
    ("ejected", "ejected", "{node} ejects {server} for a while: {why}"),
    ("breaker_opened", "", "The circuit breaker from {node} to {to} opens: {why}"),
    ("breaker_closed", "", "The circuit breaker from {node} to {to} closes"),
    (
        "confirmed",
        "confirmed",
        "Hypothesis confirmed: {measured} % of the {kind} requests were served while {box} "
        "was {fault}",
    ),
    (
        "refuted",
        "fault",
        "Hypothesis refuted: {measured} % of the {kind} requests were served while {box} "
        "was {fault}, not {expected} %",
    ),
    ("well_again", "", "{node} works as before"),
)
