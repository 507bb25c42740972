"""How a run of the studio is shown."""

from msgspec.structs import replace

from labs.catalog.studio.board import READINGS, palette
from labs.catalog.studio.brief import Objectives
from labs.catalog.studio.free_play import FREE_PLAY
from labs.catalog.studio.palette import COMPONENT_TYPES, OFFERED_BY, list_types
from labs.engine.appearance import style_notes
from labs.parts import panels

TONES = {"Edge": "candidate", "Compute": "follower", "Data": "leader"}
ROLES = {
    name: panels.make_role(part.title, part.shape, TONES[part.group])
    for name, part in COMPONENT_TYPES.items()
    if name != "people"
} | {
    "replica": panels.make_role("Replica", "hexagon"),
    "witness": panels.make_role("Witness", "hexagon", "candidate"),
    "spare": panels.make_role("Not rented", "circle"),
    "autoscaler": panels.make_role("Autoscaler", "octagon", "candidate"),
}
# A run may have any brief, so the board gets all settings and leaves out those it must not offer.
EVERY_DEMAND = replace(FREE_PLAY, objectives=Objectives(no_duplicates=True, no_split_brain=True))
TOPOLOGY = {
    "role": "role",
    "dropped": "dropped",
    "roles": ROLES,
    "columns": (
        list_types("dns", "cdn", "proxy"),
        list_types("compute"),
        list_types("cache", "queue", "workers"),
        (*list_types("database"), "replica", "witness", *list_types("objects", "provider")),
    ),
    "picture": "studio/picture.js",
    "palette": palette(EVERY_DEMAND) | {"offered_by": OFFERED_BY},
}
PANELS = (
    panels.make_latency_chart("all", "Response time")
    | {
        "series": [
            {"metric": f"answers_us.p{p}", "label": f"p{p}", "main": p == 99} for p in (50, 95, 99)
        ]
    },
    panels.make_outcomes_chart("all", "Requests")
    | {
        "series": [
            {"metric": "answers_us.count", "label": "Served", "main": True},
            {"metric": "failures_us.count", "label": "Failed"},
        ]
    },
    panels.make_load_panel(*ROLES) | {"title": "Load of each machine"},
    panels.WATERFALL,
    {
        "panel": "table",
        "title": "Machines",
        "fields": [
            {"name": "role", "label": "Role"},
            {"name": "place", "label": "Place"},
            *({"name": name, "label": label} for name, label, *_ in READINGS[:4]),
            {"name": "dropped", "label": "Dropped"},
            {"name": "cost", "label": "Dollars a month"},
        ],
    },
    panels.CHECKS,
    panels.EVENTS,
)
OUTCOMES = (
    {"sum": "done", "label": "Requests answered"},
    {"sum": "failed", "label": "Requests that failed"},
    {"metric": "answers_us.p99", "label": "p99 latency", "per": 1000, "unit": "ms"},
    {"sum": "cost", "label": "Dollars a month"},
)
LABELS = panels.LABELS | {
    "cost": "Dollars a month",
    "failed_per_s": "Failures",
    "slower": "Times as slow as usual",
    "answers_us": "latency",
    "failures_us": "latency of failures",
}
NOTES = {
    name: panels.NOTES[name] for name in ("failed", "ejected", "breaker_opened", "breaker_closed")
} | style_notes(
    ("scaled", "", "{node} sets the number of machines to {machines}"),
    (
        "invoked",
        "",
        "{node} runs instance {instance}, with {cold_ms} ms of cold start and {work_ms} ms of work",
    ),
    ("rehearsed", "result", "{result}"),
    ("took_over", "election", "{node} takes over as the leader of its shard"),
    ("stepped_down", "election", "{node} has lost its majority, and steps down"),
)
