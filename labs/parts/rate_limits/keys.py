"""Whom a limit counts together. It follows from the key of a request, such as `u7.1 from 4.23`:
user u7 with the first API key, from host 23 of network 4. Whoever has no account is a `guest`.
"""

from functools import lru_cache

EVERYBODY, USER, KEY, ADDRESS = "everybody", "user", "key", "address"
COUNTED_BY = (EVERYBODY, USER, KEY, ADDRESS)
GUEST = "guest"
ALL = "all"  # the one count of everybody


@lru_cache(maxsize=20_000)
def derive_limit_key(key: str, by: str, guests_share: bool) -> str:
    """Return the key under which a request is counted."""
    account, _, address = key.partition(" from ")
    if by == EVERYBODY:
        return ALL
    if by == ADDRESS or (account == GUEST and not guests_share):
        return address
    return account if by == KEY else account.partition(".")[0]


def parse_network(key: str) -> str:
    return key.rpartition(" from ")[2].partition(".")[0]
