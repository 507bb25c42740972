"""Encryption, certificates and password hashes, with numbers small enough to follow."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.crypto import certificates, shop, toys
from labs.catalog.crypto import messages as m
from labs.catalog.crypto.actions import ACTIONS, STEPS
from labs.catalog.crypto.at_rest import (
    ADDRESSES,
    Application,
    Database,
    DriveRow,
    KeyService,
    StolenRow,
    Thief,
)
from labs.catalog.crypto.challenges import CHALLENGES
from labs.catalog.crypto.figures import FIGURES, SUBJECTS
from labs.catalog.crypto.invariants import INVARIANTS
from labs.catalog.crypto.measures import GIVENS, MEASURES
from labs.catalog.crypto.passwords import DICTIONARY, Accounts, Cracker, HashRow, LootRow, User
from labs.catalog.crypto.scenarios import SCENARIOS
from labs.catalog.crypto.tls import ORDER, Authority, Connection, Customer, Router, Shop
from labs.engine.appearance import rows_panel, style_messages, style_notes, style_roles
from labs.engine.defaults import CHECKS, EVENTS, FIGURE, SPACE_TIME
from labs.engine.definition import Lab, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.settings import Setting, SettingRow

TOPICS: dict[str, dict[str, type[Node]]] = {
    "transit": {
        shop.MALLORY: Router,
        shop.SHOP: Shop,
        shop.ACCOUNTS: Accounts,
        "Bob": User,
        shop.CRACKER: Cracker,
        shop.AUTHORITY: Authority,
        shop.ALICE: Customer,
    },
    "rest": {
        shop.KMS: KeyService,
        shop.DATABASE: Database,
        shop.APP: Application,
        shop.MALLORY: Thief,
    },
}
OUTSIDE_THE_CAFE = {shop.ACCOUNTS, shop.AUTHORITY, shop.KMS, shop.DATABASE}
FAST_LINK = LinkSpec(latency_us=20_000)
SETTINGS = (
    Setting("topic", "Topic", "transit", choices=tuple(TOPICS)),
    *shop.SETTINGS,
    shop.AT_REST,
    Setting(
        "traffic",
        "Regular traffic",
        "both",
        choices=("both", "purchases", "logins", "once", "none"),
    ),
    Setting("latency_ms", "Link latency in the café", 500, 100, 1000, "ms"),
)
MESSAGES = style_messages(
    (m.ClientHello, "vote", "arrow", "key share {share}"),
    (m.ServerHello, "vote", "ring", "key share {share}, a certificate and a signature"),
    (m.Data, "append", "square", "the bytes {payload}"),
    (m.Revoked, "vote", "triangle", "revoked certificates: {serials}"),
    (m.Login, "client", "arrow", "{user} logs in"),
    (m.Welcome, "client", "ring", "the password is right: {accepted}"),
    (m.Put, "append", "square", "store a record"),
    (m.Select, "client", "arrow", "the record of {user}, please"),
    (m.Selected, "client", "ring", "the record of {user}"),
    (m.GenerateKey, "vote", "arrow", "make a data key for {user}"),
    (m.NewKey, "vote", "ring", "a data key for {user}, plain and encrypted"),
    (m.DecryptKey, "vote", "arrow", "decrypt the data key of {user}"),
    (m.DataKey, "vote", "ring", "the data key of {user}"),
    (m.ReEncryptKey, "vote", "arrow", "encrypt the data key of {user} again"),
    (m.ReEncrypted, "vote", "ring", "the data key of {user}, under the new master key"),
    (m.Denied, "vote", "triangle", "access denied"),
    (m.Rotated, "vote", "diamond", "the master key now has version {version}"),
)
NOTES = style_notes(
    ("accepted", "order", "The shop accepted “{order}”"),
    ("rejected", "refusal", "The shop rejected an order: {why}"),
    ("aborted", "abort", "Alice aborted the handshake, because {why}"),
    ("overheard", "attack", "Mallory read “{order}”"),
    ("logged_in", "", "{node} logged in within {ms} ms"),
    ("stolen", "", "Mallory has the password table"),
    ("cracked", "crack", "{user}'s password fell to {how}"),
    ("exhausted", "", "Mallory has tried her whole dictionary, with {hashes} hashes"),
    ("exposed", "attack", "Mallory read the address of {user}"),
    ("unreadable", "", "Mallory has stolen only ciphertext"),
    ("denied", "refusal", "The KMS rejected the credential of {caller}"),
    routine=("logged_in",),
)
ROLES = style_roles(
    ("customer", "client", "circle", "customer"),
    ("attacker", "candidate", "diamond", "attacker"),
    ("shop", "leader", "hexagon", "server"),
    ("authority", "follower", "octagon", "authority"),
    ("accounts", "follower", "square", "logins"),
    ("database", "follower", "square", "database"),
    ("keys", "follower", "octagon", "key service"),
)
LABELS = {
    "ReEncryptKey": "Re-encryption request",
    "ReEncrypted": "Re-encrypted key",
    "chain": "certificate chain",
    "accepted": "last accepted order",
    "overheard": "overheard order",
    "revoked": "list of revoked certificates",
    "loot": "stolen table",
    "looked_up": "number of passwords in the precomputed table",
    "tried": "number of words tried",
    "hashes": "number of hashes computed",
    "cracked": "number of cracked passwords",
    "hash_us": "time for one hash",
    "transit": "TLS and passwords",
    "rest": "encryption at rest",
    "once": "one purchase",
    "master_key": "version of the master key",
    "last_read": "address that was read last",
    "haul": "stolen records",
    "exposed": "number of exposed addresses",
    "is_denied": "refusal by the KMS",
    "self": "self-signed",
    "domain": "for her own domain",
    "copy": "a copy of the shop's",
    "stolen": "the shop's, with its key",
}
PANELS = (
    FIGURE | {"like": {"leak": "cafe"}},
    SPACE_TIME,
    rows_panel(
        "Settings",
        "settings",
        ["Setting", "Now"],
        role="shop",
        text="Each setting has an action that changes it.",
    ),
    rows_panel(
        "Certificates",
        "chain",
        ["Subject", "Issuer", "Serial number", "Valid until day"],
        text="The shop's chain, and the one that Mallory presents when she intercepts.",
        empty="This scenario has no certificates.",
    ),
    rows_panel(
        "Stolen table",
        "loot",
        ["User", "Salt", "Hash", "Cracked password"],
        text="Salts and hashes are shortened.",
        empty="Mallory has not stolen the table yet.",
    ),
    rows_panel(
        "Drive",
        "drive",
        ["Customer", "Address", "Encrypted data key"],
        text="What lies on the database's drive. Ciphertexts are shortened.",
        empty="This scenario has no database.",
    ),
    EVENTS,
    CHECKS,
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    cafe = LinkSpec(latency_us=parameters["latency_ms"] * 1000)
    return Setup(
        nodes={id: node(parameters) for id, node in TOPICS[parameters["topic"]].items()},
        link=lambda a, b: FAST_LINK if {a, b} & OUTSIDE_THE_CAFE else cafe,
    )


LAB = Lab(
    title="TLS, certificates and password hashes",
    version=2,
    summary="Swap key shares as the man in the middle, and fail against a certificate. Then steal "
    "an encrypted database, and crack passwords until salt and cost make it too slow.",
    lessons=("8.8",),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=ACTIONS,
    steps=STEPS,
    invariants=INVARIANTS,
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "settings": list[SettingRow],
        "connection": Connection,
        "chain": certificates.Chain,
        "table": list[HashRow],
        "loot": list[LootRow],
        "drive": list[DriveRow],
        "haul": list[StolenRow],
    },
    constants={
        "order": ORDER,
        "host": certificates.HOST,
        "prime": toys.PRIME,
        "base": toys.GENERATOR,
        "dictionary_size": len(DICTIONARY),
        "customers": len(ADDRESSES),
        "address": ADDRESSES[shop.ALICE],
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=MESSAGES,
    notes=NOTES,
    labels=LABELS,
    outcomes=(
        {"note": "overheard", "label": "Orders that Mallory read"},
        {"note": "aborted", "label": "Handshakes aborted"},
        {"sum": "cracked", "label": "Passwords cracked"},
    ),
    topology={"role": "role", "roles": ROLES, "links": "used"},
    panels=PANELS,
    setup=setup,
)
