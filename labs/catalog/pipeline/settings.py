"""The settings of the pipeline lab, and how those that are live reach the nodes."""

from labs.catalog.pipeline import burst, flash_sale
from labs.catalog.pipeline.cluster import configure
from labs.catalog.pipeline.config import CALLS, LOG, QUEUE, SERVICES
from labs.catalog.pipeline.consumer import Payment
from labs.catalog.pipeline.switches import SET_SWITCH, SWITCHES
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes
from labs.parts.calls.backoff import BACKOFFS, EXPONENTIAL

CONSUMERS_MAX = 6


def scale(simulation: Simulation, consumers: int) -> str:
    machines = len(find_nodes(simulation, Payment))
    if consumers > machines:
        return f"Nothing done: this run has too few spare consumers, so the most is {machines}"
    configure(simulation, consumers=consumers)
    return f"The number of payment consumers is now {consumers}"


def set_traffic(simulation: Simulation, per_minute: int) -> str:
    configure(simulation, orders_per_minute=per_minute)
    return f"Customers now place {per_minute} orders per minute"


def set_commits(simulation: Simulation, seconds: int) -> str:
    configure(simulation, commit_s=seconds)
    interval = f"{seconds} s" if seconds else "event"
    return f"Consumers now commit their offsets after every {interval}"


def set_failures(simulation: Simulation, percent: int) -> str:
    configure(simulation, fail_percent=percent)
    return f"{percent} % of all payment attempts now fail"


TRANSPORT = Setting(
    "transport",
    "The shop uses",
    LOG,
    choices=(LOG, QUEUE, CALLS),
    help="A topic with partitions, a queue for each service, or direct calls as in HTTP and RPC.",
)
CONSUMERS = Setting(
    "consumers",
    "Payment consumers",
    2,
    1,
    CONSUMERS_MAX,
    live=Change(
        "Set the number of consumers",
        scale,
        action="scale",
        arg="consumers",
        suggested=1,
        help="Consumers join or leave payment's consumer group, and the broker rebalances the "
        "partitions.",
    ),
)
ORDERS = Setting(
    "orders_per_minute",
    "Orders",
    40,
    0,
    300,
    "per minute",
    live=Change(
        "Change the traffic",
        set_traffic,
        action="traffic",
        arg="orders_per_minute",
        suggested=180,
        help="Customers order more or less often.",
    ),
)
COMMITS = Setting(
    "commit_s",
    "Commit offsets every",
    5,
    0,
    10,
    "s",
    "For a topic. The next owner of a partition starts at the committed offset. 0: each "
    "acknowledgement commits, as it always does if consumers acknowledge before the work.",
    live=Change(
        "Set the commit interval", set_commits, action="commit_every", arg="commit_s", suggested=0
    ),
)
FAILURES = Setting(
    "fail_percent",
    "Transient payment failures",
    0,
    0,
    100,
    "%",
    help="Some payments fail at random, so a retry can succeed.",
    live=Change(
        "Inject transient failures",
        set_failures,
        action="flaky",
        arg="fail_percent",
        suggested=30,
        fault=True,
    ),
)
CHECK_SEQUENCE = Setting(
    "check_sequence",
    "Check sequence numbers",
    False,
    help="A service accepts only the next event of a customer. It skips an older event, and a "
    "newer one is retried.",
    live=SET_SWITCH,
)
ROOM = Setting("room", "Buffer size", 20, 2, 50, help="In the shop, and before payment.")
BUFFER = Setting("buffer", "Shop's buffer", 3, 2, 50, help="Only in the experiment with a burst.")
SETTINGS = (
    TRANSPORT,
    Setting("services", "Services", 4, 1, len(SERVICES), help="Payment, stock, shipping and mail."),
    Setting("partitions", "Partitions of the topic", 3, 1, 6),
    CONSUMERS,
    Setting(
        "spares",
        "Spare consumers",
        0,
        0,
        CONSUMERS_MAX - 1,
        help=f"Payment has at most {CONSUMERS_MAX} machines in all.",
    ),
    ORDERS,
    Setting(
        "work_ms", "Work for a payment", 600, 50, 2000, "ms", "Four messages add to this time."
    ),
    Setting("latency_ms", "Link latency", 100, 10, 300, "ms"),
    Setting("linger_ms", "Producer linger time", 100, 0, 1000, "ms"),
    ROOM,
    BUFFER,
    Setting("ack_timeout_ms", "Acknowledgement timeout", 3000, 500, 10_000, "ms"),
    COMMITS,
    FAILURES,
    Setting("tries", "Attempts before the dead-letter queue", 3, 1, 10),
    Setting("backoff", "Backoff between retries", EXPONENTIAL, choices=BACKOFFS),
    Setting("remember_s", "Deduplication window", 60, 1, 120, "s"),
    CHECK_SEQUENCE,
    *SWITCHES,
    Setting(
        "topic",
        "Experiment",
        "shop",
        choices={
            "shop": "The everyday shop",
            flash_sale.TOPIC: "A flash sale",
            burst.TOPIC: "A burst",
        },
        help="The flash sale has fixed customers, and needs a broker. The burst needs a queue.",
    ),
)
