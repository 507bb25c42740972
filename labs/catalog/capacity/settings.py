"""The lab's settings."""

from labs.catalog.capacity.service import DATABASE, PAYMENT, POOL, SERVICE
from labs.catalog.capacity.shop import sale, tail
from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting, Shared
from labs.parts.clients.load_tests import CURVES
from labs.parts.servers import service_time


def resizing(node: str) -> Shared:
    return Shared("resize", "workers", args={"node": node})


WORKERS = Setting("workers", "Workers of the service", 40, 1, 200, live=resizing(SERVICE))
CONNECTIONS = Setting("connections", "Connections in the pool", 12, 1, 200, live=resizing(POOL))
DATABASE_WORKERS = Setting(
    "database_workers", "Workers of the database", 8, 1, 200, live=resizing(DATABASE)
)
CONTENTION = Setting(
    "service_contention_percent",
    "Contention of the service",
    0,
    0,
    100,
    "%",
    "The part of the work that only one worker can do at a time.",
)
SETTINGS = (
    Setting(
        "load",
        "Load",
        "open",
        choices=("open", "closed"),
        help="Open: requests arrive at a rate, however slow the answers are. Closed: each client "
        "waits for the response and thinks before the next request.",
    ),
    Setting("rate_per_s", "Requests", 100, 1, 2_000, "/s", "With open load."),
    Setting("people", "Clients", 100, 1, 1_000, help="With closed load."),
    Setting("think_ms", "Think time", 1_000, 1, 60_000, "ms", "With closed load, on average."),
    Setting(
        "test",
        "Load test",
        "none",
        choices=("none", *CURVES),
        help="How the load changes from the beginning on.",
    ),
    Setting("images_percent", "Images", 30, 0, 100, "%", "They need a worker alone."),
    Setting("pages_percent", "Pages", 60, 0, 100, "%", "They need the database too."),
    Setting("orders_percent", "Orders", 10, 0, 100, "%", "They need database and payment."),
    WORKERS,
    Setting("service_ms", "A worker's own work", 5, 1, 1_000, "ms"),
    CONNECTIONS,
    DATABASE_WORKERS,
    Setting("database_ms", "The database takes", 20, 1, 1_000, "ms"),
    Setting("payment_lines", "Payment connections", 20, 1, 200, live=resizing(PAYMENT)),
    Setting("payment_ms", "A payment takes", 100, 1, 5_000, "ms"),
    Setting(
        "shape",
        "Times",
        service_time.EXPONENTIAL,
        choices=service_time.SHAPES,
        help="How much the times of single requests differ. Their mean stays the same.",
    ),
    CONTENTION,
    Setting(
        "service_coherence_ppm",
        "Coherence of the service",
        0,
        0,
        100_000,
        "ppm",
        "What it costs any two workers to agree, in millionths of the work.",
    ),
    Setting("database_contention_percent", "Contention of the database", 0, 0, 100, "%"),
    Setting("database_coherence_ppm", "Coherence of the database", 0, 0, 100_000, "ppm"),
    Setting(
        "queue_max",
        "Queue of each component",
        1_000,
        1,
        5_000,
        help="A request that finds it full is refused.",
    ),
    Setting("timeout_ms", "Client timeout", 2_000, 10, 60_000, "ms"),
    Setting("latency_us", "Link latency", 200, 1, 100_000, "µs"),
    Setting("slo_ms", "SLO: a response within", 500, 1, 60_000, "ms"),
    Setting(
        "budget_percent",
        "Error budget",
        5,
        0,
        100,
        "%",
        "The share of requests in any ten seconds that may fail or be too slow.",
    ),
    Setting(
        "monitoring",
        "Components report their load",
        True,
        help="Without it, only what the clients measure is known.",
    ),
    Setting(
        "drop_late",
        "Drop late requests",
        True,
        help="A component does not begin a request for which nobody waits any longer.",
        # 900 requests a second for 3 s, where the database serves 400: what waits then is late
        without=Counterexample(
            "error-budget",
            16_000_000,
            parameters={
                "images_percent": 0,
                "pages_percent": 100,
                "orders_percent": 0,
                "rate_per_s": 300,
                "test": "spike",
                "timeout_ms": 500,
                "slo_ms": 1_000,
                "budget_percent": 70,
            },
        ),
    ),
    Setting(
        "close_failed",
        "Close after errors",
        True,
        help="A request that fails gives its connection back to the pool as well.",
        # one page in twenty fails at the database; after five seconds no connection is left
        without=Counterexample(
            "error-budget",
            16_000_000,
            (at(1, "fail", node="database", percent=5),),
            {"rate_per_s": 100, "budget_percent": 15},
        ),
    ),
    Setting(
        "watched",
        "Show every request",
        False,
        help="The load is then at most 50 requests per second.",
    ),
    Setting(
        "topic",
        "Experiment",
        "service",
        choices={
            "service": "The service",
            tail.TOPIC: "A few slow customers",
            sale.TOPIC: "A sale on a budget",
        },
        help="The shop's experiments bring their own servers and customers.",
    ),
)
