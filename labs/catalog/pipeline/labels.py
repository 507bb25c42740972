"""The words for messages, notes and fields."""

from labs.catalog.pipeline import messages as m
from labs.catalog.pipeline.config import PEOPLE, SERVICES
from labs.catalog.pipeline.settings import CONSUMERS_MAX
from labs.engine.appearance import style_messages
from labs.parts.clients.rounds import ROUND_LABELS, ROUND_NOTES

MESSAGES = style_messages(
    (m.Request, "client", "square", "{kind}"),
    (m.Answer, "client", "ring", "accepted: {accepted}"),
    (m.Publish, "append", "box", "event #{id}"),
    (m.Stored, "append", "diamond", "#{id} is stored"),
    (m.Full, "vote", "triangle", "no room for #{id}"),
    (m.Deliver, "append", "arrow", "event #{id}"),
    (m.Ack, "append", "ring", "done with #{id}, next please"),
    (m.EarlyAck, "append", "ring", "I take #{id}, never send it again"),
    (m.Confirm, "append", "diamond", "you may begin with #{id}: {first}"),
    (m.Nack, "vote", "kite", "#{id} failed: {reason}"),
    (m.Book, "vote", "arrow", "book #{id}"),
    (m.Booked, "vote", "ring", "#{id} is booked: {done}"),
    (m.Heartbeat, "client", "dot", "heartbeat"),
    (m.Commit, "client", "diamond", "commit my offsets"),
    (m.Leave, "client", "kite", "I leave the group"),
    (m.Processed, "client", "ring", "#{id} is processed"),
)
SENTENCES = {
    "announced": "The shop stored {what} and publishes it as a {type}",
    "blocked": "The broker is full, so the shop must wait",
    "turned_away": "The shop has no room and refuses a customer",
    "all_answered": "All services have handled {what}, so the shop answers",
    "call_failed": "The call to {callee} failed, so the shop reports an error for {what}",
    "joined": "{consumer} joined its consumer group. The events for {service} now go to {members}",
    "left": "{consumer} left its consumer group. The events for {service} now go to {members}",
    "uncommitted": "Partition {partition} is reassigned, so {service} goes back to the "
    "committed offset. Redelivered events: {events}",
    "no_ack": "{consumer} did not acknowledge {what}, so the broker will redeliver it",
    "retry": "The broker will retry {what} in {ms} ms: {reason}",
    "dead_letter": "After attempt {tries}, {what} goes to the dead-letter queue: {reason}",
    "held": "The broker puts {what} aside, behind this customer's dead letter",
    "drained": "The dead-letter queue of {service} is empty again",
    "given_up": "{node} drops {what}, which it has acknowledged already: {reason}",
    "not_first": "{node} drops {what}, because the broker has an earlier acknowledgement for it",
    "ack_lost": "The acknowledgement of {node} for {what} gets lost",
    "crashed": "{node} crashed {moment} of {what}",
    "skipped": "{node} skips {what} as a duplicate",
    "opened": "The bank opened {what}",
    "no_account": "The bank finds no account and refuses {what}",
    "charged": "The bank charged {euros} euros for {what}",
    "welcomed": "A new customer has paid: the account was there before {what}",
    "reserved": "{node} reserved the goods for {what}",
    "shipped": "{node} booked a parcel for {what}",
    "mailed": "{node} sent a confirmation of {what}",
    "alerted": "{node} told the operator about {what}",
}
MARKS = {
    **dict.fromkeys(("call_failed", "dead_letter", "ack_lost", "crashed", "no_account"), "fault"),
    "skipped": "skipped",
    "drained": "caught up",
    "welcomed": "account",
}
NOTES = {name: {"text": text, "mark": MARKS.get(name, "")} for name, text in SENTENCES.items()}
NOTES |= ROUND_NOTES
NAMES = {
    **{f"pay{n}": f"consumer {n}" for n in range(1, CONSUMERS_MAX + 1)},
    "ship": "shipping",
    PEOPLE: "customers",
}
LABELS = {
    **ROUND_LABELS,
    **{f"{name}_lag": f"backlog of {name}" for name in SERVICES},
    "log": "topic",
    "says": "status",
    "EarlyAck": "Early acknowledgement",
    "box": "kind of server",
    "unsent": "events to send",
    "announced": "events published",
    "dead": "dead letters",
    "oldest_us": "age of the oldest event",
    "strips": "stored events",
    "readers": "positions of the consumers",
    "committed": "committed offsets of payment",
    "unusual": "new accounts and poison messages",
    "charge_us": "time from order to charge",
    "overtakers": "events that overtook an earlier one",
    "turned_away": "failed orders",
}
