"""How messages, notes and nodes are drawn and said. Raft's are those of its own lab."""

from labs.catalog.geo import messages as m
from labs.catalog.geo.actions import REGIONS
from labs.catalog.geo.placement import ALL_MACHINES
from labs.catalog.raft import LAB as RAFT
from labs.engine.appearance import style_messages, style_notes

MESSAGES = RAFT.messages | style_messages(
    (m.Request, "client", "square", "a request"),
    (m.Response, "client", "ring", "served: {ok}"),
    (m.Query, "append", "arrow", "a query, with {left} to follow"),
    (m.Rows, "append", "ring", "the result of a query"),
    (m.NoData, "append", "ring", "this server has no data"),
    (m.Change, "append", "box", "a change of the data"),
    (m.Probe, "vote", "dot", "a health check"),
    (m.Ready, "vote", "ring", "ready again"),
    (m.Removed, "vote", "ring", "no longer a voter"),
    (m.Capacity, "vote", "dot", "alive, with a capacity of {rps} RPS"),
    (m.Lookup, "vote", "arrow", "where is the shop"),
    (m.Answer, "vote", "ring", "the regions to use"),
)
NOTES = RAFT.notes | style_notes(
    ("loaded", "", "A page with {queries} queries took {ms} ms"),
    ("withdrawn", "withdrawal", "DNS no longer names {region}"),
    ("rerouted", "re-routing", "{node} now go to {regions}"),
)
# The map leaves out a role without a load, and an empty load is that of a server that never queues.
ROLES = {role: look | {"load": {}} for role, look in RAFT.topology["roles"].items()} | {
    "spare": {"tone": "client", "shape": "circle", "word": "idle"},
    "code": {"tone": "candidate", "shape": "circle", "word": "code", "load": {}},
    "data": {"tone": "follower", "shape": "square", "word": "data", "load": {}},
    "dns": {"tone": "candidate", "shape": "diamond", "word": "DNS", "load": {}},
    "site": {
        "tone": "follower",
        "shape": "square",
        "word": "region",
        "load": {"busy": "busy_percent", "of": 100},
    },
}
LABELS = RAFT.labels | {
    **{
        f"users-{city.lower()}": f"{city}'s users" for city in ("Dallas", "Frankfurt", "Washington")
    },
    "says": "state",
    "page_us": "time for the last page",
    "slot": "number in the placement",
    "stores": "stores data",
    "source": "source of data",
    "lag_ms": "replication lag",
    "alive": "regions alive",
    "busy_percent": "utilisation",
}
KINDS = ("user", "users", "client", "dns", "site", "origin", "edge", "database", "replica")
IDS = (*ALL_MACHINES, *(f"{kind}-{region}" for kind in KINDS for region in REGIONS))
TOPOLOGY = {
    "role": "role",
    "badge": "{says}",
    "dropped": "dropped",
    "roles": ROLES,
    "columns": (("dns", "site", "code"), (*RAFT.topology["roles"], "data")),
    "map": {id: m.region_of(id) for id in IDS},
    "names": {id: f"{m.region_of(id)[:3].upper()} n{id[1]}" for id in ALL_MACHINES},
}
OUTCOMES = (
    {"note": "became_leader", "label": "Leaders elected"},
    {"note": "rerouted", "label": "Changed DNS answers"},
)
