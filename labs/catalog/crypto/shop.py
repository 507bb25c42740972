"""The nodes' names, and the settings that can be chosen."""

from labs.engine.settings import OFF_ON, Change, Setting

S = 1_000_000
ALICE, MALLORY, SHOP, AUTHORITY = "Alice", "Mallory", "shop", "CA"
ACCOUNTS, CRACKER = "accounts", "GPU"
APP, DATABASE, KMS = "app", "database", "KMS"

TLS = Setting(
    "tls",
    "Encryption",
    "on",
    choices=OFF_ON,
    live=Change("Turn encryption in transit on or off", topic="transit"),
)
ATTACK = Setting(
    "attack",
    "Mallory",
    "listen",
    choices={"listen": "Listens", "tamper": "Flips a bit", "intercept": "Swaps shares"},
    help="What she does as the router. To intercept a connection, she swaps each side's key share "
    "for her own.",
    live=Change("Choose Mallory's attack", topic="transit"),
)
FORGERY = Setting(
    "forgery",
    "Mallory's certificate",
    "self",
    choices={
        "self": "Self-signed",
        "domain": "Other name",
        "copy": "Copied",
        "stolen": "Stolen key",
    },
    help="She can sign one herself, get one for a domain that she owns, or copy the shop's first "
    "certificate, with or without its private key.",
    live=Change("Choose Mallory's certificate", topic="transit"),
)
VALIDATION = Setting(
    "validation",
    "Validate certificates",
    "on",
    choices=OFF_ON,
    live=Change("Turn certificate validation on or off", topic="transit"),
)
REVOCATION = Setting(
    "revocation",
    "Check revocation",
    "on",
    choices=OFF_ON,
    live=Change("Turn the revocation check on or off", topic="transit"),
)
MUTUAL = Setting(
    "mutual",
    "Mutual TLS",
    "on",
    choices=OFF_ON,
    help="The shop requires a client certificate.",
    live=Change("Turn mutual TLS on or off", topic="transit"),
)
SALT = Setting(
    "salt", "Salt", "on", choices=OFF_ON, live=Change("Turn salting on or off", topic="transit")
)
COST = Setting(
    "cost",
    "Iterations",
    "64",
    choices={str(n): str(n) for n in (1, 4, 16, 64, 256)},
    help="The work factor of the password hash. Real ones are thousands of times higher.",
    live=Change("Set the hash's iterations", topic="transit"),
)
SETTINGS = (TLS, ATTACK, FORGERY, VALIDATION, REVOCATION, MUTUAL, SALT, COST)

AT_REST = Setting(
    "at_rest",
    "Encryption at rest",
    "envelope",
    choices={"none": "None", "disk": "Full-disk", "envelope": "Envelope"},
    help="With envelope encryption, the app encrypts each record, and a key service guards the "
    "keys.",
    live=Change("Choose the encryption at rest", topic="rest"),
)
