"""What is said and shown of this lab, all as data (docs/extending/panels.md)."""

from typing import Any

from labs.catalog.sharding import messages as m
from labs.engine.appearance import percentile_chart, style_messages, style_notes, table_panel
from labs.engine.defaults import CHECKS, EVENTS

MESSAGES = style_messages(
    (m.Request, "client", "square", "{key}, value {value}, epoch {epoch}, of the old owner: {old}"),
    (m.Answer, "client", "ring", "{outcome}: {value}, version {version}"),
    (m.Refused, "vote", "ring", "not mine since epoch {epoch}"),
    (m.Missed, "vote", "kite", "not here yet"),
    (m.Replicate, "append", "triangle", "{key} = {value}, version {version}"),
    (m.ReplicateReply, "append", "ring", "{key} is written"),
    (m.Transfer, "append", "arrow", "batch {batch} of epoch {epoch}"),
    (m.TransferReply, "append", "ring", "batch {batch} is on disk"),
    (m.Ping, "vote", "dot", "are you there?"),
    (m.Pong, "vote", "ring", "here"),
    (m.MapUpdate, "vote", "diamond", "the map; keys per second: {keys_per_s}"),
    (m.MapAck, "vote", "ring", "epoch {epoch}, keys to send: {left}"),
    (m.Progress, "vote", "ring", "epoch {epoch}, keys to send: {left}"),
    (m.GetMap, "vote", "dot", "anything newer than epoch {epoch}?"),
    (m.Trending, "client", "diamond", "{key} is famous"),
    (m.MoveStep, "vote", "triangle", "next step: {step}"),
)
NOTES = style_notes(
    ("shard_moved", "moved", "The shard has moved. Payments lost: {lost}, refused: {refused}"),
    ("migration_began", "migration", "{node} begins epoch {epoch}: {scheme} over {shards} shards"),
    ("fenced", "", "Every shard has the new map (epoch {epoch}), so {keys} keys can move"),
    ("cut_over", "cut-over", "Cut-over to epoch {epoch}: {keys} keys transferred in {ms} ms"),
    (
        "change_refused",
        "",
        "{node} drops the change: {missing} did not answer, and its keys have no other replica",
    ),
)
LOAD = {"queue": "queue", "room": m.QUEUE_MAX, "busy": "busy_percent", "of": 100}
TOPOLOGY = {
    "role": "role",
    "badge": "epoch {epoch}",
    "columns": (("router",), ("shard", "leaving", "spare")),
    "roles": {
        "coordinator": {"tone": "leader", "shape": "octagon", "word": "coordinator"},
        "router": {"tone": "candidate", "shape": "diamond", "word": "router"},
        "shard": {"tone": "follower", "shape": "circle", "word": "shard", "load": LOAD},
        "leaving": {"tone": "follower", "shape": "square", "word": "leaving", "load": LOAD},
        "spare": {"tone": "follower", "shape": "square", "word": "spare"},
    },
}
METRICS_US = 500_000  # length of a metrics window
COORDINATOR = {"role": "coordinator"}
MARKS = ["migration_began", "cut_over"]
PANELS: tuple[dict[str, Any], ...] = (
    {
        "panel": "ring",
        "title": "Key space",
        "of": COORDINATOR,
        "label": "scheme",
        "points": "virtual_nodes",
        "alphabet": ["range"],
        "members": "members",
        "owners": "owners",
        "old_members": "old_members",
        "old_owners": "old_owners",
        "digits": 12,
    },
    {
        "panel": "heat",
        "title": "Load by shard",
        "roles": ["shard", "leaving", "spare"],
        "fields": [
            {"name": "rate_per_s", "label": "Requests", "unit": "/s"},
            {"name": "busy_percent", "label": "Utilisation", "unit": "%", "min": 0, "max": 100},
            {"name": "queue", "label": "Queue"},
            {"name": "keys", "label": "Keys"},
        ],
    },
    percentile_chart("Latency of reads", "ok.read_us", MARKS),
    {
        "panel": "chart",
        "title": "Throughput",
        "unit": "per second",
        "per": METRICS_US / 1_000_000,
        "min": 0,
        "marks": MARKS,
        "series": [
            {"metric": f"{outcome}.{f}_us.count", "label": label}
            for outcome, f, label in (
                ("ok", "read", "Read"),
                ("ok", "write", "Written"),
                ("fail", "read", "Reads that failed"),
                ("fail", "write", "Writes that failed"),
                ("info", "read", "Reads that timed out"),
                ("info", "write", "Writes that timed out"),
            )
        ],
    },
    {
        "panel": "chart",
        "title": "Keys moved",
        "unit": "keys",
        "min": 0,
        "marks": MARKS,
        "series": [
            {"of": COORDINATOR, "field": "keys_moved", "label": "Moved"},
            {
                "of": COORDINATOR,
                "field": "keys_to_move",
                "minus": "keys_moved",
                "label": "Still to move",
            },
        ],
    },
    table_panel(
        "State",
        role="Role",
        epoch="Epoch",
        phase="Phase",
        scheme="Scheme",
        weights="Weights",
        keys="Keys",
        to_move="Keys to send",
        queue="Queue",
        parked="Requests parked",
        second="Second reads",
        would_move="Keys moved by this change, in %, under each scheme",
    ),
    EVENTS,
    CHECKS,
)
