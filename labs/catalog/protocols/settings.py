"""The settings of each topic."""

from labs.engine.settings import OFF_ON, Change, Setting

ROUND_TRIP = Setting("rtt_ms", "Round-trip time", 100, 20, 800, "ms")
HTTP = Setting(
    "http",
    "HTTP version",
    "http1",
    choices={"http1": "HTTP/1.1", "http2": "HTTP/2", "http3": "HTTP/3"},
    live=Change("Choose the HTTP version", topic="page"),
)
FILE_KB = Setting(
    "file_kb",
    "Image size",
    4,
    stops={kb: f"{kb} kB" for kb in (4, 14, 40, 100, 200)},
    unit="kB",
    live=Change("Set the image size", topic="page"),
)
DROP = Setting(
    "drop",
    "Drop packet 2",
    "off",
    choices=OFF_ON,
    help="The network drops the second data packet of every page load.",
    live=Change("Drop packet 2 of every load", topic="page"),
)
LOSS = Setting(
    "loss_percent",
    "Random loss",
    0,
    stops={percent: f"{percent} %" for percent in (0, 2, 5, 10)},
    unit="%",
    help="The share of data packets that the network drops during a page load.",
    live=Change("Set the packet loss", topic="page"),
)
TRANSPORT = Setting(
    "transport",
    "Transport of the call",
    "tcp",
    choices={"tcp": "TCP", "udp": "UDP"},
    live=Change("Switch the call to TCP or UDP", topic="call"),
)
BUFFER = Setting(
    "buffer_ms",
    "Jitter buffer",
    50,
    stops={ms: f"{ms} ms" for ms in (10, 50, 110, 170)},
    unit="ms",
    help="How long a frame that arrives on time waits before it is played.",
    live=Change("Resize the jitter buffer", topic="call"),
)
METHOD = Setting(
    "method",
    "Method",
    "polling",
    choices={
        "polling": "Polling",
        "long-polling": "Long polling",
        "sse": "SSE",
        "websocket": "WebSocket",
    },
    live=Change("Choose how the page gets updates", topic="updates"),
)
INTERVAL = Setting(
    "interval_ms",
    "Polling interval",
    4000,
    stops={ms: f"{ms / 1000:g} s" for ms in (500, 1000, 2000, 4000)},
    unit="ms",
    live=Change("Set the polling interval", topic="updates"),
)
STYLE = Setting(
    "style",
    "API style",
    "rest",
    choices={"rest": "REST", "graphql": "GraphQL", "grpc": "gRPC"},
    live=Change("Choose the API style", topic="api"),
)
ORDERS = Setting(
    "order_count",
    "Orders on the page",
    3,
    stops={count: str(count) for count in (1, 2, 3, 4)},
    live=Change("Set the number of orders", topic="api"),
)
FORMAT = Setting(
    "format",
    "Format",
    "json",
    choices={"json": "JSON", "protobuf": "Protocol Buffers"},
    live=Change("Choose the message format", topic="schema"),
)
CHANGE = Setting(
    "change",
    "Schema change",
    "unchanged",
    choices={
        "unchanged": "None",
        "add": "Add a field",
        "rename": "Rename",
        "renumber": "Renumber",
        "euros": "Cents to euros",
    },
    help="Only the order service is deployed with it. The receipt service keeps the old schema.",
    live=Change("Change the schema", topic="schema"),
)
IDEMPOTENT = Setting(
    "idempotent",
    "Idempotent receiver",
    "off",
    choices=OFF_ON,
    help="The shop skips an event whose ID it has already stored.",
    live=Change("Make the webhook's receiver idempotent", topic="webhooks"),
)
# has no action, because a poll's cursor cannot take over from events that came out of order
NOTIFICATION = Setting(
    "notification", "Notification", "webhook", choices={"polling": "Polling", "webhook": "Webhook"}
)
SETTINGS = (
    *(HTTP, FILE_KB, DROP, LOSS),
    *(TRANSPORT, BUFFER),
    *(METHOD, INTERVAL),
    *(STYLE, ORDERS),
    *(FORMAT, CHANGE),
    *(IDEMPOTENT, NOTIFICATION),
)
