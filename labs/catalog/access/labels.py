"""How messages, notes and nodes are drawn and said, and what two runs are compared by."""

from __future__ import annotations

from labs.catalog.access import messages as m
from labs.engine.appearance import style_messages, style_notes, style_roles
from labs.parts.clients.rounds import ROUND_NOTES

MESSAGES = style_messages(
    (m.Request, "client", "arrow", "{method} {path}"),
    (m.Response, "client", "ring", "{status} {text}"),
    (m.Select, "append", "arrow", "orders where {where}"),
    (m.Export, "append", "box", "the next addresses of the customer table"),
    (m.Scan, "append", "box", "a search through every row"),
    (m.Review, "append", "square", "the latest review of {concert}"),
    (m.Loot, "append", "kite", "what the script could read"),
    (m.Update, "append", "square", "“{record}”: {value}"),
    (m.Lookup, "vote", "dot", "whose session is this?"),
    (m.Found, "vote", "ring", "the session's user is {user}"),
    (m.Refresh, "vote", "dot", "a new access token, please"),
    (m.Refreshed, "vote", "ring", "the response to a refresh"),
    (m.Upload, "append", "kite", "stolen addresses: {addresses}"),
    (m.Denied, "append", "triangle", "this service may not reach the internet"),
    (m.Authorise, "vote", "arrow", "Prints asks for access"),
    (m.Code, "vote", "diamond", "an authorisation code"),
    (m.Redeem, "vote", "square", "tokens for this code, please"),
    (m.Tokens, "vote", "box", "the response to a code"),
    (m.Capture, "append", "kite", "a copy of Mallory's haul"),
)
NOTES = ROUND_NOTES | style_notes(
    ("served", "", "{node} was served: {what}"),
    ("refused", "refusal", "A legitimate request of {node} failed: {what}"),
    ("breached", "attack", "An attack worked: {what}"),
    ("foiled", "defence", "An attack failed: {what}"),
    ("fetched", "", "A script got a response, and may read it: {readable}"),
    ("logged_out", "logout", "{node} was logged out, and must log in again"),
    ("revoked", "revocation", "All sessions of {user} were revoked"),
    ("refresh_refused", "", "{node} got no new token, because the session was revoked"),
    ("impersonated", "", "The shop took Mallory for Alice"),
    ("locked_out", "", "The shop did not accept the stolen cookie"),
    ("broke_in", "break-in", "Mallory got into the invoice service through {way}"),
    ("kept_out", "", "The exploit no longer works"),
    ("firewalled", "", "The security group of {node} dropped a connection from {caller}"),
    ("egress_denied", "", "The egress proxy refused a connection from {caller}"),
    ("exfiltrated", "", "Mallory received stolen addresses: {addresses}"),
    ("restored", "restore", "The invoice service runs again, with its data of {second} s"),
    ("order_stolen", "", "Mallory read {owner}'s order with her own login"),
    ("overheard", "attack", "Mallory read Alice's address on {target}"),
    ("moved_on", "attack", "Mallory copied addresses from {target}"),
    routine=("served", "fetched", "firewalled", "egress_denied", "locked_out", "kept_out"),
)
ROLES = style_roles(
    ("customer", "client", "circle", "customer"),
    ("attacker", "candidate", "diamond", "attacker"),
    ("app", "client", "square", "partner"),
    ("gateway", "leader", "hexagon", "DMZ"),
    ("proxy", "leader", "hexagon", "DMZ"),
    ("website", "client", "square", "internet"),
    ("identity", "leader", "octagon", "IdP"),
    ("service", "follower", "circle", "service"),
    ("database", "follower", "square", "data"),
)
LABELS = {
    "exchange": "last request",
    "routine": "last regular request",
    "history": "list of requests",
    "exposed": "list of disclosed orders",
    "flow": "part in the login",
    "admitted": "number of authenticated requests",
    "addresses": "number of stolen addresses",
    "revoked_us": "time of the last revocation",
    "audit": "audit log",
    "totals": "audit summary",
    "loot": "list of stolen secrets",
    "threats": "list of tried threats",
    "shown": "page of reviews",
    "working": "outcome of regular requests",
    "busy": "number of busy workers",
    "token_scopes": "scopes of the invoice service",
    "before": "earlier scores",
    "jwt": "JWT",
    "lax": "SameSite=Lax",
    "reflect": "echo the origin",
    "egress": "segmented, with an egress filter",
    "fans": "the fan page",
    "json": "JSON",
}
OUTCOMES = (
    {"note": "breached", "label": "Attacks that worked"},
    {"note": "foiled", "label": "Attacks that failed"},
    {"note": "refused", "label": "Legitimate requests that failed"},
    {"sum": "addresses", "label": "Addresses stolen"},
)
