"""Free play: a shop whose database can serve only a fifth of its shoppers without the cache."""

from labs.catalog.caching.scenarios import WATCHED
from labs.catalog.caching.settings import NODES_MAX, RATE, WRITES
from labs.catalog.caching.shop.shelf import PRODUCTS
from labs.catalog.caching.switches import SINGLE_FLIGHT
from labs.engine.definition import Objective, Scenario
from labs.engine.figures import Figure
from labs.engine.placement import preference

TOPIC = "free-play"
TILES_MAX = 30
NODES = tuple(f"n{number + 1}" for number in range(NODES_MAX))
CONSTANTS = {
    "assortment": (*PRODUCTS, "hat", "ball", "umbrella", "bag", "watch", "bottle", "kite"),
    # With fewer nodes, those that remain keep their order on the ring.
    "preferences": [preference(NODES, f"k{number}") for number in range(TILES_MAX)],
}
SCENARIO = Scenario(
    name=TOPIC,
    title="Free play",
    why="Two warm cache nodes shield a small database, while prices change now and then.",
    speed=0.5,
    opens_at_us=1_000_000,
    parameters={
        **WATCHED,
        "topic": TOPIC,
        "nodes": 2,
        "keys": 12,
        "capacity_kb": 12,
        "popularity": "uniform",
        "rate_per_s": 40,
        "reads_percent": 99,
        "writes": "expire",
        "ttl_ms": 30_000,
        "jitter_percent": 80,
        "bound_ms": 600_000,
        "single_flight": False,
        "database_ms": 250,
        "workers": 2,
        "queue_max": 20,
        "timeout_ms": 8_000,
        "overload_ms": 1_500,
    },
    objective=Objective(p99_ms=1500, failures_percent=1, of="read", who="Reads"),
    panel="Latency of reads",
    steps=("flush", "change-price"),
)
FIGURE = Figure(
    name=TOPIC,
    title="Free play",
    task="Empty the caches, and watch the queue. Then turn on single flight, and do it again.",
    alt="Shoppers read prices from a cache. After a miss, they wait in the database's queue.",
    scenario=TOPIC,
    parameters={"topic": TOPIC, "watched": True},
    controls=(
        RATE.control("rate", "Traffic", {n: f"{n} requests/s" for n in (5, 20, 40, 80)}),
        WRITES.control("writes", "Old prices", {"expire": "Expire", "invalidate": "Invalidate"}),
        SINGLE_FLIGHT.control().put_in_picture(),
    ),
)
