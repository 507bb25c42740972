"""How the lab is drawn."""

from typing import Any

from labs.catalog.streams.messages import ACCOUNTS, TOTALS
from labs.engine.appearance import rows_panel, style_roles
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME

STREAM = {"role": "stream"}
TOPOLOGY = {
    "role": "role",
    "badge": "{says}",
    "names": {TOTALS: "projection"},
    "links": "used",
    "columns": (
        ("phone", "tunnel"),
        ("log",),
        ("mail", "projection", "replaying", "stream", "batch", "scanning"),
    ),
    "roles": style_roles(
        ("phone", "client", "circle", "phone"),
        ("tunnel", "candidate", "octagon", "in a tunnel"),
        ("log", "leader", "hexagon", "event store"),
        ("projection", "follower", "square", "balances"),
        ("replaying", "candidate", "square", "replaying"),
        ("mail", "client", "square", "receipts"),
        ("stream", "follower", "circle", "counting"),
        ("batch", "follower", "octagon", "waiting"),
        ("scanning", "candidate", "circle", "reading all"),
    ),
}
PANELS: tuple[dict[str, Any], ...] = (
    rows_panel(
        "Log",
        "newest",
        ["Event", "Happened", "Account", "Payment"],
        role="log",
        text="The newest event is at the top. The log keeps all older events too.",
        empty="The log is not running.",
    ),
    rows_panel(
        "Balances",
        "states",
        ["State", "After event", *(f"{account} (€)" for account in ACCOUNTS)],
        text="Each row is calculated from the log. Only the snapshots survive a stop.",
        empty="No projection is running.",
    ),
    {
        "panel": "windows",
        "title": "Windows",
        "windows": "windows",
        "events": "arrivals",
        "watermark": "watermark_ms",
        "batch": "results",
        "sources": list(ACCOUNTS),
        "empty": "This run has no stream. Choose other consumers in the setup.",
    },
    {
        "panel": "chart",
        "title": "Result latency",
        "unit": "s",
        "per": 1000,
        "min": 0,
        "text": "The time from the end of a window to its first result.",
        "series": [
            {"of": STREAM, "field": "waited_ms", "label": "Stream", "main": True},
            {"of": {"job": "batch"}, "field": "waited_ms", "label": "Batch, at worst"},
            {"of": STREAM, "field": "allowance_ms", "label": "Allowance"},
        ],
    },
    {
        "panel": "chart",
        "title": "Late events",
        "unit": "events",
        "min": 0,
        "series": [
            {"of": STREAM, "field": "read", "label": "Read"},
            {"of": STREAM, "field": "late", "label": "Late"},
            {"of": STREAM, "field": "dropped", "label": "Dropped", "main": True},
        ],
    },
    SPACE_TIME,
    EVENTS,
    CHECKS,
)
