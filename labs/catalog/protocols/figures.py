"""From packets up to the bytes of a message."""

from typing import Any

from labs.catalog.protocols import settings
from labs.engine.figures import Control, Figure, Number, Option, button, buttons, option, readout
from labs.engine.subjects import Subject


def field(name: str, label: str, of: str, unit: str = "", **more: Any) -> Number:
    return readout(name, label, unit, source="field", of=of, **more)


ROUND_TRIP = settings.ROUND_TRIP.control("rtt", "Round trip", (50, 100, 200))
IMAGE_SIZE = settings.FILE_KB.control(
    "size", options={kb: f"{kb} kB" for kb in (4, 14, 20, 25, 30, 40, 60, 100, 200)}
)
DROP = settings.DROP.control()
LOAD_TIME = field("time", "Load time", "load_ms", "ms")
TRIPS = field("trips", "Round trips", "round_trips")
WINDOW = field("window", "Congestion window for the next trip", "window", "packets")
RECEIVER = Control(
    name="notification",
    kind="choice",
    label="Shop",
    options=tuple(
        Option(label=label, value=value, parameters={"notification": way, "idempotent": skips})
        for value, label, way, skips in (
            ("polling", "Polling", "polling", "off"),
            ("webhook", "Webhook", "webhook", "off"),
            ("idempotent", "Idempotent webhook", "webhook", "on"),
        )
    ),
    start="polling",
)
FAILURES = buttons(
    "failures",
    "",
    option("Take the shop down", "outage"),
    option("Lose a response", "lose_response"),
)

FIGURES = (
    Figure(
        name="slow-start",
        title="TCP: handshake, slow start and loss",
        task="Change the size of the image. How many packets does each round trip carry?",
        picture="packets",
        alt="The packets between a server and a browser over time, and which have arrived.",
        scenario="download",
        controls=(IMAGE_SIZE, DROP, ROUND_TRIP),
        numbers=(LOAD_TIME, TRIPS, WINDOW),
        status="none",
    ),
    Figure(
        name="call",
        title="A call over TCP and UDP",
        task="Lose one packet, and count the frames of audio that go silent.",
        picture="voice-call",
        alt="Numbered frames of audio cross a network, wait in a buffer and are played.",
        scenario="call",
        controls=(
            button("lose", "Lose the next packet", "lose_packet"),
            settings.TRANSPORT.control("transport"),
            settings.BUFFER.control("buffer"),
        ),
        numbers=(
            field("silent", "Silent frames", "silent", "of 20", most=1),
            field("delay", "Delay (network + buffer)", "delay_ms", "ms", most=150),
            readout("missed", "Frames missed after the last loss", drawn=True),
        ),
        status="none",
    ),
    Figure(
        name="race",
        title="HTTP/1.1, 2 and 3 in a race",
        task="Drop one packet, and see which images wait for it under each version of HTTP.",
        picture="http-race",
        alt="Nine packets of three images, and a lane for each version of HTTP with its queue of "
        "packets, Ama's page and a waterfall.",
        scenario="race",
        numbers=(
            readout("lost", "Dropped packet", drawn=True),
            readout("http2", "Delay of the umbrella under HTTP/2", "ms", drawn=True),
            readout("http3", "Delay of the umbrella under HTTP/3", "ms", drawn=True),
        ),
        status="none",
        moments={"race": "new race", "reorder": "new order"},
    ),
    Figure(
        name="versions",
        title="HTTP/1.1, 2 and 3",
        task="Drop one packet under each version of HTTP. Which images wait for it?",
        picture="packets",
        alt="The packets of three images over time, with a bar for each image's download.",
        scenario="images",
        controls=(settings.HTTP.control("http"), DROP, settings.LOSS.control("loss")),
        numbers=(LOAD_TIME, TRIPS),
        status="none",
    ),
    Figure(
        name="updates",
        title="Polling and pushing",
        task="The server sells seats. Get each sale to the browser quickly, with few requests.",
        picture="live-updates",
        alt="Requests and responses over time, and how long each sale takes to reach the page.",
        scenario="updates",
        controls=(settings.METHOD.control("method"), settings.INTERVAL.control("every")),
        numbers=(
            field("delay", "Recent delay", "delay_ms", "ms"),
            readout("longest", "Longest delay", "ms", most=2500),
            readout("requests", "Requests in 10 s", most=7),
        ),
        status="none",
    ),
    Figure(
        name="apis",
        title="REST, GraphQL and gRPC",
        task="Load the same page through each API, and compare the requests and the bytes.",
        picture="api-calls",
        alt="A bar for each request of a page, and the body of the first response.",
        scenario="api",
        controls=(settings.STYLE.control("style"), settings.ORDERS.control("orders")),
        numbers=(
            LOAD_TIME,
            field("requests", "Requests", "requests"),
            field("bytes", "All bodies", "body_bytes", "bytes"),
        ),
        status="none",
    ),
    Figure(
        name="schema",
        title="Serialization and schema evolution",
        task="Add a field to the order, or change price_cents. Is the price on the receipt still "
        "right?",
        picture="wire-format",
        alt="The fields of a message travel to the slots of a reader with the old schema, which "
        "prints a receipt.",
        scenario="schema",
        controls=(
            settings.FORMAT.control("format"),
            settings.CHANGE.control("change"),
        ),
        numbers=(field("size", "Message size", "size_bytes", "bytes"),),
        status="guarantees",
    ),
    Figure(
        name="webhooks",
        title="Webhooks",
        task="Each payment buys one concert ticket. Choose how the shop learns of payments, cause "
        "a failure, and count the tickets.",
        alt="Requests between a payment provider and a shop over time, and each payment's tickets.",
        scenario="webhooks",
        parameters={"notification": "polling"},
        controls=(RECEIVER, FAILURES),
        numbers=(
            field("delay", "Last ticket's delay", "delay_ms", "ms"),
            field("retrying", "Events being retried", "retrying", most=0),
            field("duplicates", "Duplicate tickets", "duplicates", most=0),
        ),
        status="none",
    ),
)
SUBJECTS = (
    Subject(
        "race",
        task="Three browsers load a page. Drop a packet: which images wait in each HTTP version?",
        controls=(button("again", "Race without a loss", "race", packet=0), ROUND_TRIP),
    ),
)
