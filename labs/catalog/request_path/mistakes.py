"""Feedback for the likely wrong predictions about the path of a request."""

from collections.abc import Collection, Mapping, Sequence
from math import ceil

from labs.engine.events import MessageEvent, OperationEvent
from labs.engine.measures import Mistakes, milliseconds
from labs.parts.clients.browsers import FIRST_WINDOW_BYTES, count_round_trips

HANDSHAKES = 2


def explain_slowest(messages: Sequence[MessageEvent], work_us: Mapping[str, int]) -> Mistakes:
    for component, own_us in work_us.items():
        feedback = (
            f"The component “{component}” works for about {milliseconds(own_us)} ms, from each "
            "arrival to its next message."
        )
        if len({message.dst for message in messages if message.src == component}) > 1:
            yield component, f"{feedback} For the rest of the time, it waits for others."
        else:
            yield component, f"{feedback} The time that messages travel is not its work."


def explain_crossings(text_bytes: int, images_bytes: int, trips: int) -> Mistakes:
    sizes = (text_bytes, images_bytes)
    yield (
        trips - HANDSHAKES,
        "That many round trips carry data, but TCP and TLS need their handshakes first.",
    )
    yield (
        HANDSHAKES + sum(map(count_round_trips, sizes)),
        "That starts the images with a small window again, but they reuse a connection whose "
        "window has grown.",
    )
    yield (
        HANDSHAKES + count_round_trips(sum(sizes)),
        "That sends text and images as one response, but the images begin with a new round trip.",
    )
    yield (
        HANDSHAKES + len(sizes),
        "That is one round trip for the text and one for the images, but each brings only one "
        "window.",
    )
    yield (
        HANDSHAKES + sum(ceil(size / FIRST_WINDOW_BYTES) for size in sizes),
        "That keeps the first window throughout, but it doubles with each round trip.",
    )


def explain_lookups(visits: Sequence[OperationEvent], asked: Collection[int]) -> Mistakes:
    fetched_by = 0
    for number, visit in enumerate(visits, 1):
        if visit.operation not in asked:
            yield (
                str(number),
                f"At visit {number}, the shared resolver still has the address from the last "
                "lookup, whose TTL has not run out.",
            )
            continue
        if fetched_by:
            yield (
                str(number),
                f"At visit {number}, the address that visit {fetched_by} fetched has expired. "
                "Using an address does not extend its TTL.",
            )
        else:
            yield str(number), f"At visit {number}, the resolver has not cached the address yet."
        fetched_by = number
