"""Feedback for the likely wrong predictions about key exchanges and password hashes."""

from collections.abc import Collection

from labs.catalog.crypto import toys
from labs.catalog.crypto.passwords import DICTIONARY
from labs.engine.measures import Mistakes


def explain_key(received: int, secret: int) -> Mistakes:
    sent = toys.share(secret)
    for share in (sent, received):
        yield share, "That is a key share, which anybody on the network can see."
    yield secret, "That is Alice's secret, which the shop never learns. Both must get the same key."
    yield (
        toys.session_key(sent, secret),
        "That uses Alice's own share instead of the one that she receives.",
    )
    yield (
        sent * received % toys.PRIME,
        "That multiplies the two shares, which an eavesdropper could do too.",
    )
    yield (
        received * secret % toys.PRIME,
        "That multiplies by the secret, but the secret is an exponent.",
    )
    yield pow(secret, received, toys.PRIME), "That swaps the base and the exponent."


def explain_hashes(passwords: Collection[str], *, is_salted: bool) -> Mistakes:
    words = len(DICTIONARY)
    if not is_salted:
        yield words * len(passwords), "Without salts, one hash tests a word for all users."
        return
    yield words, "That hashes each word once, but with salts a hash tests a word for only one user."
    yield (
        words * len(passwords),
        "She stops trying words for a user once she has found that password.",
    )
    yield (
        sum(DICTIONARY.index(word) + 1 for word in passwords if word in DICTIONARY),
        "That leaves out the passwords that she never finds, for which she tries every word.",
    )
