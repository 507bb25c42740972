"""A Merkle tree over the rows of a copy. The root has place 1, and place p has the children 2p and
2p + 1. Each leaf is the hash of one row.
"""

from collections.abc import Mapping
from functools import lru_cache

from labs.catalog.replication.rows import KEYS, Store
from labs.engine.rng import seed_of

ROOT, FIRST_LEAF = 1, len(KEYS)


def children(place: int) -> tuple[int, int]:
    return 2 * place, 2 * place + 1


@lru_cache(maxsize=64)
def tree(store: Store) -> Mapping[int, str]:
    """Place -> hash."""
    hashes = {
        place: seed_of(row.key, row.value or "", row.version.number, row.version.source)
        for place, row in enumerate(store, FIRST_LEAF)
    }
    for place in reversed(range(ROOT, FIRST_LEAF)):
        hashes[place] = seed_of(*(hashes[child] for child in children(place)))
    return {place: f"{number:016x}" for place, number in hashes.items()}
