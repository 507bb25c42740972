"""Feedback for the likely wrong predictions about re-replication and storage charges."""

from collections.abc import Sequence

from labs.catalog.storage.prices import UPLOADED_GB, StorageClass
from labs.engine.measures import Mistakes


def explain_copies(blocks: Sequence[str], stored: int) -> Mistakes:
    yield (
        0,
        "A block that can still be read is under-replicated until all its lost replicas are "
        "replaced.",
    )
    yield (
        len(set(blocks)),
        "That counts each affected block once, but a block that lost two replicas needs two "
        "copies.",
    )
    yield (
        3 * len(set(blocks)),
        "That copies each affected block three times, but its surviving replicas still count.",
    )
    yield (
        stored,
        "That is one copy for every block, but only the replicas on the lost nodes are replaced.",
    )


def explain_charge(stays: Sequence[tuple[StorageClass, int]]) -> Mistakes:
    prices = [tier.gb_month / 1e6 for tier, _ in stays]
    lifetime = sum(months for _, months in stays)
    per_gb = sum(tier.gb_month / 1e6 * months for tier, months in stays)
    yield per_gb, "That is about the cost of one GB over its life. Multiply by the monthly upload."
    yield (
        UPLOADED_GB * sum(prices),
        "That puts one month's uploads in each class, but a class holds as many as the months "
        "spent in it.",
    )
    yield (
        UPLOADED_GB * per_gb / lifetime,
        "That pays for one month's uploads, but the bucket also holds those of the earlier months.",
    )
    if len(stays) > 1:
        for (tier, _), price in zip(stays, prices, strict=True):
            yield (
                UPLOADED_GB * lifetime * price,
                f"That keeps every photo in {tier.title} for its whole life.",
            )
