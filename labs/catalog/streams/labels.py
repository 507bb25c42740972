"""What messages, notes and names of the code are called in a sentence."""

from labs.catalog.streams import messages as m
from labs.engine.appearance import style_messages, style_notes
from labs.parts.clients.rounds import ROUND_LABELS, ROUND_NOTES

MESSAGES = style_messages(
    (m.Append, "client", "square", "new payments"),
    (m.Stored, "client", "ring", "the payments are stored"),
    (m.Fetch, "append", "dot", "what follows event {after}?"),
    (m.Events, "append", "arrow", "the events after event {after}"),
    (m.Receipts, "vote", "diamond", "send a receipt for event {events}"),
)
NOTES = ROUND_NOTES | style_notes(
    ("left_tunnel", "", "{node} left the tunnel. Payments to send: {count}"),
    ("log_full", "log full", "The log is full and takes no more payments. Start a new run"),
    ("snapshot_saved", "", "The projection saved a snapshot after event {event}"),
    ("replay_began", "replay", "A replay begins at event {event}, with {balances}"),
    ("caught_up", "caught up", "The replay ended with {balances}. Events read: {count}"),
    ("looked_back", "time travel", "After event {event}: {balances}. Events read: {count}"),
    ("window_closed", "result", "The stream counted {count} in {window}, {waited} s after its end"),
    (
        "late_dropped",
        "late",
        "A payment of second {at} is late and dropped: the watermark is at {watermark} s",
    ),
    ("corrected", "correction", "A late payment corrects {window}: set to {count}"),
    (
        "batch_done",
        "batch",
        "The batch job reported all windows up to {until} s. Events read: {count}",
    ),
    ("batch_waits", "", "The batch job has no new result: the data is complete up to {until} s"),
)
LABELS = {
    **ROUND_LABELS,
    "history": "Ana's balance after each event",
    "resent": "receipts sent again",
    "entries": "changes of the balances",
    "progress": "processing time and watermark of each event",
    "uploads": "when each payment happened and was sent",
    "says": "status",
    "made": "payments made",
    "stored": "events stored",
    "newest": "newest events",
    "applied": "events applied",
    "states": "balances and snapshots",
    "receipts": "receipts sent",
    "read": "events read",
    "late": "number of late events",
    "dropped": "events dropped",
    "watermark_ms": "watermark",
    "waited_ms": "result latency",
    "update": "correct the result",
    "accounts": "projection and mail",
    "counters": "stream and batch",
}
