"""How the lab looks."""

from typing import Any

from labs.catalog.balancing.hedging import HEDGED, PLAIN
from labs.catalog.balancing.lanes import ALL, QUEUE_MAX, ROOM
from labs.engine.appearance import style_roles
from labs.parts import panels
from labs.parts.balancing import algorithms
from labs.parts.balancing.balancer import EXTRA_PERCENT
from labs.parts.clients.crowd import name_metric
from labs.parts.switches import RULES_OFF

WORDS = {rule: rule.replace("-", " ") for rule in algorithms.RULES} | {
    "two-choices": "power of two choices",
    algorithms.BY_ADDRESS: "source IP hash",
    algorithms.BY_HASH: "consistent hashing",
}
SERVERS = tuple(f"server-{number}" for number in range(1, ROOM[ALL] + 1))
SERVER = panels.make_role("", "circle") | {"load": panels.LOAD | {"room": QUEUE_MAX}}
LANES = WORDS | {PLAIN: "no hedging", HEDGED: "hedging"}
LINES = tuple((name_metric(lane), word[0].upper() + word[1:]) for lane, word in LANES.items())

TOPOLOGY: dict[str, Any] = {
    "role": "role",
    "off": RULES_OFF,
    "names": panels.NAMES,
    "badge": "{dropped}",
    "links": "used",
    "columns": (algorithms.RULES, *((role,) for role in SERVERS[:-1]), (SERVERS[-1], "server")),
    "roles": {
        **style_roles(*((rule, "candidate", "hexagon", word) for rule, word in WORDS.items())),
        **dict.fromkeys(SERVERS, SERVER),
        "server": SERVER | {"word": "server"},
    },
}

PANELS = (
    panels.make_chart(
        "p99 latency",
        "ms",
        *({"metric": f"{name}_us.p99", "label": label} for name, label in LINES),
        per=1000,
        text="The latency that 99 % of the requests stay within. Every algorithm serves the "
        "same requests.",
    ),
    panels.make_chart(
        "Failed",
        "%",
        *({"metric": f"failed_percent.{name}", "label": label} for name, label in LINES),
    ),
    panels.make_chart(
        "Extra requests",
        "%",
        {"metric": EXTRA_PERCENT, "label": "Sent again", "main": True},
        text="Hedged requests and retries, as a share of the clients' requests.",
    ),
    {**panels.make_load_panel(*SERVERS, "server"), "title": "Load of each server"},
    panels.WATERFALL,
    panels.STATE,
    panels.EVENTS,
    panels.CHECKS,
)
OUTCOMES: tuple[dict[str, Any], ...] = (
    *(
        {"metric": f"{name}_us.p99", "label": f"{label}: p99 latency", "per": 1000, "unit": "ms"}
        for name, label in LINES
    ),
    {"note": "taken_out", "label": "Servers taken out by checks"},
)
NOTES = {
    **panels.NOTES,
    "taken_out": {"text": "{node} takes {server} out: two checks failed", "mark": "fault"},
    "put_back": {"text": "{node} puts {server} back", "mark": "put back"},
    "emptied": {"text": "{server} has finished all its requests", "mark": "drained"},
}
LABELS = {
    **panels.LABELS,
    **WORDS,
    **{
        f"{name}_us": f"response time under {label[0].lower() + label[1:]}" for name, label in LINES
    },
    **{
        f"failed_percent.{name}": f"share of failures under {label[0].lower() + label[1:]}"
        for name, label in LINES
    },
    "all-rules": "all eight algorithms",
    "one-rule": "one algorithm",
    "two-rivals": "one algorithm against least connections",
    "hedging-or-not": "without and with hedging",
    "layer-7": "layer 7",
    "layer-4": "layer 4",
    "half-fixed": "half fixed",
    "long-tail": "long tail",
}
