"""What the browser draws, as data: messages, notes, roles, panels (docs/extending/panels.md)."""

from typing import Any

from labs.catalog.caching import messages as m
from labs.engine.appearance import percentile_chart, style_messages, style_notes, table_panel
from labs.engine.defaults import CHECKS, EVENTS

MESSAGES = style_messages(
    (m.Get, "client", "square", "get {key}"),
    (m.GetReply, "client", "ring", "{key}: {status}"),
    (m.Set, "append", "square", "set {key} to version {version}"),
    (m.Invalidate, "vote", "square", "invalidate {key}"),
    (m.Invalidated, "vote", "ring", "{key} invalidated"),
    (m.Read, "append", "arrow", "read {key}"),
    (m.ReadReply, "append", "ring", "{key} is at version {version}"),
    (m.Write, "vote", "arrow", "write {key}"),
    (m.WriteReply, "vote", "ring", "{key} written as version {version}"),
    (m.Refused, "client", "ring", "no room for {key}"),
    (m.Ping, "client", "dot", "are you running?"),
    (m.Pong, "client", "ring", "running"),
)
NOTES = style_notes(
    ("emptied", "", "{node} forgot {objects} objects"),
    ("invalidated", "", "{node} invalidated {key}"),
    ("scan_began", "", "{node} begins to read {keys} keys in order"),
    ("scan_ended", "", "{node} has read all keys"),
    ("recovered", "", "{node} found {writes} writes in its journal that the database may lack"),
    ("suspected", "", "{node} suspects {server}, which did not answer a ping"),
    ("cleared", "", "{node} has heard from {server}, and uses it again"),
)
TOPOLOGY = {
    "role": "role",
    "badge": "",
    "columns": (("cache",), ("database",)),
    "roles": {
        "cache": {"tone": "follower", "shape": "circle", "word": "cache"},
        "database": {
            "tone": "leader",
            "shape": "hexagon",
            "word": "database",
            "load": {"queue": "queue", "room": "queue_max", "busy": "busy", "of": "workers"},
        },
    },
}
POLICY_LABELS = {
    "fifo": "FIFO",
    "lru": "LRU",
    "lfu": "LFU",
    "sieve": "SIEVE",
    "wtinylfu": "W-TinyLFU",
}
MARKS = ["emptied", "invalidated", "scan_began", "scan_ended", "recovered"]
METRICS_US = 500_000
PANELS: tuple[dict[str, Any], ...] = (
    {
        "panel": "slots",
        "title": "Cache content",
        "slots": "slots",
        "used": "used_bytes",
        "capacity": "capacity_bytes",
        "count": "objects",
        "unit": "bytes",
        "order": "next to leave first",
        "columns": [
            {"name": "key", "is": "label", "label": "Key"},
            {"name": "size", "is": "size", "label": "Bytes"},
            {"name": "uses", "is": "frequency", "label": "Uses"},
            {"name": "used_ms", "is": "recency", "label": "Last use"},
            {"name": "mark", "is": "mark", "label": "State"},
        ],
    },
    {
        "panel": "chart",
        "title": "Hit ratio",
        "text": "This cache also loses objects to expiry, writes and faults. The simulated caches "
        "of the other lines do not.",
        "unit": "%",
        "min": 0,
        "max": 100,
        "marks": MARKS,
        "series": [
            {"metric": "hit_percent.cache", "label": "This cache", "main": True},
            *(
                {"metric": f"hit_percent.{name}", "label": label}
                for name, label in POLICY_LABELS.items()
            ),
        ],
    },
    percentile_chart("Latency of reads", "ok.read_us", MARKS)
    | {
        "series": [
            *({"metric": f"ok.read_us.p{p}", "label": f"p{p}"} for p in (50, 95)),
            {"metric": "ok.read_us.p99", "recent": "read", "label": "p99"},
        ],
        "text": "The p99 covers the last two seconds, as in the header, and the others half a "
        "second.",
    },
    {
        "panel": "chart",
        "title": "Requests",
        "unit": "/s",
        "per": METRICS_US / 1_000_000,
        "min": 0,
        "series": [
            {"metric": f"{outcome}.{f}_us.count", "label": label}
            for outcome, f, label in (
                ("ok", "read", "Read"),
                ("ok", "write", "Written"),
                ("fail", "read", "Refused"),
                ("info", "read", "Timed out"),
                ("info", "write", "Writes that timed out"),
            )
        ],
    },
    percentile_chart("Staleness of reads", "stale_us"),
    percentile_chart("Wait for the database", "database_wait_us", MARKS),
    {"panel": "waterfall", "title": "One request", "trace": "trace", "waited": "waited_us"},
    table_panel(
        "State",
        role="Role",
        policy="Policy",
        objects="Objects",
        gets="Asked",
        hits="Hits",
        dirty="Dirty",
        fetching="Being fetched",
        queue="Queue",
        busy="Workers in use",
        served="Served",
        refused="Refused",
    ),
    EVENTS,
    CHECKS,
)
