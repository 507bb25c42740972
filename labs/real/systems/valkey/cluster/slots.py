"""Hash slots, the shards that own them at first, and the keys of the lab's client."""

from binascii import crc_hqx
from itertools import count, islice

SLOTS = 16384
SHARDS = {"a": range(5461), "b": range(5461, 10923), "c": range(10923, SLOTS)}
SERVERS = tuple(f"{shard}{number}" for shard in SHARDS for number in (1, 2))
CARTS_PER_SHARD, ITEMS = 3, 5


def slot_of(key: str) -> int:
    """CRC16 of the key, or of its hash tag, which is what stands between its first braces."""
    tag, closed, _ = key.partition("{")[2].partition("}")
    return crc_hqx((tag if tag and closed else key).encode(errors="surrogateescape"), 0) % SLOTS


def carts_in(slots: range) -> dict[int, list[str]]:
    """The keys of a few carts by their slot. A hash tag keeps the items of a cart together."""
    tags = (tag for number in count(1) if slot_of(tag := f"{{cart{number}}}") in slots)
    return {
        slot_of(tag): [f"{tag}:{item}" for item in range(1, ITEMS + 1)]
        for tag in islice(tags, CARTS_PER_SHARD)
    }


CARTS = {slot: keys for slots in SHARDS.values() for slot, keys in carts_in(slots).items()}
HOT_SLOT = next(iter(CARTS))
HOT_KEY = CARTS[HOT_SLOT][0]


def node_id(server: str) -> str:
    """The names of the servers are hexadecimal, so CLUSTER NODES can be read without a table."""
    return server * 20
