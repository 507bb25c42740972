"""How messages, notes and nodes are drawn and said, and what two runs are compared by."""

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.service import SERVICES
from labs.engine.appearance import style_messages, style_notes, style_roles

MESSAGES = style_messages(
    (m.Start, "client", "square", "round {round}: {story}"),
    (m.Done, "client", "ring", "round {round}: {result}"),
    (m.Turn, "client", "dot", "round {round}: send your next statement"),
    (m.Query, "append", "arrow", "{transaction}: {verb}"),
    (m.Answer, "append", "ring", "{transaction}: {status}"),
    (m.Prepare, "vote", "arrow", "payment {round}: can you change the account by {change}?"),
    (m.Vote, "vote", "ring", "payment {round}: {yes}"),
    (m.Decision, "append", "diamond", "payment {round} is {outcome}"),
    (m.Ack, "append", "dot", "payment {round} is stored"),
    (m.Inquiry, "vote", "triangle", "what became of payment {round}?"),
    (m.Heartbeat, "append", "dot", "payment {round} is still under way"),
    (m.Visit, "client", "dot", "another customer needs the row"),
    (m.Perform, "append", "square", "do your step of order {round}"),
    (m.Performed, "append", "box", "order {round} accepted: {accepted}"),
    (m.Compensate, "vote", "kite", "compensate your step of order {round}"),
    (m.Compensated, "vote", "dot", "the step of order {round} is compensated"),
)
NOTES = style_notes(
    ("round_began", "", 'Round {round} begins with fresh data: "{story}" at {level}'),
    ("round_right", "right", "Correct at {level}: {results}"),
    ("round_wrong", "wrong", "Anomaly at {level}: {results}"),
    ("committed", "", "{transaction} committed: {rows}"),
    (
        "conflict",
        "conflict",
        '{transaction} is aborted and must retry, because {winner} changed "{key}"',
    ),
    ("other_aborted", "", "This time {who} was aborted, although the same session began"),
    ("wrote_late", "", "Ana wrote after Ben's commit, but acted on what she had read before it"),
    ("hung", "fault", "The {node} hangs {point}, until you reboot it"),
    ("recovered", "", "The {node} is back and finds on its disk: {found}"),
    ("prepared", "", "{node} locked its row and voted yes on payment {round}"),
    ("voted_no", "", "{node} voted no on payment {round}, because {why}"),
    ("decided", "decided", "Payment {round} is {outcome}, because {why}"),
    (
        "in_doubt",
        "",
        "{node} is in doubt about payment {round}, keeps its lock and asks for the outcome",
    ),
    (
        "freed",
        "",
        "{node} learned from {by} that payment {round} is {outcome}, and unlocked its row",
    ),
    ("gave_up", "", "{node} stopped waiting and aborted payment {round} alone"),
    ("acknowledged", "", "Both shards have acknowledged the commit of payment {round}"),
    ("commit_untold", "", "The commit of payment {round} is on disk, but no shard has been told"),
    ("performed", "", "{node} did its step of order {round}: {step}"),
    ("refused", "", "{node} refused order {round}, because {why}"),
    ("too_late", "", "{node} refused a request for order {round} that came after its compensation"),
    ("timed_out", "", "{service} did not answer in time, so order {round} is compensated"),
    ("compensated", "", "{node} compensated order {round}: {step}"),
    ("halted", "", "Order {round} halted at {service}, and waits for your compensations"),
    ("parcel_refused", "", "Order {round} is paid for, but its parcel cannot be booked"),
    ("mishandled", "wrong", "Order {round} had a compensation too few or too many"),
    ("refusal_handled", "right", "Order {round} had the right compensations for a refusal"),
    *(
        (f"{id}_timeout_handled", "right", f"Order {{round}} ended right after {id} timed out")
        for id in SERVICES
    ),
    ("order_completed", "completed", "Order {round} is completed"),
    ("order_cancelled", "cancelled", "Order {round} is cancelled"),
)
ROLES = style_roles(
    ("program", "follower", "circle", "session"),
    ("database", "leader", "hexagon", "running"),
    ("coordinator", "leader", "hexagon", "running"),
    ("hung", "candidate", "octagon", "hangs"),
    ("shard", "follower", "circle", "unlocked"),
    ("prepared", "candidate", "square", "locked"),
    ("doubt", "candidate", "octagon", "in doubt"),
    ("service", "follower", "circle", "service"),
)
LABELS = {
    "txn": "transaction",
    "moves": "possible steps",
    "written": "newest commit on disk",
    "turned_away": "customers who gave up",
    "endings": "outcomes",
    "chosen": "compensations sent",
    "verdicts": "orders judged",
    "is_hung": "hangs",
    "changed_us": "last change",
    "says": "status",
    "rows": "data",
    "journal": "list of steps",
    "next": "next statement",
    "versions": "row versions",
    "turns": "turns given",
    "tries": "schedules tried",
    "boot": "starts of the database",
}
OUTCOMES = (
    {"note": "round_wrong", "label": "Rounds with an anomaly"},
    {"note": "conflict", "label": "Transactions aborted by a conflict"},
    {"note": "decided", "label": "Payments decided"},
    {"note": "order_completed", "label": "Orders completed"},
    {"note": "order_cancelled", "label": "Orders cancelled"},
)
