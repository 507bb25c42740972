"""Feedback for the likely wrong predictions about gossip and merged replicas."""

from labs.catalog.gossip.config import S
from labs.catalog.gossip.crdt import Tag
from labs.catalog.gossip.document import GROCERIES, Document
from labs.engine.events import MessageEvent, NodeEvent, NoteEvent
from labs.engine.measures import Mistakes, Moment
from labs.engine.process import UP

EXCESS_MAX = 50  # likes above the total that still get feedback


def list_sent_replicas(moment: Moment) -> list[Document]:
    bodies = (event.body for event in moment.events if isinstance(event, MessageEvent))
    return [body.document for body in bodies if hasattr(body, "document")]


def explain_informed(informed: int) -> Mistakes:
    for count in range(1, informed):
        yield (
            count,
            "Count the nodes that knew already as well as every new one that a rumour reaches.",
        )
    for count in range(informed + 1, 2 * informed + 1):
        yield (
            count,
            "Only a rumour that reaches a new node adds one. A node that knows already, or hears "
            "it twice, counts once.",
        )


def explain_jackets(moment: Moment, winner: Tag) -> Mistakes:
    writes = {
        (tag, count)
        for replica in list_sent_replicas(moment)
        for product, tag, count in replica.stock
        if product == "jackets"
    }
    for tag, count in sorted(writes, reverse=True):
        if tag.version < winner.version:
            yield (
                count,
                f"That value has version {tag.version}. A higher version beats it, however many "
                "replicas hold it.",
            )
        else:
            yield (
                count,
                f"That value from {tag.node} ties for the highest version, so the node's number "
                "decides.",
            )


def explain_likes(moment: Moment, merged: Document) -> Mistakes:
    yield (
        max((count for _, count in merged.likes), default=0),
        "That is the largest single entry, but each server's entry counts different likes.",
    )
    total = merged.like_count()
    for count in sorted({replica.like_count() for replica in list_sent_replicas(moment)}):
        yield (
            count,
            "A replica showed that before it knew of all likes. The merge compares entry by entry.",
        )
    for count in range(total + 1, min(len(merged.likes) * total, total + EXCESS_MAX) + 1):
        yield (
            count,
            "Two replicas' entries for one server include the same likes, so they must not be "
            "added.",
        )


def explain_items(merged: Document) -> Mistakes:
    yield (
        len(merged.items),
        "That counts the tags that stay, but an item with several tags is on the list once.",
    )
    kept = len(merged.shopping_list())
    for count in range(kept):
        yield (
            count,
            "A device deletes only the tags that it has seen, and one remaining tag keeps an item.",
        )
    for count in range(kept + 1, len(GROCERIES) + 1):
        yield count, "A tag that one device has deleted is gone, even if the others still list it."


def explain_removal(moment: Moment, removal: NoteEvent) -> Mistakes:
    wait_s = moment.simulation.parameters["suspect_ms"] / 1000
    for suspicion in moment.notes("suspected"):
        since_s = round(suspicion.t_us / S, 1)
        if suspicion.node == removal.node:
            yield since_s, "That is when a suspicion begins. It must last for the suspicion time."
        else:
            yield (
                since_s + wait_s,
                f"That is when the suspicion of {suspicion.node} runs out, but another began "
                "earlier.",
            )
    for event in moment.events:
        if isinstance(event, NodeEvent) and event.status != UP:
            yield (
                event.t_us / S + wait_s,
                "That counts from the stop, which no node sees. Each counts from its own "
                "suspicion.",
            )
