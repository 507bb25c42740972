"""How the shop is drawn."""

from typing import Any

from labs.catalog.pipeline.labels import NAMES
from labs.engine.appearance import style_roles
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME

OF_BROKER = {"box": "broker"}
TOPOLOGY = {
    "role": "role",
    "badge": "{says}",
    "columns": (
        ("shop", "blocked"),
        ("bank", "log", "queue"),
        ("idle", "working", "crashed", "spare"),
    ),
    "names": NAMES,
    "links": "used",
    "off": "rules_off",
    "roles": style_roles(
        ("shop", "follower", "square", "orders"),
        ("blocked", "candidate", "octagon", "blocked"),
        ("log", "leader", "hexagon", "topic"),
        ("queue", "leader", "hexagon", "queues"),
        ("bank", "follower", "square", "cards"),
        ("idle", "follower", "circle", "idle"),
        ("working", "leader", "circle", "working"),
        ("crashed", "candidate", "octagon", "crashed"),
        ("spare", "client", "circle", "spare"),
    ),
}
PANELS: tuple[dict[str, Any], ...] = (
    {
        "panel": "log",
        "title": "Broker",
        "strips": "strips",
        "readers": "readers",
        "empty": "No broker keeps events here: the shop calls each service and waits.",
    },
    {
        "panel": "waterfall",
        "title": "One order",
        "trace": "trace",
        "waited": "waited_us",
        "background_us": 1_500_000,
    },
    {
        "panel": "chart",
        "title": "Backlog",
        "unit": "events",
        "min": 0,
        "marks": ["dead_letter", "left"],
        "text": "The backlog, or consumer lag, counts the events that are not acknowledged yet.",
        "series": [
            {"of": OF_BROKER, "field": "payment_lag", "label": "Payment", "main": True},
            {"of": OF_BROKER, "field": "mail_lag", "label": "Mail"},
            {"of": OF_BROKER, "field": "dead", "label": "Dead letters"},
        ],
    },
    {
        "panel": "chart",
        "title": "Latency",
        "unit": "ms",
        "per": 1000,
        "min": 0,
        "series": [
            {"metric": "ok.order_us.p50", "label": "Until the customer's answer"},
            {"metric": "charge_us.p99", "label": "Until the charge, p99"},
            {
                "of": OF_BROKER,
                "field": "oldest_us",
                "label": "Age of the oldest waiting event",
                "main": True,
            },
        ],
    },
    {
        "panel": "rows",
        "title": "Delays",
        "of": OF_BROKER,
        "rows": "delays",
        "columns": ["Event", "Buffering", "Network", "Backlog", "Retries", "Last attempt"],
        "text": "Milliseconds from the shop to the acknowledgement of payment. An event appears "
        "here only after that. Network is the way to the broker. "
        "The last attempt includes its own messages.",
        "empty": "Payment has acknowledged no event to a broker yet.",
    },
    EVENTS,
    SPACE_TIME,
    CHECKS,
)
OUTCOMES = (
    {"sum": "charges", "label": "Cards charged"},
    {"sum": "turned_away", "label": "Failed orders"},
    {"sum": "payment_lag", "label": "Backlog of payment"},
    {"sum": "dead", "label": "Dead letters"},
    {"note": "skipped", "label": "Duplicates skipped"},
    {"metric": "ok.order_us.p50", "label": "Response time", "per": 1000, "unit": "ms"},
)
