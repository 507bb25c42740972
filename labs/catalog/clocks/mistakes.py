"""Feedback for the likely wrong predictions about clocks and the order of events."""

from collections.abc import Sequence

from labs.catalog.clocks.stamps import SERVERS, Stamps
from labs.catalog.clocks.versions import TITLE
from labs.engine.events import NoteEvent
from labs.engine.measures import Mistakes


def explain_lamport(events: Sequence[NoteEvent], newest: Stamps) -> Mistakes:
    yield (
        newest.count,
        "That counts only C's own events, but a message can make its clock jump ahead.",
    )
    yield (
        newest.lamport - 1,
        "Every event adds one, including an arrival after it has taken the larger number.",
    )
    yield (
        max(event.fields["lamport"] for event in events),
        "Another server's clock shows that, but no message has brought it to C.",
    )
    yield (
        len(events),
        "That counts all events, but a Lamport clock counts only the longest chain that leads to "
        "it.",
    )


def explain_order(a: Stamps, b: Stamps, orders: tuple[str, str, str]) -> Mistakes:
    a_first, b_first, concurrent = orders
    for option, own, other in ((a_first, a, b), (b_first, b, a)):
        for server, count, other_count in zip(SERVERS, own.vector, other.vector, strict=True):
            if count > other_count:
                yield (
                    option,
                    f"{option} has the larger counter for {server}, {count} against "
                    f"{other_count}. An event that happened first has no larger counter.",
                )
    yield (
        concurrent,
        "Two events are concurrent only if each has a counter that is larger than the other's.",
    )


def explain_winner(events: Sequence[NoteEvent]) -> Mistakes:
    writers = [event.node for event in events if event.fields.get("key") == TITLE]
    for server in SERVERS:
        if server not in writers:
            yield server, f"{server} has not written a title."
        elif server == writers[-1]:
            yield (
                server,
                f"{server} wrote last in true time, but the servers compare the timestamps from "
                "their own skewed clocks.",
            )
        else:
            yield (
                server,
                f"Add the skew of {server} to the time of its last write, and do the same for the "
                "others. Neither the skew nor the time decides alone.",
            )


def explain_counter(previous: Stamps, heard: Stamps, now: Stamps) -> Mistakes:
    lower, higher = sorted((previous.hybrid, heard.hybrid))
    if not now.hybrid[1]:
        for _, count in (lower, higher):
            yield (
                count + 1,
                "That goes on counting from a timestamp. First compare both with B's wall clock.",
            )
        return
    yield 0, "The counter starts again only if B's wall clock is ahead of both timestamps."
    yield higher[1], "That repeats the higher timestamp, but the arrival must come after it."
    yield (
        lower[1] + 1,
        "That goes on from the lower timestamp. Compare the times first, and then the counters.",
    )
