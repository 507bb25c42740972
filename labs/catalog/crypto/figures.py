"""Key exchange, certificates, password hashes, and encryption at rest."""

from __future__ import annotations

from labs.catalog.crypto import shop
from labs.engine.figures import Control, Figure, Option, button, buttons, option, readout

IMPOSTOR = {"attack": "intercept", "traffic": "none"}
PRESENTED = Control(
    name="presented",
    kind="choice",
    label="Certificate",
    start="shop",
    options=(
        Option(label="Real shop", value="shop", parameters={"attack": "listen", "traffic": "once"}),
        *(
            Option(label=words, value=kind, parameters=IMPOSTOR | {"forgery": kind})
            for kind, words in shop.FORGERY.options.items()
        ),
    ),
)


FIGURES = (
    Figure(
        name="handshake",
        title="A man in the middle",
        task="You are Mallory, and you run the café's router. Try to read Alice's order.",
        alt="The messages between Alice and the shop pass Mallory, who runs the router.",
        scenario="cafe",
        parameters={"traffic": "purchases"},
        controls=(
            shop.ATTACK.control(),
            shop.TLS.control(),
            shop.VALIDATION.control(),
        ),
    ),
    Figure(
        name="cipher",
        title="Authenticated encryption",
        task="You run the café's router. Try to read and change Alice's order.",
        picture="encrypted-order",
        alt="Alice's order passes Mallory's router, with what each party can read of it.",
        scenario="cafe",
        parameters={"traffic": "purchases"},
        controls=(
            shop.ATTACK.control("router", options=("listen", "tamper")),
            shop.TLS.control(),
        ),
    ),
    Figure(
        name="certificates",
        title="Certificate validation",
        task="Mallory has four ways to pose as the shop. Connect to each: which check stops her?",
        picture="certificate-chain",
        alt="A certificate chain, above the five checks that Alice's browser makes.",
        scenario="cafe",
        parameters={"traffic": "once", "validation": "on", "latency_ms": 300},
        controls=(
            PRESENTED,
            buttons(
                "upkeep",
                "",
                option("Connect", "connect"),
                option("+100 days", "wait"),
                option("Renew", "renew"),
                option("Revoke", "revoke"),
            ),
            shop.REVOCATION.control(),
        ),
        numbers=(
            readout(
                "turned_away", "Browsers that reject the real shop", "%", of="turnedAway", most=0
            ),
        ),
    ),
    Figure(
        name="mutual",
        title="Mutual TLS",
        task="The shop serves Alice. Can it tell when Mallory connects in Alice's name?",
        picture="mutual-tls",
        alt="The shop between Alice and Mallory, with the certificates of the latest connection.",
        scenario="cafe",
        parameters={"traffic": "once", "validation": "on"},
        controls=(
            button("pose", "Mallory connects", "pose"),
            button("connect", "Alice connects", "connect"),
            shop.MUTUAL.control(),
        ),
    ),
    Figure(
        name="passwords",
        title="Salt and cost",
        task="Steal the table. Then slow down Mallory's guessing, but keep a login under 500 ms.",
        picture="password-table",
        alt="A table of password hashes, and how far a thief has got through her dictionary.",
        scenario="table",
        controls=(
            button("steal", "Steal the table", "steal"),
            shop.SALT.control(),
            shop.COST.control(kind="slider"),
        ),
        numbers=(
            readout("cracked", "Passwords cracked", source="field"),
            readout(
                "login",
                "A login takes",
                "ms",
                source="operations",
                of="p99_ms",
                span_s=2.5,
                most=500,
            ),
        ),
    ),
    Figure(
        name="at-rest",
        title="Encryption at rest",
        task="Steal the addresses in three ways. Which encryption stops which theft?",
        alt="An app with its database and key service, what is on the drive, and what a thief has.",
        scenario="stored",
        controls=(
            shop.AT_REST.control(),
            buttons(
                "theft",
                "Steal",
                option("Drive", "steal_drive"),
                option("SQL dump", "steal_dump"),
                option("App's access", "steal_credentials"),
            ),
            buttons(
                "keys",
                "Key service",
                option("Rotate key", "rotate"),
                option("Revoke access", "revoke_access"),
            ),
        ),
    ),
)
