"""Certificates, and the checks that a peer makes on a chain of them.

Source: RFC 5280, section 6.1, and RFC 8446, section 4.4.3, reduced to the fields below.
"""

from collections.abc import Collection, Sequence
from itertools import pairwise

import msgspec
from msgspec.structs import replace

from labs.catalog.crypto import toys

ROOT, ISSUER = "Root CA", "Issuing CA"
HOST = "tickets.example"
LIFETIME_DAYS = 90
CHECKS = ("chain", "name", "expiry", "revocation", "key")


class Certificate(msgspec.Struct, frozen=True, array_like=True):
    subject: str
    issuer: str
    serial: int
    last_day: int
    public_key: int
    is_authority: bool = False
    signature: int = 0

    @property
    def statement(self) -> str:
        return repr(msgspec.structs.astuple(self)[:-1])


Chain = tuple[Certificate, ...]  # the peer's own first


def issue(
    subject: str, key: str, serial: int, last_day: int, *, by: str = ISSUER, authority: bool = False
) -> Certificate:
    """`key` and `by` name key pairs: the one that is certified, and the one that signs."""
    unsigned = Certificate(subject, by, serial, last_day, toys.key_pair(key)[0], authority)
    return replace(unsigned, signature=toys.sign(by, unsigned.statement))


def chain_for(subject: str, key: str, serial: int, day: int) -> Chain:
    intermediate = issue(ISSUER, ISSUER, 0, 100_000, by=ROOT, authority=True)
    return issue(subject, key, serial, day + LIFETIME_DAYS), intermediate


def leads_to_root(chain: Sequence[Certificate]) -> bool:
    root = Certificate(ROOT, ROOT, 0, 0, toys.key_pair(ROOT)[0], is_authority=True)
    return all(
        issuer.is_authority and toys.verify(issuer.public_key, one.statement, one.signature)
        for one, issuer in pairwise((*chain, root))
    )


def failed_check(
    chain: Sequence[Certificate], name: str, day: int, revoked: Collection[int] = ()
) -> str:
    """The first of `CHECKS` that the chain fails, or nothing."""
    if not chain or not leads_to_root(chain):
        return "chain"
    if chain[0].subject != name:
        return "name"
    if any(day > one.last_day for one in chain):
        return "expiry"
    return "revocation" if chain[0].serial in revoked else ""


def transcript(side: str, id: int, client_share: int, server_share: int) -> str:
    """What each side signs to prove that it has its certificate's private key."""
    return f"{side} {id} {client_share} {server_share}"
