"""The settings of the sharding lab, and how those that are live reach the nodes."""

from labs.catalog.sharding import changes
from labs.catalog.sharding.cluster import clients, coordinator, order
from labs.catalog.sharding.layout import SCHEMES
from labs.catalog.sharding.switches import SWITCHES
from labs.engine.process import UP
from labs.engine.settings import Change, Setting, Shared
from labs.engine.simulation import Simulation

SHARDS_MAX = 12


def set_scheme(simulation: Simulation, scheme: str) -> str:
    """A switch shows the latest choice, so one made during a migration must not be lost."""
    process, node = coordinator(simulation)
    if process.status == UP and node.is_busy:
        node.memory.next_scheme = scheme
        return f"Keys will be placed by {scheme} after the change that is under way"
    done, not_done = f"Keys are placed by {scheme}", "Scheme not changed"
    return order(simulation, lambda layout: changes.rescheme(layout, scheme), done, not_done)


def set_popularity(simulation: Simulation, kind: str) -> str:
    for _, client in clients(simulation):
        client.memory.popularity = kind
    return f"Popularity of keys: {kind}"


def set_rate(simulation: Simulation, per_s: int) -> str:
    found = clients(simulation)
    for _, client in found:
        client.memory.rate_per_s = max(1, per_s // len(found))
    return f"The clients now send {per_s} requests per second"


SCHEME = Setting(
    "scheme",
    "Placement",
    "ring",
    choices=SCHEMES,
    live=Change(
        "Change scheme",
        set_scheme,
        action="rescheme",
        arg="scheme",
        suggested="jump",
        help="Place all keys by another scheme.",
        shows=True,
    ),
)
VIRTUAL_NODES = Setting(
    "virtual_nodes", "Virtual nodes", 128, 1, 256, help="Of each shard on the ring."
)
POPULARITY = Setting(
    "popularity",
    "Popularity",
    "uniform",
    choices=("uniform", "zipf", "hot"),
    help="Uniform: all keys alike. Zipf: the key of rank r is requested in proportion to 1 / "
    "r. Hot: one hot key among the others.",
    live=Change("Popularity", set_popularity, action="popularity", arg="kind", suggested="zipf"),
)
RATE = Setting(
    "rate_per_s",
    "Requests",
    100,
    1,
    5000,
    "/s",
    help="The clients' request rate.",
    live=Change("Load", set_rate, action="rate", arg="per_s", suggested=500),
)
THROTTLE = Setting(
    "keys_per_s",
    "Throttle",
    30,
    1,
    5000,
    "keys/s",
    help="The most that each source sends.",
    live=Shared("throttle", "keys_per_s"),
)
BATCH = Setting("batch_keys", "Keys in a batch", 5, 1, 100, live=Shared("throttle", "batch_keys"))
SETTINGS = (
    SCHEME,
    Setting("shards", "Shards", 4, 3, SHARDS_MAX),
    Setting(
        "spares",
        "Spare servers",
        2,
        0,
        4,
        help="They hold no keys. There are at most 12 servers in all.",
    ),
    Setting("routers", "Routers", 2, 1, 3),
    VIRTUAL_NODES,
    Setting("keys", "Keys", 300, 20, 5000),
    POPULARITY,
    Setting("hot_percent", "Share of the hot key", 50, 1, 90, "%"),
    RATE,
    Setting("reads_percent", "Reads", 90, 0, 100, "%"),
    Setting("service_us", "Service time", 1000, 50, 200_000, "µs"),
    Setting("copy_us", "Work for a key that moves", 200, 0, 10_000, "µs"),
    THROTTLE,
    BATCH,
    Setting("latency_us", "Link latency", 500, 50, 100_000, "µs"),
    Setting(
        "jitter_us",
        "Jitter",
        100,
        0,
        100_000,
        "µs",
        help="Mean of a long tail on top of the latency.",
    ),
    Setting("loss_percent", "Loss", 0, 0, 30, "%"),
    Setting("places", "Machines in", "one site", choices=("one site", "three regions")),
    Setting(
        "watched",
        "Show every key",
        False,
        help="For small runs: every request and key is recorded, and in one site the shards' "
        "queues are short.",
    ),
    Setting(
        "boundaries",
        "Movable boundaries",
        False,
        help="For placement by range. The clients then read all keys in turn, at a steady rate.",
    ),
    Setting(
        "scored",
        "Compare ring and modulo",
        False,
        help="In free play, count the keys that each would move when a shard joins or leaves.",
    ),
    Setting(
        "experiment",
        "Experiment",
        "none",
        choices={
            "none": "None",
            "fame": "A famous cat",
            "growth": "Modulo beside a ring",
            "handover": "Moving a shard",
            "free-play": "Free play",
        },
        help="An experiment brings its own clients and placement. Start from its scenario.",
    ),
    *SWITCHES,
)
