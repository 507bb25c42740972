"""Nodes that publish every key and every change of their queue, for the small runs of figures."""

from functools import lru_cache
from typing import Any, NamedTuple

from labs.catalog.sharding.coordinator import Coordinator
from labs.catalog.sharding.keys import home, names
from labs.catalog.sharding.layout import Layout, table
from labs.catalog.sharding.placement.hashing import key64, nth64
from labs.catalog.sharding.shard import Shard
from labs.engine.rng import mix

WATCHED_QUEUE_MAX = 9  # including the request that is being served
DRAWN_POINTS_MAX = 8  # for each shard: more virtual nodes could not be told apart


class Key(NamedTuple):
    key: str
    first: str  # its shard at the start of the run
    home: int  # its region
    degrees: int  # on the ring


class Border(NamedTuple):
    start: str
    shard: str


class VirtualNode(NamedTuple):
    degrees: int
    shard: str


class WatchedShard(Shard):
    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "held": tuple(sorted(self.disk.data)),
            "waiting": len(self.memory.station.queue),
        }


class WatchedCoordinator(Coordinator):
    def snapshot(self) -> dict[str, Any]:
        layout = self.disk.map.layout if self.disk.map.epoch else self.config.first
        return super().snapshot() | {
            "catalogue": catalogue(self.config.first, self.config.keys),
            "borders": tuple(Border(*border) for border in layout.borders),
            "points": points(layout),
        }


def degrees(place: int) -> int:
    return place * 360 >> 64


@lru_cache(maxsize=16)
def catalogue(first: Layout, keys: int) -> tuple[Key, ...]:
    """Return all keys, the most popular first."""
    owners = table(first)
    return tuple(
        Key(key, owners[key][0], home(key), degrees(mix(key64(key)))) for key in names(keys)
    )


def points(layout: Layout) -> tuple[VirtualNode, ...]:
    """Return the virtual nodes, clockwise."""
    if layout.scheme != "ring" or layout.virtual_nodes > DRAWN_POINTS_MAX:
        return ()
    return tuple(
        sorted(
            VirtualNode(degrees(nth64(key64(name), i)), name)
            for name, weight in layout.members
            for i in range(weight * layout.virtual_nodes)
        )
    )


ROWS = {"catalogue": list[Key], "borders": list[Border], "points": list[VirtualNode]}
