"""Feedback for the likely wrong predictions about a page load."""

from collections.abc import Sequence
from math import ceil

from labs.engine.measures import Mistakes, Moment


def explain_data_trips(trips: int, sizes: Sequence[str]) -> Mistakes:
    packets = [int(size) for size in sizes]
    for count in range(1, len(packets)):
        yield (
            count,
            f"By then only {sum(packets[:count])} of the {sum(packets)} packets have arrived. A "
            "window that is only partly used takes a round trip too.",
        )
    yield (
        ceil(sum(packets) / packets[0]),
        "That keeps the first window throughout, but slow start doubles it in every round trip.",
    )
    yield trips, "That includes the handshakes."
    yield sum(packets), "That is one round trip per packet, but a whole window travels at once."
    yield (
        len(packets) + 1,
        "No single window has to hold everything. Add up the packets of all windows so far.",
    )


def explain_round_trips(moment: Moment, trips: int, data_trips: int) -> Mistakes:
    parameters, handshakes = moment.simulation.parameters, trips - data_trips
    yield data_trips, "That many round trips carry data, but the connection must be opened first."
    if parameters["http"] == "http1":
        yield (
            handshakes + 1,
            "That fetches all images at once, but HTTP/1.1 sends one request at a time on a "
            "connection.",
        )
    else:
        yield (
            handshakes + 1,
            "That leaves one round trip for the images, but their packets do not fit into the "
            "first window.",
        )
        if parameters["files"] > data_trips:
            yield (
                handshakes + parameters["files"],
                "That is a round trip for each image, but this version of HTTP requests them all "
                "at once.",
            )
    if parameters["http"] == "http3":
        yield (
            trips + 1,
            "Check the handshakes: QUIC sets up the connection and its encryption together.",
        )
    else:
        yield trips - 1, "Check the handshakes: TCP and TLS each have their own."
