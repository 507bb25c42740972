"""How messages, notes and servers are drawn and named, and the panels."""

from typing import Any

from labs.catalog.replication import messages as m
from labs.catalog.replication.rows import KEYS
from labs.engine.appearance import style_messages, style_notes, style_roles, table_panel
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME

MESSAGES = style_messages(
    (m.Request, "client", "square", "{operation} the {key}"),
    (m.Reply, "client", "ring", "{result}"),
    (m.Ping, "client", "dot", "is the nearest server back?"),
    (m.Replicate, "append", "arrow", "the leader's log in epoch {epoch}"),
    (m.WholeCopy, "append", "box", "all of the leader's rows in epoch {epoch}"),
    (m.Replicated, "append", "ring", "how far the follower is"),
    (m.AskVote, "vote", "arrow", "vote request for epoch {epoch}; pre-vote: {trial}"),
    (m.Vote, "vote", "ring", "vote for epoch {epoch}; pre-vote: {trial}"),
    (m.Fenced, "vote", "diamond", "refused, the epoch is now {epoch}"),
    (m.Changes, "append", "kite", "the rows that you lack"),
    (m.Put, "append", "square", "store this row for {home}"),
    (m.Get, "append", "triangle", "which {key} do you have?"),
    (m.Has, "append", "dot", "this row is on my disk"),
    (m.Repair, "vote", "square", "a read found this newer row"),
    (m.HandOff, "vote", "box", "this row was meant for you"),
    (m.Taken, "vote", "dot", "you can delete the hint"),
    (m.Hashes, "vote", "triangle", "compare these hashes with yours"),
    (m.Leaf, "vote", "kite", "our hashes of this row differ"),
)
NOTES = style_notes(
    ("saved", "commit", "{node} saved {key} {value} at {server} in {ms} ms"),
    ("saw", "", "{node} read the {key} at {server} and saw {value}"),
    (
        "stale_read",
        "stale read",
        "{node}'s read was stale: the {key} was {value} although {saved} was saved",
    ),
    (
        "unavailable",
        "failed request",
        "{node} asked {server} to {operation}, and got an error or no answer",
    ),
    ("copied", "", "{node} replicated {key} {value}"),
    ("too_old", "", "The replica on {node} is older than what the user has seen"),
    ("took_over", "election", "{node} took over as the leader of epoch {epoch}"),
    ("stepped_down", "", "{node} saw epoch {epoch} and stepped down"),
    ("fenced", "", "{node} refused {leader}, whose epoch {epoch} is over"),
    ("discarded", "dropped write", "{node} dropped {key} {value}, which its leader does not have"),
    ("conflict", "conflict", "{node} found a conflict: it kept {key} {kept} and dropped {dropped}"),
    ("read_repaired", "", "A read repaired {node}, which now has {key} {value}"),
    ("hinted", "", "{node} keeps {key} {value} as a hint for {home}"),
    ("handed_off", "", "{node} handed {key} {value} to {home}"),
    ("tree_repaired", "", "{node} compared Merkle trees with {partner} and got {key} {value}"),
)
LABELS = {
    "holds": "content",
    "says": "status",
    "done": "successful requests",
    "position": "log position",
    "lag": "followers behind",
    "root": "Merkle root",
    "halves": "Merkle branches",
    "id": "request",
    "own copy": "local replica",
    "stand-in": "spare",
    "WholeCopy": "Snapshot",
    "AskVote": "Vote request",
    "HandOff": "Hinted handoff",
}
TOPOLOGY = {
    "role": "role",
    "badge": "has {holds}",
    "client": "{says}",
    "roles": style_roles(
        ("leader", "leader", "crowned", "leader"),
        ("follower", "follower", "circle", "follower"),
        ("candidate", "candidate", "diamond", "candidate"),
        ("replica", "follower", "circle", "replica"),
        ("stand-in", "candidate", "square", LABELS["stand-in"]),
    ),
}


def table(title: str, *names: str) -> dict[str, Any]:
    return table_panel(title, **{name: LABELS.get(name, name).capitalize() for name in names})


PANELS = (
    table("Replicas", "role", "setting", *KEYS),
    table("Lag and repair", "epoch", "position", "lag", "hints", "root", "halves"),
    SPACE_TIME,
    {
        "panel": "chart",
        "title": "Latency",
        "unit": "ms",
        "per": 1000,
        "min": 0,
        "marks": ["took_over"],
        "text": "The median latency of the requests that succeeded. A gap means that there were "
        "none.",
        "series": [
            {"metric": "ok.write_us.p50", "label": "Writes", "main": True},
            {"metric": "ok.read_us.p50", "label": "Reads"},
        ],
    },
    EVENTS,
    CHECKS,
)
