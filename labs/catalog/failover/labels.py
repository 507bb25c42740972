"""How messages, notes and nodes are drawn and said."""

from typing import Any

from labs.catalog.failover import messages as m

MESSAGES: dict[type, dict[str, Any]] = {
    message: {"tone": tone, "shape": shape, "text": text}
    for message, tone, shape, text in (
        (m.Request, "client", "square", "a request"),
        (m.Response, "client", "ring", "served: {ok}"),
        (m.Probe, "vote", "arrow", "health check {number}"),
        (m.Healthy, "vote", "ring", "passed check {number}"),
        (m.Replicate, "append", "arrow", "the newest orders of epoch {epoch}"),
        (m.CatchUp, "append", "dot", "which orders are new"),
        (m.Lookup, "client", "dot", "which database is the primary"),
        (m.Address, "client", "diamond", "the primary is {primary}"),
    )
}
NOTES = {
    name: {"text": text, "mark": mark}
    for name, mark, text in (
        ("detected", "alarm", "{primary} reached the failure threshold, with {misses} in a row"),
        ("fenced", "fenced", "{node} has no lease, so it refuses orders"),
        ("promoted", "failover", "{primary} is the new primary"),
        ("rerouted", "", "{node} is now served by {primary}"),
        ("false_failover", "false alarm", "{node} was replaced although it never stopped"),
        ("rejoined", "", "{node} rejoined as the standby"),
        ("drill_over", "", "The drill is over"),
        ("absorbed", "", "One server is gone, and the others carry its load"),
        ("outage", "outage", "Too few servers are left for the load"),
        ("restored", "", "There are enough servers again"),
    )
}
ROLES = {
    role: {"tone": tone, "shape": shape, "word": role}
    for role, tone, shape in (
        (m.PRIMARY, "leader", "crowned"),
        (m.STANDBY, "follower", "circle"),
        (m.PROMOTING, "candidate", "diamond"),
        (m.FENCED, "candidate", "octagon"),
        ("monitor", "client", "square"),
        ("balancer", "client", "square"),
        ("active", "follower", "circle"),
        ("broken", "candidate", "octagon"),
    )
}
LABELS = {
    "says": "state",
    "steps_us": "progress of the failover",
    "moved_us": "time of the last re-routing",
    "inherited": "last order before its promotion",
    "accepted": "number of accepted orders",
    "acknowledged": "orders that it has ever acknowledged",
    "results": "results of the latest checks",
    "tally": "time and failovers for each threshold",
    "drills": "latest drill of each fault",
    "lost": "confirmed orders that arrived too late to be replicated",
    "failed": "refused orders in each drill",
    "lease_us": "end of its lease",
    "is_served": "whether its latest order succeeded",
    "stalled_checks": "health checks that it will still miss",
    "successor": "server that is taking over",
    "load_per_s": "requests per second",
    "rounds": "rounds of health checks",
    "good_rounds": "rounds with enough servers",
}
NAMES = {id: f"client {id}" for id in m.CLIENTS}
OUTCOMES = (
    {"note": "promoted", "label": "Failovers"},
    {"note": "false_failover", "label": "False failovers"},
    {"note": "outage", "label": "Times with too few servers"},
)
