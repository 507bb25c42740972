"""How messages, notes and nodes are drawn and said, and what two runs are compared by."""

from labs.catalog.locks import messages as m
from labs.engine.appearance import style_messages, style_notes, style_roles

MESSAGES = style_messages(
    (m.Offer, "client", "dot", "round {round} begins"),
    (m.Acquire, "vote", "arrow", "lock “{key}” for me"),
    (m.Granted, "vote", "ring", "“{key}” is yours, token {token}"),
    (m.Confirm, "vote", "diamond", "I use token {token} for “{key}”"),
    (m.Confirmed, "vote", "kite", "the token of “{key}” is stored"),
    (m.Renew, "vote", "dot", "renew my leases"),
    (m.Release, "vote", "square", "release my locks"),
    (m.Aborted, "vote", "triangle", "this attempt is over"),
    (m.Read, "append", "arrow", "read {keys}, token: {tokens}"),
    (m.Value, "append", "ring", "the store has {values}"),
    (m.Write, "append", "square", "set {keys} to {values}, token: {tokens}"),
    (m.Written, "append", "box", "the write is done"),
    (m.Refused, "append", "triangle", "refused, please retry"),
)
NOTES = style_notes(
    ("delivered", "", "Jacket {jacket} is on the shelf, and it is the only one"),
    ("read", "", "{node} read {values} in the store and begins to work"),
    ("sold", "sale", "{worker} bought jacket {jacket}"),
    ("oversold", "second sale", "{worker} bought jacket {jacket}, which was already gone"),
    ("sold_out", "", "{node} read that jacket {jacket} is sold out"),
    ("transferred", "transfer", "{worker} moved money from account {source} to {target}"),
    ("admitted", "", "The store let {process} write “{key}” with token {token}"),
    ("fenced", "refusal", "The store refused {worker}'s token {token}: it has seen {highest}"),
    ("changed", "refusal", "The store refused {worker}'s write: the row has changed"),
    ("acquired", "", "{node} holds the lock of “{key}” with token {token}"),
    ("queued", "", "{worker} waits at {node} for “{key}”, which {holder} holds"),
    ("expired", "lease expired", "{worker}'s lease of “{key}” expired at {node}"),
    ("forgot", "fault", "{node} has forgotten all holders and tokens"),
    ("recovered", "", "{node} read from its disk that {worker} holds “{key}”"),
    ("no_majority", "retry", "{node} got no majority for “{key}” and will retry"),
    ("circle", "deadlock", "{workers} wait for each other in a cycle"),
    ("victim", "retry", "{node} detected a deadlock and aborted {worker}"),
    ("timed_out", "retry", "{node} timed out on “{key}” and released all locks"),
    ("froze", "freeze", "{node} froze for {seconds} s, just before the write"),
    ("woke", "", "{node} woke up and does not know that time has passed"),
    ("job_lost", "fault", "{node} was stopped during a job and has forgotten it"),
)
ROLES = style_roles(
    ("locks", "candidate", "hexagon", "locks"),
    ("store", "follower", "square", "data"),
    ("idle", "client", "circle", "idle"),
    ("ready", "client", "circle", "ready"),
    ("waiting", "candidate", "circle", "waiting"),
    ("retrying", "candidate", "circle", "will retry"),
    ("holding", "leader", "circle", "holding"),
    ("reading", "leader", "circle", "reading"),
    ("working", "leader", "circle", "working"),
    ("writing", "leader", "circle", "writing"),
    ("frozen", "follower", "octagon", "frozen"),
)
LABELS = {
    "says": "state",
    "served": "number of served requests",
    "waits": "wait-for graph",
    "will_freeze": "planned freeze",
    "serial": "attempt",
    "jackets": "buy the last jacket",
    "transfers": "transfer money",
    "manual": "make four transfers by hand",
    "holder": "a worker that holds a lock",
}
NAMES = {f"lock{n}": f"lock server {n}" for n in range(1, 6)}
OUTCOMES = (
    {"note": "sold", "label": "Jackets sold"},
    {"note": "oversold", "label": "Jackets sold twice"},
    {"note": "fenced", "label": "Stale tokens refused"},
    {"note": "transferred", "label": "Transfers done"},
)
