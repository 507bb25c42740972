"""Named starts. The lab's defaults are safe, and each scenario leaves some defences out."""

from typing import Any

from labs.engine.definition import Scenario

OPEN_NETWORK: dict[str, Any] = {"network": "flat", "zero_trust": "off"}
CARELESS = OPEN_NETWORK | {
    "authorisation": "role",
    "checked_at": "gateway",
    "queries": "concatenated",
    "validation": "off",
    "webhooks": "trusted",
    "cors": "reflect",
    "csrf": "none",
    "pkce": "none",
    "encoding": "raw",
    "page_headers": "none",
    "url_check": "none",
    "redirects": "on",
}
EXPERIMENT: dict[str, Any] = {"habit": "nothing", "latency_ms": 500}

SCENARIOS = (
    Scenario(
        name="careless",
        title="A shop that trusts its callers",
        parameters=CARELESS,
        why="Alice is served, so nothing looks wrong, but every attack works.",
    ),
    Scenario(
        name="hardened",
        title="A shop with its defences on",
        why="Only a stolen or revoked token still works, until it expires.",
    ),
    Scenario(
        name="oauth",
        title="Logging in at Prints",
        parameters={"habit": "nothing", "latency_ms": 600, "sessions": "store"},
        panel="Space-time",
        why="Nothing else is sent, so the six messages of a login are easy to follow.",
    ),
    Scenario(
        name="browsing",
        title="Alice visits three sites",
        parameters={"habit": "browse"},
        why="Each page that she opens tries to read her order, with or without cookies.",
    ),
    Scenario(
        name="break-in",
        title="An intruder in the invoice service",
        parameters=OPEN_NETWORK | {"habit": "invoice", "intruder_s": 5},
        panel="Audit log",
        why="Mallory gets in between two backups, and nothing inside the network stops her.",
    ),
    Scenario(
        name="wide-open",
        title="Every connection and every scope allowed",
        parameters={"network": "flat", "scopes": "wide", "habit": "everything", "intruder_s": 1},
        why="Mallory is inside almost at once, and Alice uses every connection that she needs.",
    ),
    Scenario(
        name="permissions",
        title="Five requests for an order",
        parameters=EXPERIMENT | {"topic": "permissions"},
        why="Two are honest, and each of the others needs a different check.",
        steps=("change-digit",),
    ),
    Scenario(
        name="intruder",
        title="A tapped wire and a compromised server",
        parameters=EXPERIMENT | {"topic": "intruder"},
        why="Nothing is encrypted, and the servers trust every internal caller.",
        steps=("listen", "move-on"),
    ),
)
