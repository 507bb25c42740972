"""Versions of a value, and the ways to settle a conflict between them.

A version vector counts the changes of one value, while a vector clock counts all events. Versions
whose vectors are concurrent are siblings (DeCandia and others, "Dynamo", 2007, §4.4).

Each item has the tag of the change that added it. If a version knows this change and lacks the
item, the item was removed. This makes the cart a CRDT that needs no list of removed items (Bieniusa
and others, "An Optimized Conflict-free Replicated Set", 2012).
"""

from collections.abc import Callable, Iterable

import msgspec

from labs.catalog.clocks.stamps import SERVERS, Stamps, Vector, before

TITLE, CART = KEYS = ("title", "cart")
LAST_WRITE_WINS, SIBLINGS, MERGE, CRDT = POLICIES = ("lww", "siblings", "merge", "crdt")


class Item(msgspec.Struct, frozen=True, array_like=True, order=True):
    """A title, or a thing in the cart. Its tag says which change of which server added it."""

    name: str
    server: str
    change: int


class Version(msgspec.Struct, frozen=True, array_like=True):
    key: str
    items: tuple[Item, ...]
    number: int  # one more than the highest number that its writer held
    vector: Vector
    stamps: Stamps  # of the write; its server is the source node

    @property
    def text(self) -> str:
        return items_text(self.items)


Versions = tuple[Version, ...]

TIMESTAMPS: dict[str, Callable[[Version], tuple[int, ...]]] = {
    "wall": lambda version: (version.stamps.wall_ms,),
    "lamport": lambda version: (version.stamps.lamport,),
    "hybrid": lambda version: version.stamps.hybrid,
    "number": lambda version: (version.number,),
}


def last_write(versions: Versions, clock: str) -> Version:
    """The highest timestamp wins. If two are equal, the name of the source node decides."""
    timestamp = TIMESTAMPS[clock]
    return max(versions, key=lambda one: (timestamp(one), one.stamps.server, one.stamps.count))


def siblings(versions: Versions) -> Versions:
    """The versions that no other one replaces, in the order of their source nodes."""
    kept = [a for a in versions if not any(before(a.vector, b.vector) for b in versions)]
    return tuple(sorted(kept, key=lambda one: one.stamps.server))


def union(versions: Versions) -> tuple[Item, ...]:
    """The application's merge: everything from all carts."""
    return tuple(sorted({item for version in versions for item in version.items}))


def observed_remove(versions: Versions) -> tuple[Item, ...]:
    """The CRDT's merge: everything that no cart has seen and removed."""
    return tuple(
        item for item in union(versions) if not any(removed(item, one) for one in versions)
    )


def removed(item: Item, version: Version) -> bool:
    seen = version.vector[SERVERS.index(item.server)] >= item.change
    return seen and item not in version.items


def items_text(items: Iterable[Item]) -> str:
    return " + ".join(sorted({item.name for item in items})) or "empty"
