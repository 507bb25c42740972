"""Key exchange, certificates, password hashes, and encryption at rest."""

from labs.catalog.crypto import shop
from labs.engine.figures import Control, Figure, Option, button, buttons, click, option, readout
from labs.engine.subjects import Subject

IMPOSTOR = {"attack": "intercept", "traffic": "none"}
PRESENTED = Control(
    name="presented",
    kind="slider",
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
        status="none",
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
        alt="Alice's order passes Mallory's router, and meets the shop's check of its tag.",
        scenario="cafe",
        status="none",
        parameters={"traffic": "purchases"},
        controls=(
            shop.ATTACK.control("router", options=("listen", "tamper")),
            shop.TLS.control(),
        ),
    ),
    Figure(
        name="certificates",
        title="Certificate validation",
        task="Mallory has four ways to pose as the shop. Connect to each: does a check stop her?",
        picture="certificate-chain",
        alt="A certificate meets the five checks of Alice's browser, one gate after another.",
        scenario="cafe",
        status="none",
        parameters={"traffic": "once", "validation": "on", "latency_ms": 600},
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
        alt="An order in Alice's name meets a gate that can ask for the client's certificate.",
        scenario="cafe",
        status="none",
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
        alt="Five password hashes as padlocks, on which a thief tries the words of her dictionary.",
        scenario="table",
        status="none",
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
            readout("guessing", "Mallory has been guessing for", "s", drawn=True),
        ),
    ),
    Figure(
        name="at-rest",
        title="Encryption at rest",
        task="Steal the addresses in three ways. Which encryption stops which theft?",
        alt="A record between the drive and the app, and what a thief gets at each point.",
        scenario="stored",
        status="none",
        controls=(
            shop.AT_REST.control(),
            click(
                "theft",
                "node",
                "Click the drive, the database or the app to steal from it.",
                "steal_drive",
                "steal_dump",
                "steal_credentials",
            ),
            button("keys", "Revoke the app's access", "revoke_access"),
        ),
        numbers=(readout("read", "Addresses that she has read", drawn=True),),
    ),
)
SUBJECTS = (
    Subject(
        "cipher",
        task="You are Mallory, at the café's router. Can you read or change Alice's order?",
        # Each setting sends one order in a new run, so its outcome stays in the picture.
        controls=(
            shop.ATTACK.control("router", options=("listen", "tamper"), restarts=True),
            shop.TLS.control(restarts=True),
            button("connect", "Send another order", "connect"),
        ),
        parameters={"traffic": "once"},
    ),
)
