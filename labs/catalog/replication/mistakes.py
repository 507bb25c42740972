"""Feedback for the likely wrong predictions about replicas."""

from collections.abc import Iterable, Sequence

from labs.catalog.replication.rows import Row
from labs.engine.measures import Mistakes


def explain_lost_writes(acknowledged: int, lost: int) -> Mistakes:
    yield 0, "This leader acknowledged writes without waiting for the follower that took over."
    yield (
        acknowledged,
        "That is every acknowledged write, but the new leader has all writes up to its own "
        "version.",
    )
    if lost < acknowledged:
        yield (
            lost + 1,
            "The write with the new leader's own version did reach it. Count only the later ones.",
        )
    yield acknowledged - lost, "That is how many acknowledged writes survive."


def explain_settled_picture(writes: Sequence[Row], winner: Row, nothing: str) -> Mistakes:
    yield (
        nothing,
        "A conflict does not delete the picture, because the replicas agree on one of the writes.",
    )
    for write in reversed(writes):
        if write.version.number < winner.version.number:
            yield (
                str(write.value),
                f"{write.version.source} acknowledged {write.value} with version "
                f"{write.version.number}, but a higher version replaces even an acknowledged "
                "write.",
            )


def explain_quorum_read(
    candidates: Iterable[str], writes: Sequence[Row], heard: Sequence[str], quorum: int, error: str
) -> Mistakes:
    yield (
        error,
        "A read fails only if fewer than R replicas answer, and the asked server's own "
        "replica counts.",
    )
    sources = {write.value: write.version.source for write in writes}
    for picture in sorted(candidates):
        source = sources.get(picture)
        if len(heard) < quorum:
            yield (
                picture,
                f"A read needs R = {quorum} answers first. Count the replicas that it can reach.",
            )
        elif source and source not in heard:
            yield picture, f"That picture was written at {source}, which this read cannot reach."
        elif source and source not in heard[:quorum]:
            yield (
                picture,
                f"That picture was written at {source}, but with R = {quorum} the read ends "
                f"before {source} answers.",
            )
        else:
            yield (
                picture,
                "A read returns the highest version among its first R answers, and "
                "that is another one.",
            )
