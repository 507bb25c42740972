"""What the names in the code are called in a sentence, and the sentences of the notes."""

from typing import Any

from labs.engine.appearance import style_notes

LABELS = {
    "lww": "last write wins",
    "siblings": "keep siblings",
    "merge": "merge by the application",
    "crdt": "CRDT",
    "wall": "wall clock",
    "lamport": "logical (Lamport) clock",
    "vector": "vector clock",
    "hybrid": "hybrid clock",
    "number": "version number",
    "shows": "data",
    "refused": "refused requests",
    "UpdateByHand": "update by hand",
    "attempt": "try",
    "answer": "last comparison",
}

CHANGE: dict[str, Any] = {"mark": "change", "shape": "square", "tone": "leader"}
TRAFFIC: dict[str, Any] = {"mark": "", "shape": "circle", "tone": "follower", "routine": True}

NOTES = {
    "wrote": {"text": "{event}: {node} saved the {key} “{value}” as version {number}", **CHANGE},
    "booked": {"text": "{event}: {node} accepted {booking}", **CHANGE},
    "received": {"text": "{event}: {node} received the message of {cause}", **TRAFFIC},
    "resent": {"text": "{event}: {node} sent its data to the others", **TRAFFIC},
} | style_notes(
    ("conflict", "conflict", "{node} keeps {count} concurrent versions of the {key}: {values}"),
    (
        "dropped",
        "lost write",
        "{node} dropped the {key} “{value}”, because “{winner}” counts as the last write",
    ),
    (
        "stale",
        "refusal",
        "{node} refused “{value}”: the writer read version {read}, but it has {number}",
    ),
    ("merged", "", "The application at {node} merged the carts into “{value}”"),
    ("joined", "", "{node} merged the carts by their tags into “{value}”"),
    ("applied", "", "{node} applied {booking} and has {balance} euros"),
    ("held_back", "wait", "{node} holds {booking} back until its causes arrive"),
    ("refused", "refusal", "{node} refused {booking}: {reason}"),
    ("compared", "", "{answer}. The Lamport timestamps are {lamport_times}"),
)
