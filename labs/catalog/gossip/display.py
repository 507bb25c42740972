"""A node's state in the words that the cluster and the panels show."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Any, NamedTuple

from labs.catalog.gossip import crdt
from labs.catalog.gossip.document import Document
from labs.catalog.gossip.messages import DEAD, SUSPECT
from labs.catalog.gossip.state import GossipState

DATA = ("stock", "likes", "list", "text")
BADGE_NODES_MAX = 7  # more nodes leave no room for a line of text
BADGE_LETTERS_MAX = 18
WORD_NODES_MAX = 16  # with more nodes, the word of a role would cover the next node
WORDLESS = " (shape only)"


class Stored(NamedTuple):
    data: str
    value: str
    metadata: str


def snapshot(node: GossipState) -> dict[str, Any]:
    data = fields_of(node.disk.document)
    role, badge = _as_member(node) if node.config.shown == "members" else _as_copy(node, data)
    if len(badge) > BADGE_LETTERS_MAX:
        badge = badge[: BADGE_LETTERS_MAX - 1] + "…"
    return {
        "role": role if node.config.nodes <= WORD_NODES_MAX else role + WORDLESS,
        "says": badge if node.config.nodes <= BADGE_NODES_MAX else "",
        **data,
        "rumours_sent": node.disk.rumours_sent,
        "fan_out_times": node.disk.fan_out_times,
        "members": tuple(node.memory.members.values()),
    }


def _as_member(node: GossipState) -> tuple[str, str]:
    if suspects := node.believed(SUSPECT):
        return "doubts", f"suspects {' '.join(suspects)}"
    if dead := node.believed(DEAD):
        return "member", f"removed {' '.join(dead)}"
    return "member", "all alive" if node.memory.members else ""


def _as_copy(node: GossipState, data: dict[str, Any]) -> tuple[str, str]:
    shown, role = node.config.shown, "quiet"
    if node.memory.rounds_left:
        role = "tells"
    elif shown == "stock":
        role = "in stock" if node.disk.document.stock_by_product()["jackets"] else "sold out"
    return role, f"likes: {data[shown]}" if shown == "likes" else data[shown]


@lru_cache(maxsize=512)
def fields_of(document: Document) -> dict[str, Any]:
    """Callers share the result and must not change it."""
    return {
        "stock": ", ".join(f"{product}: {count}" for product, _, count in document.stock),
        "likes": document.like_count(),
        "list": ", ".join(document.shopping_list()) or "empty",
        "text": " ".join(document.text()) or "empty",
        "changes": crdt.total(document.seen),
        "inside": tuple(_inside(document)),
    }


def tag_name(tag: crdt.Tag) -> str:
    return f"{tag.node} {tag.count}" if tag.count else tag.node


def _inside(document: Document) -> Iterator[Stored]:
    for product, tag, count in document.stock:
        yield Stored("stock", f"{product}: {count}", f"version {tag.version}, from {tag.node}")
    for name, counts in (("likes", document.likes), ("likes taken back", document.unlikes)):
        if counts:
            yield Stored(name, str(crdt.total(counts)), ", ".join(f"{id}: {n}" for id, n in counts))
    for item, tag in document.items:
        gone = item in document.deleted_names
        yield Stored("list", item, "deleted by name" if gone else f"tag {tag_name(tag)}")
    for word in crdt.in_order(document.words):
        yield Stored("text", word.text + " (erased)" * word.erased, f"tag {tag_name(word.tag)}")
