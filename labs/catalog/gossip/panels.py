"""How the lab is drawn, and what its messages, notes and fields are called."""

from typing import Any

from labs.catalog.gossip import messages as m
from labs.catalog.gossip.display import DATA, WORDLESS
from labs.engine.appearance import rows_panel, style_messages, style_notes
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME

MESSAGES = style_messages(
    (m.Rumour, "client", "square", "I have an update, here is my state"),
    (m.Compare, "append", "dot", "do we have the same changes?"),
    (m.Repair, "append", "box", "we differ, here is my state"),
    (m.Ping, "vote", "arrow", "{origin} asks: are you alive?"),
    (m.PingReq, "vote", "diamond", "please try to reach {target}"),
    (m.Ack, "vote", "ring", "{target} is alive"),
)
NOTES = style_notes(
    ("heard", "", "{node} received an update from {source}"),
    ("repaired", "", "{node} compared its state with {source} and got what it lacked"),
    (
        "converged",
        "converged",
        "All {count} replicas have converged, {seconds} s after the last change",
    ),
    (
        "rumour_ended",
        "",
        "The rumour has ended. Nodes with all changes: {informed} of {count}. Messages: {messages}",
    ),
    ("helped", "", "{node} got no answer from {member}, but {helper} reached it"),
    ("suspected", "suspicion", "{node} suspects that {member} has stopped"),
    ("removed", "removal", "{node} believes that {member} is dead and removed it"),
    ("refuted", "", "{node} refutes being {state}, with incarnation {incarnation}"),
    ("cleared", "", "{node} believes again that {member} is alive"),
    ("thawed", "", "{node} runs again after its pause"),
    ("took_over", "", "{node} has removed {member} and takes over its customer {customer}"),
)
LABELS = {
    "says": "label",
    "list": "shopping list",
    "changes": "number of changes",
    "inside": "stored data",
    "items": "items and their tags",
    "heard": "sales heard of",
    "telling": "rounds left to gossip",
    "deeds": "edits since the last sync",
    "verdicts": "what the syncs did to the edits",
    "exchanged": "messages sent for anti-entropy",
    "is_comparing": "anti-entropy is on",
    "members": "membership list",
    "opinions": "changes of the list",
    "is_frozen": "frozen",
    "document": "state",
    "keep the newest copy": "keep the newest state (last write wins)",
    "PingReq": "Indirect ping",
    "seen": "changes seen",
    "informed_percent": "share of nodes with all changes",
    "telling_percent": "share of nodes that are gossiping",
    "fan_out_times": "times that the lab measured",
    "spread_us": "time to converge",
}
WORDS = {"tells": "gossips", "doubts": "suspects"}
TOPOLOGY = {
    "role": "role",
    "badge": "{says}",
    "roles": {
        word + ending: {
            "tone": tone,
            "shape": shape,
            "word": "" if ending else WORDS.get(word, word),
        }
        for ending in ("", WORDLESS)
        for word, tone, shape in (
            ("in stock", "follower", "circle"),
            ("sold out", "leader", "square"),
            ("tells", "candidate", "hexagon"),
            ("quiet", "follower", "circle"),
            ("member", "follower", "circle"),
            ("doubts", "candidate", "octagon"),
        )
    },
}
PANELS: tuple[dict[str, Any], ...] = (
    {
        "panel": "table",
        "title": "Replicas",
        "nodes": "rows",
        "fields": [{"name": name, "label": name.capitalize()} for name in (*DATA, "changes")],
    },
    {
        "panel": "chart",
        "title": "Spread",
        "unit": "%",
        "min": 0,
        "max": 100,
        "marks": ["converged"],
        "series": [
            {"metric": "informed_percent", "label": "Nodes with all changes", "main": True},
            {"metric": "telling_percent", "label": "Nodes that are gossiping"},
        ],
    },
    rows_panel(
        "Members",
        "members",
        ["Member", "Believed to be", "Incarnation"],
        text="Each node has its own list. Only a member itself raises its incarnation, and an "
        "update with a higher incarnation wins.",
        empty="This node sends no probes.",
    ),
    rows_panel(
        "Tags",
        "inside",
        ["Data", "Value", "Stored with it"],
        text="A merge uses the last column. A tag names a node and the number of its edit.",
    ),
    {
        "panel": "chart",
        "title": "Time to converge",
        "unit": "s",
        "per": 1_000_000,
        "min": 0,
        "series": [{"metric": "spread_us.p50", "label": "From the last change until convergence"}],
        "text": "Set another fan-out and change the stock again. The line moves at convergence.",
    },
    rows_panel(
        "Fan-out",
        "fan_out_times",
        ["Fan-out", "Mean time", "Last time", "Measurements"],
        text="The time from a change until convergence, for each fan-out of this run. Faults "
        "make it longer. A change that spread under two fan-outs is left out. The lab measures "
        "these times and shows them at the first node. No node uses them.",
        empty="Change the stock, and wait until the replicas converge.",
    ),
    SPACE_TIME,
    EVENTS,
    CHECKS,
)
OUTCOMES: tuple[dict[str, Any], ...] = (
    {"metric": "spread_us.p50", "label": "Time to converge", "per": 1_000_000, "unit": "s"},
    {"sum": "rumours_sent", "label": "Rumours sent"},
    {"metric": "informed_percent", "label": "Nodes with all changes", "unit": "%"},
    {"note": "removed", "label": "Removals from a membership list"},
)
