"""How messages, notes and nodes are drawn and described."""

from labs.catalog.protocols import messages as m
from labs.catalog.protocols.settings import SETTINGS
from labs.engine.appearance import style_messages, style_notes
from labs.engine.settings import value_labels

MESSAGES = style_messages(
    (m.Hello, "vote", "arrow", "begin the {protocol} handshake"),
    (m.Welcome, "vote", "ring", "the {protocol} handshake is accepted"),
    (m.Get, "client", "arrow", "a request on streams {streams}"),
    (m.Segment, "append", "square", "sequence number {seq}, stream {stream}"),
    (m.Ack, "client", "dot", "expecting sequence number {expected}"),
    (m.Datagram, "append", "diamond", "frame {frame}"),
    (m.AudioSegment, "append", "square", "frame {frame}"),
    (m.AudioAck, "client", "dot", "expecting sequence number {expected}"),
    (m.Ask, "client", "arrow", "any sales after number {after}?"),
    (m.Sales, "append", "square", "the new sales, if there are any"),
    (m.Click, "client", "kite", "the user has chosen a seat"),
    (m.Poll, "client", "arrow", "any payments after event {after}?"),
    (m.Payments, "append", "square", "the new payments, if there are any"),
    (m.Webhook, "append", "square", "a payment, attempt {attempt}"),
    (m.Status, "client", "ring", "status {code} for event {event}"),
    (m.ApiRequest, "client", "arrow", "{line}"),
    (m.ApiResponse, "append", "square", "the response to {line}"),
    (m.TicketSold, "append", "box", "ticket {ticket}"),
)
NOTES = style_notes(
    ("loaded", "loaded", "The page loaded in {load_ms} ms (round trips: {round_trips})"),
    ("gave_up", "fault", "The browser gave up after {seconds} s, and loads the page again"),
    ("packet_lost", "loss", "The network dropped packet {packet}"),
    ("window_cut", "", "A loss cut the congestion window from {before} to {after} packets"),
    ("timed_out", "timeout", "No acknowledgement came, so the server begins slow start again"),
    ("silence", "", "Frame {frame} has not arrived, so silence is played"),
    ("blocked", "", "Frame {frame} has arrived, but TCP holds it back and silence is played"),
    ("sold", "", "Sale {sale} happened on the server"),
    ("shown", "", "The page shows sale {sale} after {delay_ms} ms"),
    ("paid", "", "The provider received payment {event}"),
    ("issued", "", "The shop issued the ticket for payment {event} after {delay_ms} ms"),
    ("issued_again", "fault", "The shop issued another ticket for payment {event}"),
    ("skipped", "", "The shop already knows event {event}, and skips it"),
    ("response_lost", "loss", "The network dropped a response of the {node}"),
    ("caught_up", "", "The shop has confirmed all events that had to be retried"),
    ("abandoned", "fault", "The provider gave up on event {event} after {attempts} attempts"),
    ("ticket_sold", "", "Ama paid 4500 cents for ticket {ticket}"),
    ("receipt", "", "The receipt for ticket {ticket} says {cents} cents"),
)
ROLES = {
    "client": {"tone": "follower", "shape": "circle", "word": "receiver"},
    "server": {"tone": "leader", "shape": "square", "word": "sender"},
}
LABELS = value_labels(SETTINGS) | {
    "ApiRequest": "API request",
    "ApiResponse": "API response",
    "says": "state",
    "began_us": "start of the page load",
    "load_ms": "load time",
    "delay_ms": "delay",
    "window": "congestion window",
    "body_bytes": "size of all bodies",
    "size_bytes": "message size",
    "receipt_cents": "price on the receipt in cents",
    "duplicates": "number of duplicate tickets",
    "retrying": "number of events being retried",
    "lost": "dropped packet",
    "waited": "packets that waited",
    "usual_us": "times without a loss",
    "held": "frames held back",
    "buffered": "jitter buffer",
}
OUTCOMES = (
    {"sum": "load_ms", "label": "Last load time", "unit": "ms"},
    {"note": "loaded", "label": "Pages loaded"},
    {"note": "packet_lost", "label": "Packets dropped"},
)
