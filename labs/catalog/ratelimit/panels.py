"""What the browser draws."""

from typing import Any

from labs.catalog.ratelimit.clients import CLIENTS, FLOOD, GOOD, GREEDY, KINDS
from labs.catalog.ratelimit.graph import METRICS_US
from labs.parts import panels
from labs.parts.rate_limits.limiter import (
    CONCURRENCY,
    FIXED_WINDOW,
    LEAKY_BUCKET,
    SLIDING_WINDOW,
    TOKEN_BUCKET,
)
from labs.parts.switches import RULES_OFF

RULE_LABELS = {
    FIXED_WINDOW: "Fixed window",
    SLIDING_WINDOW: "Sliding window",
    TOKEN_BUCKET: "Token bucket",
    LEAKY_BUCKET: "Leaky bucket",
}
CLIENT_LABELS = {GOOD: "Good users", GREEDY: "Greedy client", FLOOD: "Flood"}


def per_second(title: str, series: list[dict[str, Any]], text: str = "") -> dict[str, Any]:
    return panels.make_chart(title, "/s", *series, text=text, per=METRICS_US / 1_000_000)


PANELS = (
    panels.make_chart(
        "The busiest window",
        "",
        {"metric": "busiest.p99", "label": "Passed", "main": True},
        {"of": {"role": "gateway"}, "field": "window_max", "label": "Allowed"},
        *(
            {"metric": f"busiest.{rule}.p99", "label": f"{label} would"}
            for rule, label in RULE_LABELS.items()
        ),
        text="The most requests of one client that passed within one window, wherever it "
        "began. The thin lines say what each algorithm would do with the same requests.",
    ),
    per_second(
        "What passes",
        [
            {"metric": "came.count", "label": "Arrived"},
            {"metric": "passed.count", "label": "Passed", "main": True},
            *(
                {"metric": f"passed.{rule}.count", "label": f"{label} would"}
                for rule, label in RULE_LABELS.items()
            ),
        ],
        "The other lines say how many of the same requests each algorithm would let pass. There "
        "each gateway counts alone.",
    ),
    {
        "panel": "levels",
        "title": "Counters",
        "levels": "levels",
        "room": "room",
        "count": "counted",
        "unit": "requests",
    },
    per_second(
        "Served and refused",
        [
            {
                "metric": f"{outcome}.{KINDS[client]}_us.count",
                "label": f"{CLIENT_LABELS[client]}, {word}",
                "main": client == GOOD and outcome == "ok",
            }
            for client in CLIENTS
            for outcome, word in (("ok", "served"), ("fail", "refused"))
        ],
    ),
    panels.make_latency_chart(KINDS[GOOD], "Latency of good users"),
    panels.make_load_panel("gateway", "counter", "service"),
    panels.WATERFALL,
    {
        "panel": "table",
        "title": "State",
        "fields": [
            {"name": "role", "label": "Role"},
            {"name": "rule", "label": "Algorithm"},
            {"name": "counted", "label": "Counters"},
            {"name": "level", "label": "Fullest counter"},
            {"name": "room", "label": "Capacity"},
            *panels.STATE["fields"][1:],
        ],
    },
    panels.EVENTS,
    panels.CHECKS,
)
TOPOLOGY = {
    "off": RULES_OFF,
    "role": "role",
    "dropped": "dropped",
    "columns": (("gateway",), ("counter", "service")),
    "roles": {
        "gateway": panels.ROLES["gateway"],
        "counter": panels.make_role("counter", "hexagon", "leader"),
        "service": panels.ROLES["service"],
    },
}
LABELS = {
    **panels.LABELS,
    **RULE_LABELS,
    CONCURRENCY: "Concurrency",
    "everybody": "Everybody",
    "user": "User",
    "key": "API key",
    "address": "Address",
    "levels": "counts",
    "level": "fullest counter",
    "counted": "number of counters",
    "room": "capacity of a counter",
    "window_max": "requests allowed in a window",
    "came": "requests that arrived",
    "passed": "number of requests that passed",
    "busiest": "requests in the busiest window",
    **{f"passed.{rule}": f"passed, {label}" for rule, label in RULE_LABELS.items()},
    **{f"busiest.{rule}": f"busiest window, {label}" for rule, label in RULE_LABELS.items()},
    "arrived": "number of requests so far",
    "done": "number of answers",
    "waiting": "number of requests in flight",
}
OUTCOMES = (
    {"metric": "ok.page_us.count", "label": "Good users served", "per": 0.25, "unit": "/s"},
    {"metric": "fail.page_us.count", "label": "Good users refused", "per": 0.25, "unit": "/s"},
    {"metric": "busiest.p99", "label": "Requests in the busiest window"},
)
